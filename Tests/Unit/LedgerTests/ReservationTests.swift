import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L14 to L17.
struct ReservationTests {
    @Test("The worked example: 100 D-RECs of three devices, to the second")
    func example() throws {
        var ledger = try Reserving.network()
        let reservation = try ledger.reserved()
        let first = try ledger.submit([
            SampleNetwork.history(3, "2023-06-02", "2023-06-03", 40_300),
            SampleNetwork.history(4, "2023-06-02", "2023-06-03", 30_500),
            SampleNetwork.history(5, "2023-06-02", "2023-06-03", 25_900),
        ])
        try ledger.seal()
        #expect(try ledger.shares(first).allSatisfy { $0.hasPrefix("buyer") })
        #expect(try ledger.value(of: reservation).completed == 95)
        let second = try ledger.submit([
            SampleNetwork.history(3, "2023-06-03", "2023-06-04", 36_000),
            SampleNetwork.history(4, "2023-06-03", "2023-06-04", 31_000),
        ])
        try ledger.seal()
        #expect(
            try ledger.shares(second) == [
                "buyer 2023-06-03T00:00:00Z..2023-06-03T02:48:00Z 4200",
                "owner 2023-06-03T02:48:00Z..2023-06-04T00:00:00Z 31800",
                "owner 2023-06-03T00:00:00Z..2023-06-04T00:00:00Z 31000",
            ])
        let value = try ledger.value(of: reservation)
        #expect(value.completed == 100 && value.given == 3 && value.projects.count == 2)
        // The D-RECs are the buyer's, who can use them.
        let kenya = try #require(value.projects.first)
        try ledger.apply(
            SampleNetwork.redeem([SampleNetwork.range(1, 75, project: kenya, vintage: 2023)]),
            as: Inhabited.buyer, by: "buyer")
        try ledger.seal()
    }

    @Test("A window that is cut at New Year gives to both vintages, each with its own remainder")
    func newYear() throws {
        var ledger = try Reserving.network(rules: 6)
        let reservation = try ledger.reserved(target: 20) { $0.start = time("2022-12-01").rawValue }
        let entry = try ledger.submit([
            SampleNetwork.history(3, "2022-12-31T12:00:00Z", "2023-01-01T12:00:00Z", 28_800)
        ])
        try ledger.seal()
        // The 400 Wh that 2022 has open are no part of the six D-RECs that 2023 must give.
        #expect(
            try ledger.shares(entry) == [
                "buyer 2022-12-31T12:00:00Z..2023-01-01T00:00:00Z 14400",
                "buyer 2023-01-01T00:00:00Z..2023-01-01T05:00:00Z 6000",
                "owner 2023-01-01T05:00:00Z..2023-01-01T12:00:00Z 8400",
            ])
        #expect(entry.placements.map(\.series.vintage) == [2022, 2023, 2023])
        #expect(try ledger.value(of: reservation).completed == 20)
    }

    @Test("What does not count as agreed stays with the owner")
    func outside() throws {
        var ledger = try Reserving.network()
        _ = try ledger.reserved { $0.frequency = .daily }
        let entry = try ledger.submit([
            // Begins before, and is cut.
            SampleNetwork.history(3, "2023-05-31T12:00:00Z", "2023-06-01T12:00:00Z", 20_000),
            // Coarser than a day.
            SampleNetwork.history(3, "2023-06-02", "2023-06-04", 20_000),
            // Of a device that was not given.
            SampleNetwork.history(1, "2023-06-02", "2023-06-03", 20_000),
        ])
        try ledger.seal()
        #expect(
            try ledger.shares(entry) == [
                "owner 2023-05-31T12:00:00Z..2023-06-01T00:00:00Z 10000",
                "buyer 2023-06-01T00:00:00Z..2023-06-01T12:00:00Z 10000",
                "owner 2023-06-02T00:00:00Z..2023-06-04T00:00:00Z 20000",
                "owner 2023-06-02T00:00:00Z..2023-06-03T00:00:00Z 20000",
            ])
    }

    @Test("Late readings count until the agreed time, deferred ones by when they came")
    func late() throws {
        var ledger = try Reserving.network()
        _ = try ledger.reserved()
        let deferred = [SampleNetwork.history(3, "2023-06-02", "2023-06-03", 5_000)]
        let evidence = try ledger.submit(deferred, deferred: true)
        try ledger.seal(at: time("2023-09-15"))
        let late = try ledger.submit([SampleNetwork.history(4, "2023-06-02", "2023-06-03", 5_000)])
        let minted = try ledger.apply(
            .mint(.with { $0.evidence = evidence.index.rawValue }), as: Inhabited.developer,
            by: "developer", reads: deferred)
        try ledger.seal()
        #expect(try ledger.shares(late).first?.hasPrefix("owner") == true)
        #expect(try ledger.shares(minted).first?.hasPrefix("buyer") == true)
    }

    @Test("All or none: nothing flows before every device is given, and it lapses")
    func allOrNone() throws {
        var ledger = try Reserving.network()
        let reservation = try ledger.apply(
            Reserving.reserve {
                $0.allOrNone = true
                $0.answerBy = time("2023-06-20").rawValue
            }, as: Inhabited.buyer, by: "buyer")
        func share(_ day: String) throws -> String? {
            let next = CivilDay(time(day)).start.rawValue + 86_400
            let entry = try ledger.submit([
                ReadRow(
                    device: DeviceID(3), start: time(day), end: Timestamp(next),
                    energy: WattHours(3_000), kind: .history)
            ])
            return try ledger.shares(entry).first.map { String($0.prefix(5)) }
        }
        try ledger.apply(
            Reserving.answer(reservation, 3...4), as: Inhabited.developer, by: "developer")
        #expect(try share("2023-06-02") == "owner")
        try ledger.apply(
            Reserving.answer(reservation, 5...5), as: Inhabited.developer, by: "developer")
        #expect(try share("2023-06-03") == "buyer")
        try ledger.seal()

        var other = try Reserving.network()
        let lapsed = try other.apply(
            Reserving.reserve {
                $0.allOrNone = true
                $0.answerBy = time("2023-06-20").rawValue
            }, as: Inhabited.buyer, by: "buyer")
        try other.seal(at: time("2023-06-21"))
        expectRefused(.allOrNoneLapsed) {
            try other.apply(Reserving.answer(lapsed), as: Inhabited.developer, by: "developer")
        }
    }

    @Test("A suspended buyer gets nothing, a released device and an earlier end stop it")
    func stopped() throws {
        var ledger = try Reserving.network()
        let reservation = try ledger.reserved()
        try ledger.seal(at: time("2023-06-20"))
        try ledger.apply(
            Reserving.change(reservation) { $0.release = [Reserving.range(4...4)] },
            as: Inhabited.buyer, by: "buyer")
        try ledger.seal(at: time("2023-06-22"))
        try ledger.apply(
            Reserving.change(reservation) { $0.end = 1 }, as: Inhabited.buyer, by: "buyer")
        try ledger.seal(at: time("2023-06-25"))
        #expect(try ledger.value(of: reservation).terms.end == time("2023-06-22").rawValue)
        func delta(_ device: UInt64, _ from: String, _ to: String) -> ReadRow {
            SampleNetwork.delta(device, time(from), time(to), 4_800)
        }
        let entry = try ledger.submit([
            delta(4, "2023-06-19", "2023-06-21"), delta(3, "2023-06-21", "2023-06-23"),
        ])
        #expect(
            try ledger.shares(entry) == [
                "buyer 2023-06-19T00:00:00Z..2023-06-20T00:00:00Z 2400",
                "owner 2023-06-20T00:00:00Z..2023-06-21T00:00:00Z 2400",
                "buyer 2023-06-21T00:00:00Z..2023-06-22T00:00:00Z 2400",
                "owner 2023-06-22T00:00:00Z..2023-06-23T00:00:00Z 2400",
            ])
        try ledger.apply(
            .suspendAccount(.with { $0.account = Inhabited.buyer }), as: 1, by: "initiative")
        let suspended = try ledger.submit([delta(5, "2023-06-19", "2023-06-21")])
        #expect(try ledger.shares(suspended).map { $0.prefix(5) } == ["owner"])
        try ledger.seal()
    }

    @Test("A device is given to one buyer at a time, and again when that is over")
    func twice() throws {
        var ledger = try Reserving.network()
        _ = try ledger.reserved(3...3, target: 2)
        let second = try ledger.apply(
            Reserving.reserve(3...3), as: Inhabited.buyer, by: "buyer")
        expectRefused(.deviceReserved, "devices") {
            try ledger.apply(
                Reserving.answer(second, 3...3), as: Inhabited.developer, by: "developer")
        }
        try ledger.submit([SampleNetwork.history(3, "2023-06-02", "2023-06-03", 2_500)])
        try ledger.apply(Reserving.answer(second, 3...3), as: Inhabited.developer, by: "developer")
        let entry = try ledger.submit([SampleNetwork.history(3, "2023-06-03", "2023-06-04", 2_500)])
        #expect(try ledger.shares(entry).map { $0.prefix(5) } == ["buyer"])
        try ledger.seal()
    }

    @Test("Rows of an entry are taken back where their energy is the owner's alone")
    func withdrawn() throws {
        var ledger = try Reserving.network()
        _ = try ledger.reserved(3...3)
        let rows = [
            SampleNetwork.history(3, "2023-05-31T12:00:00Z", "2023-06-01T12:00:00Z", 20_000),
            SampleNetwork.history(1, "2023-06-02", "2023-06-03", 7_000),
            SampleNetwork.history(3, "2023-06-02", "2023-06-03", 7_000),
            SampleNetwork.history(1, "2023-06-03", "2023-06-04", 9_000),
        ]
        let entry = try ledger.submit(rows)
        func withdraw(_ row: UInt32) throws -> RefusalCode? {
            try ledger.refusal(
                .withdrawReads(
                    .with {
                        $0.entry = entry.index.rawValue
                        $0.rows = [row]
                    }), as: Inhabited.developer, by: ["developer"], reads: rows)?.code
        }
        #expect(try withdraw(0) == .notOwner && withdraw(2) == .notOwner)
        #expect(try withdraw(3) == nil && withdraw(1) == nil)
        try ledger.seal()
    }
}
