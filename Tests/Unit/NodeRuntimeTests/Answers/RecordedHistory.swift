import Foundation
import Gateway
import Ledger
import NodeRuntime
import Primitives
import Replica
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

/// A chain with transactions of every kind, the same bytes in every run.
struct RecordedHistory {
    private var sample: SampleNetwork
    private(set) var chain: StoredReplica
    private let afterBlock: () throws -> Void
    /// One minute from block to block.
    private var clock = SampleNetwork.beginning

    /// The time for which parameters are scheduled.
    private(set) var scheduled: UInt64 = 0

    var network: Digest { sample.network }

    static let initiative: UInt64 = 1
    static let developer: UInt64 = 2
    static let buyer: UInt64 = 3
    private static let aggregator: UInt64 = 4
    private static let auditor: UInt64 = 5

    /// No block is made for want of others, however slow the machine.
    static let parameters: ProtoParameters = {
        var parameters = GenesisDocument.localParameters
        parameters.heartbeatMilliseconds = 0
        return parameters
    }()

    init(
        _ sample: SampleNetwork, in store: ChainStore, sharingMeter: Bool = false,
        afterBlock: @escaping () throws -> Void = {}
    ) throws {
        self.afterBlock = afterBlock
        self.sample = sample
        chain = try StoredReplica(store, network: sample.network)
        try registerPeople()
        try registerDevices()
        try generate()
        try passOn()
        try govern()
        try changeAuthorities()
        try takeOver()
        try withdraw()
        try reserve()
        try review()
        try verify()
        try refuseCertificate()
        if sharingMeter { try shareMeter() }
        try sellAndOversee()
        try useRules9()
        try restateClaim()
        try recall()
        try inspect()
        try commentOnProposal()
        try runOperation()
    }

    /// The time of the next block, in seconds.
    var now: UInt64 { clock / 1_000 + 60 }

    // MARK: What happens

    private mutating func registerPeople() throws {
        try apply(
            SampleNetwork.registration("developer", .developer, profile: profile("developer")) {
                $0.takeoverKey = publicKey("developer's vault")
            }, as: Self.initiative, by: "initiative", "developer")
        try apply(
            SampleNetwork.registration("buyer", .buyer), as: Self.initiative, by: "initiative",
            "buyer")
        try apply(
            SampleNetwork.registration("aggregator", .aggregator), as: Self.initiative,
            by: "initiative", "aggregator")
        // Waits for the initiative, since somebody else brings it in.
        try apply(
            SampleNetwork.registration("auditor", .auditor), as: Self.aggregator, by: "aggregator",
            "auditor")
        try apply(
            .approveAccount(.with { $0.account = Self.auditor }), as: Self.initiative,
            by: "initiative")
        try apply(
            .suspendAccount(.with { $0.account = Self.auditor }), as: Self.initiative,
            by: "initiative")
        try apply(
            .changeDelegation(
                .with {
                    $0.delegate = Self.aggregator
                    $0.roles = KeyRoles([.devices, .metering]).rawValue
                }), as: Self.developer, by: "developer")
        try apply(
            .changeKeys(.with { $0.add = [SampleNetwork.grant("clerk", [.trading])] }),
            as: Self.developer, by: "developer", "clerk")
        try apply(
            .changeKeys(.with { $0.remove = [publicKey("clerk")] }), as: Self.developer,
            by: "developer")
    }

    private mutating func registerDevices() throws {
        let kinds: [(String, ProtoDeviceKind, ProtoOffTaker)] = [
            ("roof", .rooftop, .industrial), ("pump", .irrigationPump, .agriculture),
            ("grid", .miniGrid, .community),
        ]
        try apply(
            SampleNetwork.devices(
                kinds.map { name, kind, offTaker in
                    SampleNetwork.device(name, profile: profile(name)) {
                        $0.kind = kind
                        $0.offTaker = offTaker
                    }
                }), as: Self.developer, by: "aggregator")
        try apply(
            .commitProfile(
                .with {
                    $0.device = 1
                    $0.root = Data(profile("roof, mended").bytes)
                }), as: Self.developer, by: "developer")
        try apply(
            .updateDevice(
                .with {
                    $0.device = 1
                    $0.effective = time("2022-01-01").rawValue
                    $0.details = SampleNetwork.details { $0.capacityWatts = 120_000 }
                }), as: Self.developer, by: "developer")
        try apply(
            .handOverMeter(
                .with {
                    $0.device = 2
                    $0.meterHash = hash("the pump's second meter")
                }), as: Self.developer, by: "developer")
    }

