import Foundation
import GRDB
import Ledger
import Primitives
import Wire

/// What was generated on each day.
extension ChainAccess {
    /// Counts the change of a device's month, given as Wh by day.
    func countDays(
        _ key: StateKey, _ old: [UInt64]?, _ new: [UInt64]?, in tallies: inout TallyChanges
    ) {
        let first = CivilMonth(ordinal: UInt32(key.word1)).start.rawValue / Timestamp.secondsPerDay
        for day in 0..<max(new?.count ?? 0, old?.count ?? 0) {
            let energy = new.flatMap { day < $0.count ? $0[day] : nil } ?? 0
            let before = old.flatMap { day < $0.count ? $0[day] : nil } ?? 0
            guard energy != before else { continue }
            tallies.add(.generatedByDay, first + UInt64(day), energy &- before)
        }
    }

    /// Sums up all devices once; from then on each block adds its own.
    func countAllDays() throws {
        var tallies = TallyChanges()
        try forEachLeaf(of: .deviceMonth) {
            let month = try decode(ProtoDeviceMonthValue.self, $1, $0)
            countDays($0, nil, month.dayWattHours, in: &tallies)
        }
        try tallies.write(to: self)
    }

    func forEachLeaf(of kind: StateKind, _ body: (StateKey, Data) throws -> Void) throws {
        let rows = try Row.fetchCursor(
            db, sql: "SELECT key, value FROM state WHERE key BETWEEN ? AND ?",
            arguments: [Data(StateKey(kind).bytes), Data(StateKey(kind, .max, .max, .max).bytes)])
        while let row = try rows.next() {
            let bytes: Data = row[0]
            guard let key = StateKey(bytes: bytes) else { throw StoreError.damaged("state key") }
            try body(key, row[1])
        }
    }
}
