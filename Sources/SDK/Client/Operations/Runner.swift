import Foundation
import Ledger
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// One run of an operation. Of all attempts at a round, the ledger applies only the first, so the
/// runner is free to plan and sign again whenever it is in doubt.
struct Runner<Value> {
    typealias Start = (finished: FinishedOperation<Value>?, hasOperations: Bool, steps: Int)
    private typealias Record = V1.OperationState.Operation

    /// The ledger before a plan is made.
    private struct Position {
        let state: V1.OperationState
        let record: Record?
        /// Nil if the key has no account to keep an operation in.
        let role: KeyRoles?
        let rounds: [[FinalReceipt]]

        var round: UInt32 { record?.nextRound ?? 0 }
        var note: RoundNote? {
            record.flatMap { [UInt8](hex: $0.userData) }.flatMap(RoundNote.init)
        }
    }

    /// A plan that the ledger has refused.
    private struct Refused {
        let plan: Plan
        let reason: FailureReason
        let entries: UInt64
        /// Whether the same steps were refused just before.
        let isRepeated: Bool
    }

    /// For each round. Eight colleagues who all want the same thing get their turn well within it.
    private static var tries: Int { 60 }

    private let request: OperationRequest
    private let signer: Signer
    var channel: ProtoChannel
    private let network: Digest
    private let id: [UInt8]
    private let secret: [UInt8]
    private let note: RoundNote

    private var uploads: Uploads = .init()
    /// Of each round, by its first entry.
    private var receipts: [LogIndex: [FinalReceipt]] = [:]
    /// The values of the plans that were sent, by their transactions' ids.
    private var values: [String: Value] = [:]
    private var confirmed: Phrase?
    private var refused: Refused?
    private var lostRaces: Int = 0
    private var isNonceContested: Bool = false
    private var hasReadAgain: Bool = false
    private var hasSent: Bool = false
    /// The round of an attempt that other nodes may hold, and that can still apply.
    private var sharedRound: UInt32?

    private var client: NodeClient { signer.client }

    init(_ request: OperationRequest, by signer: Signer, channel: ProtoChannel) async throws {
        let genesis: GenesisDocument = try await signer.genesis()
        self.request = request
        self.signer = signer
        self.channel = channel
        network = genesis.hash
        id = request.id(for: signer.account)
        // Ed25519 signs deterministically, so every run with this key finds the same secret.
        secret = try signer.keys[0].signature(.operation, network.bytes + id).bytes
        note = RoundNote(input: request.input, key: signer.keys[0].publicKey, secret: secret)
    }

    /// - Parameter isOneRound: whether to return after a round that is not the last.
    mutating func run(
        _ procedure: (Plan) async throws -> Value, confirm: (Phrase) async throws -> Void,
        isOneRound: Bool = false
    ) async throws -> FinishedOperation<Value> {
        var single: SingleSteps = .init(channel: channel, after: request.singleSteps ?? [])
        (refused, lostRaces, values) = (nil, 0, [:])
        while lostRaces < Self.tries {
            let position: Position = try await position(after: single)
            if let finished = try finished(at: position) { return finished }
            if isOneRound, let late = ownRound(at: position) { return late }
            let plan: Plan = blankPlan(at: position)
            do {
                guard let value = try await fill(plan, by: procedure, at: position) else {
                    continue
                }
                try await requireHope(for: plan, at: position)
                try await self.confirm(plan, with: confirm)
                let last: [FinalReceipt]? =
                    if sendsRounds(at: position) {
                        try await send(plan, value, at: position)
                    } else {
                        try await send(plan, singly: &single, at: position)
                    }
                guard let last, plan.isLast || plan.steps.isEmpty || isOneRound else { continue }
                return .init(value, result: plan.result, earlier: plan.earlier, last: last)
            } catch let repeated as AlreadyProposed where plan.hasOneAction {
                guard try await giveUp(at: position) else { continue }
                let receipt: FinalReceipt = try await client.receipt(ofRepeated: repeated.number)
                return .init(nil, result: nil, earlier: plan.earlier, last: [receipt])
            } catch let error where !Self.isTemporary(error) {
                guard try await giveUp(at: position) else { continue }
                let cause: any Error = (error as? AlreadyProposed)?.failure ?? error
                throw Self.stating(single.sent.isEmpty ? plan.earlier : single.sent, in: cause)
            }
        }
        throw ClientFailure.failed(
            Phrase("It is not finished, because other work kept coming first. Try again."))
    }

    // MARK: Before a round

    /// The operation's state, for a caller that reads much before its first round.
    mutating func start() async throws -> Start {
        let position: Position = try await position(after: SingleSteps(channel: channel))
        let steps: Int = position.rounds.joined().count
        return (try finished(at: position), position.state.hasOperations, steps)
    }

