import Consensus
import Foundation
import Ledger
import Primitives
import Replica
import SampleNetworks
import Testing

/// D5: a disk is lost with votes of an epoch that no other authority has reached.
@Suite("A disk lost at an epoch's end")
struct LossAtBoundaryTests {
    /// The leader of the second epoch's first view.
    private let leader = 2

    /// A network in which only that leader knows that the boundary, of view 1, is final.
    private func networkWithLeaderAhead() throws -> ReplicaNetwork {
        let names = Array(ReplicaNetwork.names.prefix(4))
        var network = try ReplicaNetwork(4, succession: EpochTests.succession(at: 1, to: names))
        network.faults.delay = 1
        network.cut = [3]
        network.processes[leader].lie = { message in
            if case .vote(let vote) = message, vote.kind == .notarize { return message }
            return .fetch(CertificateKey(epoch: Epoch(0), view: View(9), kind: .notarize))
        }
        try network.start()
        try network.submit(network.sample.account("boundary"))
        try network.run(for: 5_000) { $0.processes[leader].machine?.committee.epoch == Epoch(1) }
        let epochs: [UInt64?] = network.processes.map { $0.machine?.committee.epoch.rawValue }
        try #require(epochs == [0, 0, 1, 0])
        return network
    }

    @Test("The authority does not vote twice in the next epoch, and votes again later")
    func noSecondVote() throws {
        var network = try networkWithLeaderAhead()
        var proposals: Set<VoteSubject> = []
        network.cut = [leader, 3]
        try network.submit(network.sample.account("forgotten"), to: leader)
        try network.run(for: 500)
        for case .consensus(.vote(let vote)) in network.processes[leader].disk.records {
            if let subject = vote.subject, vote.epoch == Epoch(1) { proposals.insert(subject) }
        }
        try #require(proposals.map(\.view) == [View(1)])

        network.crash(leader)
        network.processes[leader].disk = try MemoryDisk(network.sample.genesis)
        network.processes[leader].lie = { message in
            if case .proposal(let vote, _) = message, let subject = vote.subject {
                proposals.insert(subject)
            }
            return message
        }
        network.cut = []
        try network.begin(leader, memory: .lost, mayResume: true)
        try network.reconnect()
        for number in 0..<6 {
            let id = try network.submit(network.sample.account("a\(number)"))
            #expect(try network.run(for: 30_000) { $0.areFinal([id]) })
        }
        let views: [UInt64] = proposals.map(\.view.rawValue).sorted()
        #expect(Array(views.prefix(2)) == [1, 5])
        #expect(try network.audit() == [])
    }

    @Test(
        "A start on the boundary is silent only if the lost votes reach its view",
        arguments: [UInt64(0), 1])
    func restart(_ lastLostView: UInt64) throws {
        var network = try networkWithLeaderAhead()
        network.crash(leader)
        let position = Position(epoch: Epoch(0), view: View(lastLostView))
        try network.begin(leader, memory: .completeAbove(position))
        let isSilent: Bool = network.processes[leader].notices.contains(.signsNothing(.noWord))
        #expect(isSilent == (lastLostView == 1))
    }
}
