import Foundation
import GRDB
import Ledger
import Primitives
import Wire

/// What was generated on each day.
extension ChainAccess {
    /// Takes a device's month that a block changed, before the state has it.
    ///
    /// - Parameter isFirst: whether no energy of it is counted yet.
    func countDays(
        _ key: StateKey, _ value: Data?, isFirst: Bool, in tallies: inout TallyChanges
    ) throws {
        let new = try value.map { try decode(ProtoDeviceMonthValue.self, $0, key).dayWattHours }
        let old =
            isFirst ? nil : try message(ProtoDeviceMonthValue.self, for: key)?.dayWattHours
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
            try countDays($0, $1, isFirst: true, in: &tallies)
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
