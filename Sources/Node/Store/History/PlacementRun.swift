import Primitives

/// The energy that one reading has on an axis.
struct PlacementRow: Equatable {
    let offset: UInt64
    let length: UInt64
    let entry: LogIndex
    /// Negative if the reading was withdrawn; 0 for energy that only completes a D-REC.
    let device: Int64
    let start: Timestamp

    var end: UInt64 { offset + length }
    var energy: Range<UInt64> { offset..<end }
    /// The device, also of a withdrawn reading.
    var source: DeviceID { DeviceID(device.magnitude) }
}

/// A row of `placement_run`: consecutive placements that one entry has made.
struct PlacementRun {
    /// A run is known by its end, so the first one beyond an offset holds that offset.
    /// `placement_group` lists the runs that have energy of each group of devices.
    static let tables: String = """
        CREATE TABLE placement_run (
            project INTEGER NOT NULL, vintage INTEGER NOT NULL, end INTEGER NOT NULL,
            entry INTEGER NOT NULL, placements BLOB NOT NULL,
            PRIMARY KEY (project, vintage, end)) STRICT;
        CREATE TABLE placement_group (
            device_group INTEGER NOT NULL, project INTEGER NOT NULL, vintage INTEGER NOT NULL,
            end INTEGER NOT NULL, devices INTEGER NOT NULL,
            PRIMARY KEY (device_group, project, vintage, end)) STRICT, WITHOUT ROWID
        """

    /// A replay must give the same runs as the stored ones, so a change takes a migration.
    static let capacity: Int = 128

    /// Offset, device, start, and 1 if the reading was withdrawn.
    private static let columns: Int = 4

    let end: UInt64
    let entry: LogIndex
    private let rows: PackedRows

    /// - Parameter row: end, entry and placements.
    init(_ row: DirectRow) throws {
        end = row.number(0)
        entry = LogIndex(row.number(1))
        guard let rows = PackedRows(row.bytes(2), columns: Self.columns), rows[0, 0] < end else {
            throw StoreError.damaged("a run of placements")
        }
        self.rows = rows
    }

    static func pack(_ placements: [PlacementRow]) -> [UInt8] {
        var values: [UInt64] = []
        values.reserveCapacity(placements.count * columns)
        for placement in placements {
            values.append(placement.offset)
            values.append(placement.device.magnitude)
            values.append(placement.start.rawValue)
            values.append(placement.device < 0 ? 1 : 0)
        }
        return PackedRows.pack(values, columns: columns)
    }

    var count: Int { rows.count }
    var energy: Range<UInt64> { rows[0, 0]..<end }
    var devices: ClosedRange<UInt64> { rows.bounds(of: 1) }
    var hasWithdrawn: Bool { rows.bounds(of: 3).upperBound > 0 }

    func placement(_ row: Int) throws -> PlacementRow {
        let offset: UInt64 = rows[row, 0]
        let next: UInt64 = row + 1 < count ? rows[row + 1, 0] : end
        guard offset < next else { throw StoreError.damaged("a run of placements") }
        let device: Int64 = .init(bitPattern: rows[row, 1])
        return PlacementRow(
            offset: offset, length: next - offset, entry: entry,
            device: rows[row, 3] == 0 ? device : 0 &- device, start: Timestamp(rows[row, 2]))
    }

    /// - Parameter energy: must start before the run's end.
    func indices(touching energy: Range<UInt64>) -> Range<Int> {
        let first: Int = max(
            0, rows.firstRow(from: energy.lowerBound + 1, in: 0, among: 0..<count) - 1)
        return first..<rows.firstRow(from: energy.upperBound, in: 0, among: first..<count)
    }

    /// Drops the first rows, up to one of some devices.
    func skipping(_ indices: Range<Int>, to devices: Set<UInt64>) -> Range<Int> {
        rows.firstRow(with: devices, in: 1, among: indices)..<indices.upperBound
    }

    /// The packed rows after the withdrawal of the placements at some offsets.
    func withdrawing(_ offsets: some Sequence<UInt64>) -> [UInt8] {
        var values: [UInt64] = rows.values
        for offset in offsets {
            let row: Int = rows.firstRow(from: offset, in: 0, among: 0..<count)
            if row < count, rows[row, 0] == offset { values[row * Self.columns + 3] = 1 }
        }
        return PackedRows.pack(values, columns: Self.columns)
    }
}
