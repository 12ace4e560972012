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

    /// How ``DoubleCountingGuard`` checks the steps that are sifted.
    enum Guarding {
        case off
        case throwingDoubts
        case refusingDoubts
    }

    /// Each dry run repeats the earlier steps, so a round ends after this many refusals.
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
        var count: Int = append(fitting: candidates[...], as: \.self)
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
        _ = try await add(sifting: candidates[...], as: \.self, guarding: .throwingDoubts) {
            index, _, reason in
            refused(index, reason)
            return nil
        }
    }

    /// Adds the steps that the ledger would accept, until the plan is full.
    ///
    /// - Parameter refused: gets a refused item and its index. It returns what is to be tried in
    ///   its place.
    /// - Returns: the items whose steps were added, and those that must wait for a later round.
    func add<Item>(
        sifting items: ArraySlice<Item>, as candidate: (Item) -> Candidate, guarding: Guarding,
        refused: (Int, Item, FailureReason) throws -> Item?
    ) async throws -> (added: [Item], waiting: ArraySlice<Item>) {
        var added: [Item] = []
        var open: ArraySlice<Item> = items
        var width: Int = LedgerLimits.groupSteps
        while !isFull, !open.isEmpty, refusals < Self.refusalsPerRound {
            let start: Int = steps.count
            guard append(fitting: open.prefix(width), as: candidate) > 0 else { break }
            let refusal: (Int, FailureReason)? = try await firstRefusal(from: start, guarding)
            if let (position, _) = refusal { removeSteps(from: position) }
            let accepted: Int = steps.count - start
            added += open.prefix(accepted)
            open.removeFirst(accepted)
            guard let (position, reason) = refusal else {
                width = min(2 * width, LedgerLimits.groupSteps)
                continue
            }
            if reason.code == .groupInvalid, position > 0 { break }
            let index: Int = open.startIndex
            if let replacement = try refused(index, open[index], reason) {
                open[index] = replacement
            } else {
                open.removeFirst()
            }
            width = accepted + 1
            if position > 0 { refusals += 1 }
        }
        if !open.isEmpty { markFull() }
        return (added, open)
    }

    /// The events of the steps so far and of these, which do not stay in the plan.
    ///
    /// - Throws: the ledger's refusal.
    package func tried(with candidates: [Candidate]) async throws -> [V1.Events] {
        let start: Int = steps.count
        defer { removeSteps(from: start) }
        _ = append(fitting: candidates[...], as: \.self)
        return try await tried()
    }

    /// An empty plan takes a step of any size, since a plan without steps would mean "done".
    ///
    /// - Returns: how many were added.
    func append<Item>(fitting items: ArraySlice<Item>, as candidate: (Item) -> Candidate) -> Int {
        var count: Int = 0
        for item in items {
            let one: Candidate = candidate(item)
            guard steps.isEmpty || hasRoom(for: one.action, reads: one.reads) else { break }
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

    /// The guard's objection to a step precedes the ledger's.
    private func firstRefusal(from start: Int, _ guarding: Guarding) async throws
        -> (Int, FailureReason)?
    {
        let first: (Int, FailureReason)? = try await firstRefusal()
        if let (position, reason) = first, position < start { throw ClientFailure.refused(reason) }
        guard guarding != .off else { return first }
        let check: DoubleCountingGuard = .init(signer: signer, genesis: try await signer.genesis())
        let all: [Content] = steps
        for position in start...(first?.0 ?? all.count - 1) {
            do {
                try await check.check([all[position].submission])
            } catch let error where guarding == .refusingDoubts || error is ClientFailure {
                guard let reason = Signer.refusal(error) else { throw error }
                return (position, reason)
            }
        }
        return first
    }
}
