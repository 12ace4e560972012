import Primitives
package import Wire

/// A device's time by the sun: UTC plus four minutes for each degree east (L38).
///
/// It needs no table of time zones, and is close enough to civil time for local days and months.
struct SolarTime {
    /// No time zone is further from UTC, so a window that reaches further crosses a boundary
    /// wherever the device is.
    private static let widestOffset: UInt64 = 14 * 3_600
    /// Countries whose western longitudes lie on the Asian side of the date line.
    private static let beyondDateLine: Set<String> = [
        "FJI", "KIR", "NZL", "RUS", "TKL", "TON", "WLF", "WSM",
    ]

    /// Seconds ahead of UTC, less than a day.
    fileprivate let offset: Int64

    init(_ details: ProtoDeviceDetails) {
        var longitude = Int64(details.longitudeE2)
        if longitude < 0, SolarTime.beyondDateLine.contains(details.country) { longitude += 36_000 }
        offset = longitude * 240 / 100
    }

    private func midpoint(of window: ReadWindow) -> UInt64 {
        UInt64(max(0, Int64((window.start.rawValue + window.end.rawValue) / 2) + offset))
    }

    /// The year that gets all of a window's energy; nil if UTC decides, or gives the same result.
    func year(of window: ReadWindow) -> UInt32? {
        let first = CivilDay(window.start).year
        let last = CivilDay(Timestamp(window.end.rawValue - 1)).year
        let reached = (first...last).count { year in
            let start = max(window.start.rawValue, Timestamp.start(ofYear: year))
            let end = min(window.end.rawValue, Timestamp.start(ofYear: year + 1))
            return end - start > SolarTime.widestOffset
        }
        let year = CivilDay(Timestamp(midpoint(of: window))).year
        return reached > 1 || (first == year && last == year) ? nil : UInt32(year)
    }

    /// A reservation's first or last midnight, moved so that the window lies wholly on the side of
    /// its midpoint. A bound at any other time is an exact moment, and stays.
    func bound(_ midnight: UInt64, for window: ReadWindow) -> UInt64 {
        let (start, end) = (window.start.rawValue, window.end.rawValue)
        let crosses =
            start + SolarTime.widestOffset < midnight && midnight + SolarTime.widestOffset < end
        guard midnight.isMultiple(of: Timestamp.secondsPerDay), !crosses else { return midnight }
        return midpoint(of: window) < midnight ? max(midnight, end) : min(midnight, start)
    }
}

extension ProtoDeviceDetails {
    /// The device's own midnight, by the sun, at the start of a UTC day.
    package func solarStart(of day: UInt64) -> UInt64 {
        UInt64(clamping: Int64(clamping: day) - SolarTime(self).offset)
    }
}

extension Timestamp {
    /// The first second of a year, UTC.
    static func start(ofYear year: Int) -> UInt64 {
        CivilDay(year: year, month: 1, day: 1)?.start.rawValue ?? Timestamp.maximum.rawValue
    }
}
