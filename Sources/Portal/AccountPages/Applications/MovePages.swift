import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// Brings an existing account to this portal, by a request file.
struct MovePages: Sendable {
    let pages: PageContext

    func page(_ values: FormValues = FormValues(), problems: [String: String] = [:]) -> PortalAnswer
    {
        .page(
            PortalPage(
                Phrase("Move an account here"), hasProblems: !problems.isEmpty,
                body: .narrow(
                    .paragraph(
                        tr(
                            """
                            Make a login here. You get a request file to add at your present \
                            portal.
                            """
                        )),
                    .form(
                        .move, tr("Make the request file"),
                        values.html([.account()], problems)
                            + CredentialFields.html(values, problems)))))
    }

    func request(_ values: FormValues) async throws -> PortalAnswer {
        let form: CredentialFields = CredentialFields(values)
        var problems: [String: String] = form.problems
        guard let id = try await values.account("account", pages.context.client, &problems),
            problems.isEmpty
        else {
            return page(values, problems: problems)
        }
        do {
            let cookie: String = try await pages.authenticator.requestAccess(
                to: pages.context.client.get(.account(id)), as: form.credentials)
            return .redirect(
                .overview, cookie: cookie,
                seen: pages.authenticator.mark(of: form.credentials.login))
        } catch let refusal as Authenticator.Refusal {
            return page(values, problems: CredentialFields.problem(refusal))
        }
    }

    /// The user sees this instead of the portal until the key is added.
    static func status(_ file: RequestFile, at path: PortalURL) -> PortalAnswer {
        guard path != .moveRequest else {
            return .file(Array(file.text.utf8), name: "\(file.account).request.json")
        }
        let steps: [HTML] = [
            tr("<a>Download the request file</a>. It holds no secret.", link: .moveRequest),
            tr("At your present portal, add it under People, Keys and recovery."),
            tr(
                "<a>Continue here</a>. Then end the old access, and replace the recovery sheet.",
                link: .overview),
        ]
        return .page(
            PortalPage(
                Phrase("Move an account here"),
                body: .narrow(
                    "<ol>\(steps.map { "<li>\($0)</li>" as HTML })</ol>",
                    .facts([(tr("Fingerprint"), .code(file.fingerprint))]),
                    .button(tr("Log out"), .logOut))))
    }
}
