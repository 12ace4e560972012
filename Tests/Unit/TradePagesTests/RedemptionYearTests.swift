import Primitives
import Testing

@testable import Workflows

@Suite struct RedemptionYearTests {
    private static let newYear: UInt64 = 1_735_689_600
    private static let hour: UInt64 = 3_600
    private static let year: UInt64 = 365 * 24 * hour

    @Test(
        arguments: [
            (newYear, newYear + year, 2025...2025),
            (newYear - 3 * hour, newYear + year - 3 * hour, 2025...2025),
            (newYear + 8 * hour, newYear + year + 8 * hour, 2025...2025),
            (newYear + year / 2, newYear + year + year / 2, 2025...2026),
            (newYear - 24 * hour, newYear + 24 * hour, 2024...2025),
            (newYear, newYear + hour, 2025...2025), (newYear - hour, newYear, 2024...2024),
        ] as [(UInt64, UInt64, ClosedRange<UInt32>)])
    func `a period has its own years in every zone`(
        start: UInt64, end: UInt64, years: ClosedRange<UInt32>
    ) {
        #expect(Period(start: Timestamp(start), end: Timestamp(end)).years == years)
    }

    @Test func `a text with more than a month is no period`() {
        #expect(Period("2025-03")?.years == 2025...2025)
        #expect(Period("2025-01-01/2026-06-30") == nil)
    }

    @Test(
        arguments: [(nil, false), (2023, false), (2025, false), (2024, true)] as [(UInt32?, Bool)])
    func `a range of another year needs its vintage`(vintage: UInt32?, isAccepted: Bool) throws {
        let use = CertificateUse.redemption(
            in: try #require(CountryCode("KEN")), years: 2025...2025)
        let ranges = ["DREC101-2025-1", "DREC101-2024-1"].compactMap { DRECRange($0) }
        #expect(((try? use.checkYears(of: ranges, naming: vintage)) != nil) == isAccepted)
    }
}
