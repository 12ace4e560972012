import Foundation

/// Both ends of a period in one cell: `2026-09-01 - 2026-09-30`, `9/14/2026 - 1:00am - 2:00am`,
/// `00:00-01:00`.
struct PeriodText {
    /// Spaced marks come first, since the tight ones also occur inside dates.
    private static let marks: [[UInt8]] = [
        " - ", "–", "—", "~", "～", "〜", " to ", " bis ", " au ", " al ", "/", "-",
    ].map { Array($0.utf8) }

    let start: String
    /// May be a time of day alone.
    let end: String

    init?(_ text: String) {
        guard (9...80).contains(text.utf8.count), text.utf8.count(where: DecimalText.isDigit) >= 6
        else { return nil }
        // Each row comes here several times, and searching characters is slow.
        let bytes: [UInt8] = Array(text.withPlainSpaces.utf8)
        for mark in PeriodText.marks {
            let places: [Int] = bytes.indices.filter {
                bytes[$0] == mark[0] && bytes[$0...].starts(with: mark)
            }
            for place in places.prefix(6).reversed() {
                let start = String(decoding: bytes[..<place], as: UTF8.self).trimmed
                let end = String(decoding: bytes[(place + mark.count)...], as: UTF8.self).trimmed
                let isPeriod =
                    TableHead.isClock(end)
                    ? TableHead.isClock(start) || start.contains(":") && TableHead.isTime(start)
                    : TableHead.isTime(start) && TableHead.isTime(end)
                guard isPeriod else { continue }
                self.start = start
                self.end = end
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
