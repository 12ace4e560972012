import FormData
import HTTPTypes
import Localization
import Markup
import PortalCore
import PortalKit

/// The two steps of logging in: the password, and the code of an authenticator app.
struct LoginView {
    var values = FormValues()
    var problem: Phrase?

    /// - Parameter takesApplications: whether visitors may apply for an account.
    func password(takesApplications: Bool) -> PortalPage {
        let fields = HTML.fields([
            .init(
                "login", tr("Email address or user name"), value: values["login"],
                completion: "username"),
            .init("password", tr("Password"), .input("password"), completion: "current-password"),
        ])
        var links = [HTML.link(.recover, tr("Forgot your password?"))]
        if takesApplications { links.append(.link(.register, tr("Open an account"))) }
        links.append(.link(.move, tr("Move an account here")))
        return page(
            Phrase("Log in"),
            .narrow(
                problem.map { .notice(HTML($0), .bad) } ?? .empty,
                .form(.login, tr("Log in"), destination + fields),
                .paragraph(links.joined(by: " · ")),
                .note(
                    tr(
                        """
                        Does your company have an account already? Then one of its administrators \
                        can invite you.
                        """
                    ))))
    }

    var code: PortalPage {
        let field = HTML.FormField(
            "code", tr("Code"), hint: tr("The six digits that your authenticator app shows."),
            problem: problem?.localized, completion: "one-time-code")
        return page(
            Phrase("Enter your login code"),
            .narrow(
                .form(.loginCode, tr("Log in"), destination + .field(field)),
                .note(tr("Lost your phone? An administrator of your account can invite you again."))
            ))
    }

    /// Carries the interrupted form or the requested page through the login.
    private var destination: HTML { KeptForm(in: values)?.hidden ?? .hidden("to", values["to"]) }

    private func page(_ title: Phrase, _ body: HTML) -> PortalPage {
        var page = PortalPage(title, body: body)
        if problem != nil { page.status = .unauthorized }
        return page
    }
}
