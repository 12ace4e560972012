import Client
import FormData
import Localization
import PortalCore
import PortalKit
import Primitives

/// Switches to a client's account, or back to the user's own.
struct AccountSwitch: VisitorPage {
    let visit: Visit

    func perform(_ values: FormValues) async throws -> PortalAnswer {
        let problem: String
        do {
            var account: AccountID?
            if let name = values.filled("account") {
                account = try await client.account(called: name)
            }
            if try await pages.authenticator.act(for: account, visitor, visit.cookie) {
                return try await resume(values)
            }
            problem = Phrase("That account has not given you access.").localized
        } catch let unclear as UnclearName {
            problem = unclear.phrase.localized
        }
        return try await ClientsPage(visit: visit).page(values, problems: ["account": problem])
    }

    /// Continues with the form or page for which the user has switched.
    private func resume(_ values: FormValues) async throws -> PortalAnswer {
        guard let form = KeptForm(in: values),
            let switched = try await pages.authenticator.visitor(visit.cookie)
        else { return .redirect(PortalURL(untrusted: values["to"]) ?? .overview) }
        return .redirect(pages.answers.keep(form.page, at: .overview, for: switched))
    }
}
