import Client
import Foundation
import Markup
import Primitives

/// A person's own login: the password, and an app whose codes are asked for besides.
struct YouPage: Sendable {
    let entrance: Entrance
    let visitor: Visitor
    let cookie: String

    /// - Parameter secret: the one that the app has read already.
    func page(
        _ problems: [String: String] = [:], notice: HTML = .empty, secret: [UInt8]? = nil
    ) -> PortalAnswer {
        let password = HTML.form(
            "/my/you", "Change it",
            HTML.hidden("do", "password")
                + HTML.fields([
                    .init(
                        "old", "Current password", .input("password"), problem: problems["old"],
                        completion: "current-password"),
                    .init(
                        "new", "New password", .input("password"),
                        hint: "At least 15 characters; a few words will do.",
                        problem: problems["new"],
                        completion: "new-password"),
                ]))
        return .page(
            title: "Your login", problems: problems,
            body: """
                \(notice)<div class="grid">
                <section class="w6"><h2>Password</h2>
                <p class="note">Changing it ends your other sessions.</p>
                \(password)</section>
                <section class="w6"><h2>Two-factor login</h2>
                \(visitor.hasSecond ? off : on(problems["code"], secret))</section></div>
                <p class="note">This member’s machine can sign for whoever is logged in. To avoid \
                that, keep your own key file and use the command line.</p>

                """)
    }

    private var off: HTML {
        """
        <p>Each login asks for a code from your app.</p>
        \(HTML.form("/my/you", "Turn off login codes", HTML.hidden("do", "off")))
        """
    }

    /// A new secret each time the page is asked for: it is sent along with its first code.
    private func on(_ problem: String?, _ read: [UInt8]?) -> HTML {
        let secret = read ?? Seal.random(SecondFactor.byteCount)
        let code = QRCode(SecondFactor.link(secret, login: visitor.login))
        return """
            <p class="note">A stolen password alone is then useless. Scan this with an \
            authenticator app and enter the code that it shows.</p>
            \(code?.svg ?? .empty)<p>Or type into the app: \
            <code>\(SecondFactor.text(of: secret))</code></p>
            \(HTML.form(
                "/my/you", "Ask for it from now on",
                HTML.hidden("do", "on") + HTML.hidden("secret", secret.hex)
                    + HTML.field(
                        .init("code", "Code", problem: problem, completion: "one-time-code"))))
            """
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        switch values["do"] {
        case "password": return try await changePassword(values)
        case "off":
            try await entrance.askForNoCodes(cookie)
            return .redirect("/my/you")
        default:
            let secret = [UInt8](hex: values["secret"]) ?? []
            guard secret.count == SecondFactor.byteCount,
                try await entrance.ask(forCodesOf: secret, values["code"], cookie)
            else {
                return page(
                    ["code": "That code is wrong or expired. Try the next one."],
                    secret: secret.count == SecondFactor.byteCount ? secret : nil)
            }
            return .redirect("/my/you")
        }
    }

    private func changePassword(_ values: FormValues) async throws -> PortalAnswer {
        let new = values.exact("new")
        guard Entrance.passwordLength.contains(new.count) else {
            return page(["new": "It has \(new.count.counted("character")): use 15 to 256."])
        }
        switch try await entrance.change(values.exact("old"), to: new, cookie) {
        case .right:
            return page(notice: .done("It is changed."))
        case .wrong: return page(["old": "That is not your password."])
        case .wait(let seconds):
            return page(["old": "Too many attempts. Try again in \(seconds.counted("second"))."])
        }
    }
}
