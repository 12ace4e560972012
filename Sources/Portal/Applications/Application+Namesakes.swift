import Client
import Localization
import Primitives

extension Application {
    /// The accounts and the other open applications that have the same company name.
    func namesakes(_ store: PortalStore, _ client: NodeClient) async throws -> [Phrase] {
        guard let own = CompanyName(legalName) else { return [] }
        // An interrupted admission may have registered this very applicant.
        let accounts: [V1.Account] = try await client.all(.accounts())
            .filter { CompanyName($0.legalName ?? "") == own && !$0.keys.contains(publicKey) }
        let others: [Application] = try await store.applications()
            .filter { $0.id != id && CompanyName($0.legalName) == own }
        return accounts.map {
            Phrase(
                "The account {id} is called {name}.",
                ["id": "\($0.id)", "name": PhraseValue.user($0.name)])
        }
            + others.map {
                Phrase(
                    "{person} has also applied for {name}.",
                    ["person": PhraseValue.user($0.applicant), "name": PhraseValue.user($0.name)])
            }
    }
}
