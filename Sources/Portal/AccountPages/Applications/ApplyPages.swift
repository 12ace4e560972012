import Client
import FormData
import PortalCore
import PortalKit
import Primitives

/// Handles applications for accounts.
struct ApplyPages: Sendable {
    let pages: PageContext

    func page(_ values: FormValues = FormValues(), problems: [String: String] = [:]) async throws
        -> PortalAnswer
    {
        guard let sponsor = pages.settings.sponsor else { return .page(ApplicationView.closed) }
        let name = try await pages.context.client.names(of: [sponsor])[sponsor]
        return .page(ApplicationView(sponsorName: name, values: values, problems: problems).page)
    }

    /// The page that an applicant gets for every URL of the portal.
    func status(of stored: Application, _ cookie: String, at path: PortalURL) async throws
        -> PortalAnswer
    {
        guard let application = try await pages.authenticator.refresh(stored, cookie) else {
            return .redirect(.overview)
        }
        if application.isMove, let file = application.request {
            return MovePages.status(file, at: path)
        }
        let address: String? = try await pages.unconfirmedAddress(of: application.publicKey)
        return .page(ApplicationView.status(of: application, unconfirmed: address))
    }

    func apply(_ sent: FileForm) async throws -> PortalAnswer {
        guard let sponsor = pages.settings.sponsor else { return .page(ApplicationView.closed) }
        let values: FormValues = sent.values
        let form = CredentialFields(values)
        var problems = form.problems
        let papers: CompanyPapers = CompanyPapers(sent, at: pages.context.clock.now, &problems)
        guard let request = AccountForm.request(values, &problems) else {
            return try await page(values, problems: problems)
        }
        do {
            let cookie = try await pages.authenticator.apply(
                request, papers: papers, to: sponsor, as: form.credentials)
            let mark = pages.authenticator.mark(of: form.credentials.login)
            return .redirect(.overview, cookie: cookie, seen: mark)
        } catch let refusal as Authenticator.Refusal {
            return try await page(values, problems: CredentialFields.problem(refusal))
        }
    }
}
