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
import Verifier
import Wire

/// A2 owns three devices and two facilities. The buyer A3 has a trade account, and A4 reserves D3
/// without one. Between their honest steps they sign anything, and so does the stranger A8.
struct RegistryStory {
    private typealias Sample = SampleNetwork
    private static let now = Sample.beginning / 1_000
    private static let facilities: [UInt64: String] = [102: "NORTH", 103: "SOUTH"]

    private(set) var registry = ModelRegistry()
    private(set) var deliveries = 0
    private var chain: ProofChain
    private var draw: ActionDraw
    private var units: [DRECRange] = []
    private var escrows: [UInt64: (unit: DRECRange, seller: UInt64, buyer: UInt64)] = [:]
    private var escrowed: Set<DRECRange> = []
    private var recalled: DRECRange?
    /// The Wh that each facility's devices generated while they were tied to it.
    private var generated: [String: UInt64] = [:]

    init(seed: UInt64, _ draw: ActionDraw) throws {
        self.draw = draw
        self.draw.dice = SmallRandom(seed: seed)
        chain = try ProofChain(authorities: 1) {
            $0.rules = 10
            $0 = $0.requiringApprovals(from: Timestamp(1))
        }
        let kinds: [ProtoAccountKind] = [
            .developer, .buyer, .buyer, .registry, .auditor, .auditor, .buyer,
        ]
        var start = zip(2..., kinds).map {
            chain.network.signed(
                Sample.registration("A\($0)", $1), as: 1, by: "initiative", "A\($0)")
        }
        start.append(
            chain.network.signed(Sample.irecProgramme(registrar: 5), as: 1, by: "initiative"))
        try chain.make(start, now: Sample.beginning - 60_000)
        let papers = next + 1
        try sign([
            (Sample.devices(named: ["a", "b", "c"]), 2), (Sample.commit(.evidence, to: [6]), 2),
            (Sample.declaration(tradeAccount: "T-2"), 2),
            (Sample.declaration(tradeAccount: "T-3"), 3),
            (Sample.facility("NORTH"), 2), (Sample.facility("SOUTH"), 2),
            (Sample.approval(papers, of: 1...3, from: "2020-01-01"), 6),
        ])
        try reserve()
        try generate()
    }

    mutating func play() throws {
        for _ in 0..<24 {
            switch draw.dice.below(12) {
            case 0...2: try workOnTasks()
            case 3...4: try resist()
            case 5: try settle()
            default: try use(draw.pick(units))
            }
            try checkEscrows()
        }
        var rounds = 0
        while try workOnTasks() {
            rounds += 1
            try #require(rounds < 50, "the tasks do not end")
        }
        try checkEnd()
        try chain.remove()
    }

    private var next: UInt64 { chain.replica.head.frontier.size }

    @discardableResult
    private mutating func sign(_ steps: [(SampleNetworks.Action, UInt64)], mayFail: Bool = false)
        throws -> Bool
    {
        let signed = steps.map { chain.network.signed($0, as: $1, by: "A\($1)") }
        let count = try chain.attempt(signed).transactions.count
        try #require(mayFail || count == steps.count, "\(chain.lastOutcomes())")
        return count == steps.count
    }

    private func lot(_ unit: DRECRange) throws -> LotRecord {
        try #require(try chain.store.readNow { try $0.provenance(of: unit) }?.lots.first)
    }

    private mutating func reserve() throws {
        let devices = #""devices":[{"first":3,"last":3}]"#
        var request = try ProtoReserve(jsonString: "{\(devices),\"target\":2000,\"frequency\":1}")
        request.start = time("2023-01-01").rawValue
        request.end = time("2024-01-01").rawValue
        var answer = try ProtoAnswerReservation(jsonString: "{\(devices)}")
        answer.reservation = next
        try sign([(.reserve(request), 4), (.answerReservation(answer), 2)])
    }

    /// Devices change their facility between months, and report in any order.
    private mutating func generate() throws {
        var rows: [ReadRow] = []
        var ties: [(SampleNetworks.Action, UInt64)] = []
        for device in UInt64(1)...3 {
            for month in 1...2 {
                let pool = draw.pick([UInt64(0), 102, 102, 103])
                let energy = 700_000 + draw.dice.below(600_000)
                let row = Sample.history(device, "2023-0\(month)-01", "2023-0\(month)-28", energy)
                ties.append((Sample.tie(device, to: pool, from: row.start.rawValue), 2))
                generated[Self.facilities[pool, default: ""], default: 0] += energy
                rows.insert(row, at: Int(draw.dice.below(UInt64(rows.count + 1))))
            }
        }
        try sign(ties, mayFail: true)
        try chain.make(rows.map { chain.reads([$0], as: 2, by: "A2") })
        var issued: [String: UInt64] = [:]
        for pool in (101...112).map({ PoolID($0) }) {
            let id = SeriesID(project: pool, vintage: 2023)
            guard let series = try chain.store.readNow({ try $0.series(id) }) else { continue }
            let value = try #require(try chain.store.readNow { try $0.project(pool)?.value })
            issued[value.facility, default: 0] += series.issuedWattHours
            units += (0..<series.issuedWattHours / 1_000_000).compactMap {
                DRECRange(series: id, eacs: ($0 + 1)...($0 + 1))
            }
        }
        #expect(issued == generated)
        try #require(!units.isEmpty)
        try sign(units.map { (Sample.requestIRECs($0), try lot($0).owner.rawValue) })
        try workOnTasks()
    }

