import Ledger
import Merkle
import NodeRuntime
import Replica
import SampleNetworks
import SwiftProtobuf
import Wire

extension RecordedHistory {
    static let entriesBeforeRules11 = 110

    /// Three rounds: a group with a reference, one that is given up, and a single step.
    mutating func runOperation() throws {
        try useRules(11)
        func step(_ action: Action, refersBack: UInt32 = 0) -> SampleStep {
            SampleStep(action, as: Self.buyer, by: ["buyer"], refersBack: refersBack)
        }
        let document = SampleNetwork.commit(.case, to: [Self.initiative], content: "a complaint")
        let size = chain.replica.head.frontier.size
        let first = try apply(
            [step(document), step(document, refersBack: 1)], round: SampleNetwork.round(0),
            conditions: [SampleNetwork.unchanged(.documents, Self.buyer, since: size)])
        try apply([step(.endRound(.init()))], round: SampleNetwork.round(1))
        try apply(
            [step(SampleNetwork.commit(.case, to: [Self.initiative], thread: first))],
            round: SampleNetwork.round(2, isLast: true),
            conditions: [SampleNetwork.unchanged(.thread, first, since: first + 2)])
    }
}
