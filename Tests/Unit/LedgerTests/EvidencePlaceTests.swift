import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L34 and L35.
struct EvidencePlaceTests {
    private static func row(_ from: String, _ until: String, _ energy: UInt64) -> ReadRow {
        // The device was registered on 15 June 2023.
        ReadRow(
            device: DeviceID(School.device), start: time(from), end: time(until),
            energy: WattHours(energy),
            kind: from < "2023-06-15" ? .history : .delta)
    }

    private static func july(_ energy: UInt64) -> [ReadRow] {
        [row("2023-07-01", "2023-08-01", energy)]
    }
    private static func december(_ energy: UInt64) -> [ReadRow] {
        [row("2023-12-01", "2024-01-01", energy)]
    }
    private static func january(_ energy: UInt64) -> [ReadRow] {
        [row("2024-01-01", "2024-02-01", energy)]
    }

    /// The school in March 2024.
    private func network(rules: UInt64 = 7) throws -> LedgerHarness {
        var ledger = try School.network(rules: rules)
        try ledger.seal(at: time("2024-03-01"))
        return ledger
    }

    private func sell(_ range: ProtoRange, _ ledger: inout LedgerHarness) throws {
        try ledger.apply(SampleNetwork.trade([range], to: Inhabited.buyer), as: 3, by: "developer")
    }

    @Test(
        "June returns to its own places although July was issued meanwhile",
        arguments: [6, 7] as [UInt64])
    func restoration(rules: UInt64) throws {
        var ledger = try network(rules: rules)
        let june = try ledger.issued(School.month(6, 12_000_000))
        try ledger.revoke(june, as: School.auditor, by: "auditor")
        let july = try ledger.issue(try ledger.attested(Self.july(12_000_000)))
        try ledger.attest(june, as: School.auditor, by: "auditor")
        let again = try ledger.issue(june)
        try ledger.seal()
        let (first, second) = (["2023 0..<12000000"], ["2023 12000000..<24000000"])
        #expect([again.places, july.places] == (rules < 7 ? [second, first] : [first, second]))
        expectRefused(.stands) { try ledger.issue(june) }
    }

    @Test("D-RECs that await their evidence cannot be retired, a shortfall's can")
    func retiring() throws {
        var ledger = try network()
        let june = try ledger.issued(School.month(6, 2_000_000))
        let correction = try ledger.correct(june, by: School.month(6, 1_000_000))
        let retire = SampleNetwork.retire([School.eacs(2, 2)], .correction)
        expectRefused(.frozen) { try ledger.apply(retire, as: 3, by: "developer") }
        try ledger.issue(correction)
        try ledger.apply(retire, as: 3, by: "developer")
        try ledger.seal()
        #expect(try ledger.holes() == [] && ledger.school.voidWattHours == 1_000_000)
    }

    @Test(
        "December's shortfall spares the buyer if it can, and January makes it good",
        arguments: [6, 1] as [UInt64])
    func shortfall(firstSold: UInt64) throws {
        var ledger = try network()
        let december = try ledger.issued(Self.december(6_000_000))
        try sell(School.eacs(firstSold, 6), &ledger)
        let correction = try ledger.correct(december, by: Self.december(5_990_000))
        #expect(try ledger.holes() == ["2023 0..<6000000 awaited"])
        try ledger.issue(correction)
        try ledger.seal()
        let hole = firstSold == 6 ? "2023 4990000..<5000000" : "2023 5990000..<6000000"
        #expect(try ledger.holes() == [hole])
        let january = try ledger.issue(try ledger.attested(Self.january(7_000_000)))
        try ledger.seal()
        #expect(try january.places == [hole, "2024 0..<6990000"] && ledger.holes() == [])
    }

