import Foundation

/// Both ends of a period in one cell: `2026-09-01 - 2026-09-30`, `9/14/2026 - 1:00am - 2:00am`,
/// `00:00-01:00`.
struct PeriodText {
    /// Spaced marks come first, since the tight ones also occur inside dates.
    private static let marks = [" - ", "–", "—", "~", " to ", " bis ", " au ", " al ", "/", "-"]

    let start: String
    /// May be a time of day alone.
    let end: String

    init?(_ text: String) {
        guard (9...80).contains(text.utf8.count), text.utf8.count(where: DecimalText.isDigit) >= 6
        else { return nil }
        let text = text.utf8.contains(0xA0) ? text.replacing("\u{A0}", with: " ") : text
        for mark in PeriodText.marks {
            for range in text.ranges(of: mark).prefix(6).reversed() {
                let start = String(text[..<range.lowerBound]).trimmed
                let end = String(text[range.upperBound...]).trimmed
                let isPeriod =
                    TableHead.isClock(end)
                    ? TableHead.isClock(start) || start.contains(":") && TableHead.isTime(start)
                    : TableHead.isTime(start) && TableHead.isTime(end)
                guard isPeriod else { continue }
                (self.start, self.end) = (start, end)
                return
            }
        }
        return nil
    }

    var endsWithClock: Bool { TableHead.isClock(end) }

    /// The end, with the start's date if it has none.
    var fullEnd: String {
        guard endsWithClock, let colon = start.firstIndex(of: ":") else { return end }
        var date = start[..<colon]
        while date.last?.isNumber == true { date.removeLast() }
        return date + end
    }
}
