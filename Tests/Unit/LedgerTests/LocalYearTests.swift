import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L38.
struct LocalYearTests {
    /// A network with a device D3 at a longitude.
    private func network(_ country: String, _ degrees: Int32, rules: UInt64 = 7) throws
        -> LedgerHarness
    {
        var ledger = try Inhabited.network(rules: rules)
        let device = SampleNetwork.device("far") {
            ($0.country, $0.longitudeE2) = (country, degrees * 100)
        }
        try ledger.apply(SampleNetwork.devices([device]), as: 3, by: "developer")
        return ledger
    }

    @Test(
        "Local months, days and daylight hours go whole to their own year",
        arguments: [
            ("IND", 77, "2021-12-31T18:30:00Z", "2022-01-31T18:30:00Z", [2022]),
            ("USA", -118, "2021-12-31T08:00:00Z", "2022-01-01T08:00:00Z", [2021]),
            ("NZL", 175, "2021-12-31T20:00:00Z", "2021-12-31T21:00:00Z", [2022]),
            ("WSM", -172, "2021-12-31T11:00:00Z", "2022-01-01T11:00:00Z", [2022]),
            ("ASM", -171, "2022-01-01T01:00:00Z", "2022-01-01T02:00:00Z", [2021]),
            ("IND", 77, "2021-12-01T00:00:00Z", "2022-01-01T00:00:00Z", [2021]),
            ("IND", 77, "2021-12-31T10:00:00Z", "2022-01-02T00:00:00Z", [2022]),
            ("IND", 77, "2021-12-31T09:59:59Z", "2022-01-02T00:00:00Z", [2021, 2022]),
        ] as [(String, Int32, String, String, [UInt32])])
    func years(country: String, degrees: Int32, start: String, end: String, years: [UInt32]) throws
    {
        var ledger = try network(country, degrees)
        let entry = try ledger.submit([SampleNetwork.history(3, start, end, 50_000)])
        #expect(entry.placements.map(\.series.vintage) == years)
        let withdrawal = try ledger.apply(
            .withdrawReads(.with { $0.entry = entry.index.rawValue }), as: 3, by: "developer",
            reads: entry.recorded)
        #expect(withdrawal.withdrawals.first?.placements == entry.placements)
        try ledger.seal()
    }

    @Test(
        "A reading that rules 6 cut at New Year is withdrawn from the same places after the switch")
    func switching() throws {
        var ledger = try network("IND", 77, rules: 6)
        let row = SampleNetwork.history(
            3, "2021-12-31T18:30:00Z", "2022-01-31T18:30:00Z", 7_440_000)
        let entry = try ledger.submit([row])
        #expect(entry.places == ["2021 0..<55000", "2022 0..<7385000"])
        try ledger.switchRules()
        let new = try ledger.replace([(entry, [])], by: [row])
        #expect(new.withdrawals.first?.placements == entry.placements)
        #expect(new.places == ["2022 7385000..<14825000"])
        try ledger.seal()
    }

    @Test(
        "A reservation in local days takes India's first day whole, and not the next month's",
        arguments: [false, true])
    func reservation(isLocal: Bool) throws {
        var ledger = try network("IND", 77)
        _ = try ledger.reserved(3...3, target: 0) {
            ($0.start, $0.end) = (time("2023-05-01").rawValue, time("2023-06-01").rawValue)
            ($0.localDays, $0.frequency) = (isLocal, .unspecified)
        }
        let entry = try ledger.submit([
            SampleNetwork.history(3, "2023-04-30T18:30:00Z", "2023-05-01T18:30:00Z", 240_000),
            SampleNetwork.history(3, "2023-05-31T18:30:00Z", "2023-06-01T18:30:00Z", 240_000),
        ])
        let shares = try ledger.shares(entry).map {
            "\($0.prefix(5)) \($0.split(separator: " ")[2])"
        }
        let cut = ["owner 55000", "buyer 185000", "buyer 55000", "owner 185000"]
        #expect(shares == (isLocal ? ["buyer 240000", "owner 240000"] : cut))
        try ledger.seal()
    }
}
