import Client
import Localization
import PortalCore
import Primitives
import Workflows

extension Application {
    /// The accounts and the other open applications that have the same company name.
    func namesakes(_ store: PortalStore, _ client: NodeClient) async throws -> [Phrase] {
        guard let own = CompanyName(legalName) else { return [] }
        let others: [Application] = try await store.applications()
            .filter { $0.id != id && CompanyName($0.legalName) == own }
        return try await client.namesakes(of: legalName, except: publicKey)
            + others.map {
                Phrase(
                    "{person} has also applied for {name}.",
                    ["person": PhraseValue.user($0.applicant), "name": PhraseValue.user($0.name)])
            }
    }
}
