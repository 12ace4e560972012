import Primitives

/// A calendar quarter. Days are counted from 1970-01-01.
package struct Quarter: Hashable, Comparable, Sendable, BitwiseCopyable, CustomStringConvertible {
    private let ordinal: UInt32

    package init(day: Int) {
        ordinal = CivilMonth(Timestamp(UInt64(max(day, 0)) * Timestamp.secondsPerDay)).ordinal / 3
    }

    package var days: Range<Int> { firstDay(ofMonth: 0)..<firstDay(ofMonth: 3) }

    package var year: Int { Int(ordinal / 4) }

    /// Such as `2022-Q1`.
    package var description: String { "\(year)-Q\(ordinal % 4 + 1)" }

    package static func < (left: Quarter, right: Quarter) -> Bool { left.ordinal < right.ordinal }

    /// The quarters that some days touch, ascending.
    static func all(touching days: Range<Int>) -> [Quarter] {
        var quarters: [Quarter] = []
        var day: Int = days.lowerBound
        while day < days.upperBound {
            let quarter: Quarter = Quarter(day: day)
            quarters.append(quarter)
            day = quarter.days.upperBound
        }
        return quarters
    }

    private func firstDay(ofMonth month: UInt32) -> Int {
        Int(CivilMonth(ordinal: ordinal * 3 + month).start.rawValue / Timestamp.secondsPerDay)
    }
}
