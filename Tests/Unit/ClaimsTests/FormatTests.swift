import Primitives
import Testing

@testable import Claims

@Suite struct FormatTests {
    @Test("The page's template never changes, or earlier reports would stop verifying")
    func frozenTemplate() {
        #expect(
            Digest.sha256(ReportTemplate.bytes(of: .first)).hex
                == "af33533d1613d85ca8489ce66216ed276813689857091392d95c7c32866a74d7")
        #expect(
            Digest.sha256(ReportTemplate.bytes(of: .second)).hex
                == "e3694e555cc1d7858945b84d48a497a0bddad3f7f9407ce4330c7153fa7b09c3")
    }

    @Test(
        "From format 2 on, a piece counts by the month only if its whole reading would",
        arguments: [
            (ReportFormat.first, 366, 3_000), (.second, 366, 0), (.second, 36, 0),
            (.second, 35, 3_000),
        ])
    func cutReading(format: ReportFormat, days: Int, monthly: Int) throws {
        var day = try Day(use: [5_000])
        day.generate(3_000, at: 0, lasting: 48)
        var piece = day.energy[0]
        piece.readingSeconds = days * Seconds.day
        var tally = ClaimTally(day.file, format: format)
        _ = tally.add(piece, location: "KEN", isBound: true)
        let total = ClaimReport(tally, Declarations()).total
        #expect([total.matched, total.monthly] == [3_000, monthly])
    }

    @Test("An extreme number anywhere in a claim is refused, or gives a consistent report")
    func extremeNumbers() throws {
        let text = String(decoding: try Day(use: [5, 0, 7]).file.bytes, as: UTF8.self)
        var accepted = 0
        for number in text.ranges(of: /[0-9]+/) {
            let near = [-50_401, -50_400, -1, 1, 50_400].map { "\($0 + (Int(text[number]) ?? 0))" }
            for other in near + [
                "0", "500000000000000", "9007199254740991", "-9007199254740991", "1.0",
            ] {
                let changed = text[..<number.lowerBound] + other + text[number.upperBound...]
                guard let file = try? ClaimFile(parsing: Array(changed.utf8)) else { continue }
                let report = ClaimReport(ClaimTally(file), Declarations())
                #expect(
                    report.markets[0].months.map(\.demand).reduce(0, +) == report.total.consumed)
                accepted += 1
            }
        }
        #expect(accepted > 10)
    }

    @Test("Quarter hours add up to hours, and a row across the period's end is shared by time")
    func rows() {
        let quarters = (0..<8).map { ConsumptionSite.Row(900 * $0..<900 * ($0 + 1), wattHours: 10) }
        let last = ConsumptionSite.Row(43_200..<129_600, wattHours: 1_000, other: 200)
        let site = ConsumptionSite(
            name: "a", country: "KEN", period: 0..<86_400, rows: quarters + [last])
        #expect(site.rows.map { [$0.wattHours, $0.other] } == [[40, 0], [40, 0], [500, 100]])
        #expect(site.gaps == [7_200..<43_200])
    }
}
