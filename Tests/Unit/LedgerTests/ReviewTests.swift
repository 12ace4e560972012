import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L18 and L19.
struct ReviewTests {
    private static let seventh = [Reviewed.day("2022-09-07", 900_000)]

    @Test("Energy that neither the sun nor the device's past explains waits for a reviewer")
    func release() throws {
        var ledger = try Reviewed.network()
        #expect(try ledger.refusal(of: Self.seventh)?.code == .aboveExpected)
        let held = try ledger.submit(Self.seventh, deferred: true)
        #expect(held.receipt.events.contains { $0.evidenceReviewed.status == .held })
        #expect(held.placements.isEmpty)
        // What it usually gives goes on being minted.
        try ledger.submit(Reviewed.days("2022-09", 8...30, 200_000))
        try ledger.apply(
            Reviewed.review(held, .release), as: Reviewed.auditor, by: "auditor")
        let minted = try ledger.apply(
            Reviewed.mint(held), as: Inhabited.developer, by: "developer", reads: Self.seventh)
        #expect(minted.placements.reduce(0) { $0 + $1.length } == 900_000)
        try ledger.seal()
        // The month's other energy says what October is judged by.
        try ledger.submit(Reviewed.days("2022-10", 1...20, 250_000))
        try ledger.seal()
    }

    @Test("Without a threshold the same day is minted at once")
    func turnedOff() throws {
        var parameters = Reviewed.meanParameters
        parameters.expectationSigmasPpm = 0
        var ledger = try Reviewed.network(parameters: parameters)
        let entry = try ledger.submit(Self.seventh)
        #expect(entry.placements.map(\.length) == [900_000])
    }

    @Test("The owner takes wrong readings back and sends them right")
    func free() throws {
        var ledger = try Reviewed.network()
        let held = try ledger.submit(Self.seventh, deferred: true)
        let freed = try ledger.apply(
            Reviewed.review(held, .free), as: Inhabited.developer, by: "developer",
            reads: Self.seventh)
        #expect(freed.withdrawals.first?.windows.count == 1)
        try ledger.submit([Reviewed.day("2022-09-07", 50_000)])
        try ledger.seal()
    }

    @Test("What was released and taken back is no credit for other days")
    func noCredit() throws {
        var ledger = try Reviewed.network()
        let held = try ledger.submit(Self.seventh, deferred: true)
        try ledger.apply(Reviewed.review(held, .release), as: Reviewed.auditor, by: "auditor")
        let minted = try ledger.apply(
            Reviewed.mint(held), as: Inhabited.developer, by: "developer", reads: Self.seventh)
        try ledger.apply(
            .withdrawReads(.with { $0.entry = minted.index.rawValue }), as: Inhabited.developer,
            by: "developer", reads: Self.seventh)
        let other = [Reviewed.day("2022-09-08", 900_000)]
        #expect(try ledger.refusal(of: other)?.code == .aboveExpected)
        try ledger.seal()
    }

    @Test(
        "From rules 4 on a held second of a day does not spare the rest of it from being judged",
        arguments: [3, 4] as [UInt64])
    func heldSecond(rules: UInt64) throws {
        var parameters = GenesisDocument.newParameters
        parameters.rules = rules
        var ledger = try Reviewed.network(parameters: parameters)
        let days = (10...15).map { "2022-09-\($0)" }
        let seconds = days.map { SampleNetwork.history(1, $0, $0 + "T00:00:01Z", 0) }
        try ledger.submit(Self.seventh + seconds, deferred: true)
        let rest = days.map {
            SampleNetwork.history(1, $0 + "T00:00:01Z", $0 + "T23:59:59Z", 900_000)
        }
        let expected: RefusalCode? = rules < 4 ? nil : .aboveExpected
        #expect(try ledger.refusal(of: rest)?.code == expected)
    }

    @Test("A counter goes on while what it told waits")
    func counter() throws {
        var ledger = try Reviewed.network()
        let first = time("2022-09-07")
        func at(_ day: UInt64) -> Timestamp { Timestamp(first.rawValue + day * 86_400) }
        try ledger.submit([SampleNetwork.aggregate(1, at(0), 1_000)])
        let row = [SampleNetwork.aggregate(1, at(1), 901_000)]
        #expect(try ledger.refusal(of: row)?.code == .aboveExpected)
        let held = try ledger.submit(row, deferred: true)
        try ledger.submit([SampleNetwork.aggregate(1, at(2), 1_001_000)])
        try ledger.apply(Reviewed.review(held, .release), as: Reviewed.auditor, by: "auditor")
        // The windows travel, for the rows do not tell them.
        let minted = try ledger.apply(
            Reviewed.mint(held), as: Inhabited.developer, by: "developer",
            reads: held.windows.map { SampleNetwork.row($0) })
        #expect(minted.placements.reduce(0) { $0 + $1.length } == 900_000)
        try ledger.seal()
    }

    @Test("Devices that tell payments get half of what is expected, and no more")
    func payments() throws {
        var ledger = try Inhabited.network(parameters: GenesisDocument.newParameters)
        let lantern = SampleNetwork.device("lantern") {
            ($0.country, $0.capacityWatts, $0.source) = ("NGA", 5, .paymentEvent)
            ($0.latitudeE2, $0.longitudeE2) = (650, 350)
            $0.commissioned = time("2022-10-01").rawValue
        }
        try ledger.apply(
            SampleNetwork.devices([lantern]), as: Inhabited.developer, by: "developer")
        let (from, to) = ("2022-11-21", "2022-12-05")
        let refusal = try ledger.refusal(of: [SampleNetwork.history(3, from, to, 184)])
        #expect(refusal?.code == .aboveDerived && refusal?.limit == 183)
        try ledger.submit([SampleNetwork.history(3, from, to, 183)])
        try ledger.seal()
    }
}
