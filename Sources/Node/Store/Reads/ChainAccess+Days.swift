import Foundation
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
}
