import Ledger
import LedgerSchema
package import Localization
package import Primitives
package import Wire

extension NodeClient {
    /// The oldest rules that clients work under. Only the ledger knows earlier ones.
    package static let workingRules: UInt64 = 10

    package func parametersInForce() async throws -> ProtoParameters {
        try await all(.parameters).first { $0.status == .inForce }?.parameters ?? ProtoParameters()
    }

    /// The vote that work must wait for; nil if the rules in force are new enough.
    package func missingVote() async throws -> Phrase? {
        let rules: UInt64 = try await parametersInForce().rules
        guard rules < Self.workingRules else { return nil }
        return Phrase(
            """
            This network still runs rules {rules}. Work continues once its members have voted in \
            rules {needed}, with “drec parameters set --rules {needed}”.
            """, ["rules": rules, "needed": Self.workingRules])
    }

    /// - Throws: a temporary failure, so that background work is kept until the vote.
    package func requireWorkingRules() async throws {
        if let vote = try await missingVote() { throw ClientFailure.failed(vote) }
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
        let changes: [V1.ParametersChange] = try await parameterChanges(with: \.storesApprovals)
        return changes.contains { $0.parameters.approvalsFrom > 0 }
            ? changes.map(\.effective).min() : nil
    }
}

extension ActionName {
    /// Whether clients sign it under any rules. Members need their accounts, votes, seats and keys
    /// to bring in newer rules, and neither a stolen key nor wrong personal data can wait for that.
    var isSignedUnderOldRules: Bool {
        switch self {
        case .setParameters, .cancelPending, .proposeAuthorityChange, .approveAuthorityChange,
            .withdrawAuthorityChange, .joinAuthorities, .approveAccount, .changeKeys, .takeOver,
            .commitProfile:
            true
        default: false
        }
    }
}
