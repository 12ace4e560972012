import FileFormats
import Ledger

/// Reads a batch's placements from its table. The log has only their roots.
struct StoredPlacements {
    private let folder: ArchiveFolder
    private let first: UInt64
    private var reader: ParquetReader?
    private var group: [[Int64]] = [[]]
    private var row: Int = 0

    init(_ folder: ArchiveFolder, first: UInt64) { (self.folder, self.first) = (folder, first) }

    /// Takes the batch's entries in their order.
    mutating func complete(_ entry: ArchiveEntry) throws -> ArchiveEntry {
        let count: Int = entry.placed.count
        guard count > 0 else { return entry }
        if row == group[0].count {
            reader = try reader ?? folder.reader(.placements, first: first)
            (group, row) = (
                (try? reader?.nextGroup(columns: Table.placements.columns.count)) ?? [[]], 0
            )
        }
        // An entry's rows are never divided among row groups.
        let rows: Range<Int> = row..<min(row + count, group[0].count)
        row = rows.upperBound
        guard let complete = entry.adding(rows.map { Table.placement(at: $0, in: group) }) else {
            let path: String = folder.path(Manifest.File.path(Table.placements.name, first: first))
            throw ArchiveFault("\(path) does not match the log at entry \(entry.index)")
        }
        return complete
    }
}
