import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Verifier
import Wire

@Suite("Proofs of ordinary readings under rules 7")
struct CorrectionProofTests {
    typealias Sample = SampleNetwork

    @Test("A replacement is proved by the sixth version, and untouched D-RECs by the first")
    func replacement() throws {
        var plant = try MeteredChain()
        let first = try plant.submit([
            Sample.history(1, "2021-03-01", 2_000), Sample.history(1, "2021-03-02", 1_400),
        ])
        let second = try plant.submit([Sample.history(2, "2021-03-01", 1_100)])
        try plant.submit(
            [first.rows[1].with(1_200), second.rows[0].with(900)],
            replacing: [first.replaced(1), second.replaced()])
        let (file, statement) = try plant.chain.prove(
            plant.chain.range(1, 7), keepingIn: "replaced")
        #expect(file.version == .sixth && statement.projects.map(\.country) == ["ZAF"])
        #expect(statement.standing.flatMap(\.parts).map(\.range.count) == [2, 3, 2])
        #expect(
            statement.standing.flatMap(\.parts).map(\.verdict) == [
                .available, .withdrawn, .available,
            ])
        #expect(statement.sources.map(\.isWithdrawn) == [false, true, true, false, false])
        #expect(try plant.chain.proof(1, 2).version == .first)
        for serial in 3...UInt64(7) { try plant.chain.prove(plant.chain.range(serial, serial)) }
        try plant.chain.remove()
    }

    @Test(
        "Lots that a correction joins between two retired runs are proved",
        arguments: [true, false])
    func joinedRemainders(isReplaced: Bool) throws {
        var plant = try MeteredChain()
        let sent = try plant.submit([
            Sample.history(1, "2021-03-01", 2_000), Sample.history(1, "2021-03-02", 2_000),
            Sample.history(1, "2021-03-03", 2_000), Sample.history(1, "2021-03-04", 2_000),
        ])
        // There and back, so that the remainders come from two lots.
        let half = [Sample.range(5, 8, vintage: 2021)]
        try plant.make(.trade(.with { ($0.to, $0.ranges) = (MeteredChain.buyer, half) }))
        try plant.make(
            .trade(.with { ($0.to, $0.ranges) = (MeteredChain.developer, half) }),
            as: MeteredChain.buyer)
        let entry =
            if isReplaced {
                try plant.submit(
                    [sent.rows[0].with(1_000), sent.rows[3].with(1_000)],
                    replacing: [sent.replaced(0, 3)]
                ).entry
            } else {
                try plant.make(
                    .withdrawReads(.with { ($0.entry, $0.rows) = (sent.entry, [0, 3]) }),
                    reads: sent.rows)
            }
        let (file, statement) = try plant.chain.prove(
            plant.chain.range(3, 6), keepingIn: "joined \(isReplaced)")
        #expect(statement.holdings.count == 1 && file.entries.contains { $0.index == entry })
        try plant.chain.prove(
            plant.chain.range(1, isReplaced ? 10 : 8), keepingIn: "joined \(isReplaced)")
        try plant.chain.remove()
    }

    @Test("A withdrawal that retired nothing of a range is in its proof only for its own reading")
    func beyondLineage() throws {
        var plant = try MeteredChain()
        let sent = try plant.submit([
            Sample.history(1, "2021-03-01", 1_500), Sample.history(2, "2021-03-01", 500),
        ])
        try plant.make(
            .withdrawReads(.with { ($0.entry, $0.rows) = (sent.entry, [0]) }), reads: sent.rows)
        let skipping = try plant.make(
            .withdrawReads(.with { ($0.entry, $0.rows) = (sent.entry, [1]) }), reads: sent.rows)
        try plant.submit([sent.rows[1].with(1_000)])
        let (file, statement) = try plant.chain.prove(plant.chain.range(2, 3), keepingIn: "skipped")
        #expect(file.version == .sixth && file.entries.contains { $0.index == skipping })
        #expect(statement.sources.map(\.isWithdrawn) == [true, true, false])
        var without = file
        without.entries.removeAll { $0.index == skipping }
        #expect(
            plant.chain.report(without.bytes).lines.contains { $0.detail.contains("counted twice") }
        )
        #expect(try plant.chain.prove(plant.chain.range(1, 1)).file.version == .second)
        try plant.chain.remove()
    }

    @Test("Rows that go whole to their local year are proved, also when a reservation cuts them")
    func localYears() throws {
        var plant = try MeteredChain()
        try plant.reserve(from: "2022-12-31T20:00:00Z", to: "2023-01-01T03:00:00Z")
        try plant.make(
            .submitReads(.init()),
            reads: [
                Sample.history(1, "2022-12-31T14:00:00Z", "2023-01-01T14:00:00Z", 24_000),
                Sample.aggregate(2, time("2022-12-31T08:00:00Z"), 1_000),
                Sample.aggregate(2, time("2023-01-01T08:00:00Z"), 49_000),
            ])
        var counts: [UInt64] = []
        for (project, vintage) in [(101, 2022), (101, 2023), (102, 2022), (102, 2023)]
            as [(UInt64, UInt32)]
        {
            let range = try #require(try plant.chain.minted(project, vintage))
            #expect(try plant.chain.prove(range, keepingIn: "local").file.version == .sixth)
            counts.append(range.count)
        }
        #expect(counts == [34, 17, 14, 7])
        try plant.chain.remove()
    }

    @Test("Every range holds after random corrections", arguments: 1...UInt64(2))
    func random(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        func roll(_ end: UInt64) -> UInt64 { .random(in: 0..<end, using: &random) }
        var plant = try MeteredChain()
        try plant.reserve(from: "2022-12-30T05:00:00Z", to: "2023-01-02T07:00:00Z", target: 9)
        var sent: [MeteredChain.Submission] = []
        var hour = time("2022-12-29").rawValue
        var replacements = 0
        for _ in 0..<70 {
            let old = sent.isEmpty ? nil : sent[Int(roll(UInt64(sent.count)))]
            let row = UInt32(roll(UInt64(old?.rows.count ?? 1)))
            let (project, vintage) = (101 + roll(2), UInt32(2022 + roll(2)))
            let serial = 1 + roll(try plant.chain.minted(project, vintage)?.count ?? 1)
            var one = Sample.range(serial, serial, vintage: vintage)
            one.project = project
            switch (roll(8), old) {
            case (0...2, let old?):
                let rows = [old.rows[Int(row)].with(roll(2_500))]
                let action = Action.submitReads(.with { $0.replaces = [old.replaced(row)] })
                guard let entry = try plant.attempt(action, reads: rows) else { break }
                sent.append(.init(entry: entry, rows: rows))
                replacements += 1
            case (3, let old?):
                let action = ProtoWithdrawReads.with { ($0.entry, $0.rows) = (old.entry, [row]) }
                _ = try plant.attempt(.withdrawReads(action), reads: old.rows)
            case (4, _): _ = try plant.attempt(Sample.retire([one], .correction))
            case (5, _):
                _ = try plant.attempt(
                    Sample.trade([one], to: MeteredChain.developer), as: MeteredChain.buyer)
            default:
                let (start, end) = (Timestamp(hour), Timestamp(hour + (1 + roll(18)) * 3_600))
                hour = end.rawValue
                sent.append(
                    try plant.submit(
                        [1, 2].map {
                            ReadRow(
                                device: DeviceID($0), start: start, end: end,
                                energy: WattHours(1 + roll(2_500)), kind: .history)
                        }))
            }
        }
        #expect(replacements > 5)
        for (project, vintage) in [(101, 2022), (101, 2023), (102, 2022), (102, 2023)]
            as [(UInt64, UInt32)]
        {
            guard let all = try plant.chain.minted(project, vintage) else { continue }
            try plant.chain.prove(all, keepingIn: "corrections \(seed)")
            for _ in 0..<4 {
                let serial = DRECSerial(1 + roll(all.count))
                try plant.chain.prove(
                    try #require(DRECRange(series: all.series, first: serial, last: serial)))
            }
        }
        try plant.chain.remove()
    }

    @Test("Both devices of a sale are proved with their links")
    func sale() throws {
        var plant = try MeteredChain()
        let other = try #require(
            try plant.chain.attempt([
                plant.chain.network.signed(
                    Sample.registration("agent", .developer), as: 1, by: "initiative", "agent")
            ]).transactions.first?.receipt.events.first?.accountRegistered.account)
        try plant.make(.closeDevice(.with { ($0.device, $0.buyer) = (1, other) }))
        var registration = Sample.device("bought") { $0.longitudeE2 = 15_000 }
        registration.succeeds = 1
        try plant.chain.make([
            plant.chain.network.signed(Sample.devices([registration]), as: other, by: "agent")
        ])
        let keys = try plant.chain.store.readNow { access in
            try access.leaves(
                from: StateKey(.device), upTo: StateKey(.device, .max, .max), limit: 9
            ).map(\.key)
        }
        let devices = try keys.map { key in
            let subject = ProofSubject.device(DeviceID(key.word0), effective: Timestamp(key.word1))
            let file = try #require(try plant.chain.proof(of: subject))
            try plant.chain.keep(file.bytes, as: subject.id, in: "sale")
            let device = try #require(plant.chain.report(file.bytes).statement?.device)
            #expect(
                file.version == (device.buyer == nil && device.predecessor == nil ? .first : .sixth)
            )
            return device
        }
        #expect(devices.contains { $0.buyer == AccountID(other) && $0.successor == DeviceID(3) })
        #expect(devices.last?.predecessor == DeviceID(1) && devices.last?.countsFrom != nil)
        try plant.chain.remove()
    }

    @Test("A redemption has its country by default from rules 7 on", arguments: [6, 7] as [UInt64])
    func country(rules: UInt64) throws {
        var plant = try MeteredChain(rules: rules)
        try plant.submit([Sample.history(1, "2021-03-01", 2_000)])
        let entry = try plant.make(Sample.redeem([Sample.range(1, 2)]))
        for asked in [nil, true, false] {
            let form = ProofForm(withCountry: asked)
            let file = try #require(
                try plant.chain.proof(of: .redemption(LogIndex(entry)), form: form))
            let hasCountry = asked ?? (rules == 7)
            #expect(file.version == (hasCountry ? .sixth : .first))
            let projects = plant.chain.report(file.bytes).statement?.projects
            #expect(projects?.map(\.country) == (hasCountry ? ["ZAF"] : []))
        }
        try plant.chain.remove()
    }

    @Test(
        "A large redemption's proof stops as far back as fits 1 MB",
        arguments: [(1_100, ProofDepth.issuance), (1, .holdings)])
    func large(rowsPerEntry: Int, depth: ProofDepth) throws {
        var plant = try MeteredChain()
        let rows = (0..<UInt64(1_100)).map { hour in
            Sample.history(1, "2021-03-01", 150, hours: hour..<hour + 1)
        }
        let submissions = stride(from: 0, to: rows.count, by: rowsPerEntry).map {
            plant.chain.reads(Array(rows[$0..<$0 + rowsPerEntry]), as: MeteredChain.developer)
        }
        try plant.chain.make(submissions)
        let entry = try plant.make(Sample.redeem([Sample.range(1, 165)]))
        let file = try #require(try plant.chain.proof(of: .redemption(LogIndex(entry))))
        #expect(file.depth == depth && file.bytes.count < 20_000)
        let statement = try #require(plant.chain.report(file.bytes).statement)
        #expect(statement.worst?.verdict == .redeemed && statement.kilowattHours == 165)
        #expect(statement.limits.count == 3 && statement.projects.map(\.country) == ["ZAF"])
        try plant.chain.keep(file.bytes, as: "\(depth)", in: "large")
        #expect(try plant.chain.proof(7, 7).reads.count == 7)
        try plant.chain.remove()
    }
}
