import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Shows a user's password form, second factor and sessions.
struct SettingsView {
    let model: SettingsModel
    var problems: [String: String] = [:]
    var notice = HTML.empty

    private var mustSetUp: Bool { model.requiresCodes && model.newSecret != nil }

    var page: PortalPage {
        let parts: [HTML] = [
            notice,
            mustSetUp
                ? .notice(
                    tr("Your account requires two-factor login. Set it up to continue."), .bad)
                : .empty,
            .columns(
                password, .card(tr("Two-factor login"), model.newSecret.map(setUp) ?? turnOff)),
            sessions,
            .note(
                tr("Email is set up under <a>Notifications</a>.", link: .notifications)),
            .note(
                tr(
                    """
                    This member’s server can sign for you while you are logged in. To avoid that, \
                    keep your own key file and use the command line.
                    """
                )),
        ]
        return layout(parts)
    }

    /// Only the password's form, since the others do nothing until it is changed.
    var renewal: PortalPage {
        let reason: HTML = tr(
            "This portal was restored from a backup. Choose a new password to continue.")
        return layout([.notice(reason, .bad), password])
    }

    private func layout(_ parts: [HTML]) -> PortalPage {
        PortalPage(
            Phrase("Settings"), menu: .settings,
            subtitle: "\(user: model.name) · \(user: model.login)",
            hasProblems: !problems.isEmpty, body: "\(parts)")
    }

    private var password: HTML {
        let fields = HTML.fields([
            .init(
                "old", tr("Current password"), .input("password"), problem: problems["old"],
                completion: "current-password"),
            .init(
                "new", tr("New password"), .input("password"), hint: HTML(PasswordRule.hint),
                problem: problems["new"], completion: "new-password"),
        ])
        return .card(
            tr("Password"), note: tr("Changing it ends your other sessions."),
            .form(
                .settings, tr("Change password"), isPrimary: !mustSetUp,
                .hidden("do", "password") + fields))
    }

    /// The secret is stored only when the form returns it with a valid code.
    private func setUp(_ secret: [UInt8]) -> HTML {
        let fields: HTML = HTML.fields([
            .password(problem: problems["password"]),
            .init("code", tr("Code"), problem: problems["code"], completion: "one-time-code"),
        ])
        let parts: [HTML] = [
            .note(
                tr(
                    """
                    It protects you if your password is stolen. Scan this with an authenticator \
                    app, and enter the code that it shows.
                    """
                )),
            // The usual label would have a screen reader say the secret aloud.
            QRCode(SecondFactor.link(secret, login: model.login))?
                .svg(label: tr("QR code for your authenticator app")) ?? .empty,
            .paragraph(
                tr(
                    "Or type this into the app: {secret}",
                    ["secret": HTML.code(SecondFactor.text(of: secret))])),
            .form(
                .settings, tr("Turn on login codes"), isPrimary: mustSetUp,
                HTML.hidden("do", "on") + HTML.hidden("secret", secret.hex) + fields),
        ]
        return "\(parts)"
    }

    private var turnOff: HTML {
        let state = HTML.paragraph(tr("Each login asks for a code from your app."))
        guard !model.requiresCodes else {
            return state + .note(tr("Your account requires this of everybody."))
        }
        let password = HTML.field(.password(problem: problems["password"]))
        return state
            + .form(
                .settings, tr("Turn off login codes"), isPrimary: false,
                HTML.hidden("do", "off") + password)
    }

    private var sessions: HTML {
        let rows = model.sessions.map { session -> [HTML] in
            [
                .minute(session.start), .ago(session.lastActive),
                session.isCurrent
                    ? .status(tr("This browser"), .good)
                    : .button(
                        tr("End session"), .settings,
                        ["do": "end", "session": session.id]),
            ]
        }
        let title = tr("Where you are logged in")
        return .card(
            title,
            actions: rows.count > 2
                ? .button(tr("End all other sessions"), .settings, ["do": "end"]) : .empty,
            .table(
                title, [tr("Logged in"), tr("Last active"), tr("Session")].map(HTML.Column.text),
                rows, showsCaption: false))
    }
}
