import Client
import Foundation
import HTTPTypes
import Ledger
import Markup
import Primitives

/// The recovery sheet: printing it, and taking an account over with it.
struct RecoveryPages: Sendable {
    let routes: PortalRoutes

    // MARK: Printing it

    /// Shown as long as nobody has said that it is on paper.
    static func sheet(_ visitor: Visitor) -> PortalAnswer {
        guard let seed = visitor.sheet else {
            return .problem(
                "There is no sheet to print",
                """
                <p>It was put away, or whoever registered the account has its takeover key. Each
                sheet is shown until somebody confirms that it has been printed.</p>
                """, .notFound)
        }
        return .page(
            title: "Recovery sheet", heading: "Recovery sheet of \(visitor.own.description)",
            body: """
                <section class="narrow">
                <p class="lead">Print this page, and keep it where you keep contracts.</p>
                <p>If nobody in your account can log in any more, this code lets you in:</p>
                <p><code>\(RecoveryCode.text(of: seed))</code></p>
                <p>Whoever has it can take the account over: with “Password lost” on the login \
                page, with the number \(visitor.own.description) and the code.</p>
                <p class="note">Without this sheet, what the account holds can never be moved
                again once all its passwords are lost.</p>
                <p class="screen"><button type="button" data-print hidden>Print it</button></p>
                \(HTML.form(
                    "/my/sheet", "It is on paper: do not show it again", .empty))</section>

                """)
    }

    // MARK: Using it

    private static let fields: [HTML.FormField] = [
        .account(), .init("code", "Code of the sheet", hint: "Blanks do not matter."),
    ]

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:]
    ) -> PortalAnswer {
        .page(
            title: "Password lost", problems: problems,
            body: """
                <section class="narrow">
                <p>An administrator of your account can invite you again, under People. That is
                the quick way.</p>
                <p>Is nobody left who can log in? Then use the recovery sheet. All the account’s \
                other keys are revoked, and you get a new sheet.</p>
                \(HTML.form(
                    "/my/recover", "Take the account over",
                    values.html(RecoveryPages.fields, problems)
                        + CredentialFields.html(values, problems)))</section>

                """)
    }

    func recover(_ values: FormValues) async throws -> PortalAnswer {
        let form = CredentialFields(values)
        var problems = form.problems
        let account = try await values.account("account", routes.client, &problems)
        let code = RecoveryCode.seed(of: values["code"])
        if code == nil { problems["code"] = "The code has 16 groups of four digits or a to f." }
        guard problems.isEmpty, let account, let code else {
            return page(values, problems: problems)
        }
        do {
            let cookie = try await routes.entrance.recover(
                account, with: code, as: form.credentials, path: routes.jobs.files.path(of: account)
            )
            let mark = routes.entrance.mark(of: form.credentials.login)
            return .redirect("/my/sheet", cookie: cookie, seen: mark)
        } catch let refusal as Entrance.Refusal {
            return page(values, problems: CredentialFields.problem(refusal))
        }
    }
}
