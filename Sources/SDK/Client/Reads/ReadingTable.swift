import GRDB
import Intake
import Localization
import Primitives
import Wire

/// The readings of a file by device and time, in a temporary database.
///
/// SQLite keeps a small one in memory. A large one goes to a file that it has already unlinked, so
/// a killed process leaves no device names behind.
struct ReadingTable {
    /// A reading's place in the order of the table.
    struct Position {
        fileprivate var device = Int64.min
        fileprivate var end: Int64 = 0
        fileprivate var row: Int64 = 0
    }

    private static let columns =
        "device, end, rowid, start, line, slot, name, client, wh, nano, kind, dayValue"

    private let queue: DatabaseQueue

    init() throws {
        queue = try ReadingTable.explaining { try DatabaseQueue(path: "") }
        try access {
            try $0.execute(
                sql: """
                    PRAGMA journal_mode = OFF;
                    CREATE TABLE reading (
                        device, end, start, line, slot, name, client, wh, nano, kind, dayValue)
                    """)
        }
    }

    /// - Parameter readings: each with the number by which its device is sorted and found.
    func add(_ readings: [(device: Int64, record: Intake.ReadRecord)]) throws {
        try access { db in
            let insert = try db.cachedStatement(
                sql: "INSERT INTO reading VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")
            try db.inTransaction {
                for (device, record) in readings {
                    let (whole, fraction) = record.nanoWattHours.rawValue.quotientAndRemainder(
                        dividingBy: NanoWattHours.perWattHour)
                    insert.setUncheckedArguments([
                        device, Int64(clamping: record.end.rawValue),
                        record.start.map { Int64(clamping: $0.rawValue) }, record.line, record.slot,
                        record.externalID.text, record.externalID.client,
                        Int64(truncatingIfNeeded: whole), Int64(fraction),
                        record.isKindTold ? record.kind.rawValue : -record.kind.rawValue,
                        record.dayValue?.rawValue,
                    ])
                    try insert.execute()
                }
                return .commit
            }
        }
    }

    /// Call it after the last reading: sorting once is much cheaper than keeping an index in order.
    func sort() throws {
        try access { try $0.execute(sql: "CREATE INDEX by_device ON reading (device, end)") }
    }

    /// The next readings, by device and end.
    func readings(after position: inout Position, limit: Int) throws -> [Intake.ReadRecord] {
        try access { db in
            let select = try db.cachedStatement(
                sql: """
                    SELECT \(ReadingTable.columns) FROM reading
                    WHERE (device, end, rowid) > (?, ?, ?) ORDER BY device, end, rowid LIMIT ?
                    """)
            let rows = try Row.fetchCursor(
                select, arguments: [position.device, position.end, position.row, limit])
            var records: [Intake.ReadRecord] = []
            while let row = try rows.next() {
                position = Position(device: row[0], end: row[1], row: row[2])
                records.append(try ReadingTable.record(row))
            }
            return records
        }
    }

    /// For each of some devices the readings that end within a time.
    func readings(ending times: [DeviceID: ClosedRange<Timestamp>]) throws -> [(
        device: DeviceID, record: Intake.ReadRecord
    )] {
        try access { db in
            let select = try db.cachedStatement(
                sql: """
                    SELECT \(ReadingTable.columns) FROM reading
                    WHERE device = ? AND end BETWEEN ? AND ? ORDER BY end, rowid
                    """)
            var found: [(device: DeviceID, record: Intake.ReadRecord)] = []
            for (device, time) in times {
                let keys = [device.rawValue, time.lowerBound.rawValue, time.upperBound.rawValue]
                let rows = try Row.fetchCursor(
                    select, arguments: StatementArguments(keys.map { Int64(clamping: $0) }))
                while let row = try rows.next() {
                    found.append((device, try ReadingTable.record(row)))
                }
            }
            return found
        }
    }

    private static func record(_ row: Row) throws -> Intake.ReadRecord {
        let whole = UInt128(UInt64(bitPattern: row[8])) * NanoWattHours.perWattHour
        let kind: Int = row[10]
        guard var id = ExternalID(row[6] as String),
            let energy = NanoWattHours(whole + UInt128(row[9] as UInt64))
        else { throw ClientFailure.failed("the temporary table of readings is damaged") }
        id.client = row[7]
        var record = Intake.ReadRecord(
            line: row[4], externalID: id, start: (row[3] as UInt64?).map { Timestamp($0) },
            end: Timestamp(row[1] as UInt64), nanoWattHours: energy,
            kind: ProtoReadKind(rawValue: abs(kind)) ?? .unspecified, isKindTold: kind > 0)
        record.slot = row[5]
        record.dayValue = (row[11] as Int?).flatMap { Intake.ReadRecord.DayValue(rawValue: $0) }
        return record
    }

    private func access<Value>(_ body: (Database) throws -> Value) throws -> Value {
        try ReadingTable.explaining { try queue.inDatabase(body) }
    }

    private static func explaining<Value>(_ body: () throws -> Value) throws -> Value {
        do {
            return try body()
        } catch let error as DatabaseError {
            throw ClientFailure.failed(
                Phrase("The file cannot be sorted in the temporary folder."),
                advice: "(\(error.message ?? "no reason")) TMPDIR chooses another folder.")
        }
    }
}
