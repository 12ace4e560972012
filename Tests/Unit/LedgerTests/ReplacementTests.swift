import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L33.
struct ReplacementTests {
    private static func row(_ from: String, _ until: String, _ energy: UInt64) -> ReadRow {
        SampleNetwork.history(1, from, until, energy)
    }

    private static func months(_ june: UInt64, _ july: UInt64) -> [ReadRow] {
        [row("2022-06-01", "2022-07-01", june), row("2022-07-01", "2022-08-01", july)]
    }

    @Test("Two months that share a D-REC are replaced in one transaction")
    func neighbours() throws {
        var ledger = try Inhabited.network(rules: 7)
        let old = try Self.months(9_000_500, 9_000_300).map { try ledger.submit([$0]) }
        let new = try ledger.replace(old.map { ($0, []) }, by: Self.months(8_000_500, 8_000_300))
        try ledger.seal()
        #expect(
            try ledger.lots(of: 101) == ["2022 1...18001 retired", "2022 18002...34001 active"])
        let events = new.receipt.events.map(\.readsWithdrawn).filter { $0.count > 0 }
        #expect(events.map(\.wattHours) == [9_000_500, 9_000_300])
        #expect(events.map(\.lostWattHours) == [0, 0] && events[0].filled.map(\.length) == [200])
    }

    @Test(
        "A D-REC that a neighbour's correction retired is skipped", arguments: [6, 7] as [UInt64])
    func skipping(rules: UInt64) throws {
        var ledger = try Inhabited.network(rules: rules)
        let entry = try ledger.submit(Self.months(9_000_500, 9_000_500))
        let refusals = try [0, 1].map { (row: UInt32) in
            let action = ProtoWithdrawReads.with {
                ($0.entry, $0.rows) = (entry.index.rawValue, [row])
            }
            return try ledger.refusal(
                .withdrawReads(action), as: 3, by: ["developer"], reads: entry.recorded)?.code
        }
        try ledger.seal()
        #expect(refusals == [nil, rules < 7 ? .spent : nil])
        guard rules == 7, let last = ledger.history.last else { return }
        #expect(try ledger.lots(of: 101) == ["2022 1...9001 retired", "2022 9002...18001 retired"])
        #expect(last.receipt.events.first?.readsWithdrawn.skipped == 1)
        let intake = try ledger.state.message(ProtoIntakeValue.self, for: .intake(entry.index))
        #expect(intake?.withdrawnBy == [last.index.rawValue])
    }

    @Test("A replacement that is refused leaves the old D-RECs")
    func refused() throws {
        var ledger = try Inhabited.network(rules: 7)
        let entry = try ledger.submit(Self.months(9_000_000, 9_000_000))
        let right = Self.row("2022-06-01", "2022-07-01", 8_000_000)
        let cases: [(RefusalCode, [UInt32], ReadRow)] = [
            (.aboveWindowLimit, [0], Self.row("2022-06-01", "2022-07-01", 90_000_000)),
            (.windowsOverlap, [0], Self.row("2022-06-01", "2022-07-02", 8_000_000)),
            (.correctionInvalid, [0], SampleNetwork.aggregate(1, time("2022-07-01"), 8_000_000)),
            (.rowsInvalid, [2], right), (.rowsInvalid, [0, 0], right),
        ]
        for (code, rows, row) in cases {
            expectRefused(code) { try ledger.replace([(entry, rows)], by: [row]) }
        }
        expectRefused(.countInvalid) {
            try ledger.replace([(entry, [0]), (entry, [1])], by: [right])
        }
        let sold = SampleNetwork.range(9_000, 9_000, project: 101, vintage: 2022)
        try ledger.apply(SampleNetwork.trade([sold], to: Inhabited.buyer), as: 3, by: "developer")
        expectRefused(.notOwner) { try ledger.replace([(entry, [0])], by: [right]) }
        #expect(try ledger.lots(of: 101).allSatisfy { $0.hasSuffix("active") })
    }

    @Test("The fields of rules 7 wait for the switch, and older entries can be replaced after it")
    func switching() throws {
        var ledger = try Inhabited.network(rules: 6)
        let entry = try ledger.submit(Self.months(9_000_000, 9_000_000))
        let right = Self.months(8_000_000, 8_000_000)
        expectRefused(.rulesNotInForce) { try ledger.replace([(entry, [])], by: right) }
        try ledger.switchRules()
        try ledger.replace([(entry, [])], by: right)
        try ledger.seal()
        #expect(
            try ledger.lots(of: 101) == ["2022 1...18000 retired", "2022 18001...34000 active"])
    }

    @Test("A reservation's returned and unfinished D-RECs are withdrawn, and count no more")
    func reservation() throws {
        var ledger = try Reserving.network()
        let reservation = try ledger.reserved()
        let entry = try ledger.submit([
            SampleNetwork.history(5, "2023-06-02", "2023-06-03", 25_900),
            SampleNetwork.history(3, "2023-06-02", "2023-06-03", 200_000),
        ])
        let right = [SampleNetwork.history(5, "2023-06-02", "2023-06-03", 2_590)]
        #expect(try ledger.value(of: reservation).completed == 100)
        expectRefused(.notOwner) { try ledger.replace([(entry, [0])], by: right) }
        let project = try #require(entry.placements.first).series.project.rawValue
        let returned = SampleNetwork.range(1, 25, project: project, vintage: 2023)
        try ledger.apply(SampleNetwork.trade([returned], to: 3), as: Inhabited.buyer, by: "buyer")
        try ledger.replace([(entry, [0])], by: right)
        try ledger.seal()
        #expect(try ledger.lots(of: project) == ["2023 1...26 retired", "2023 27...28 active"])
        #expect(try ledger.value(of: reservation).completed == 77)
    }

    @Test(
        "A corrected last counter becomes the baseline, unless another meter has come",
        arguments: [false, true])
    func counter(handsOver: Bool) throws {
        var ledger = try Inhabited.network(rules: 7)
        let now = ledger.now.description
        let entry = try ledger.submit([
            SampleNetwork.aggregate(1, time("2023-05-15"), 4_000_000),
            SampleNetwork.aggregate(1, time(now), 14_000_000),
        ])
        if handsOver {
            let action = ProtoHandOverMeter.with { ($0.device, $0.meterHash) = (1, hash("new")) }
            try ledger.apply(.handOverMeter(action), as: 3, by: "developer")
            try ledger.submit([SampleNetwork.aggregate(1, time(now), 0)])
        }
        let counter = ProtoCorrectedCounter.with {
            ($0.device, $0.at, $0.wattHours) = (1, ledger.now.rawValue, 13_000_000)
        }
        try ledger.replace(
            [(entry, [1])], by: [Self.row("2023-05-15", now, 9_000_000)], counters: [counter])
        try ledger.seal(at: time("2023-07-01"))
        let next = try ledger.submit([
            SampleNetwork.aggregate(1, time("2023-06-25"), handsOver ? 2_000_000 : 15_000_000)
        ])
        #expect(next.windows.map(\.energy.rawValue) == [2_000_000])
    }

    @Test(
        "A late counter that went on after a hand-over is corrected with its baseline",
        arguments: [13_000_000, 14_500_000] as [UInt64])
    func lateCounter(corrected: UInt64) throws {
        var ledger = try Inhabited.network(rules: 7)
        let action = ProtoHandOverMeter.with { ($0.device, $0.meterHash) = (1, hash("new")) }
        try ledger.apply(.handOverMeter(action), as: 3, by: "developer")
        let entry = try ledger.submit([
            SampleNetwork.aggregate(1, time("2023-05-01"), 4_000_000),
            SampleNetwork.aggregate(1, time("2023-06-01"), 14_000_000),
        ])
        let counter = ProtoCorrectedCounter.with {
            ($0.device, $0.at, $0.wattHours) = (1, time("2023-06-01").rawValue, corrected)
        }
        try ledger.replace(
            [(entry, [1])],
            by: [SampleNetwork.history(1, "2023-05-01", "2023-06-01", corrected - 4_000_000)],
            counters: [counter])
        let next = try ledger.submit([SampleNetwork.aggregate(1, time("2023-06-10"), 15_000_000)])
        #expect(next.recorded.map(\.energy.rawValue) == [15_000_000 - corrected])
    }

    @Test(
        "Withdrawing the old meter's last counter leaves the new meter's",
        arguments: [6, 7] as [UInt64])
    func withdrawalAtHandOver(rules: UInt64) throws {
        var ledger = try Inhabited.network(rules: rules)
        let now = ledger.now.description
        let entry = try ledger.submit([
            SampleNetwork.aggregate(1, time("2023-05-15"), 4_000_000),
            SampleNetwork.aggregate(1, time(now), 14_000_000),
        ])
        let action = ProtoHandOverMeter.with { ($0.device, $0.meterHash) = (1, hash("new")) }
        try ledger.apply(.handOverMeter(action), as: 3, by: "developer")
        try ledger.submit([SampleNetwork.aggregate(1, time(now), 7)])
        try ledger.apply(
            .withdrawReads(.with { ($0.entry, $0.rows) = (entry.index.rawValue, [1]) }), as: 3,
            by: "developer", reads: entry.recorded)
        let baseline = try ledger.state.message(
            ProtoBaselineValue.self, for: .baseline(DeviceID(1)))
        #expect(baseline?.counter == (rules < 7 ? 0 : 7))
    }
}
