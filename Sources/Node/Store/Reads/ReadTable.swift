import GRDB

/// The layout of the table `read`, which has a row for each current reading.
///
/// Its key begins with the period of the reading's start. With the device first, a fleet's daily
/// file would write a page for each row as soon as a device's history fills one. `read_period`
/// lists the periods in which a device has readings, so that a query need not try every period.
enum ReadTable {
    /// 30 days. The value is stored in the keys, so changing it takes a migration.
    static let periodSeconds: UInt64 = 2_592_000

    /// What ``ChainAccess/readRecord(_:)`` expects.
    static let columns = "device, start, end, wh, kind, entry, row"

    /// The key of the reading of device `?1` that starts at `?2`.
    static let key = "period = ?2 / \(periodSeconds) AND device = ?1 AND start = ?2"

    /// The readings of device `?1`, to be followed by further conditions and one of the orders.
    static let ofDevice = "read_period CROSS JOIN read USING (device, period) WHERE device = ?1"
    static let oldestFirst = "ORDER BY period, start"
    static let latestFirst = "ORDER BY period DESC, start DESC"

    /// The readings of device `?1` that start at or before `?2`, latest first.
    static let startedBy =
        "SELECT \(columns) FROM \(ofDevice) AND \(starts(by: "?2")) \(latestFirst)"

    /// A condition on the start, and the one on the period that lets SQLite skip the others.
    static func starts(by time: String) -> String {
        "period <= (\(time)) / \(periodSeconds) AND start <= \(time)"
    }

    static func starts(from time: String) -> String {
        "period >= (\(time)) / \(periodSeconds) AND start >= \(time)"
    }

    /// Replaces the table of 0.6.0, whose key begins with the device.
    static func migrate(_ db: Database) throws {
        // The key's columns come first: otherwise the integrity check of SQLite 3.40 reports NULL
        // values that are not there, and every backup fails.
        // No ORDER BY: SQLite would sort all rows in memory. Each period is appended to anyway.
        try db.execute(
            sql: """
                ALTER TABLE read RENAME TO read_by_device;
                CREATE TABLE read (
                    period INTEGER NOT NULL, device INTEGER NOT NULL, start INTEGER NOT NULL,
                    end INTEGER NOT NULL, wh INTEGER NOT NULL, kind INTEGER NOT NULL,
                    entry INTEGER NOT NULL, row INTEGER NOT NULL,
                    PRIMARY KEY (period, device, start)) STRICT, WITHOUT ROWID;
                CREATE TABLE read_period (
                    device INTEGER NOT NULL, period INTEGER NOT NULL,
                    PRIMARY KEY (device, period)) STRICT, WITHOUT ROWID;
                INSERT OR FAIL INTO read
                    SELECT start / \(periodSeconds), \(columns) FROM read_by_device;
                INSERT OR IGNORE INTO read_period
                    SELECT device, start / \(periodSeconds) FROM read_by_device;
                DROP TABLE read_by_device
                """)
    }
}
