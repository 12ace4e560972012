import Foundation
import Ledger
import Merkle
import Primitives
import Replica
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// Groups, rounds and conditions among four authorities.
struct GroupedTransactionTests {
    private var network: ReplicaNetwork
    private let page = SampleStep(
        SampleNetwork.commit(.page), as: SampleNetwork.developer, by: ["developer"])

    init() throws {
        network = try ReplicaNetwork(4) { $0.rules = 11 }
        try network.start()
        try network.run(for: 100)
        for bytes in network.sample.settling() {
            let id = try network.submit(bytes)
            #expect(try network.run(for: 60_000) { $0.areFinal([id]) })
        }
    }

    @Test(arguments: [true, false])
    mutating func `of two rivals one is final, and the other is refused for good`(
        _ isRound: Bool
    ) throws {
        let round = isRound ? SampleNetwork.round(0) : nil
        let conditions = isRound ? [] : [SampleNetwork.unchanged(.documents, 2, since: 3)]
        var ids: [Digest] = []
        for index in 0...1 {
            let bytes = try network.sample.signed(
                [page, page], round: round, conditions: conditions)
            ids.append(try network.submit(bytes, to: index))
        }
        try network.run(for: 20_000)
        var codes: [RefusalCode] = []
        var places: [UInt64] = []
        for index in 0...1 {
            switch network.processes[index].outcomes[ids[index]] {
            case .final(let place): places.append(place.index.rawValue)
            case .refused(let refusal): codes.append(refusal.code)
            case let other: Issue.record("\(String(describing: other))")
            }
        }
        #expect(places == [3] && codes == [isRound ? .roundUsed : .conditionOutdated])
        #expect(network.processes.allSatisfy { $0.disk.head.frontier.size == 5 })
        #expect(try network.audit() == [])
    }

    @Test mutating func `a block has an entry for each step, and is invalid without one`() throws {
        let bytes = try network.sample.signed([page, page, page])
        let id = try network.submit(bytes)
        #expect(try network.run(for: 60_000) { $0.areFinal([id]) })
        let final = try #require(
            network.processes[0].disk.blocks.first { $0.transactions.first?.transaction.id == id })
        var block = try ProtoBlock(serializedBytes: final.bytes)
        let steps = block.transactions
        func submitted(_ entries: [Data]) throws -> [Data]? {
            block.transactions = entries
            return try CandidateBlock(
                checking: block.canonicalBytes, network: network.sample.network
            )
            .transactions?.map(\.bytes)
        }
        #expect(try steps.count == 3 && submitted(steps) == [bytes])
        for entries in [Array(steps.dropLast()), Array(steps.dropFirst()), steps.reversed()] {
            #expect(try submitted(entries) == nil)
        }
        #expect(throws: ReplicaError.malformedBlock) { try submitted([bytes]) }
    }
}
