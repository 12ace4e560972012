import Localization
import Primitives

/// Places rows of up to an hour around the start and the end of summer time.
///
/// Exports name the moment of the change by either clock, list the repeated hour in any order, and
/// fill the skipped hour with zeros. So a row takes the first window that fits it and is free.
struct ClockChanges {
    /// A row's times on the wall clock.
    enum Row {
        case starting(Int, seconds: Int)
        case ending(Int, seconds: Int)
        case between(Int, Int)

        var wall: Int {
            switch self {
            case .starting(let wall, _), .ending(let wall, _), .between(let wall, _): wall
            }
        }
    }

    private struct Series {
        /// The wall time of the row that took each start.
        var taken: [Int: Int] = [:]
        var previous: Int = .min
        var isNewestFirst: Bool = false
    }

    private var series: [ExternalID: Series] = [:]

    /// Nil for a row that only fills the skipped hour.
    mutating func window(
        of row: Row, _ value: RowReader.Value
    ) throws(ValueProblem) -> Range<Int>? {
        let zone: Zone = value.zone
        let isZero: Bool = value.energy.rawValue == 0
        if isZero, zone.moments(at: row.wall).isEmpty { return nil }
        var own: Series = series.removeValue(forKey: value.device) ?? Series()
        defer { series[value.device] = own }
        var windows: [Range<Int>] = Self.windows(of: row, in: zone)
        if windows.count == 1 { own.isNewestFirst = row.wall < own.previous }
        own.previous = row.wall
        if own.isNewestFirst { windows.reverse() }
        if !isZero, let late = Self.onEarlierClock(row, in: zone) { windows.append(late) }
        if let free = windows.first(where: { own.taken[$0.lowerBound] == nil }) {
            own.taken[free.lowerBound] = row.wall
            return free
        }
        // A row that simply comes twice is refused later, like on any other day.
        if let same = windows.first(where: { own.taken[$0.lowerBound] == row.wall }) { return same }
        if isZero { return nil }
        throw ValueProblem(
            Phrase(
                """
                energy at a time that the clocks of {zone} skip. If the file has no summer time, \
                specify its fixed offset, such as UTC or +01:00.
                """, ["zone": zone.name]), remedy: .set(.timeZone))
    }

    /// Some meters change their clock an hour late: in spring they have 02:00 and lack 03:00.
    private static func onEarlierClock(_ row: Row, in zone: Zone) -> Range<Int>? {
        let offset: Int = zone.offset(at: row.wall - 86_400)
        let moment: Int = row.wall - offset
        guard zone.offset(at: moment - 3_600) == offset else { return nil }
        return switch row {
        case .starting(_, let seconds): moment..<moment + seconds
        case .ending(_, let seconds): moment - seconds..<moment
        case .between(let from, let until): from < until ? moment..<until - offset : nil
        }
    }

    private static func windows(of row: Row, in zone: Zone) -> [Range<Int>] {
        switch row {
        case .starting(let wall, let seconds):
            let exact: [Int] = zone.moments(at: wall)
            return (exact.isEmpty ? zone.boundaries(at: wall) : exact).map { $0..<$0 + seconds }
        case .ending(let wall, let seconds):
            return zone.boundaries(at: wall).map { $0 - seconds..<$0 }
        case .between(let from, let until):
            let all: [Range<Int>] = zone.boundaries(at: from).flatMap { start in
                zone.boundaries(at: until).filter { $0 > start }.map { start..<$0 }
            }
            return all.filter { $0.count == all.map(\.count).min() }
        }
    }
}

extension Zone {
    /// Whether the clocks change within a few hours of a time on the wall clock.
    func changes(near wall: Int) -> Bool {
        let moment: Int = wall - offset(at: wall)
        return offset(at: moment - 14_400) != offset(at: moment + 14_400)
    }

    /// The moments at which the clocks show a time, ascending: none, one or two.
    func moments(at wall: Int) -> [Int] {
        candidates(at: wall).filter { $0 + offset(at: $0) == wall }
    }

    /// The same, and the moment of a change if the clocks reach that time just then.
    func boundaries(at wall: Int) -> [Int] {
        candidates(at: wall).filter { [offset(at: $0), offset(at: $0 - 1)].contains(wall - $0) }
    }

    /// No zone is further than a day from UTC or changes twice in two days, so the offset that
    /// holds at a time is the one before or the one after.
    func candidates(at wall: Int) -> [Int] {
        let both: [Int] = [-86_400, 86_400].map { wall - offset(at: wall + $0) }
        return both[0] == both[1] ? [both[0]] : both.sorted()
    }

    /// The length of a day, which has 23 or 25 hours when the clocks change.
    func seconds(of day: WrittenTime) -> Int {
        let local: LocalDay = LocalDay(number: day.dayNumber)
        return Int(local.end(in: self).rawValue) - Int(local.start(in: self).rawValue)
    }

    /// The time that the clocks show when this many seconds of a day have passed.
    func time(_ seconds: Int, into day: WrittenTime) -> WrittenTime {
        let moment: Int = Int(LocalDay(number: day.dayNumber).start(in: self).rawValue) + seconds
        return day.at(clock: moment + offset(at: moment) - day.dayNumber * Step.day.seconds)
    }
}
