import Foundation
import Ledger
import LedgerSchema
import Primitives

/// The leaves of the state as the tree commits to them.
///
/// Groups of devices have a table of their own. `state` keeps whole rows in its inner pages, so
/// values of some kilobytes would make every look-up deeper.
struct StoredLeaves: StateReader {
    static let groupTable: String =
        "CREATE TABLE state_group (key BLOB PRIMARY KEY, value BLOB NOT NULL) STRICT"

    /// All leaves after the key `?1`, ascending.
    static let after: String = """
        SELECT key, value FROM state WHERE key > ?1
        UNION ALL SELECT key, value FROM state_group WHERE key > ?1 ORDER BY key
        """

    let direct: DirectStatements

    func value(for key: StateKey) throws -> Data? {
        let statement = try direct(key.isGroup ? .groupValue : .stateValue)
        return try key.withBytes { key in
            statement.lend(1, key)
            return try statement.first { $0.data(0) }
        }
    }

    func last(atOrBefore key: StateKey, downTo lowest: StateKey) throws -> StateLeaf? {
        try leaf(key.isGroup ? .lastGroup : .lastLeaf, lowest, key)
    }

    /// Gives the value of that leaf to `body`, where it lies.
    func withLast<Value>(
        atOrBefore key: StateKey, downTo lowest: StateKey,
        _ body: (UnsafeRawBufferPointer) -> Value
    ) throws -> Value? {
        try row(.lastLeaf, lowest, key) { body($0.bytes(1)) }
    }

    func first(atOrAfter key: StateKey, upTo highest: StateKey) throws -> StateLeaf? {
        if key.isGroup { return try leaves(from: key, upTo: highest, limit: 1).first }
        return try leaf(.firstLeaf, key, highest)
    }

    private func leaf(
        _ sql: DirectSQL, _ low: StateKey, _ high: StateKey
    ) throws -> StateLeaf? {
        try row(sql, low, high) { try leaf($0) }
    }

    private func row<Value>(
        _ sql: DirectSQL, _ low: StateKey, _ high: StateKey, _ body: (DirectRow) throws -> Value
    ) throws -> Value? {
        let statement = try direct(sql)
        return try low.withBytes { low in
            try high.withBytes { high in
                statement.lend(1, low)
                statement.lend(2, high)
                return try statement.first(body)
            }
        }
    }

    private func leaf(_ row: DirectRow) throws -> StateLeaf {
        guard let key = StateKey(bytes: row.bytes(0)) else {
            throw StoreError.damaged("state key")
        }
        return StateLeaf(key: key, value: row.data(1))
    }

    /// Leaves of one kind in ascending order.
    func leaves(
        from low: StateKey, upTo high: StateKey, limit: Int, descending: Bool = false
    ) throws -> [StateLeaf] {
        let up: DirectSQL = low.isGroup ? .groupsUp : .leavesUp
        let down: DirectSQL = low.isGroup ? .groupsDown : .leavesDown
        let statement: DirectStatement = try direct(descending ? down : up)
        low.withBytes { statement.bind(1, $0) }
        high.withBytes { statement.bind(2, $0) }
        statement.bind(3, Int64(limit))
        var leaves: [StateLeaf] = []
        try statement.all { leaves.append(try leaf($0)) }
        return leaves
    }

    func recordedWindow(
        of device: DeviceID, from start: Timestamp
    ) throws -> RecordedWindow? {
        let time: UInt64 = min(start.rawValue, maximumRow)
        return try ReadingCursor(device, starting: time..<time + 1, .oldestFirst, direct).next().map
        {
            RecordedWindow(end: $0.window.end, energy: $0.window.energy, entry: $0.entry)
        }
    }
}

extension StateKey {
    var isGroup: Bool { kind.memberKind != nil }
}
