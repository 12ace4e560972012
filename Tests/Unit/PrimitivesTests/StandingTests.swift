import Primitives
import Testing

@Suite("The standing of a range")
struct StandingTests {
    private func range(_ serials: String, of series: String = "101-2025") throws -> DRECRange {
        try #require(DRECRange("DREC\(series)-\(serials)"))
    }

    @Test("Each D-REC gets the first verdict that applies, for every three overlapping facts")
    func precedence() throws {
        let order: [Standing.Verdict] = [
            .withdrawn, .frozen, .doubted, .redeemed, .retired, .requested, .offered, .available,
        ]
        let whole = try range("3..9")
        let spans = try ["1..5", "4..7", "7..20"].map { try range($0) }
        for number in 0..<8 * 8 * 8 {
            let verdicts = [order[number % 8], order[number / 8 % 8], order[number / 64]]
            let standing = Standing(of: whole, facts: zip(verdicts, spans).map { .verdict($0, $1) })
            let expected = (UInt64(3)...9).map { serial in
                order.first { verdict in
                    zip(verdicts, spans).contains {
                        $0 == verdict && ($1.first.rawValue...$1.last.rawValue).contains(serial)
                    }
                }
            }
            let found = standing.parts.flatMap { part in
                (0..<part.range.count).map { _ in Optional(part.verdict) }
            }
            #expect(found == expected)
            #expect(standing.worst == order.first { expected.contains($0) })
            #expect(standing.count(of: standing.worst) == expected.count { $0 == standing.worst })
        }
    }

    @Test("Equal neighbours are one part, and a note or another use splits it")
    func parts() throws {
        let standing = Standing(
            of: try range("1..10"),
            facts: [
                .verdict(.frozen, try range("1..2")), .verdict(.frozen, try range("3..6")),
                .verdict(.redeemed, try range("5..8")), .note(.restored, try range("10")),
                .verdict(.withdrawn, try range("1..10", of: "101-2024")),
            ])
        let parts = standing.parts.map {
            "\($0.range.first.rawValue)-\($0.range.last.rawValue) \($0.verdict) \($0.use) "
                + "\($0.notes.map(\.rawValue))"
        }
        #expect(
            parts == [
                "1-4 frozen available []", "5-6 frozen redeemed []", "7-8 redeemed redeemed []",
                "9-9 available available []", "10-10 available available [\"restored\"]",
            ])
    }

    @Test("One watt-hour is enough to touch a D-REC")
    func touching() throws {
        let series = try range("1").series
        #expect(DRECRange(series: series, touching: 999..<1_001) == (try range("1..2")))
        #expect(DRECRange(series: series, touching: 1_000..<2_000) == (try range("2")))
        #expect(DRECRange(series: series, touching: 5..<5) == nil)
    }
}
