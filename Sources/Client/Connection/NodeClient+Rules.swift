import Catalogue
import Ledger
import Wire

extension NodeClient {
    /// The number of the ledger's rules that are in force; 0 on a network that never set it.
    package func rulesInForce() async throws -> UInt64 {
        try await all(.parameters).first { $0.status == .inForce }?.parameters.rules ?? 0
    }

    /// Whether energy beyond the allowances waits for an approval now.
    func requiresApprovals() async throws -> Bool {
        try await all(.parameters).first { $0.status == .inForce }?.parameters
            .requiresApprovals(at: clock.now) == true
    }

    /// Whether the rules for documents, sales and consents are in force.
    package func hasRules8() async throws -> Bool {
        try await rulesInForce() >= ActionName.commitDocument.firstRules
    }
}
