import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// A row of `reading_run`: the readings of some devices that start in one slot of time.
///
/// The reading alone decides on its run. So the table is the same in whatever order and by however
/// many entries the readings came, and a look-up reads one small run.
struct ReadingRun {
    /// The devices and the time of one run. Short readings are many, so they share a run with fewer
    /// others. No run has over 384 readings. The keys depend on this, so changes take a migration.
    enum Layout: UInt64, CaseIterable {
        case groupDay, deviceDay, deviceMinutes

        init(seconds: UInt64) {
            switch seconds {
            case ..<300: self = .deviceMinutes
            case ..<14_400: self = .deviceDay
            default: self = .groupDay
            }
        }

        func source(of device: UInt64) -> UInt64 {
            self == .groupDay ? DeviceMask.group(of: device) : device
        }

        func slot(of start: UInt64) -> UInt64 {
            start / (self == .deviceMinutes ? 300 : Timestamp.secondsPerDay)
        }
    }

    struct Key: Hashable {
        let layout: Layout
        let source: UInt64
        let slot: UInt64

        init(_ window: ReadWindow) {
            layout = Layout(seconds: window.end.rawValue - window.start.rawValue)
            source = layout.source(of: window.device.rawValue)
            slot = layout.slot(of: window.start.rawValue)
        }

        func bind(to statement: DirectStatement) {
            statement.bind(1, layout.rawValue)
            statement.bind(2, source)
            statement.bind(3, slot)
        }
    }

    /// The mask is part of the key, so that the index alone skips the runs without a device. The
    /// rows themselves are appended, which keeps their pages full.
    static let table: String = """
        CREATE TABLE reading_run (
            layout INTEGER NOT NULL, source INTEGER NOT NULL, slot INTEGER NOT NULL,
            devices INTEGER NOT NULL, readings BLOB NOT NULL,
            PRIMARY KEY (layout, source, slot, devices)) STRICT
        """

    /// Device, start, seconds, Wh, kind, entry and row.
    static let columns: Int = 7

    /// Ascending by device and start.
    let rows: PackedRows

    init(_ bytes: UnsafeRawBufferPointer) throws {
        guard let rows = PackedRows(bytes, columns: Self.columns) else {
            throw StoreError.damaged("a run of readings")
        }
        self.rows = rows
    }

    static func append(_ reading: ReadRecord, to values: inout [UInt64]) {
        let window: ReadWindow = reading.window
        values.append(window.device.rawValue)
        values.append(window.start.rawValue)
        values.append(window.end.rawValue - window.start.rawValue)
        values.append(window.energy.rawValue)
        values.append(UInt64(window.kind.rawValue))
        values.append(reading.entry.rawValue)
        values.append(UInt64(reading.row))
    }

    subscript(row: Int) -> ReadRecord {
        let start: UInt64 = rows[row, 1]
        let window: ReadWindow = .init(
            device: DeviceID(rows[row, 0]), start: Timestamp(start),
            end: Timestamp(start &+ rows[row, 2]),
            energy: WattHours(rows[row, 3]),
            kind: ProtoReadKind(rawValue: Int(clamping: rows[row, 4])) ?? .unspecified)
        return ReadRecord(
            window: window, entry: LogIndex(rows[row, 5]), row: UInt32(clamping: rows[row, 6]))
    }

    /// If there are none, the empty range is where they would be.
    func indices(of device: UInt64, starting starts: Range<UInt64>) -> Range<Int> {
        let first: Int = rows.firstRow(from: device, in: 0, among: 0..<rows.count)
        let end: Int = rows.firstRow(from: device &+ 1, in: 0, among: first..<rows.count)
        let lower: Int = rows.firstRow(from: starts.lowerBound, in: 1, among: first..<end)
        return lower..<rows.firstRow(from: starts.upperBound, in: 1, among: lower..<end)
    }
}