    @Test("January completes December's EAC, in one issue or in two", arguments: [false, true])
    func remainder(together: Bool) throws {
        var ledger = try network()
        let months = [Self.december(900_000), Self.january(900_000)]
        let issues = try (together ? [months.flatMap(\.self)] : months).map {
            try ledger.issue(try ledger.attested($0))
        }
        try ledger.seal()
        #expect(
            issues.flatMap(\.places) == [
                "2023 0..<900000", "2023 900000..<1000000", "2024 0..<800000",
            ])
    }

    @Test("A correction moves the hours that rules 6 cut from December back to their own year")
    func cutDecember() throws {
        let rows = [Self.row("2023-12-01T05:00:00Z", "2024-01-01T05:00:00Z", 3_720_000)]
        var ledger = try network(rules: 6)
        let december = try ledger.issued(rows)
        try ledger.switchRules()
        let correction = try ledger.issue(try ledger.correct(december, by: rows))
        #expect(correction.placements.allSatisfy { $0.series.vintage == 2023 })
        #expect(try ledger.holes() == ["2024 0..<25000"])
        let january = [Self.row("2024-01-01T05:00:00Z", "2024-02-01T05:00:00Z", 900_000)]
        try ledger.issue(try ledger.attested(january))
        try ledger.seal()
        #expect(try ledger.holes() == [])
    }

    @Test("Late energy never takes a place of a later year")
    func laterYear() throws {
        var ledger = try network()
        let january = try ledger.issued(Self.january(2_000_000))
        try ledger.issue(try ledger.correct(january, by: Self.january(1_500_000)))
        let december = try ledger.issue(try ledger.attested(Self.december(900_000)))
        try ledger.seal()
        #expect(
            try december.places == ["2023 0..<900000"]
                && ledger.holes() == ["2024 1500000..<2000000"])
    }

    @Test("Correcting one day freezes that day only, down to 0 Wh")
    func oneRow() throws {
        var ledger = try network()
        let days = (1...3).map { Self.row("2023-06-0\($0)", "2023-06-0\($0 + 1)", 200_000) }
        let evidence = try ledger.issued(days)
        let correction = try ledger.correct(
            evidence, rows: [1], by: [Self.row("2023-06-02", "2023-06-03", 0)])
        #expect(try ledger.holes() == ["2023 200000..<400000 awaited"])
        try ledger.issue(correction)
        try ledger.seal()
        #expect(try ledger.holes() == ["2023 200000..<400000"])
        expectRefused(.stands) { try ledger.issue(correction) }
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        try ledger.attest(evidence, as: School.auditor, by: "auditor")
        #expect(try ledger.issue(evidence).places == ["2023 0..<200000", "2023 400000..<600000"])
        try ledger.seal()
    }

    @Test("A correction covers exactly the time of rows that are in force")
    func refusals() throws {
        var ledger = try network()
        let days = (1...3).map { Self.row("2023-06-0\($0)", "2023-06-0\($0 + 1)", 200_000) }
        let evidence = try ledger.issued(days)
        let cases: [(RefusalCode, [Int], [ReadRow])] = [
            (.correctionInvalid, [], [days[0]]),
            (.correctionInvalid, [2], [Self.row("2023-06-03", "2023-06-05", 1)]),
            (.correctionInvalid, [0], [Self.row("2023-06-01", "2023-06-01T12:00:00Z", 1)]),
            (.windowsOverlap, [0], [Self.row("2023-06-02", "2023-06-03", 1)]),
            (.rowsInvalid, [3], [days[0]]),
        ]
        for (code, rows, new) in cases {
            expectRefused(code) { try ledger.correct(evidence, rows: rows, by: new) }
        }
        let correction = try ledger.correct(evidence, rows: [0, 1], by: Array(days[...1]))
        expectRefused(.rowsInvalid) { try ledger.correct(evidence, rows: [0], by: [days[0]]) }
        expectRefused(.correctionInvalid, "rows") {
            try ledger.correct(correction, rows: [0], by: [days[0]])
        }
        let whole = try ledger.correct(
            correction, by: [Self.row("2023-06-01", "2023-06-03", 450_000)])
        #expect(try ledger.issue(whole).places == ["2023 0..<400000", "2023 600000..<650000"])
        try ledger.seal()
    }

    @Test(
        "A hole from before the switch is a shortfall, and older energy keeps its places after it")
    func switching() throws {
        var ledger = try network(rules: 6)
        let months = try [5, 6].map { try ledger.issued(School.month($0, 2_000_000)) }
        try ledger.revoke(months[0], as: School.auditor, by: "auditor")
        try ledger.switchRules()
        try ledger.revoke(months[1], as: School.auditor, by: "auditor")
        #expect(try ledger.holes() == ["2023 0..<2000000", "2023 2000000..<4000000 awaited"])
        let july = try ledger.issue(try ledger.attested(Self.july(3_000_000)))
        try ledger.seal()
        #expect(july.places == ["2023 0..<2000000", "2023 4000000..<5000000"])
    }

    @Test(
        "In random histories a reading keeps its places until it is corrected",
        arguments: 1...6 as ClosedRange<UInt64>)
    func stability(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        var ledger = try network()
        var days = (0..<40).map { time("2023-12-12").rawValue + UInt64($0) * 86_400 }.shuffled(
            using: &random)
        func row(_ start: UInt64) -> ReadRow {
            let energy =
                UInt64.random(in: 0...4, using: &random) * .random(in: 1...150_000, using: &random)
            return Self.row("\(Timestamp(start))", "\(Timestamp(start + 86_400))", energy)
        }
        var entries: [AppliedTransaction] = []
        var seen: [[UInt64]: [Placement]] = [:]
        for step in 0..<80 {
            let isEnding = step >= 60
            if !isEnding, days.count >= 4, step % 5 == 0 {
                entries.append(try ledger.attested((0..<4).map { _ in row(days.removeLast()) }))
            }
            let entry = try #require(entries.randomElement(using: &random))
            let value = try #require(
                try ledger.state.message(
                    ProtoVerificationValue.self, for: .verification(entry.index)))
            guard value.correctedBy == 0 else { continue }
            let inForce = entry.recorded.indices.filter {
                !RowMarks(value.correctedRows).contains($0)
            }
            if !value.isIssued, isEnding || .random(using: &random) {
                let issue = try ledger.issue(entry)
                let event = try #require(issue.receipt.events.last?.energyIssued)
                #expect(
                    AttestedEnergy.placements(of: entry.recorded, in: event) == issue.placements)
                for row in inForce {
                    let own = issue.placements.filter { $0.readIndex == row }
                    #expect(own.reduce(0) { $0 + $1.length } == entry.recorded[row].energy.rawValue)
                    #expect(own.allSatisfy { $0.series.vintage <= CivilDay($0.start).year })
                    let before = seen.updateValue(own, forKey: [entry.index.rawValue, UInt64(row)])
                    #expect(
                        Self.joined(before ?? own) == Self.joined(own), "seed \(seed), step \(step)"
                    )
                }
            } else if value.isIssued, step % 3 == 0 {
                try ledger.revoke(entry, as: School.auditor, by: "auditor")
                try ledger.attest(entry, as: School.auditor, by: "auditor")
            } else if !isEnding {
                let isWhole = value.issuedAt == 0 && !value.awaited.isEmpty
                let rows = inForce.filter {
                    isWhole || $0 == inForce.last || .random(using: &random)
                }
                let new = rows.map { row(entry.recorded[$0].start.rawValue) }
                entries.append(try ledger.correct(entry, rows: rows, by: new))
                let first = UInt64.random(in: 1...2_000, using: &random)
                let range = SampleNetwork.range(
                    first, first + 99, project: School.project, vintage: 2023)
                _ = try ledger.refusal(
                    SampleNetwork.trade([range], to: 5), as: 3, by: ["developer"])
            }
            if step % 4 == 3 { try ledger.seal() }
        }
        #expect(seen.count > 20)
    }

    /// Vintage, start and end of each run of places.
    private static func joined(_ placements: [Placement]) -> [[UInt64]] {
        placements.reduce(into: []) { runs, next in
            let vintage = UInt64(next.series.vintage)
            if let last = runs.last, last[0] == vintage, last[2] == next.offset {
                runs[runs.count - 1][2] += next.length
            } else {
                runs.append([vintage, next.offset, next.offset + next.length])
            }
        }
    }
}
