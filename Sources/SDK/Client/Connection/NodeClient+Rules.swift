import Ledger
import LedgerSchema
package import Wire

extension NodeClient {
    /// The number of the ledger's rules that are in force; 0 on a network that never set it.
    package func rulesInForce() async throws -> UInt64 {
        try await parametersInForce().rules
    }

    package func parametersInForce() async throws -> ProtoParameters {
        try await all(.parameters).first { $0.status == .inForce }?.parameters ?? ProtoParameters()
    }

    /// Whether energy beyond the allowances waits for an approval now.
    func requiresApprovals() async throws -> Bool {
        try await parametersInForce().requiresApprovals(at: clock.now)
    }

    /// Whether the rules for documents, sales and consents are in force.
    package func hasRules8() async throws -> Bool {
        try await rulesInForce() >= ActionName.commitDocument.firstRules
    }
}
