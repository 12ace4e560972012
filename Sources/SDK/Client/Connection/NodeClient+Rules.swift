import Ledger
import LedgerSchema
package import Primitives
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
    package func requiresApprovals() async throws -> Bool {
        try await parametersInForce().requiresApprovals(at: clock.now)
    }

    /// The coming day from which an owner's energy needs an approval that it may lack.
    package func approvalDeadline(of owner: AccountID, at now: Timestamp) async throws -> Timestamp?
    {
        let start: Timestamp = try await .init(parametersInForce().approvalsFrom)
        guard start > now else { return nil }
        let page = try await page(.devices(owner: owner, status: .active))
        return page.next != nil || page.items.contains { $0.coverage == nil } ? start : nil
    }

    /// Reviews before this time cover no readings; nil if no approvals are announced.
    package func startOfApprovals() async throws -> Timestamp? {
        let changes: [V1.ParametersChange] = try await all(.parameters).filter {
            $0.status != .pending && $0.parameters.rules >= 9
        }
        return changes.contains { $0.parameters.approvalsFrom > 0 }
            ? changes.map(\.effective).min() : nil
    }

    /// Whether the rules against producers who resist a recall are in force.
    package func hasRules10() async throws -> Bool { try await rulesInForce() >= 10 }

    /// Whether members can give reasons and vote no.
    package func takesComments() async throws -> Bool {
        try await rulesInForce() >= ActionName.commentOnProposal.firstRules
    }

    /// Whether the rules for documents, sales and consents are in force.
    package func hasRules8() async throws -> Bool {
        try await rulesInForce() >= ActionName.commitDocument.firstRules
    }
}
