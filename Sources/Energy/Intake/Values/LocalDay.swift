package import Primitives

/// A date on the calendar of a place. A ``Zone`` gives its start and end.
package struct LocalDay: Hashable, Strideable, Sendable, CustomStringConvertible {
    private static let seconds: Int = Int(Timestamp.secondsPerDay)

    /// Days since 1 January 1970.
    package let number: Int

    package init(number: Int) { self.number = number }

    package init(_ date: CivilDay) { number = Int(date.start.rawValue) / Self.seconds }

    package init(_ time: Timestamp, in zone: Zone) {
        let utc: Int = Int(min(time, .maximum).rawValue)
        number = max(0, utc + zone.offset(at: utc)) / Self.seconds
    }

    package var date: CivilDay { CivilDay(Timestamp(UInt64(clamping: number * Self.seconds))) }

    /// `2026-06-01`.
    package var description: String { String(date.start.description.prefix(10)) }

    /// Its first moment, which is not midnight if the clocks skip that.
    package func start(in zone: Zone) -> Timestamp {
        let wall: Int = number * Self.seconds
        let first: Int? = zone.candidates(at: wall).first { $0 + zone.offset(at: $0) >= wall }
        return Timestamp(UInt64(clamping: first ?? wall))
    }

    package func end(in zone: Zone) -> Timestamp { advanced(by: 1).start(in: zone) }

    package func advanced(by days: Int) -> LocalDay { LocalDay(number: number + days) }

    package func distance(to other: LocalDay) -> Int { other.number - number }
}
