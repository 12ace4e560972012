import GRDB
import Primitives

/// A row of the table `placement`.
struct PlacementRow {
    let offset: UInt64
    let length: UInt64
    let entry: LogIndex
    /// Negative if the reading was withdrawn; 0 for energy that only completes a D-REC.
    let device: Int64
    let start: Timestamp

    var end: UInt64 { offset + length }
}

extension ChainAccess {
    /// The first placements that reach into some energy, ascending.
    func placementRows(of series: SeriesID, in energy: Range<UInt64>, limit: Int = .max) throws
        -> [PlacementRow]
    {
        let statement: DirectStatement = try db.direct(
            """
            SELECT offset, length, entry, device, start \(Self.touching("placement"))
            ORDER BY offset LIMIT ?5
            """)
        statement.bind(1, series.project.sql)
        statement.bind(2, Int64(series.vintage))
        statement.bind(3, energy.lowerBound)
        statement.bind(4, energy.upperBound)
        statement.bind(5, Int64(limit))
        var rows: [PlacementRow] = []
        try statement.all { row in
            rows.append(
                PlacementRow(
                    offset: row.number(0), length: row.number(1), entry: LogIndex(row.number(2)),
                    device: row.integer(3), start: Timestamp(row.number(4))))
        }
        return rows
    }
}
