import Client
import Primitives

/// Handles applications for accounts.
struct ApplyPages: Sendable {
    let routes: PortalRoutes

    func page(_ values: FormValues = FormValues(), problems: [String: String] = [:]) async throws
        -> PortalAnswer
    {
        guard let sponsor = routes.sponsor else { return .page(ApplicationView.closed) }
        let name = try await routes.client.names(of: [sponsor])[sponsor]
        return .page(ApplicationView(sponsorName: name, values: values, problems: problems).page)
    }

    /// The page that an applicant gets for every URL of the portal.
    func status(of stored: Application, _ cookie: String, at path: String) async throws
        -> PortalAnswer
    {
        guard let application = try await routes.authenticator.refresh(stored, cookie) else {
            return .redirect("/my")
        }
        if application.isMove, let file = application.request {
            return MovePages.status(file, at: path)
        }
        let address: String? = try await routes.unconfirmedAddress(of: application.publicKey)
        return .page(ApplicationView.status(of: application, unconfirmed: address))
    }

    func apply(_ sent: FileForm) async throws -> PortalAnswer {
        guard let sponsor = routes.sponsor else { return .page(ApplicationView.closed) }
        let values: FormValues = sent.values
        let form = CredentialFields(values)
        var problems = form.problems
        let papers: CompanyPapers = CompanyPapers(sent, at: routes.context.clock.now, &problems)
        guard let request = AccountForm.request(values, &problems) else {
            return try await page(values, problems: problems)
        }
        do {
            let cookie = try await routes.authenticator.apply(
                request, papers: papers, to: sponsor, as: form.credentials)
            let mark = routes.authenticator.mark(of: form.credentials.login)
            return .redirect("/my", cookie: cookie, seen: mark)
        } catch let refusal as Authenticator.Refusal {
            return try await page(values, problems: CredentialFields.problem(refusal))
        }
    }
}
