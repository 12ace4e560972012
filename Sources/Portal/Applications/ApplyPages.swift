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

    func apply(_ values: FormValues) async throws -> PortalAnswer {
        guard let sponsor = routes.sponsor else { return .page(ApplicationView.closed) }
        let form = CredentialFields(values)
        var problems = form.problems
        guard let request = AccountForm.request(values, &problems) else {
            return try await page(values, problems: problems)
        }
        do {
            let cookie = try await routes.authenticator.apply(
                request, to: sponsor, as: form.credentials)
            let mark = routes.authenticator.mark(of: form.credentials.login)
            return .redirect("/my", cookie: cookie, seen: mark)
        } catch let refusal as Authenticator.Refusal {
            return try await page(values, problems: CredentialFields.problem(refusal))
        }
    }
}
