import Primitives
import Testing

@testable import Explorer

@Suite("The days of readings")
struct LocalDaysTests {
    @Test(
        "A local day is one day in every time zone",
        arguments: [
            (-11, "ASM"), (-11, "NIU"), (-10, "COK"), (-3, "BRA"), (0, "GHA"), (0, "ASM"),
            (0, "KIR"), (8, "TWN"), (12, "KIR"), (13, "TON"), (14, "KIR"),
        ])
    func oneDay(offset: Int, country: String) {
        let midnight: Timestamp = Timestamp(1_728_000_000)
        let start: UInt64 = UInt64(1_728_000_000 - offset * 3_600)
        let shown: String = Words.localDays(
            from: Timestamp(start), to: Timestamp(start + 86_400), in: [country])
        #expect(shown == Words.days(from: midnight, to: midnight))
    }
}