    private mutating func generate() throws {
        try apply(
            .submitReads(.init()), as: Self.developer, by: "aggregator",
            reads: [
                SampleNetwork.history(1, "2021-03-01", 12_345),
                SampleNetwork.history(1, "2021-03-02", 23_456),
                SampleNetwork.history(2, "2021-03-01", 7_890),
                // Over New Year, into two vintages.
                SampleNetwork.history(3, "2021-12-31T20:00:00Z", "2022-01-01T10:00:00Z", 9_999),
            ])
        let deferred = [SampleNetwork.history(2, "2021-04-01", 4_321)]
        let evidence = try apply(
            .submitReads(.with { $0.deferMint = true }), as: Self.developer, by: "developer",
            reads: deferred)
        try apply(
            .mint(.with { $0.evidence = evidence }), as: Self.developer, by: "developer",
            reads: deferred)
        try apply(
            .closeDevice(
                .with {
                    $0.device = 3
                    $0.effective = now
                }), as: Self.developer, by: "developer")
    }

    private mutating func passOn() throws {
        try apply(
            SampleNetwork.trade([SampleNetwork.range(1, 20)], to: Self.buyer), as: Self.developer,
            by: "developer")
        try apply(
            SampleNetwork.redeem([SampleNetwork.range(3, 7)]), as: Self.buyer, by: "buyer")
        try apply(
            SampleNetwork.retire([SampleNetwork.range(8, 9)]), as: Self.buyer, by: "buyer")
    }

    private mutating func govern() throws {
        let later = now + 40 * 86_400
        var parameters = Self.parameters
        parameters.scalerPpm += 1
        parameters.rules = 6
        scheduled = later
        try apply(
            .setParameters(
                .with {
                    $0.effective = later
                    $0.parameters = parameters
                }), as: Self.initiative, by: "initiative")
        for country in ["ZAF", "KEN"] {
            try apply(
                .setYield(
                    .with {
                        $0.country = country
                        $0.effective = later
                        $0.yield = .with {
                            $0.kwhPerKwp = 1_700
                            $0.source = "a table"
                        }
                    }), as: Self.initiative, by: "initiative")
        }
        try apply(
            .cancelPending(
                .with {
                    $0.country = "KEN"
                    $0.effective = later
                }), as: Self.initiative, by: "initiative")
    }

    private mutating func changeAuthorities() throws {
        let head = chain.replica.head
        try apply(
            SampleNetwork.join("east", height: head.height.rawValue) {
                $0.blockHash = Data(head.hash.bytes)
            }, as: Self.initiative, by: ["initiative"] + SampleNetwork.keyNames("east"))
        let seat = SampleNetwork.seat("east", of: Self.initiative)
        // One is withdrawn, one waits for its day.
        for isWithdrawn in [true, false] {
            let change = try apply(
                SampleNetwork.propose(
                    [SampleNetwork.add(seat)], effective: now + 40 * 86_400),
                as: Self.initiative, by: "initiative")
            if isWithdrawn {
                try apply(SampleNetwork.withdraw(change), as: Self.initiative, by: "initiative")
            } else {
                try apply(SampleNetwork.approve(change), as: Self.initiative, by: "initiative")
            }
        }
        let votes = ["one", "another"].map { block in
            SampleNetwork.vote(
                .notarize, on: "\(block) block", seat: 0, by: "north vote", network: network)
        }
        try apply(
            SampleNetwork.report(votes[0], votes[1]), as: Self.initiative, by: "initiative")
    }

    private mutating func takeOver() throws {
        try apply(
            .takeOver(
                .with {
                    $0.keys = [SampleNetwork.grant("developer's heir")]
                    $0.takeoverKey = publicKey("heir's vault")
                }), as: Self.developer, by: "developer's vault", "developer's heir")
    }

    private mutating func withdraw() throws {
        var parameters = Self.parameters
        parameters.rules = 1
        try apply(
            .setParameters(.with { $0.parameters = parameters }), as: Self.initiative,
            by: "initiative")
        let reads = [
            SampleNetwork.history(1, "2021-05-01", 3_210),
            SampleNetwork.history(1, "2021-05-02", 999),
        ]
        let entry = try apply(
            .submitReads(.init()), as: Self.developer, by: "developer's heir", reads: reads)
        try apply(
            .withdrawReads(
                .with {
                    $0.entry = entry
                    $0.rows = [0]
                }), as: Self.developer, by: "developer's heir", reads: reads)
    }

