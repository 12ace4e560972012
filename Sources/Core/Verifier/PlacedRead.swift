import Foundation
import Primitives

/// A placement on a series' axis and the record of the read that it is from.
struct PlacedRead {
    let series: SeriesID
    /// Wh on the axis.
    let offset: UInt64
    /// Wh, at least 1.
    let length: UInt64
    /// The row of the read.
    let readIndex: UInt64
    /// The part of the read's window, seconds.
    let start: UInt64
    let end: UInt64
    /// The entry that placed it.
    let entry: UInt64
    let device: UInt64
    private let window: Range<UInt64>?
    private let recordEnd: UInt64
    /// Of the record: the read's, or a counter's.
    let watthours: UInt64
    /// Whether a later entry of the file took the read back.
    var isWithdrawn = false

    private static let history: UInt8 = 1
    private static let delta: UInt8 = 2
    private static let aggregate: UInt8 = 3
    private static let longestWindow: UInt64 = 366 * 86_400
    private static let hour: UInt64 = 3_600

    var energy: Range<UInt64> { offset..<offset + length }
    /// The whole reading's window, as far as the record shows it.
    var wholeWindow: Range<UInt64> { window ?? start..<max(end, recordEnd) }
    var span: AxisSpan { AxisSpan(series, energy) }

    /// Nil unless placement and record have their fixed forms.
    ///
    /// - Parameter isAttested: whether the record tells its window, whatever its kind.
    init?(_ bytes: ArraySlice<UInt8>, record: ArraySlice<UInt8>, entry: UInt64, isAttested: Bool) {
        guard bytes.count == 48, record.count == 33 || record.count == 97 else { return nil }
        func number(_ bytes: ArraySlice<UInt8>, _ offset: Int, _ width: Int) -> UInt64 {
            let start: Int = bytes.startIndex + offset
            return (start..<start + width).reduce(0) { $0 << 8 | UInt64(bytes[$1]) }
        }
        series = SeriesID(
            project: PoolID(number(bytes, 0, 8)),
            vintage: UInt32(truncatingIfNeeded: number(bytes, 8, 4)))
        offset = number(bytes, 12, 8)
        length = number(bytes, 20, 8)
        readIndex = number(bytes, 28, 4)
        start = number(bytes, 32, 8)
        end = number(bytes, 40, 8)
        self.entry = entry
        device = number(record, 0, 8)
        let recordStart = number(record, 8, 8)
        recordEnd = number(record, 16, 8)
        watthours = number(record, 24, 8)
        let kind = record[record.startIndex + 32]
        guard length > 0, !offset.addingReportingOverflow(length).overflow, start < end,
            end <= Timestamp.maximum.rawValue, recordEnd <= Timestamp.maximum.rawValue,
            (PlacedRead.history...PlacedRead.aggregate).contains(kind)
        else { return nil }
        // A counter's window begins where the one before ended, and so does that of a delta without
        // a start: where that is, the record does not say.
        let isOpen =
            !isAttested
            && (kind == PlacedRead.aggregate || kind == PlacedRead.delta && recordStart == 0)
        guard isOpen || recordStart < recordEnd else { return nil }
        window = isOpen ? nil : recordStart..<recordEnd
    }

    /// Whether both are of one row, which was cut because a place ended.
    func isPiece(with other: PlacedRead) -> Bool {
        entry == other.entry && readIndex == other.readIndex && start == other.start
            && end == other.end
    }

    /// How much of a read's energy in a year a placement is.
    enum Cut {
        case none
        /// That between two moments.
        case byTime
        /// Any, because the place ended.
        case byPlace
    }

    /// Whether the placement is the read's energy, or a year's part of it, or a part of that.
    ///
    /// - Parameters:
    ///   - whole: the year that the receipt gives the whole row to, if it does.
    ///   - mayBeCarriedBack: whether the series may be of an earlier year than the energy.
    func agreesWithRecord(_ cut: Cut, whole: UInt32?, mayBeCarriedBack: Bool) -> Bool {
        let year = whole ?? PlacedRead.year(of: start)
        guard series.vintage == year || mayBeCarriedBack && series.vintage < year else {
            return false
        }
        if whole != nil { return agreesWithWholeRecord(cut, in: year) }
        guard end <= PlacedRead.newYear(after: start) else { return false }
        guard let window else {
            return (cut == .byTime || end == recordEnd || end == PlacedRead.newYear(after: start))
                && end <= recordEnd && length <= watthours
        }
        // A range's own count is an Int, which a record may exceed.
        let seconds = window.upperBound - window.lowerBound
        guard seconds <= PlacedRead.longestWindow else { return false }
        // The read's energy by years, by seconds, rounded down but for the last.
        var left = watthours
        var at = window.lowerBound
        while at < window.upperBound {
            let partEnd = min(PlacedRead.newYear(after: at), window.upperBound)
            let share =
                partEnd == window.upperBound
                ? left
                : UInt64(UInt128(watthours) * UInt128(partEnd - at) / UInt128(seconds))
            if at <= start, start < partEnd { return isCut(cut, from: share, in: at..<partEnd) }
            left -= share
            at = partEnd
        }
        return false
    }

    private func agreesWithWholeRecord(_ cut: Cut, in year: UInt32) -> Bool {
        if let window {
            return window.upperBound - window.lowerBound <= PlacedRead.longestWindow
                && PlacedRead.mayGoWhole(window, to: year) && window.contains(start)
                && isCut(cut, from: watthours, in: window)
        }
        guard length <= watthours, end <= recordEnd else { return false }
        guard cut == .byTime else {
            return end == recordEnd && PlacedRead.mayGoWhole(start..<end, to: year)
        }
        // Only the window's end is known, and that is less than two days after the year's end.
        return PlacedRead.year(of: recordEnd - min(recordEnd, 48 * PlacedRead.hour)) <= year
            && year <= PlacedRead.year(of: recordEnd + 24 * PlacedRead.hour)
    }

    /// Whether the placement is cut in this way from the energy of a time that contains its start.
    private func isCut(_ cut: Cut, from share: UInt64, in part: Range<UInt64>) -> Bool {
        guard cut == .byTime else {
            return part == start..<end && (cut == .byPlace ? length <= share : length == share)
        }
        // By seconds, rounded down from the part's start on.
        func until(_ time: UInt64) -> UInt64 {
            let seconds = UInt128(part.upperBound - part.lowerBound)
            return UInt64(UInt128(share) * UInt128(time - part.lowerBound) / seconds)
        }
        return end <= part.upperBound && until(end) - until(start) == length
    }

    /// Whether a window reaches more than 14 hours into at most one year, and its midpoint is in
    /// the given year somewhere on earth. The file does not show the device's longitude.
    private static func mayGoWhole(_ window: Range<UInt64>, to given: UInt32) -> Bool {
        let (start, end) = (window.lowerBound, window.upperBound)
        let middle = (start + end) / 2
        return end - min(end, 14 * hour) <= newYear(after: start + 14 * hour)
            && year(of: middle - min(middle, 12 * hour)) <= given
            && given <= year(of: middle + 24 * hour)
    }

    private static func year(of moment: UInt64) -> UInt32 {
        UInt32(clamping: CivilDay(Timestamp(min(moment, Timestamp.maximum.rawValue))).year)
    }

    /// The first moment of the year after a moment's.
    private static func newYear(after moment: UInt64) -> UInt64 {
        CivilDay(year: Int(year(of: moment)) + 1, month: 1, day: 1)?.start.rawValue ?? .max
    }
}
