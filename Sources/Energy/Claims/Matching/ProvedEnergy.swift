import Primitives

/// Consecutive watt-hours of one reading, in one lot, whose evidence is sound.
package struct ProvedEnergy: Hashable, Sendable {
    /// The facts that impact is grouped by.
    struct Origin: Hashable, Sendable {
        var country: String
        var kind: String
        var offTaker: String
        var isOnGrid: Bool
    }

    var series: SeriesID
    var axis: Range<UInt64>
    var time: Range<Int>
    var device: DeviceID
    var origin: Origin
    var commissioningYear: Int
    var isDerived: Bool = false
    var isRegistered: Bool = false
    var grade: ClaimGrade = .declared
    /// The entry that made its lot: the redemption, if it is redeemed.
    var entry: LogIndex = LogIndex(0)
    /// Tells the readings of one proof apart.
    var reading: Int = 0
    /// The length of the whole reading, which New Year or a reservation may have cut.
    var readingSeconds: Int = 0

    /// The D-RECs that it reaches into, as up to three runs with the same watt-hours in each.
    var pieces: [(serial: UInt64, count: Int, wattHours: Int)] {
        var (found, next): ([(serial: UInt64, count: Int, wattHours: Int)], UInt64) = (
            [], axis.lowerBound
        )
        while next < axis.upperBound {
            let length: UInt64 = min(
                axis.upperBound - next, WattHours.perDREC - next % WattHours.perDREC)
            let count: UInt64 = length == WattHours.perDREC ? (axis.upperBound - next) / length : 1
            found.append((next / WattHours.perDREC + 1, Int(count), Int(length)))
            next += count * length
        }
        return found
    }
}