    @discardableResult
    private mutating func workOnTasks() throws -> Bool {
        let tasks = try chain.store.readNow {
            try $0.registryTasks(of: nil, at: Timestamp(Self.now))
        }
        guard !tasks.isEmpty else { return false }
        let account = draw.pick(tasks).account
        let own = try chain.store.readNow {
            try $0.registryTasks(of: account, at: Timestamp(Self.now))
        }
        #expect(own == tasks.filter { $0.account == account })
        try sign(
            tasks.map {
                (registry.perform($0, refuses: draw.dice.below(8) == 0), $0.account.rawValue)
            })
        return true
    }

    private mutating func use(_ unit: DRECRange) throws {
        let holder = try lot(unit).owner.rawValue
        let range = ProtoRange(unit)
        let entry = next
        switch draw.dice.below(12) {
        case 0...1: try sign([(Sample.redeem([range]), holder)], mayFail: true)
        case 2...3: try sign([(Sample.requestIRECs(unit), holder)], mayFail: true)
        case 4:
            if try sign([(Sample.recordIRECs(unit, from: nil), 5)], mayFail: true) {
                registry.certificates[unit] = nil
            }
        case 5 where recalled == nil && registry.certificates[unit] != nil:
            let steps: [(SampleNetworks.Action, UInt64)] = [
                (Sample.commit(.case, to: [2, 7]), 6),
                (Sample.openRecall([range], of: 2, case: entry), 6),
                (Sample.recall(.confirm, entry + 1), 7),
            ]
            if try sign(steps, mayFail: true) { recalled = unit }
        default:
            let buyer = draw.pick([3, 4].filter { $0 != holder })
            let sale = Sample.openSale(entry, [range], to: buyer, payBy: Self.now + 30 * 86_400)
            guard
                try sign(
                    [(Sample.commit(.request, to: [holder]), buyer), (sale, holder)], mayFail: true)
            else { return }
            escrows[entry + 1] = (unit, holder, buyer)
            if registry.certificates[unit] != nil { escrowed.insert(unit) }
            if draw.pick([true, false]) { try settle() }
        }
    }

    private mutating func settle() throws {
        guard let (sale, escrow) = escrows.min(by: { $0.key < $1.key }) else { return }
        let delivers = draw.dice.below(4) > 0
        let step = Sample.settle(sale, delivers ? .deliver : .cancel)
        try sign([(step, delivers ? escrow.seller : escrow.buyer)], mayFail: true)
    }

    /// A party that lies about its own step at the registry is beyond any ledger, so only the
    /// stranger sends such reports.
    private mutating func resist() throws {
        let party = draw.pick([UInt64(2), 3, 4, 8, 8])
        let unit = draw.pick(units)
        let numbers: [[String]: [UInt64]] = [
            ["account", "to", "buyer", "delegate", "readers"]: [2, 3, 4],
            ["device", "devices"]: [1, 2, 3],
            ["sale"]: [0] + escrows.keys.sorted(), ["programme"]: [1], ["vintage"]: [2023],
            ["project"]: [unit.series.project.rawValue], ["first", "last", "number"]: [1, 2],
            ["from", "issued", "retired", "period_start"]: [Self.now],
            ["period_end", "until"]: [Self.now + 86_400],
        ]
        for (names, values) in numbers {
            for name in names { draw.known[name] = values.map { "\($0)" } }
        }
        var half = ProtoRange(unit)
        half.last -= 500
        draw.known["Range"] = try [ProtoRange(unit), half].map { try $0.jsonString() }
        draw.known["string"] = [#""ZAF""#]
        let names = [.trade, .settleSale] + (0..<4).map { _ in draw.pick(ActionName.allCases) }
        var actions = try names.compactMap { try draw.action($0) }
        if party == 8 {
            actions += [.apply, .transfer, .confirm, .redeem].map {
                Sample.report($0, of: ProtoRange(unit), to: [3])
            }
        }
        let signed = actions.map { chain.network.signed($0, as: party, by: "A\(party)") }
        try chain.attempt(
            signed.filter {
                (try? Transaction(decoding: $0, network: chain.network.network)) != nil
            })
    }

    private mutating func checkEscrows() throws {
        for (sale, escrow) in escrows {
            let lot = try lot(escrow.unit)
            #expect([escrow.seller, escrow.buyer].contains(lot.owner.rawValue))
            guard lot.status != .listed else { continue }
            escrows[sale] = nil
            guard registry.certificates[escrow.unit] != nil else { continue }
            #expect(lot.status == .registryLocked)
            if lot.owner.rawValue == escrow.buyer { deliveries += 1 }
        }
    }

    private mutating func checkEnd() throws {
        for (unit, certificate) in registry.certificates {
            let lot = try lot(unit)
            if unit == recalled {
                #expect(registry.recalled.contains(unit))
            } else if lot.standing.parts.faults.isEmpty {
                #expect(certificate.beneficiary == (lot.status == .redeemed ? lot.owner : nil))
                #expect(lot.status != .active)
                if lot.status == .registryLocked, lot.owner != AccountID(4) {
                    #expect(certificate.keeper == lot.owner)
                }
            }
        }
        let unit = draw.pick(units)
        let file = try #require(try chain.proof(of: .drecs(unit)))
        #expect(chain.report(file.bytes).holds, "\(chain.report(file.bytes).lines)")
        #expect((file.version == .tenth) == escrowed.contains(unit))
    }
}
