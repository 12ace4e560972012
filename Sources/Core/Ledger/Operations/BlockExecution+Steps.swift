import Foundation
import Primitives
package import Wire

/// A step as a dry run takes it: account, signers' keys, action and `refers_back`.
package struct UnsignedStep: Sendable {
    package let body: ProtoTransactionBody
    package let reads: [ReadRow]

    package init(body: ProtoTransactionBody, reads: [ReadRow] = []) {
        self.body = body
        self.reads = reads
    }
}

/// A group applies in a row, or not at all (L83).
extension BlockExecution {
    /// Applies a group, or a single step with a round or conditions. The caller undoes a refusal.
    ///
    /// - Returns: the lots that it touched.
    mutating func applyOperation(_ transaction: Transaction) throws -> Int {
        let steps: [Transaction] = transaction.steps
        try requireRules(\.hasOperations, transaction.body.operationsField ?? "")
        for (position, step) in steps.enumerated() {
            try Self.naming(position, of: steps.count) { try checkLifetime(of: step) }
        }
        let due: DueRound? = try Self.naming(0, of: steps.count) {
            let due: DueRound? = try dueRound(of: transaction)
            try checkConditions(of: transaction.body)
            return due
        }
        let lots: Int = try apply(steps: steps, of: transaction, round: due)
        if let due { try use(due) }
        return lots
    }

    /// Applies steps as a group would, under any rules, but without signatures, nonces, round or
    /// conditions.
    ///
    /// - Throws: the ``Refusal`` that the group would get; whatever the state's reader throws.
    package mutating func dryRun(steps unsigned: [UnsignedStep]) throws -> [AppliedTransaction] {
        let most: Int = LedgerLimits.groupSteps
        guard (1...most).contains(unsigned.count) else {
            throw Refusal(.groupInvalid, "steps", "1 to \(most) steps.", limit: UInt64(most))
        }
        let steps: [Transaction] = try unsigned.enumerated().map { position, step in
            try Self.naming(position, of: unsigned.count) { try standIn(for: step, at: position) }
        }
        var trial: BlockExecution = self
        _ = try trial.apply(steps: steps, of: nil, round: nil)
        self = trial
        return applied.suffix(steps.count)
    }

    /// - Parameter submitted: nil in a dry run.
    private mutating func apply(
        steps: [Transaction], of submitted: Transaction?, round: DueRound?
    ) throws -> Int {
        var lots: Int = 0
        var work: Int = 0
        for (position, signed) in steps.enumerated() {
            let step: Transaction =
                signed.body.refersBack == 0
                ? signed : Transaction(signed, body: signed.body.resolved(at: nextIndex))
            let mark: Int = state.mark
            try Self.naming(position, of: steps.count) {
                try Self.requireRoom(after: work)
                begin(step)
                try perform(step)
                try spendNonces(of: step, isDryRun: submitted == nil)
            }
            applied.append(
                position == 0
                    ? sealed(step, submitted: submitted, previousRound: round?.previous ?? 0)
                    : sealed(step, submitted: nil))
            lots += lotsTouched
            work += step.signatureCount + step.readCount + lotsTouched
            work += state.leavesWritten(since: mark)
        }
        return lots
    }

    /// Work is known only after a step, so a group may exceed the limit by its last one.
    private static func requireRoom(after work: Int) throws {
        let most: Int = LedgerLimits.groupWork
        guard work >= most else { return }
        throw Refusal(
            .groupInvalid, "", "The steps before it are all the work that a group may do.",
            limit: UInt64(most), excess: UInt64(work - most))
    }

    private static func naming<Value>(
        _ position: Int, of count: Int, _ body: () throws -> Value
    ) throws -> Value {
        do {
            return try body()
        } catch let refusal as Refusal where count > 1 {
            throw refusal.within(step: position)
        }
    }

    /// Goes through the decoder with blank signatures, so that its refusals are the same.
    private func standIn(for step: UnsignedStep, at position: Int) throws -> Transaction {
        try step.body.checkReference(at: position)
        var body: ProtoTransactionBody = step.body.resolved(
            at: LogIndex(nextIndex.rawValue + UInt64(position)))
        body.version = 1
        body.network = Data(context.network.bytes)
        body.notAfter = context.time.rawValue
        if body.channel == .unspecified { body.channel = .api }
        body.clearGroup()
        body.clearRound()
        body.conditions = []
        body.refersBack = 0
        var envelope: ProtoSignedTransaction = .init()
        if !step.reads.isEmpty {
            body.readsRoot = Data(Transaction.readsRoot(of: step.reads).bytes)
            body.readsCount = UInt32(clamping: step.reads.count)
            envelope.reads = ProtoReadColumns(step.reads)
        }
        envelope.body = body.canonicalBytes
        envelope.signatures = body.signers.map { _ in Data(count: Signature.byteCount) }
        return try Transaction(single: envelope.canonicalBytes, network: context.network)
    }
}
