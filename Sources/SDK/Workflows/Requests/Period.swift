package import Primitives

/// A span of time as a user gave it. Previews check that it ends after its start.
package struct Period: Equatable, Sendable {
    package let start: Timestamp
    /// The first moment after the period.
    package let end: Timestamp

    package init(start: Timestamp, end: Timestamp) {
        self.start = start
        self.end = end
    }

    package init(_ month: CivilMonth) { self.init(start: month.start, end: month.end) }

    /// Parses a year or a month: `2025`, `2025-03`.
    init?(_ text: String) {
        let parts = text.split(separator: "-").map { Int($0) ?? 0 }
        let month = parts.dropFirst().first
        guard let year = parts.first, let first = CivilDay(year: year, month: month ?? 1, day: 1),
            let last = CivilDay(year: year, month: month ?? 12, day: 1)
        else { return nil }
        self.init(start: first.start, end: CivilMonth(last.start).end)
    }

    package var firstDay: CivilDay { CivilDay(start) }
    package var lastDay: CivilDay { CivilDay(Timestamp(max(1, end.rawValue) - 1)) }
}
