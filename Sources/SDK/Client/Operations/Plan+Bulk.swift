package import Ledger
import Primitives
package import Wire

/// Work that may need more than one round.
extension Plan {
    /// A step that may have to wait for a later round.
    package struct Candidate: Sendable {
        let action: ProtoTransactionBody.OneOf_Action
        let reads: [ReadRow]
        let signer: Signer?
        let channel: ProtoChannel?
        let reference: Step?

        /// - Parameters:
        ///   - signer: signs in place of the operation's signer.
        ///   - channel: replaces the operation's channel.
        package init(
            _ action: ProtoTransactionBody.OneOf_Action, reads: [ReadRow] = [],
            by signer: Signer? = nil, channel: ProtoChannel? = nil, referringTo step: Step? = nil
        ) {
            self.action = action
            self.reads = reads
            self.signer = signer
            self.channel = channel
            reference = step
        }
    }

    /// Each dry run repeats the steps before the new ones, so a round ends after this many refusals.
    private static let refusalsPerRound: Int = 16

    /// The actions of this operation's earlier rounds, in order.
    package var earlierActions: [V1.Action] { earlier.compactMap(\.action) }

    /// Adds the first steps. If some do not fit, the plan is full, and not the last.
    ///
    /// - Returns: how many were added.
    @discardableResult
    package func add(asManyAsFit candidates: [Candidate]) async throws -> Int {
        guard !isFull else { return 0 }
        let start: Int = steps.count
        var count: Int = append(fitting: candidates[...])
        // Only the ledger knows how much work the steps are.
        if count > 1, let (position, reason) = try await firstRefusal(),
            reason.code == .groupInvalid, position > start
        {
            removeSteps(from: position)
            count = position - start
        }
        if count < candidates.count { markFull() }
        return count
    }

    /// The same, but leaves out each step that the ledger would refuse.
    ///
    /// - Parameter refused: gets the index of such a step.
    /// - Throws: the refusal of a step that was in the plan before.
    package func add(
        whereAccepted candidates: [Candidate], refused: (Int, FailureReason) -> Void
    ) async throws {
        var next: Int = 0
        var width: Int = LedgerLimits.groupSteps
        while !isFull, next < candidates.count {
            let start: Int = steps.count
            let count: Int = append(fitting: candidates[next...].prefix(width))
            guard count > 0, refusals < Self.refusalsPerRound else {
                removeSteps(from: start)
                return markFull()
            }
            guard let (position, reason) = try await firstRefusal(from: start) else {
                next += count
                width = min(2 * width, LedgerLimits.groupSteps)
                continue
            }
            removeSteps(from: position)
            guard reason.code != .groupInvalid || position == 0 else { return markFull() }
            next += position - start
            refused(next, reason)
            next += 1
            width = position - start + 1
            if position > 0 { refusals += 1 }
        }
    }

    /// The events of the steps so far and of these, which do not stay in the plan.
    ///
    /// - Throws: the ledger's refusal.
    package func tried(with candidates: [Candidate]) async throws -> [V1.Events] {
        let start: Int = steps.count
        defer { removeSteps(from: start) }
        _ = append(fitting: candidates[...])
        return try await tried()
    }

    private func append(fitting candidates: ArraySlice<Candidate>) -> Int {
        var count: Int = 0
        for one in candidates {
            guard hasRoom(for: one.action, reads: one.reads) else { break }
            _ = append(
                Content(
                    action: one.action, reads: one.reads, signer: one.signer ?? signer,
                    reference: one.reference, channel: one.channel))
            count += 1
        }
        return count
    }

    private func firstRefusal() async throws -> (Int, FailureReason)? {
        do {
            _ = try await tried()
            return nil
        } catch ClientFailure.refused(let reason) where reason.number != nil {
            guard let position = position(of: reason) else { throw ClientFailure.refused(reason) }
            return (position, reason)
        }
    }

    /// The step that a dry run of the present steps has refused.
    private func position(of refusal: FailureReason) -> Int? {
        let position: Int? = steps.count == 1 ? 0 : refusal.index(in: "steps")
        return position.flatMap { steps.indices.contains($0) ? $0 : nil }
    }

    /// Also asks the checks that precede signing.
    private func firstRefusal(from start: Int) async throws -> (Int, FailureReason)? {
        let first: (Int, FailureReason)? = try await firstRefusal()
        if let (position, reason) = first, position < start { throw ClientFailure.refused(reason) }
        let check: DoubleCountingGuard = .init(signer: signer, genesis: try await signer.genesis())
        let all: [Content] = steps
        for position in start..<(first?.0 ?? all.count) {
            do {
                try await check.check([all[position].submission])
            } catch ClientFailure.refused(let reason) {
                return (position, reason)
            }
        }
        return first
    }
}
