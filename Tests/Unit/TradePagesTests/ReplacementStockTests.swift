import LedgerSchema
import Primitives
import Testing
import Wire
import Workflows

@Suite struct ReplacementStockTests {
    private static let recalled = SeriesID(project: PoolID(101), vintage: 2026)

    private func ranges(_ text: String) -> [DRECRange] {
        text.split(separator: " ").compactMap { DRECRange("DREC\($0)") }
    }

    /// Pools 101 and 102 are alike. 103 has a higher grade, 104 a lower one, and 105 is abroad.
    private func stock(_ text: String) -> ReplacementStock {
        let facts: [(UInt64, String, ProtoGrade)] = [
            (101, "KEN", .reviewed), (102, "KEN", .reviewed), (103, "KEN", .signed),
            (104, "KEN", .declared), (105, "UGA", .reviewed),
        ]
        let pools = facts.map { id, country, grade in
            (
                PoolID(id),
                ReplacementStock.Pool(
                    country: CountryCode(country), grade: grade, isFacility: false)
            )
        }
        return ReplacementStock(ranges(text), pools: Dictionary(uniqueKeysWithValues: pools))
    }

    @Test(
        arguments: [
            ("101-2026-1..1400", [400], ["101-2026-1001..1400"]),
            ("101-2026-1..1000 102-2026-1..400", [400], ["102-2026-1..400"]),
            (
                "101-2026-1..1000 102-2026-2..1001", [400, 600],
                ["102-2026-2..401", "102-2026-402..1001"]
            ),
            (
                "101-2026-801..3000", [1_200, 1_000],
                ["101-2026-801..2000", "101-2026-2001..3000"]
            ),
            ("101-2027-1..5 103-2026-1..50", [8], ["101-2027-1..5 103-2026-1..3"]),
            (
                "101-2025-1..9 104-2026-1..9 105-2026-1..9 102-2026-1..2", [5, 5],
                ["102-2026-1..2", ""]
            ),
        ] as [(String, [UInt64], [String])])
    func `replacements fit, and keep whole MWh whole`(
        held: String, owed: [UInt64], expected: [String]
    ) {
        var stock = stock(held)
        let given = stock.take(owed, replacing: Self.recalled)
        #expect(given.map(\.merged) == expected.map(ranges))
        #expect(stock.lots == ranges(held).sorted().subtracting(Array(given.joined()).merged))
    }
}