    /// More than the sun explains, which the owner takes back.
    private mutating func review() throws {
        var parameters = Self.parameters
        (parameters.rules, parameters.expectationSigmasPpm) = (2, 1)
        try apply(
            .setParameters(.with { $0.parameters = parameters }), as: Self.initiative,
            by: "initiative")
        let reads = (1...7).map { SampleNetwork.history(1, "2021-07-0\($0)", 600_000) }
        let held = try apply(
            .submitReads(.with { $0.deferMint = true }), as: Self.developer,
            by: "developer's heir", reads: reads)
        try apply(
            .reviewEvidence(
                .with {
                    $0.evidence = held
                    $0.verdict = .free
                }), as: Self.developer, by: "developer's heir", reads: reads)
    }

    private mutating func reserve() throws {
        var parameters = Self.parameters
        parameters.rules = 2
        try apply(
            .setParameters(.with { $0.parameters = parameters }), as: Self.initiative,
            by: "initiative")
        let devices = ProtoDeviceRange.with { ($0.first, $0.last) = (1, 2) }
        let reservation = try apply(
            .reserve(
                .with {
                    $0.devices = [devices]
                    $0.target = 3
                    $0.start = time("2021-06-01").rawValue
                    $0.end = now + 40 * 86_400
                    $0.lateSeconds = 60 * 86_400
                    $0.frequency = .monthly
                }), as: Self.buyer, by: "buyer")
        try apply(
            .answerReservation(
                .with {
                    $0.reservation = reservation
                    $0.devices = [devices]
                }), as: Self.developer, by: "developer's heir")
        try apply(
            .submitReads(.init()), as: Self.developer, by: "developer's heir",
            reads: [SampleNetwork.history(1, "2021-06-01", 4_000)])
        let second = try apply(
            .reserve(
                .with {
                    $0.devices = [devices]
                    $0.start = now
                    $0.end = now + 400 * 86_400
                    $0.frequency = .hourly
                }), as: Self.buyer, by: "buyer")
        try apply(
            .changeReservation(
                .with {
                    $0.reservation = second
                    $0.release = [.with { ($0.first, $0.last) = (2, 2) }]
                }), as: Self.buyer, by: "buyer")
    }

    /// D5 and D6 claim the same day of one meter, which rules below 7 allow.
    private mutating func shareMeter() throws {
        for device: UInt64 in [5, 6] {
            try apply(
                SampleNetwork.devices([
                    SampleNetwork.device("plant \(device)") { $0.meterHash = hash("shared meter") }
                ]), as: Self.aggregator, by: "aggregator")
            try apply(
                .submitReads(.init()), as: Self.aggregator, by: "aggregator",
                reads: [1, device].map { SampleNetwork.history(device, "2021-06-0\($0)", 2_000) })
            try apply(
                .closeDevice(.with { $0.device = device }), as: Self.aggregator, by: "aggregator")
        }
    }

    // MARK: How

    private func profile(_ name: String) -> Digest {
        let salt = Array(hash("salt of \(name)").prefix(Profile.saltByteCount))
        guard let profile = Profile(fields: [.init(name: "name", value: name, salt: salt)]) else {
            preconditionFailure("no profile of one field")
        }
        return profile.root
    }

    @discardableResult
    mutating func apply(
        _ action: Action, as account: UInt64, by names: String..., reads: [ReadRow] = []
    ) throws -> UInt64 {
        try apply(action, as: account, by: names, reads: reads)
    }

    /// Makes a block of one transaction; gives its log index.
    @discardableResult
    private mutating func apply(
        _ action: Action, as account: UInt64, by names: [String], reads: [ReadRow] = []
    ) throws -> UInt64 {
        try apply(sample.signed(action, as: account, by: names, reads: reads))
    }

    @discardableResult
    mutating func apply(_ steps: [SampleStep], round: ProtoRound, conditions: [ProtoCondition] = [])
        throws -> UInt64
    {
        try apply(sample.signed(steps, round: round, conditions: conditions))
    }

    private mutating func apply(_ bytes: Data) throws -> UInt64 {
        let transaction = try sample.decoded(bytes)
        clock += 60_000
        let network = network
        let result = try chain.make(
            now: clock,
            finalise: { subject in
                let signature = SampleNetwork.voteKey.sign(
                    .finalize, subject.payload(network: network))
                return ProtoFinalization(subject: subject, signatures: [0: signature])
            }, choose: { _ in [transaction] })
        for case .refused(let refusal) in result.outcomes {
            Issue.record("\(transaction.body): \(refusal)")
            throw refusal
        }
        try afterBlock()
        return try #require(result.block?.transactions.first).index.rawValue
    }
}
