import Foundation
import Ledger
import LedgerSchema
import Merkle
import Mutations
import Primitives
import Replica
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire
import Workflows

@Suite("Bad news on a stored chain, with an adversary")
struct BadNewsStoryTests {
    @Test(
        "Recalls and findings stay, and a short stock is shared in proportion",
        arguments: TestTier.seeds(20, quick: 6, large: 2_000))
    func story(seed: UInt64) throws {
        var story = try BadNewsStory(seed: seed)
        try story.play()
    }
}

/// A2 has sold 300 invented D-RECs of D1 to A3 and A4, and holds 300 real ones. A5 and A6 are
/// honest reviewers, and A7 is bribed.
private struct BadNewsStory {
    private typealias Sample = SampleNetwork
    private static let now = Timestamp(Sample.beginning / 1_000)
    private let plan = Sample.plan(draws: 59)
    private let series = SeriesID(project: PoolID(101), vintage: 2023)
    private var chain: ProofChain
    private var draw: ActionDraw
    private var sold: [UInt64] = []

    init(seed: UInt64) throws {
        draw = try ActionDraw()
        draw.dice = SmallRandom(seed: seed)
        chain = try ProofChain(authorities: 1) { $0.rules = 10 }
        let kinds: [ProtoAccountKind] = [.developer, .buyer, .buyer, .auditor, .auditor, .auditor]
        var start = zip(2..., kinds).map {
            chain.network.signed(
                Sample.registration("A\($0)", $1), as: 1, by: "initiative", "A\($0)")
        }
        start.append(chain.network.signed(Sample.devices(named: ["a", "b"]), as: 2, by: "A2"))
        start.append(
            chain.reads(
                [1, 2].map { Sample.history($0, "2023-01-01", "2023-01-28", 300_000) }, as: 2,
                by: "A2"))
        try chain.make(start)
        let first = 1 + draw.dice.below(299)
        sold = [first, 300 - first]
    }

    mutating func play() throws {
        let note = next + 2
        let recall = note + 1
        let honest = note + 2
        let abandoned = draw.dice.below(4)
        let deadline = Self.now.rawValue + 86_400
        let bribed = honest + 3 + abandoned
        try sign(
            [
                (Sample.trade([range(1, sold[0])], to: 3), 2),
                (Sample.trade([range(sold[0] + 1, 300)], to: 4), 2),
                (Sample.commit(.case, to: [2, 6]), 5),
                (Sample.openRecall([range(1, 300)], of: 2, case: note), 5),
                (Sample.draw(plan, note: note, until: deadline), 5),
                (Sample.recall(.confirm, recall), 6), (Sample.commit(.case), 7),
            ]
                + (0...abandoned).map { _ in
                    (Sample.draw(plan, note: honest + 2, until: deadline), 7)
                })
        try repayInParts(recall)
        try sign([(Sample.finding(.confirmed, of: [1], in: bribed), 7)])
        try sign([(Sample.reveal(plan, of: bribed, wattHours: 600_000), 7)])
        try resist(recall, honest)
        try sign([
            (Sample.finding(.missing, of: [1], in: honest), 5),
            (Sample.reveal(plan, of: honest, wattHours: 600_000), 5),
        ])
        try resist(recall, honest)
        try check(abandoned: abandoned)
        try chain.remove()
    }

    private var next: UInt64 { chain.replica.head.frontier.size }

    private func range(_ first: UInt64, _ last: UInt64) -> ProtoRange {
        var range = Sample.range(first, last)
        range.project = series.project.rawValue
        range.vintage = series.vintage
        return range
    }

    private mutating func sign(_ steps: [(SampleNetworks.Action, UInt64)]) throws {
        let signed = steps.map { chain.network.signed($0, as: $1, by: "A\($1)") }
        let count = try chain.attempt(signed).transactions.count
        try #require(count == steps.count, "\(chain.lastOutcomes())")
    }

    private mutating func repayInParts(_ recall: UInt64) throws {
        var given: [UInt64] = [0, 0]
        var steps: [(SampleNetworks.Action, UInt64)] = []
        for _ in 0..<3 {
            let claims = zip(given, sold).map {
                ProportionalShares.Claim(replaced: $0, owed: $1 - $0)
            }
            for (holder, share) in ProportionalShares.divide(1 + draw.dice.below(90), among: claims)
                .enumerated() where share > 0
            {
                let old = sold.prefix(holder).reduce(given[holder], +)
                let new = given.reduce(300, +)
                steps.append(
                    (
                        Sample.replace(
                            range(old + 1, old + share), of: UInt64(3 + holder),
                            with: range(new + 1, new + share), in: recall), 2
                    ))
                given[holder] += share
            }
        }
        try sign(steps)
        let usable = try [3, 4].map { id in
            Int(
                try chain.store.readNow { try $0.sellable(of: AccountID(id), at: Self.now) }
                    .kilowattHours)
        }
        #expect(usable == given.map { Int($0) })
        #expect(abs(300 * usable[0] - Int(sold[0]) * (usable[0] + usable[1])) < 300)
    }

    private mutating func resist(_ recall: UInt64, _ inspection: UInt64) throws {
        for name in [
            "account", "to", "delegate", "holder", "producer", "client", "sponsor", "former",
        ] { draw.known[name] = (0...7).map { "\($0)" } }
        draw.known["device"] = ["1", "2"]
        draw.known["recall"] = ["\(recall)"]
        draw.known["inspection"] = ["\(inspection)"]
        draw.known["Range"] = try [range(1, 300), range(300, 300), range(600, 600)].map {
            try $0.jsonString()
        }
        let names =
            [.recall, .inspect, .changeDelegation, .trade]
            + (0..<10).map { _ in draw.pick(ActionName.allCases) }
        let actions =
            try names.compactMap { try draw.action($0) } + [
                Sample.finding(.confirmed, of: [1], in: inspection)
            ]
        var signed: [Data] = []
        for action in actions {
            let party = draw.pick([UInt64(2), 2, 4, 7])
            signed.append(chain.network.signed(action, as: party, by: "A\(party)"))
        }
        try chain.attempt(
            signed.filter {
                (try? Transaction(decoding: $0, network: chain.network.network)) != nil
            })
    }

    private func check(abandoned: UInt64) throws {
        let invented = try #require(DRECRange(range(1, 300)))
        let lots = try #require(try chain.store.readNow { try $0.provenance(of: invented) }).lots
        #expect(lots.flatMap(\.standing.parts).faults.map(\.range).merged == [invented])
        let shown = try chain.store.readNow {
            try $0.inspections(covering: [invented], at: Self.now)
        }.parts.map(\.inspection)
        let honest = try #require(shown.first { $0.value.inspector == 5 })
        #expect(
            honest.value.findings.map(\.outcome) == [.missing] && honest.bound?.atMost == 1_000_000)
        // A false share above the bound gives 59 clean visits in at most one of 20 such series.
        let bound = try #require(shown.first { $0.value.inspector == 7 }?.bound).atMost
        #expect(pow(1 - Double(bound) / 1e6, 59) * Double(abandoned + 1) <= 0.05)
    }
}
