import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Writes `reading_run`. Each run is rewritten once for all of its changes.
extension ChainAccess {
    private typealias StoredRun = (id: Int64, devices: UInt64, run: ReadingRun)

    func insert(_ readings: [ReadRecord]) throws {
        for (key, added) in Self.byRun(readings, window: { $0.window }) {
            let old: StoredRun? = try storedRun(key)
            let oldValues: [UInt64] = old?.run.rows.values ?? []
            var devices: UInt64 = old?.devices ?? 0
            var values: [UInt64] = []
            values.reserveCapacity(oldValues.count + added.count * ReadingRun.columns)
            var copied: Int = 0
            for reading in added.sorted(by: Self.precedes) {
                let device: UInt64 = reading.window.device.rawValue
                let start: UInt64 = reading.window.start.rawValue
                if let same = old?.run.indices(of: device, starting: start..<start + 1) {
                    let end: Int = same.lowerBound * ReadingRun.columns
                    guard same.isEmpty, copied <= end else {
                        throw StoreError.damaged("reads of D\(device)")
                    }
                    values += oldValues[copied..<end]
                    copied = end
                }
                ReadingRun.append(reading, to: &values)
                devices |= DeviceMask.bit(of: device)
            }
            values += oldValues[copied...]
            try save(values, of: devices, as: key, replacing: old)
        }
    }

    /// - Returns: the removed readings, which lack any from before this node's snapshot.
    func removeReadings(_ windows: [ReadWindow]) throws -> [ReadRecord] {
        var removed: [ReadRecord] = []
        for (key, windows) in Self.byRun(windows, window: { $0 }) {
            guard let old = try storedRun(key) else { continue }
            let rows: Set<Int> = .init(
                windows.flatMap {
                    old.run.indices(
                        of: $0.device.rawValue, starting: $0.start.rawValue..<$0.start.rawValue + 1)
                })
            var devices: UInt64 = 0
            var values: [UInt64] = []
            for row in 0..<old.run.rows.count {
                let reading: ReadRecord = old.run[row]
                if rows.contains(row) {
                    removed.append(reading)
                } else {
                    ReadingRun.append(reading, to: &values)
                    devices |= DeviceMask.bit(of: reading.window.device.rawValue)
                }
            }
            try save(values, of: devices, as: key, replacing: old)
        }
        return removed
    }

    private static func precedes(_ one: ReadRecord, _ other: ReadRecord) -> Bool {
        (one.window.device.rawValue, one.window.start.rawValue) < (
            other.window.device.rawValue, other.window.start.rawValue
        )
    }

    /// In the order of their first items, so that neighbouring runs are written together.
    private static func byRun<Item>(_ items: [Item], window: (Item) -> ReadWindow) -> [(
        key: ReadingRun.Key, items: [Item]
    )] {
        var runs: [(key: ReadingRun.Key, items: [Item])] = []
        var indices: [ReadingRun.Key: Int] = [:]
        for item in items {
            let key: ReadingRun.Key = .init(window(item))
            if let index = runs.last?.key == key ? runs.count - 1 : indices[key] {
                runs[index].items.append(item)
            } else {
                indices[key] = runs.count
                runs.append((key, [item]))
            }
        }
        return runs
    }

    private func storedRun(_ key: ReadingRun.Key) throws -> StoredRun? {
        let statement: DirectStatement = try direct(.readingRun)
        key.bind(to: statement)
        return try statement.first { ($0.integer(0), $0.number(1), try ReadingRun($0.bytes(2))) }
    }

    private func save(
        _ values: [UInt64], of devices: UInt64, as key: ReadingRun.Key, replacing old: StoredRun?
    ) throws {
        guard !values.isEmpty else {
            return try run("DELETE FROM reading_run WHERE rowid = ?", [old?.id])
        }
        let statement: DirectStatement
        if let old {
            // Setting the mask writes a page of the index, even if it stays the same.
            statement = try direct(old.devices == devices ? .setReadings : .setReadingsAndDevices)
            statement.bind(1, old.id)
        } else {
            statement = try direct(.insertReadingRun)
            key.bind(to: statement)
        }
        statement.bind(4, devices)
        statement.bind(5, PackedRows.pack(values, columns: ReadingRun.columns))
        try statement.run()
    }
}