    private mutating func position(after single: SingleSteps) async throws -> Position {
        let key: PublicKey = signer.keys[0].publicKey
        let state: V1.OperationState = try await client.state(ofOperation: id, key: key)
        let roles: [KeyRoles] = request.idRoles(ofKeyWith: state.roles)
        let record: Record? = record(in: state)
        var rounds: [[FinalReceipt]] = single.sent.isEmpty ? [] : [single.sent]
        if let record {
            guard let visible = record.rounds else {
                throw ClientFailure.failed(
                    Phrase("This node lacks the operation's earlier steps. Use another node."))
            }
            for round in visible { rounds.append(try await receipts(of: round)) }
        }
        if request.isResumed, !hasSent { sharedRound = record?.nextRound ?? 0 }
        return Position(
            state: state, record: record, role: record?.role ?? roles.first, rounds: rounds)
    }

    private mutating func receipts(of round: V1.OperationState.Round) async throws -> [FinalReceipt]
    {
        if let known = receipts[round.entry] { return known }
        let found: [FinalReceipt] = try await client.receipts(
            of: (0..<UInt64(clamping: round.steps)).map { LogIndex(round.entry.rawValue + $0) })
        receipts[round.entry] = found
        return found
    }

    /// - Throws: ``KeyOfOtherRequest``.
    private func finished(at position: Position) throws -> FinishedOperation<Value>? {
        if position.note?.isOfOtherInput(than: note) == true { throw KeyOfOtherRequest() }
        guard position.record?.finished == true else { return nil }
        let last: [FinalReceipt] = position.rounds.last ?? []
        return FinishedOperation(
            last.first.flatMap { values[$0.id] }, result: position.note?.result,
            earlier: position.rounds.dropLast().flatMap(\.self), last: last)
    }

    /// An attempt of this run that has applied although the node's answer was no receipt.
    private func ownRound(at position: Position) -> FinishedOperation<Value>? {
        for round in position.rounds {
            guard let first = round.first, let value = values[first.id] else { continue }
            return FinishedOperation(value, result: nil, earlier: [], last: round)
        }
        return nil
    }

    private func blankPlan(at position: Position) -> Plan {
        let earlier: [FinalReceipt] = position.rounds.flatMap(\.self)
        // A step that was sent singly is recognised by its action, so its salt must not change.
        let stage: Int = sendsRounds(at: position) ? earlier.count : 0
        return Plan(
            by: signer, network: network, seed: secret + Array("\(stage)".utf8),
            earlier: earlier, lostRaces: lostRaces)
    }

    /// An operation that began with single steps ends with them.
    private func sendsRounds(at position: Position) -> Bool {
        position.state.hasOperations && request.singleSteps == nil
    }

    /// A procedure reads in many requests. So its refusal may rest on a state that never was, or on
    /// the effects of this operation's own attempt.
    ///
    /// - Returns: nil if it must be asked again.
    private mutating func fill(
        _ plan: Plan, by procedure: (Plan) async throws -> Value, at position: Position
    ) async throws -> Value? {
        do {
            return .some(try await procedure(plan))
        } catch let error where !Self.isTemporary(error) {
            let now: V1.OperationState = try await client.state(
                ofOperation: id, key: signer.keys[0].publicKey)
            guard now.entries > position.state.entries else { throw error }
            let hasRound: Bool = (record(in: now)?.nextRound ?? 0) != position.round
            guard hasRound || !hasReadAgain else { throw error }
            hasReadAgain = true
            return nil
        }
    }

    private func record(in state: V1.OperationState) -> Record? {
        request.idRoles(ofKeyWith: state.roles).lazy.compactMap { role in
            state.operations.first { $0.role == role }
        }.first
    }

    /// A refusal was no lost race if nothing has happened since, or the same steps got it twice.
    private func requireHope(for plan: Plan, at position: Position) async throws {
        guard let refused, !refused.reason.isConflict else { return }
        let failure: ClientFailure = .refused(refused.reason)
        let isSame: Bool = plan.hasSameSteps(as: refused.plan)
        if isSame, refused.isRepeated { throw failure }
        for step in plan.steps where isSame {
            guard try await signer.cameTooSoon(step.action, failure) else { continue }
            return try await Task.sleep(for: .seconds(1))
        }
        if position.state.entries == refused.entries { throw failure }
    }

    private mutating func confirm(_ plan: Plan, with ask: (Phrase) async throws -> Void)
        async throws
    {
        guard plan.earlier.isEmpty, let consequences = plan.consequences, consequences != confirmed
        else { return }
        try await ask(consequences)
        confirmed = consequences
    }

    // MARK: Sending

    /// - Returns: the round's receipts; nil if it must be planned again.
    private mutating func send(_ plan: Plan, _ value: Value, at position: Position) async throws
        -> [FinalReceipt]?
    {
        var note: RoundNote = self.note
        note.result = plan.result
        guard !plan.steps.isEmpty else {
            let isOpen: Bool = !plan.earlier.isEmpty && plan.recordsEnd
            guard isOpen || sharedRound == position.round else { return [] }
            return try await endRound(at: position, note: note, isLast: true) ? [] : nil
        }
        try await uploads.upload(plan.steps)
        let round: ProtoRound? = round(at: position, note: note, isLast: plan.isLast)
        let bytes: Data = try await sign(plan, as: round, at: position)
        values[try SignedBytes(firstStepOf: bytes).id.hex] = value
        hasSent = true
        request.willSend()
        return try await take(client.submit(round: bytes), on: plan, at: position)
    }

