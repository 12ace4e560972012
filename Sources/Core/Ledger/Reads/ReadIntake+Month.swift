import Foundation
import Primitives
import Wire

extension ReadIntake {
    /// The recorded time and energy of one device and month.
    final class Month {
        let month: CivilMonth
        /// Seconds, the first of the month and the first after it.
        let start: UInt64
        let end: UInt64
        var covered: CoveredIntervals = .init()
        /// Wh of each day.
        var days: InlineArray<31, UInt64> = .init(repeating: 0)
        var total: UInt64 = 0
        var isChanged: Bool = false
        /// Days with a read, a bit each.
        var touchedDays: UInt32 = 0
        /// Wh that reviewers judge, and the days that they are of.
        var reviewed: UInt64 = 0
        var reviewedDays: UInt32 = 0
        /// The device's past before the month; nil until it is needed.
        var own: Expectation.OwnPast?
        /// The latest earlier month that the state has; only if it does not have this one.
        let before: StateLeaf?
        /// Wh and days that this submission added.
        private(set) var added: UInt64 = 0
        private(set) var addedDays: UInt32 = 0
        /// Limits that were computed for the month, with what they hold for.
        var limits: MonthLimits?

        /// A month that the state does not have.
        init(_ month: CivilMonth, before: StateLeaf?) {
            self.month = month
            self.before = before
            start = month.start.rawValue
            end = month.end.rawValue
        }

        /// Reads a `DeviceMonthValue` in place.
        convenience init(_ leaf: StateLeaf) throws {
            self.init(CivilMonth(ordinal: UInt32(truncatingIfNeeded: leaf.key.word1)), before: nil)
            guard leaf.value.read({ load(from: &$0) }) != nil else {
                throw CorruptStateError(key: leaf.key)
            }
        }

        private func load(from reader: inout MessageReader) {
            covered = CoveredIntervals(reader.packed(1))
            touchedDays = covered.days
            var values: InlineArray<31, UInt64> = .init(repeating: 0)
            var count: Int = 0
            var sum: UInt64 = 0
            reader.forEachPacked(2) { energy in
                guard count < values.count else { return }
                values[count] = energy
                sum &+= energy
                count += 1
            }
            days = values
            total = sum
            let ppm: UInt64 = reader.number(3)
            own = Expectation.OwnPast(ppm: ppm, days: UInt64(reader.small(4)))
            reviewed = reader.number(5)
            reviewedDays = reader.small(6)
        }

        /// The days up to the last one with energy.
        var storedDays: Range<Int> {
            guard covered.count > 0 else { return 0..<0 }
            var end: Int = days.count
            while end > 0, days[end - 1] == 0 { end -= 1 }
            return 0..<end
        }

        /// The canonical bytes of its `DeviceMonthValue`; nil if it has no readings.
        var leaf: Data? {
            guard covered.count > 0 else { return nil }
            var writer: MessageWriter = .init(capacity: 160)
            writer.message(1) { numbers in
                covered.forEachPacked { numbers.varint(UInt64($0)) }
            }
            if case let stored = storedDays, !stored.isEmpty {
                writer.message(2) { numbers in
                    for day in stored { numbers.varint(days[day]) }
                }
            }
            writer.number(3, own?.ppm ?? 0)
            writer.number(4, UInt64(UInt32(truncatingIfNeeded: own?.days ?? 0)))
            writer.number(5, reviewed)
            writer.number(6, UInt64(reviewedDays))
            return writer.bytes.withUnsafeBufferPointer { Data(buffer: $0) }
        }

        /// Takes in a part that passed every check.
        func add(_ part: MonthPart) {
            covered.insert(part.window)
            for (offset, share) in part.shares.enumerated() {
                days[part.firstDay + offset] += share
                total += share
                added += share
            }
            touchedDays |= part.days
            addedDays |= part.days
            isChanged = true
        }
    }

    /// The ceilings of a month and its days for one capacity and commissioning.
    struct MonthLimits {
        let capacity: UInt64
        let commissioned: UInt64
        let dayYieldMilli: UInt64
        /// Whether they are for a window longer than a month.
        let isSpread: Bool
        let month: UInt64
        /// Of the day that a read asked for last: a device's rows mostly come in order.
        var day: (index: Int, limit: UInt64)?
        /// The most that is expected, by the number of days with reads (L18).
        var lines: [(days: UInt64, line: UInt64)] = []
    }

    /// The part of a window that lies in one month, checked, with its shares by day.
    struct MonthPart {
        let month: Month
        /// Seconds from the month's start.
        let window: Range<UInt32>
        /// Of the first day with a share; the others follow.
        let firstDay: Int
        var shares: DayShares = .init()

        /// The days that it touches, a bit each.
        var days: UInt32 {
            let days: UInt64 = (1 << UInt64(shares.count)) - 1
            return UInt32(truncatingIfNeeded: days << UInt64(firstDay))
        }
    }

    /// A window's Wh on consecutive days. Only the first and the last day can be partial or get the
    /// remainder, so three numbers hold any of them.
    struct DayShares: RandomAccessCollection {
        private var ofFirstDay: UInt64 = 0
        private var ofWholeDay: UInt64 = 0
        private var ofLastDay: UInt64 = 0
        let startIndex: Int = 0
        private(set) var endIndex: Int = 0

        subscript(day: Int) -> UInt64 {
            if day == 0 { return ofFirstDay }
            return day == endIndex - 1 ? ofLastDay : ofWholeDay
        }

        mutating func append(_ share: UInt64) {
            if isEmpty { ofFirstDay = share }
            ofWholeDay = ofLastDay
            ofLastDay = share
            endIndex += 1
        }
    }
}
