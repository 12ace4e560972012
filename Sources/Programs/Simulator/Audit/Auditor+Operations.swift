import Foundation
import Primitives
import SwiftProtobuf
import Wire

/// S25 to S27: groups, rounds and conditions, in the log and in the state.
extension Auditor {
    /// The expected state, derived from signed transactions only.
    struct Operations {
        /// The steps so far of the group that is being read.
        fileprivate var steps: [ProtoTransactionBody] = []
        fileprivate(set) var groupCount: Int = 0
        /// The latest round of each id. One account and role have them all, and none expires.
        fileprivate var rounds: [Data: (round: ProtoRound, entry: UInt64)] = [:]
        /// For each document, the first one of its thread.
        fileprivate var threads: [UInt64: UInt64] = [:]
        /// The latest entry that changed a subject, by the subject's kind and number.
        fileprivate var changes: [[UInt64]: UInt64] = [:]
    }

    private static let threadSubject: UInt64 = .init(ProtoConditionSubject.thread.rawValue)
    private static let authorSubject: UInt64 = .init(ProtoConditionSubject.documents.rawValue)

    mutating func followOperations(_ body: ProtoTransactionBody, entry: UInt64) {
        followGroup(body, entry: entry)
        if body.hasRound { followRound(body.round, entry: entry) }
        for condition in body.conditions {
            let subject: [UInt64] = [UInt64(condition.subject.rawValue), condition.number]
            guard let change = operations.changes[subject], change >= condition.readBefore
            else { continue }
            report("S27", "entry \(entry) applied although entry \(change) had outdated it")
        }
        // No simulated client replaces or withdraws a document.
        guard case .commitDocument(let action) = body.action else { return }
        let thread: UInt64 = action.thread > 0 ? action.thread - 1 : entry - UInt64(body.refersBack)
        operations.threads[entry] = thread
        operations.changes[[Auditor.threadSubject, thread]] = entry
        operations.changes[[Auditor.authorSubject, body.account]] = entry
    }

    /// At the end of a block, and before an entry that is no step.
    mutating func requireNoOpenGroup() {
        if !operations.steps.isEmpty { report("S25", "a group lacks its last steps") }
        operations.steps = []
    }

    private mutating func followGroup(_ body: ProtoTransactionBody, entry: UInt64) {
        guard body.hasGroup else { return requireNoOpenGroup() }
        operations.steps.append(body)
        guard operations.steps.count >= body.group.steps else { return }
        var hashes: [UInt8] = []
        for var step in operations.steps {
            step.group.hash = Data()
            hashes += Digest.sha256((try? step.serializedBytes() as [UInt8]) ?? []).bytes
        }
        let hash: Data = .init(Digest.tagged(.group, hashes).bytes)
        if operations.steps.contains(where: { $0.group.hash != hash }) {
            report("S25", "the group that ends with entry \(entry) is not as it was signed")
        }
        operations.steps = []
        operations.groupCount += 1
    }

    private mutating func followRound(_ round: ProtoRound, entry: UInt64) {
        let before: ProtoRound? = operations.rounds[round.operation]?.round
        if before?.isLast == true || round.number != before.map({ $0.number + 1 }) ?? 0 {
            report("S26", "entry \(entry) is round \(round.number), which was not the next one")
        }
        operations.rounds[round.operation] = (round, entry)
    }

    /// For the state after the whole chain. What a refused group had left would show here.
    mutating func examineOperations(_ leaves: [Entry], of node: Int) throws {
        let documents: [Decoded<ProtoDocumentValue>] = try decoded(46, leaves)
        var threads: [UInt64: UInt64] = [:]
        for (id, value) in documents {
            threads[id[0]] = value.thread == 0 ? id[0] : value.thread - 1
        }
        if threads != operations.threads {
            report("S25", "node \(node) has other documents than the final steps leave")
        }
        let stored: [Decoded<ProtoOperationValue>] = try decoded(69, leaves)
        let found: [[UInt64]] = stored.map {
            [$0.value.lastEntry, UInt64($0.value.nextRound), $0.value.finished ? 1 : 0]
        }
        let expected: [[UInt64]] = operations.rounds.values.map {
            [$0.entry, UInt64($0.round.number) + 1, $0.round.isLast ? 1 : 0]
        }
        if Set(found) != Set(expected) {
            report("S26", "node \(node) has other operations than the final rounds leave")
        }
        let changes: [Decoded<ProtoLastChangeValue>] = try decoded(71, leaves)
        let recorded: [[UInt64]: UInt64] = .init(
            uniqueKeysWithValues: changes.map { ($0.id, $0.value.unchangedFrom) })
        if operations.changes.contains(where: { recorded[$0.key] ?? 0 <= $0.value }) {
            report("S27", "node \(node) has missed the change of a subject")
        }
    }
}
