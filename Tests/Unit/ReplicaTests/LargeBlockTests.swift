import Consensus
import Primitives
import Replica
import SampleNetworks
import Testing

@Suite("A block on a large one")
struct LargeBlockTests {
    /// Four authorities whose next two leaders each get a transaction, a millisecond apart.
    private static func network(
        largeFrom count: Int, losesFinalizeVotes: Bool
    ) throws -> (network: ReplicaNetwork, second: Int, ids: [Digest]) {
        var network = try ReplicaNetwork(4, faults: .init(delay: 1))
        network.parameters.minimumIntervalMilliseconds = 0
        network.parameters.largeBlockTransactions = count
        try network.start()
        try network.run(for: 100)
        for index in network.processes.indices where losesFinalizeVotes {
            network.processes[index].lie = { message in
                guard case .vote(let vote) = message, vote.kind == .finalize else { return message }
                return .fetch(CertificateKey(epoch: Epoch(0), view: View(1), kind: .nullify))
            }
        }
        let machine = try #require(network.processes[0].machine)
        let first = machine.committee.leader(of: machine.consensus.current)
        let second = (first + 1) % 4
        let one = try network.submit(network.sample.account("one"), to: first)
        try network.run(for: 1)
        let two = try network.submit(network.sample.account("two"), to: second)
        return (network, second, [one, two])
    }

    @Test("Its leader waits for the parent to be final, but not for long", arguments: [1, 2])
    func bounded(_ count: Int) throws {
        var (network, second, _) = try Self.network(largeFrom: count, losesFinalizeVotes: true)
        try network.run(for: 190)
        #expect(network.processes[second].machine?.openBlockCount == (count == 1 ? 1 : 2))
        try network.run(for: 30)
        #expect(network.processes[second].machine?.openBlockCount == 2)
        #expect(network.height(second) == 0)
    }

    @Test("It is made as soon as the parent is final")
    func released() throws {
        var (network, _, ids) = try Self.network(largeFrom: 1, losesFinalizeVotes: false)
        try network.run(for: 20)
        #expect(network.areFinal(ids) && network.height(0) == 2)
        #expect(try network.audit() == [])
    }
}
