import Consensus
import Foundation
import Ledger
import Primitives
import Replica
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// A refusal that was told stays true, whatever other nodes know.
@Suite("What a client is told")
struct SharingTests {
    /// Four authorities with a developer's account, which the last of them may not know yet.
    private static func settled(
        isLastCut: Bool = false, deviations: ReplicaDeviations = []
    ) throws -> ReplicaNetwork {
        var network = try ReplicaNetwork(4, deviations: deviations)
        try network.start()
        try network.run(for: 100)
        if isLastCut { network.cut = [3] }
        for bytes in network.sample.settling() {
            let id = try network.submit(bytes)
            #expect(try network.run(for: 60_000) { $0.areFinal([id], at: [0, 1, 2]) })
        }
        return network
    }

    private static func profile(_ network: inout ReplicaNetwork) -> Data {
        network.sample.signed(
            .commitProfile(.with { $0.root = hash("profile") }), as: SampleNetwork.developer,
            by: "developer")
    }

    private static func device(_ network: inout ReplicaNetwork) -> Data {
        network.sample.signed(
            SampleNetwork.devices(named: ["one of a kind"]), as: SampleNetwork.developer,
            by: "developer")
    }

    private static func refusal(
        _ outcome: ReplicaMachine.TransactionOutcome?
    ) -> RefusalCode? {
        if case .refused(let refusal)? = outcome { refusal.code } else { nil }
    }

    /// Expects the answer to the second of two devices with one name.
    private static func expectRefusedForNow(
        _ outcome: ReplicaMachine.TransactionOutcome?, at place: SourceLocation = #_sourceLocation
    ) {
        guard case .refusedForNow(let refusal, let until)? = outcome else {
            Issue.record("\(String(describing: outcome))", sourceLocation: place)
            return
        }
        #expect(refusal.code == .externalIDInUse && until > Timestamp(0), sourceLocation: place)
    }

    @Test(
        "A node that has not heard the latest refuses nothing for want of it",
        arguments: [false, true])
    func stale(_ isMutant: Bool) throws {
        var network = try Self.settled(
            isLastCut: true, deviations: isMutant ? .refusesAtOnce : [])
        let id = try network.submit(Self.profile(&network), to: 3)
        try network.run(for: 10_000)
        #expect((network.processes[3].outcomes[id] != nil) == isMutant)
        guard !isMutant else { return }
        network.cut = []
        try network.reconnect()
        #expect(try network.run(for: 60_000) { $0.areFinal([id]) })
        #expect(try network.audit() == [])
    }

    @Test("What the rules refuse is told within a round trip, and nobody else ever had it")
    func refused() throws {
        var network = try Self.settled()
        try network.run(for: 10_000)
        let height = network.height(0)
        let bytes = network.sample.signed(
            SampleNetwork.trade([SampleNetwork.range(1, 5)], to: 1),
            as: SampleNetwork.developer, by: "developer")
        let id = try network.submit(bytes, to: 2)
        #expect(network.processes[2].outcomes[id] == nil)
        try network.run(for: 50)
        #expect(Self.refusal(network.processes[2].outcomes[id]) != nil)
        try network.run(for: 10_000)
        #expect(network.height(0) == height)
    }

    @Test("A transaction that time alone makes valid is passed on", arguments: 0...3)
    func validInTime(_ index: Int) throws {
        var network = try Self.settled()
        try network.run(for: 10_000)
        // By this clock it has expired, until the clock is corrected.
        network.processes[index].clockOffset = 13 * 3_600_000
        let id = try network.submit(Self.profile(&network), to: index)
        network.processes[index].clockOffset = 0
        #expect(try network.run(for: 1_500) { $0.areFinal([id]) })
        #expect(try network.audit() == [])
    }

    @Test("Answers to a question from before a restart do not show that a node is up to date")
    func earlierAnswers() throws {
        var network = try Self.settled()
        var answers: [Int: PeerMessage] = [:]
        for index in 1...3 {
            network.processes[index].lie = { message in
                guard case .hello(let hello) = message, hello.answers > 0 else { return message }
                if answers[index] == nil { answers[index] = message }
                return answers[index, default: message]
            }
        }
        for inquiry: UInt64 in 1...2 {
            try network.tell(.inquired(inquiry), 0)
            try network.run(for: 500)
            network.crash(0)
            try network.begin(0)
        }
        #expect(network.processes[0].upToDate == [1])
    }

