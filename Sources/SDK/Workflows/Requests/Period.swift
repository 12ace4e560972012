import LedgerSchema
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
        guard parts.count <= 2, let year = parts.first,
            let first = CivilDay(year: year, month: month ?? 1, day: 1),
            let last = CivilDay(year: year, month: month ?? 12, day: 1)
        else { return nil }
        self.init(start: first.start, end: CivilMonth(last.start).end)
    }

    package var firstDay: CivilDay { CivilDay(start) }
    package var lastDay: CivilDay { CivilDay(Timestamp(max(1, end.rawValue) - 1)) }

    /// The calendar years that it covers. A local year reaches some hours into the one beside it
    /// by UTC, and those hours do not count.
    package var years: ClosedRange<UInt32> {
        let length: UInt64 = end.rawValue - min(start.rawValue, end.rawValue)
        let margin: UInt64 = length > 2 * ClaimScope.zoneSeconds ? ClaimScope.zoneSeconds : 0
        let first = CivilDay(Timestamp(start.rawValue + margin))
        let last = CivilDay(Timestamp(start.rawValue + max(length, 1) - 1 - margin))
        return UInt32(clamping: first.year)...UInt32(clamping: last.year)
    }
}