    private mutating func send(
        _ plan: Plan, singly single: inout SingleSteps, at position: Position
    )
        async throws -> [FinalReceipt]?
    {
        hasSent = hasSent || !plan.steps.isEmpty
        let verdict: RoundVerdict = try await single.send(
            plan, readBefore: position.state.entries, uploads: &uploads)
        return try await take(verdict, on: plan, at: position)
    }

    private mutating func take(_ verdict: RoundVerdict, on plan: Plan, at position: Position)
        async throws -> [FinalReceipt]?
    {
        switch verdict {
        case .final(let final):
            if let first = final.first { receipts[first.index] = final }
            hasReadAgain = false
            (refused, lostRaces, isNonceContested) = (nil, 0, false)
            return final
        case .refused(let reason, let isShared):
            let isRepeated: Bool =
                refused.map { !$0.reason.isConflict && plan.hasSameSteps(as: $0.plan) } ?? false
            refused = Refused(
                plan: plan, reason: reason, entries: position.state.entries, isRepeated: isRepeated)
            if isShared { sharedRound = position.round }
            try await pause(after: reason)
            return nil
        }
    }

    /// Colleagues who lose together must not come back together.
    private mutating func pause(after reason: FailureReason) async throws {
        isNonceContested = isNonceContested || reason.isOfNonce
        try await Task.sleep(for: .milliseconds(Int.random(in: 0...min(20 * lostRaces, 500))))
        lostRaces += 1
    }

    private func round(at position: Position, note: RoundNote?, isLast: Bool) -> ProtoRound? {
        guard let role = position.role else { return nil }
        var round: ProtoRound = .init()
        round.operation = Data(id)
        round.role = role.rawValue
        round.number = position.round
        round.isLast = isLast
        round.userData = Data(note?.bytes ?? [])
        return round
    }

    private func sign(_ plan: Plan, as round: ProtoRound?, at position: Position) async throws
        -> Data
    {
        // Programs that share a key drift apart, far within the window of nonces.
        let gap: UInt64 = isNonceContested ? .random(in: 0..<64) : 0
        return try await plan.signed(
            as: round, readBefore: position.state.entries, channel: channel
        ) { key in
            key == signer.keys[0].publicKey
                ? try NodeClient.nonce(after: position.state.highestNonce, leavingOut: gap)
                : try await client.nextNonce(of: key, leavingOut: gap)
        }
    }

    // MARK: Giving up

    /// Makes sure that no attempt at this round applies after the refusal has been reported.
    ///
    /// - Returns: false if the ledger has moved on, so that the procedure must be asked again.
    private mutating func giveUp(at position: Position) async throws -> Bool {
        guard sharedRound == position.round, sendsRounds(at: position) else { return true }
        // Without a mark of its own, the key stays free for a corrected request.
        return try await endRound(at: position, note: position.note, isLast: false)
    }

    /// - Returns: false if another transaction came first.
    private mutating func endRound(at position: Position, note: RoundNote?, isLast: Bool)
        async throws -> Bool
    {
        guard let round = round(at: position, note: note, isLast: isLast) else { return true }
        let plan: Plan = blankPlan(at: position)
        plan.add(
            .endRound(.init()), by: signer.alone(for: position.state.account ?? signer.account))
        let bytes: Data = try await sign(plan, as: round, at: position)
        hasSent = true
        request.willSend()
        guard case .refused(let reason, _) = try await client.submit(round: bytes) else {
            return true
        }
        // Whatever else bars an empty step, such as a removed key, bars the attempt too.
        guard reason.isConflict else { return true }
        try await pause(after: reason)
        return false
    }

    private static func isTemporary(_ error: any Error) -> Bool {
        error is CancellationError || (error as? ClientFailure)?.isRefusal == false
    }

    /// A refusal that says what was done before it.
    private static func stating(_ done: [FinalReceipt], in error: any Error) -> any Error {
        let cause: Phrase? =
            (error as? ClientFailure)?.reason.message ?? (error as? any RequestProblem)?.phrase
        guard let first = done.first, let last = done.last, let cause else { return error }
        let progress: Phrase = Phrase(
            "Only a part was done, in entries {first} to {last}.",
            ["first": first.entry, "last": last.entry])
        var reason: FailureReason = .init(Phrase(sentences: [progress, cause]))
        reason.advice = (error as? ClientFailure)?.reason.advice
        reason.number = (error as? ClientFailure)?.reason.number
        return ClientFailure.refused(reason)
    }
}

extension AlreadyProposed {
    fileprivate var failure: ClientFailure { .refused(reason) }
}

extension FailureReason {
    fileprivate var isOfNonce: Bool { code == .nonceUsed || code == .nonceTooOld }

    /// Whether it says only that another transaction came first.
    fileprivate var isConflict: Bool {
        isOfNonce || code == .roundUsed || code == .conditionOutdated
    }
}
