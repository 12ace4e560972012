import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L4 and L18 for a country whose yield has months.
struct SeasonalCeilingTests {
    /// Germany's, in thousandths.
    private static let months: [UInt64] = [
        438, 715, 1_053, 1_354, 1_443, 1_458, 1_427, 1_351, 1_115, 812, 464, 348,
    ]

    /// D3 is a new roof of 10 kW.
    static func hamburg(rules: UInt64 = 7) throws -> LedgerHarness {
        var parameters = GenesisDocument.newParameters
        parameters.rules = rules
        let yield = GenesisDocument.CountryYield(
            country: try #require(CountryCode("DEU")), kwhPerKwp: 1_081,
            monthFactorsPpm: months.map { $0 * 1_000 }, source: "a test")
        var ledger = try Inhabited.network(parameters: parameters, yields: [yield])
        let roof = SampleNetwork.device("hamburg") {
            ($0.country, $0.latitudeE2, $0.longitudeE2) = ("DEU", 5_350, 1_000)
            ($0.capacityWatts, $0.commissioned) = (10_000, time("2021-12-01").rawValue)
        }
        try ledger.apply(SampleNetwork.devices([roof]), as: Inhabited.developer, by: "developer")
        try ledger.seal()
        return ledger
    }

    /// The months of 2022, shaped like the country's.
    static func year(kilowattHoursPerKilowatt yearly: UInt64) -> [ReadRow] {
        months.indices.map { index in
            let month = CivilMonth(ordinal: 12 * 2_022 + UInt32(index))
            let energy = 10 * yearly * months[index] * UInt64(month.dayCount) / 365
            return ReadRow(
                device: DeviceID(3), start: month.start, end: month.end, energy: WattHours(energy),
                kind: .history)
        }
    }

    struct Case: Sendable {
        let start: String
        let end: String
        /// kWh per kW.
        let yield: UInt64
        let code: RefusalCode?
        var rules: UInt64 = 7
    }

    @Test(arguments: [
        Case(start: "2022-06-01", end: "2022-07-01", yield: 130, code: nil),
        Case(start: "2022-06-01", end: "2022-07-01", yield: 182, code: nil),
        Case(start: "2022-06-01", end: "2022-07-01", yield: 183, code: .aboveMonthLimit),
        Case(start: "2022-12-01", end: "2023-01-01", yield: 50, code: nil),
        Case(start: "2022-12-01", end: "2023-01-01", yield: 67, code: .aboveMonthLimit),
        Case(start: "2022-12-10", end: "2022-12-11", yield: 3, code: nil),
        Case(start: "2022-12-10", end: "2022-12-11", yield: 8, code: .aboveDayLimit),
        Case(start: "2022-12-01", end: "2022-12-11", yield: 40, code: .aboveExpected),
        Case(start: "2022-01-01", end: "2023-01-01", yield: 1_100, code: nil),
        Case(start: "2022-01-01", end: "2023-01-01", yield: 2_000, code: .aboveMonthLimit),
        Case(start: "2022-12-01", end: "2023-01-01", yield: 50, code: .aboveMonthLimit, rules: 6),
        Case(start: "2022-12-10", end: "2022-12-11", yield: 3, code: .aboveDayLimit, rules: 6),
        Case(start: "2022-12-01", end: "2023-01-03", yield: 100, code: nil, rules: 9),
        Case(start: "2022-12-01", end: "2023-01-03", yield: 100, code: .aboveMonthLimit, rules: 10),
        Case(start: "2022-11-01", end: "2023-02-01", yield: 250, code: .aboveMonthLimit, rules: 10),
        Case(start: "2022-11-01", end: "2023-02-01", yield: 130, code: nil, rules: 10),
        Case(start: "2022-01-01", end: "2023-01-01", yield: 1_100, code: nil, rules: 10),
    ])
    func `ceilings and expectation follow the months from rules 7 on`(one: Case) throws {
        var ledger = try SeasonalCeilingTests.hamburg(rules: one.rules)
        let row = SampleNetwork.history(3, one.start, one.end, one.yield * 10_000)
        #expect(try ledger.refusal(of: [row])?.code == one.code)
    }

    @Test(arguments: [false, true])
    func `a year holds 1.2 times the yield, in whichever order its months come`(
        isReversed: Bool
    ) throws {
        var ledger = try SeasonalCeilingTests.hamburg()
        let year = SeasonalCeilingTests.year(kilowattHoursPerKilowatt: 1_300)
        let rows = isReversed ? year.reversed() : year
        try ledger.submit(Array(rows[..<6]))
        try ledger.seal()
        let refusal = try #require(try ledger.refusal(of: Array(rows[6...])))
        #expect(refusal.code == .aboveYearLimit && refusal.field.hasPrefix("reads[5]"))
        #expect(refusal.limit == 12_972_000)
        #expect(try ledger.refusal(of: Array(rows[6..<11])) == nil)
        let january = SampleNetwork.history(3, "2023-01-01", "2023-02-01", 400_000)
        #expect(try ledger.refusal(of: [january]) == nil)
    }

    @Test func `a device that shrinks keeps room for the months before`() throws {
        var ledger = try SeasonalCeilingTests.hamburg()
        try ledger.submit(Array(SeasonalCeilingTests.year(kilowattHoursPerKilowatt: 1_081)[..<9]))
        var update = ProtoUpdateDevice()
        (update.device, update.effective) = (3, time("2022-10-01").rawValue)
        update.details = try #require(try ledger.state.lastRevision(of: DeviceID(3))).value.details
        update.details.capacityWatts = 5_000
        try ledger.apply(.updateDevice(update), as: Inhabited.developer, by: "developer")
        let october = SampleNetwork.history(3, "2022-10-01", "2022-11-01", 350_000)
        #expect(try ledger.refusal(of: [october]) == nil)
    }
}
