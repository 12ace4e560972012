import Foundation
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Synchronization
import Wire

extension V1 {
    /// What a runner needs to know before it plans, from one state of the ledger.
    struct OperationState: Response {
        struct Operation: Response {
            let role: KeyRoles
            let nextRound: UInt32
            let finished: Bool
            let userData: String
            /// Nil if the node's snapshot hides them.
            let rounds: [Round]?
        }

        struct Round: Response {
            let entry: LogIndex
            let steps: Int
        }

        /// The size of the log.
        let entries: UInt64
        let rules: UInt64
        /// The key's own account; nil if the key is unknown or removed.
        let account: AccountID?
        let roles: KeyRoles
        let highestNonce: UInt64
        let operations: [Operation]
    }
}

/// The node's answer to one attempt at a round.
enum RoundVerdict {
    case final([FinalReceipt])
    /// - Parameter isShared: whether other nodes have it, so that it can still apply later.
    case refused(FailureReason, isShared: Bool)
}

private final class FoundReceipts: Sendable {
    let byEntry: Mutex<[LogIndex: FinalReceipt]> = .init([:])
}

extension NodeClient {
    func state(ofOperation id: [UInt8], key: PublicKey) async throws -> V1.OperationState {
        try await get(.operation(id, of: key))
    }

    package func receipt(of entry: LogIndex) async throws -> FinalReceipt {
        try FinalReceipt(Answer(status: 200, bytes: await bytes(.entry(entry))))
    }

    /// In the order of the entries.
    func receipts(of entries: [LogIndex]) async throws -> [FinalReceipt] {
        let found: FoundReceipts = .init()
        try await forEachAtOnce(entries) { entry in
            let receipt: FinalReceipt = try await self.receipt(of: entry)
            found.byEntry.withLock { $0[entry] = receipt }
        }
        return found.byEntry.withLock { known in entries.compactMap { known[$0] } }
    }

    /// - Throws: ``ClientFailure`` if the result is not known, ``AlreadyProposed``.
    func submit(round bytes: Data) async throws -> RoundVerdict {
        let answer: Answer = try await post(transaction: bytes)
        if answer.status == 202, let pending: V1.PendingTransaction = answer.decoded(),
            let problem = pending.problem
        {
            return .refused(problem.reason, isShared: true)
        }
        do {
            try requireFinal(answer)
        } catch let taken as NonceTaken {
            return .refused(taken.failure.reason, isShared: false)
        } catch ClientFailure.refused(let reason) where reason.number != nil {
            return .refused(reason, isShared: false)
        }
        guard
            case .object(var first)? = try? CanonicalJSON(
                parsing: answer.bytes, limit: Self.answerLimit),
            case .array(let later)? = first.removeValue(forKey: "laterSteps")
        else { return .final([try FinalReceipt(answer)]) }
        // Each step's receipt is then the same as a repetition gets for its entry.
        let steps: [CanonicalJSON] = [.object(first)] + later
        return .final(
            try steps.map { try FinalReceipt(Answer(status: 200, bytes: $0.canonicalBytes)) })
    }

    /// The events of each step, if the ledger would accept them all now.
    func dryRun(_ plan: Plan) async throws -> [V1.Events] {
        guard !plan.steps.isEmpty else { return [] }
        let requestsAllowance: Bool =
            try await plan.steps.first(where: \.signer.usesAllowance)?.signer.rulesAwaitRequest()
            ?? false
        let steps: [String] = try plan.steps.enumerated().map { position, step in
            var step: Plan.Content = step
            if requestsAllowance, step.signer.usesAllowance {
                step.action = step.action.requestingAllowance ?? step.action
            }
            let keys: [(key: any AccountKey, nonce: Nonce)] = step.signer.keys.map {
                ($0, Nonce(0))
            }
            let body: ProtoTransactionBody = step.body(at: position, from: ProtoTransactionBody())
            let unsigned: Transaction.Unsigned = .init(body, reads: step.reads, keys: keys)
            let columns: String = try ProtoReadColumns(step.reads).jsonString()
            let reads: String = step.reads.isEmpty ? "" : #","reads":\#(columns)"#
            return #"{"body":\#(try unsigned.body.jsonString())\#(reads)}"#
        }
        let resource: Resource<V1.TriedSteps> = MemberResource.triedSteps
        let answer: Answer = try await send(
            .post, memberURL + resource.path,
            body: Array(#"{"steps":[\#(steps.joined(separator: ","))]}"#.utf8),
            type: "application/json")
        guard answer.status == 200 else { throw failure(answer, resource.path) }
        return try resource.decode(answer.bytes).steps.map(\.events)
    }
}
