import Foundation
import Ledger
import Merkle
import Primitives
import SwiftProtobuf
import Wire

/// Colleagues who work for the story's developer at once, each by what another node shows. Their
/// attempts race for the same rounds and under the same conditions (L83 to L85).
struct Clerk {
    private static let roundsPerOperation: UInt32 = 3

    private var operation: Int = 0
    private var documents: Int = 0
    /// Groups that have no rival, and so must become final.
    private var certain: [(id: Digest, bytes: Data)] = []

    func open(isFinal: (Digest) -> Bool) -> [Data] {
        certain.filter { !isFinal($0.id) }.map(\.bytes)
    }

    mutating func attempt(
        _ view: Governor.View, pen: inout Pen, numbers: inout SeededNumbers
    ) throws -> Data {
        let developer: UInt64 = try view.account("developer")
        var steps: [Pen.Step] = try conversation(view, length: 2 + numbers.index(3))
        let round: ProtoRound = try nextRound(of: developer, view)
        switch numbers.below(7) {
        case 0 where certain.count < 3:
            let bytes: Data = try pen.sign(steps)
            certain.append((try Transaction(decoding: bytes, network: pen.network).id, bytes))
            return bytes
        case 1:
            steps = [Pen.Step(.endRound(.init()), as: developer, by: "developer")]
            steps[0].body.round = round
        case 2:
            // Only its last step is wrong, so all others must be undone.
            steps[steps.count - 1].body.commitDocument.kind = .page
            steps[0].body.round = round
        case 3: steps[0].body.conditions = [condition(.documents, developer, view)]
        case 4:
            steps = [steps[0]]
            guard let thread = try latestThread(of: developer, view) else { break }
            steps[0].body.commitDocument.thread = thread + 1
            steps[0].body.conditions = [condition(.thread, thread, view)]
        default:
            steps[0].body.round = round
            if numbers.chance(percent: 40) {
                steps[0].body.conditions = [condition(.documents, developer, view)]
            }
        }
        return try pen.sign(steps)
    }

    private mutating func nextRound(of account: UInt64, _ view: Governor.View) throws -> ProtoRound
    {
        let hash: Digest = .sha256(Array("operation \(operation)".utf8))
        var round: ProtoRound = .init()
        round.operation = Data(hash.bytes.prefix(LedgerLimits.operationIDBytes))
        round.role = KeyRoles.admin.rawValue
        let known: ProtoOperationValue? = try view.state.operation(
            id: round.operation, of: AccountID(account), role: .admin, at: view.head.time)
        round.number = known?.nextRound ?? 0
        round.isLast = round.number + 1 == Clerk.roundsPerOperation
        // This attempt still goes to the finished operation, which must refuse it.
        if known?.finished == true { operation += 1 }
        return round
    }

    /// A case of the developer, and replies by both parties in turn.
    private mutating func conversation(_ view: Governor.View, length: Int) throws -> [Pen.Step] {
        let names: [String] = ["developer", "buyer"]
        let accounts: [UInt64] = try names.map(view.account)
        documents += 1
        return (0..<length).map { position in
            var action: ProtoCommitDocument = .init()
            action.kind = .case
            action.readers = [accounts[1 - position % 2]]
            action.commitment = Data(Digest.sha256(Array("\(documents) \(position)".utf8)).bytes)
            var step: Pen.Step = .init(
                .commitDocument(action), as: accounts[position % 2], by: names[position % 2])
            step.body.refersBack = UInt32(position)
            return step
        }
    }

    private func latestThread(of account: UInt64, _ view: Governor.View) throws -> UInt64? {
        guard
            let leaf = try view.state.last(
                atOrBefore: StateKey(.document, .max), downTo: StateKey(.document))
        else { return nil }
        let document: ProtoDocumentValue = try .init(serializedBytes: leaf.value)
        guard document.parties.contains(AccountID(account)) else { return nil }
        return document.thread == 0 ? leaf.key.word0 : document.thread - 1
    }

    private func condition(
        _ subject: ProtoConditionSubject, _ number: UInt64, _ view: Governor.View
    ) -> ProtoCondition {
        var condition: ProtoCondition = .init()
        condition.subject = subject
        condition.number = number
        condition.readBefore = view.head.frontier.size
        return condition
    }
}

extension Simulation {
    private static let clerkPace: UInt64 = 700

    /// One or two attempts, each read at one node and sent to another.
    func takeClerkTurn() throws {
        guard !isCalm else { return }
        schedule(at: now + Simulation.clerkPace, -1, .clerkTurn)
        for _ in 0...numbers.index(2) {
            guard let index = numbers.pick(honest), try view(of: index).account("buyer") > 0
            else { continue }
            try submit(clerk.attempt(view(of: index), pen: &workload.pen, numbers: &numbers))
        }
    }
}
