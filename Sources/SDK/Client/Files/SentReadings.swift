import Foundation
import GRDB
package import Primitives

/// The deltas and counters that senders have sent, in a database alongside the carry file.
///
/// Such a reading counts from its sender's previous one. The ledger cannot supply that: it forgets
/// refused readings, and mixes the accepted ones with those of other senders.
package struct SentReadings: Sendable {
    /// A delta, of which only the end is known.
    package struct Delta: Hashable, Sendable {
        package let device: DeviceID
        package let end: Timestamp

        package init(device: DeviceID, end: Timestamp) {
            self.device = device
            self.end = end
        }
    }

    /// The origin of deltas. A key without earlier ones continues those of another key of the same
    /// route, so that tokens can be replaced.
    package struct Sender: Sendable {
        /// The names are stored.
        package enum Route: String, Sendable { case file, platform }

        let route: String
        let key: String

        package init(_ route: Route, key: PublicKey?) {
            self.route = route.rawValue
            self.key = key?.hex ?? ""
        }
    }

    /// The position of a delta among those sent before.
    package struct Position: Sendable {
        /// The end of the latest earlier delta that is remembered.
        package let previous: Timestamp?
        /// Whether the delta is new or was refused before. Only then does it start at ``previous``,
        /// because recorded deltas are forgotten.
        package let isAwaited: Bool
    }

    /// A part of the file's name, which also has the start of the network's hash.
    package static let marker: String = ".sent-"
    /// The refused deltas, and the counters, that are remembered for each device.
    private static let limit: Int = 2_000
    /// A delta from a clock that is slightly fast is refused, but its end is right.
    private static let skewSeconds: UInt64 = 600
    private static let lockSeconds: TimeInterval = 60

    private let path: String

    package init(carryPath: String, network: Digest) {
        path = carryPath + Self.marker + network.hex.prefix(8)
    }

    // MARK: Deltas

    /// Remembers deltas before they are submitted, so that no failure gives their time to the next.
    ///
    /// - Returns: the positions of all but those in the future.
    package func announce(
        _ deltas: [Delta], from sender: Sender, at now: Timestamp, isDryRun: Bool = false
    ) throws -> [Delta: Position] {
        let past: [Delta] = deltas.filter { $0.end.rawValue <= now.rawValue + Self.skewSeconds }
        guard !past.isEmpty else { return [:] }
        let byDevice: [DeviceID: [Delta]] = Dictionary(grouping: past, by: \.device)
        return try access(commits: !isDryRun) { db in
            for (device, own) in byDevice where own.count > 1 {
                try Self.forgetRevised(own.map(\.end).sorted(), of: device, from: sender, db)
            }
            var positions: [Delta: Position] = [:]
            for delta in past.sorted(by: { $0.end < $1.end }) {
                let position: Position = try Self.position(of: delta, from: sender, db)
                positions[delta] = position
                guard position.isAwaited else { continue }
                try db.cachedStatement(sql: Self.insertion)
                    .execute(arguments: Self.arguments(delta, sender))
            }
            for device in byDevice.keys { try Self.trim("delta", of: device, db) }
            return positions
        }
    }

    /// A new key that repeats its predecessor's refused delta begins no sequence of its own with
    /// it, or its next delta would skip the predecessor's later ones.
    private static let insertion: String = """
        INSERT OR IGNORE INTO delta SELECT ?1, ?2, ?3, ?4, 1
        WHERE EXISTS (SELECT 1 FROM delta WHERE device = ?1 AND route = ?2 AND time < ?3
                AND key = ?4)
            OR NOT EXISTS (SELECT 1 FROM delta WHERE device = ?1 AND route = ?2 AND time = ?3)
        """

    /// A corrected file can have other times than the refused one, such as those of another zone.
    /// The refused ends then lie between its rows, and would cut their periods.
    private static func forgetRevised(
        _ ends: [Timestamp], of device: DeviceID, from sender: Sender, _ db: Database
    ) throws {
        let step: UInt64 = ends[1].rawValue - ends[0].rawValue
        let from: UInt64 = ends[0].rawValue - min(ends[0].rawValue, step / 2)
        let later: String = "FROM delta WHERE device = ? AND route = ? AND time >= ?"
        let arguments: StatementArguments = [device.rawValue, sender.route, from]
        let rows: [Row] = try Row.fetchAll(
            db.cachedStatement(sql: "SELECT time, isOpen \(later)"), arguments: arguments)
        let refused: [Timestamp] = rows.filter { $0[1] }.map { Timestamp($0[0] as UInt64) }
        guard refused.count == rows.count, Set(refused).isDisjoint(with: ends),
            refused.contains(where: (ends[0]...ends[ends.count - 1]).contains)
        else { return }
        try db.cachedStatement(sql: "DELETE \(later)").execute(arguments: arguments)
    }

    /// Marks deltas as recorded, and forgets those from which no other one can count any more.
    package func settle(_ deltas: [Delta], from sender: Sender) throws {
        guard !deltas.isEmpty else { return }
        let own: String = "device = ?1 AND route = ?2 AND key = ?4"
        try access(commits: true) { db in
            let close: Statement = try db.cachedStatement(
                sql: """
                    UPDATE delta SET isOpen = 0
                    WHERE device = ?1 AND route = ?2 AND time = ?3 AND (isOpen OR key = ?4)
                    """)
            let forget: Statement = try db.cachedStatement(
                sql: """
                    DELETE FROM delta AS old WHERE \(own) AND NOT isOpen
                        AND time IN (?3, (SELECT max(time) FROM delta WHERE \(own) AND time < ?3))
                        AND NOT (SELECT isOpen FROM delta
                            WHERE \(own) AND time > old.time ORDER BY time LIMIT 1)
                    """)
            for delta in deltas.sorted(by: { $0.end < $1.end }) {
                try close.execute(arguments: Self.arguments(delta, sender))
                try forget.execute(arguments: Self.arguments(delta, sender))
            }
        }
    }

    /// The end of the latest delta that came by a route, recorded or not.
    package func latestDelta(of device: DeviceID, by route: Sender.Route) throws -> Timestamp? {
        try access(commits: false) { db in
            try UInt64.fetchOne(
                db, sql: "SELECT max(time) FROM delta WHERE device = ? AND route = ?",
                arguments: [device.rawValue, route.rawValue]
            ).map { Timestamp($0) }
        }
    }

    private static func position(of delta: Delta, from sender: Sender, _ db: Database) throws
        -> Position
    {
        let rows: String = "FROM delta WHERE device = ?1 AND route = ?2"
        let select: Statement = try db.cachedStatement(
            sql: """
                SELECT coalesce(
                        (SELECT max(time) \(rows) AND time < ?3 AND key = ?4),
                        (SELECT max(time) \(rows) AND time < ?3)),
                    coalesce((SELECT isOpen \(rows) AND time >= ?3 ORDER BY time LIMIT 1), 1)
                """)
        let row: Row? = try Row.fetchOne(select, arguments: arguments(delta, sender))
        let previous: UInt64? = row.flatMap { $0[0] as UInt64? }
        return Position(
            previous: previous.map { Timestamp($0) }, isAwaited: row.map { $0[1] as Bool } ?? true)
    }

    private static func arguments(_ delta: Delta, _ sender: Sender) -> StatementArguments {
        [delta.device.rawValue, sender.route, delta.end.rawValue, sender.key]
    }

    // MARK: Counters

    /// A counter's value at a time.
    struct Counter: Equatable {
        let time: Timestamp
        let wattHours: UInt64
    }

    /// The treatment of a value that is remembered for the same time.
    enum Conflict: String { case replace, ignore }

    /// The names are stored.
    enum CounterTable: String {
        case trusted = "counter"
        case refused = "refused_counter"
        /// The ledger's last counter, after a correction has moved its readings to other times.
        case moved = "moved_counter"
    }

    /// The counters of a period and the 50 before it, ascending.
    func counters(_ table: CounterTable, in periods: [DeviceID: ClosedRange<Timestamp>]) throws
        -> [DeviceID: [Counter]]
    {
        try access(commits: false) { db in
            // Most fleets have no such values, and need no query for each device.
            guard try Row.fetchOne(db, sql: "SELECT 1 FROM \(table.rawValue) LIMIT 1") != nil else {
                return [:]
            }
            let select: Statement = try db.cachedStatement(
                sql: """
                    SELECT time, value FROM \(table.rawValue) WHERE device = ?1 AND time <= ?3
                        AND time >= coalesce((SELECT time FROM \(table.rawValue)
                            WHERE device = ?1 AND time < ?2
                            ORDER BY time DESC LIMIT 1 OFFSET 49), 0)
                    ORDER BY time
                    """)
            var found: [DeviceID: [Counter]] = [:]
            for (device, period) in periods {
                let arguments: StatementArguments = [
                    device.rawValue, period.lowerBound.rawValue, period.upperBound.rawValue,
                ]
                found[device] = try Row.fetchAll(select, arguments: arguments).map { row in
                    Counter(
                        time: Timestamp(row[0] as UInt64), wattHours: UInt64(bitPattern: row[1]))
                }
            }
            return found
        }
    }

    func forget(_ table: CounterTable, in periods: [(DeviceID, ClosedRange<Timestamp>)]) throws {
        guard !periods.isEmpty else { return }
        try access(commits: true) { db in
            for (device, period) in periods {
                try db.cachedStatement(
                    sql: "DELETE FROM \(table.rawValue) WHERE device = ? AND time BETWEEN ? AND ?"
                )
                .execute(arguments: [
                    device.rawValue, period.lowerBound.rawValue, period.upperBound.rawValue,
                ])
            }
        }
    }

    func remember(
        _ counters: [(device: DeviceID, counter: Counter)], as table: CounterTable,
        onConflict conflict: Conflict
    )
        throws
    {
        guard !counters.isEmpty else { return }
        try access(commits: true) { db in
            let insert: Statement = try db.cachedStatement(
                sql: "INSERT OR \(conflict.rawValue) INTO \(table.rawValue) VALUES (?, ?, ?)")
            for (device, counter) in counters {
                try insert.execute(arguments: [
                    device.rawValue, counter.time.rawValue, Int64(bitPattern: counter.wattHours),
                ])
            }
            for device in Set(counters.map(\.device)) {
                try Self.trim(table.rawValue, of: device, db)
            }
        }
    }

    // MARK: The file

    private static func trim(_ table: String, of device: DeviceID, _ db: Database) throws {
        try db.cachedStatement(
            sql: """
                DELETE FROM \(table) WHERE device = ?1 AND time < (
                    SELECT time FROM \(table) WHERE device = ?1
                    ORDER BY time DESC LIMIT 1 OFFSET \(limit))
                """
        ).execute(arguments: [device.rawValue])
    }

    /// Runs one transaction. The file is created by the first one that is committed.
    private func access<Value>(commits: Bool, _ body: (Database) throws -> Value) throws -> Value {
        var configuration: Configuration = Configuration()
        configuration.busyMode = .timeout(Self.lockSeconds)
        do {
            if commits { try create() }
            let exists: Bool = FileManager.default.fileExists(atPath: path)
            let queue: DatabaseQueue = try DatabaseQueue(
                path: exists ? path : ":memory:", configuration: configuration)
            defer { try? queue.close() }
            return try queue.inDatabase { db in
                try db.beginTransaction(.immediate)
                defer { if db.isInsideTransaction { try? db.rollback() } }
                try db.execute(sql: Self.schema)
                let value: Value = try body(db)
                if commits { try db.commit() }
                return value
            }
        } catch let error as DatabaseError {
            throw ClientFailure.failed("cannot use \(path): \(error.message ?? "no reason")")
        }
    }

    /// SQLite would let everybody read the file.
    private func create() throws {
        do {
            try DurableFile.create(path, with: [])
        } catch let error as POSIXError where error.code == .EEXIST {
            return
        }
    }

    private static let schema: String = """
        CREATE TABLE IF NOT EXISTS delta (
            device INTEGER NOT NULL, route TEXT NOT NULL, time INTEGER NOT NULL, key TEXT NOT NULL,
            isOpen INTEGER NOT NULL, PRIMARY KEY (device, time, route, key)) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS counter (
            device INTEGER NOT NULL, time INTEGER NOT NULL, value INTEGER NOT NULL,
            PRIMARY KEY (device, time)) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS moved_counter (
            device INTEGER NOT NULL, time INTEGER NOT NULL, value INTEGER NOT NULL,
            PRIMARY KEY (device, time)) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS refused_counter (
            device INTEGER NOT NULL, time INTEGER NOT NULL, value INTEGER NOT NULL,
            PRIMARY KEY (device, time)) STRICT, WITHOUT ROWID
        """
}