    @Test("Of two that exclude each other, given to two nodes at once, one is refused for now")
    func rivals() throws {
        var network = try Self.settled()
        let rivals = [Self.device(&network), Self.device(&network)]
        let ids = try [0, 2].map { try network.submit(rivals[$0 / 2], to: $0) }
        try network.run(for: 20_000)
        let winner = try #require(ids.firstIndex { network.isFinal($0, at: 0) })
        let loser = 1 - winner
        #expect(!network.isFinal(ids[loser], at: 0))
        // Also when its client asks again, though the node has let go of it.
        for _ in 0..<2 {
            Self.expectRefusedForNow(network.processes[2 * loser].outcomes[ids[loser]])
            network.processes[2 * loser].outcomes = [:]
            try network.submit(rivals[loser], to: 2 * loser)
            try network.run(for: 5_000)
        }
        #expect(try network.audit() == [])
    }

    @Test(
        "An authority that is left alone refuses only for now what it had passed on",
        arguments: [2, 4])
    func leftAlone(_ count: Int) throws {
        let names = Array(ReplicaNetwork.names.prefix(count))
        var network = try AuthorityChangeTests.network(names)
        try network.start()
        for bytes in network.sample.settling() {
            let id = try network.submit(bytes)
            try #require(try network.run(for: 60_000) { $0.areFinal([id]) })
        }
        let due = SampleNetwork.beginning / 1_000 + 60
        for name in names.dropFirst() {
            let removal = SampleNetwork.remove(name)
            try AuthorityChangeTests.decide([removal], effective: due, in: &network)
        }
        // The rivals come in the last millisecond before the other authorities leave.
        for _ in 0..<70_000 {
            var next = network
            try next.run(for: 1)
            if next.processes[0].machine?.committee.count == 1 { break }
            network = next
        }
        let rival = try CheckedTransaction(
            decoding: Self.device(&network), network: network.sample.network)
        try network.tell(.submitted([rival], isOwn: false), 0)
        let bytes = Self.device(&network)
        let id = try network.submit(bytes)
        try network.run(for: 5_000)
        #expect(network.processes[0].machine?.committee.count == 1)
        Self.expectRefusedForNow(network.processes[0].outcomes[id])
        network.processes[0].outcomes = [:]
        try network.submit(bytes)
        try network.run(for: 5_000)
        Self.expectRefusedForNow(network.processes[0].outcomes[id])
        // Nobody else has had this one.
        let later = try network.submit(Self.device(&network))
        try network.run(for: 5_000)
        #expect(Self.refusal(network.processes[0].outcomes[later]) == .externalIDInUse)
    }

    @Test("Authorities that never say how far they are, of an older release, are waited for 3 s")
    func older() throws {
        var network = try Self.settled()
        network.crash(0)
        for index in 1...3 {
            network.processes[index].lie = { message in
                guard case .hello(let hello) = message, hello.answers > 0 else { return message }
                return .fetch(CertificateKey(epoch: Epoch(0), view: View(1), kind: .notarize))
            }
        }
        try network.begin(0)
        try network.run(for: 1_000)
        let bytes = network.sample.signed(
            SampleNetwork.trade([SampleNetwork.range(1, 5)], to: 1),
            as: SampleNetwork.developer, by: "developer")
        let id = try network.submit(bytes)
        try network.run(for: 2_900)
        #expect(network.processes[0].outcomes[id] == nil)
        try network.run(for: 2_000)
        #expect(Self.refusal(network.processes[0].outcomes[id]) != nil)
    }

    @Test(
        "What was said before any link was up is said again at once, and no timer has to end",
        arguments: [0, 1])
    func firstOfAll(_ index: Int) throws {
        var network = try ReplicaNetwork(4)
        network.cut = [0, 1, 2, 3]
        try network.start()
        // The second authority leads the first view: it has made a block of it.
        let id = try network.submit(network.sample.account("first"), to: index)
        try network.run(for: 1_000)
        network.cut = []
        try network.reconnect()
        #expect(try network.run(for: 500) { $0.areFinal([id]) })
        #expect(try network.audit() == [])
    }

    @Test("A reader hears when the state has all that is final")
    func inquired() throws {
        var network = try Self.settled(isLastCut: true)
        let asked: UInt64 = 7
        try network.tell(.inquired(asked), 3)
        try network.run(for: 5_000)
        #expect(network.processes[3].upToDate.isEmpty)
        network.cut = []
        try network.reconnect()
        #expect(try network.run(for: 20_000) { $0.processes[3].upToDate == [asked] })
        #expect(network.height(3) == network.height(0))
    }
}
