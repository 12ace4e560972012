import GRDB

/// An index that finds the rows whose interval from `first` to `last` meets another one.
///
/// Rows are grouped by `scale`, the bit width of their length. A row of one scale that meets an
/// interval ends within a known distance of it, so a search reads few rows besides its results.
struct IntervalIndex {
    let table: String
    /// The condition on the index's columns before `scale` and `last`, with parameters from `?3`.
    let prefix: String

    static func scale(of interval: ClosedRange<Int64>) -> Int {
        Int64.bitWidth - (interval.upperBound &- interval.lowerBound).leadingZeroBitCount
    }

    func rows(
        _ columns: String, meeting interval: ClosedRange<Int64>,
        _ arguments: [any DatabaseValueConvertible], in db: Database
    ) throws -> [Row] {
        let statement = try db.cachedStatement(
            sql: """
                WITH RECURSIVE scales(bits) AS (
                    SELECT min(scale) FROM \(table) WHERE \(prefix)
                    UNION ALL
                    SELECT (SELECT min(scale) FROM \(table) WHERE \(prefix) AND scale > bits)
                    FROM scales WHERE bits IS NOT NULL)
                SELECT \(columns) FROM scales CROSS JOIN \(table)
                WHERE \(prefix) AND scale = bits AND last BETWEEN ?1 AND ?2 + (1 << bits)
                    AND +first <= ?2
                """)
        let bounds: [any DatabaseValueConvertible] = [interval.lowerBound, interval.upperBound]
        statement.setUncheckedArguments(StatementArguments(bounds + arguments))
        return try Row.fetchAll(statement)
    }
}
