import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Unapproved energy waits, unless its owner asks to have it issued as declared (L48).
///
/// Every transaction passes through here, so no way of sending readings spends allowance unasked.
extension Signer {
    /// The submissions as the rules in force need them for ``usesAllowance``.
    func withAllowanceChoice(_ submissions: [Submission], channel: ProtoChannel) async throws
        -> [Submission]
    {
        guard submissions.contains(where: { $0.action.requestingAllowance != nil }) else {
            return submissions
        }
        guard try await rulesAwaitRequest() else {
            // Older rules spend allowance unless it is waived. The waiver lapses with those rules.
            if !usesAllowance { try await waiveAllowance(channel: channel) }
            return submissions
        }
        guard usesAllowance else { return submissions }
        return submissions.map { submission in
            var requesting: Submission = submission
            requesting.action = submission.action.requestingAllowance ?? submission.action
            return requesting
        }
    }

    func rulesAwaitRequest() async throws -> Bool {
        if try await Rules(genesis().parameters).spendsAllowanceOnRequest { return true }
        return try await Rules(client.parametersInForce()).spendsAllowanceOnRequest
    }

    private func waiveAllowance(channel: ProtoChannel) async throws {
        guard try await client.get(.account(account)).allowanceWattHours != nil else { return }
        do {
            // Only entries with payments may be marked as derived.
            _ = try await submit(
                .waiveAllowance(.init()), channel: channel == .paymentEvent ? .api : channel)
            client.note(
                "So that its energy waits, \(account) has no allowance until the members vote in "
                    + "rules 11.")
        } catch ClientFailure.refused(let reason) where reason.code == .alreadySo {
            // Another batch was quicker.
        }
    }
}

extension ProtoTransactionBody.OneOf_Action {
    /// The same action with a request to spend allowance; nil if it cannot spend any.
    var requestingAllowance: Self? {
        switch self {
        case .submitReads(var action) where !action.deferMint:
            action.usesAllowance = true
            return .submitReads(action)
        case .mint(var action) where action.owner == 0:
            action.usesAllowance = true
            return .mint(action)
        default: return nil
        }
    }
}
