import Foundation

/// Rewrites columns of times that a single cell would not show to be times, such as `202601` below
/// "Billing month". A spelling applies only if it explains most of a column.
struct TimeSpellings: TableShape {
    private enum Spelling {
        /// `2026年1月13日`, `1:00AM 13th January 2026`, `2026-01-13 kl. 08:00`, `08:00 EDT`.
        case words
        /// `2026-01-13 08`.
        case bareHour
        /// `202601`, `Jan/26`.
        case month
        /// `0830`, `08.30`, `8:0 AM`.
        case clock
        /// `08-09`.
        case hours
    }

    private static let marks: [Character: String] = [
        "年": "/", "月": "/", "日": " ", "時": ":", "时": ":", "分": "", "년": "/", "월": "/", "일": " ",
    ]
    private static let fillers: Set<String> = ["kl", "kl.", "klo", "de", "of", "at", "à", "um"]
    private static let offsets: [String: String] = [
        "CET": "+01", "MEZ": "+01", "CEST": "+02", "MESZ": "+02", "EET": "+02", "EEST": "+03",
        "SAST": "+02", "JST": "+09", "KST": "+09", "AEST": "+10", "AEDT": "+11", "NZST": "+12",
        "NZDT": "+13",
    ]
    /// These mean other zones elsewhere: China has CST, and the Philippines PST.
    private static let americanOffsets: [String: String] = [
        "EDT": "-04", "EST": "-05", "CDT": "-05", "CST": "-06", "MDT": "-06", "MST": "-07",
        "PDT": "-07", "PST": "-08",
    ]

    private let isInAmerica: Bool
    private var spellings: [Int: Spelling] = [:]

    /// Nil if no column needs it.
    init?(_ head: [TableRecord], zone: Zone) {
        isInAmerica = zone.name.hasPrefix("America/") && zone.name != "America/Havana"
        for place in 0..<16 {
            let column: [String] = head.prefix(60).map { $0.text(place) }.filter { !$0.isEmpty }
            guard let last = column.lastIndex(where: { $0.contains(where: Self.isDigit) }) else {
                continue
            }
            let header: Int = column[..<last].lastIndex { !$0.contains(where: Self.isDigit) } ?? 0
            let cells: [String] = Array(column[header...last].dropFirst())
            guard !cells.isEmpty, !cells.suffix(3).allSatisfy(Self.isUnderstood) else { continue }
            var possible: [Spelling] = Self.spellings(below: ColumnName([column[header]]))
            // A constant such as `15.00` is a duration.
            if Set(cells).count == 1 { possible.removeAll { $0 == .clock } }
            spellings[place] = possible.first { kind in
                cells.count { rewritten($0, kind).map(Self.isUnderstood) == true } * 5
                    >= cells.count * 4
            }
        }
        if spellings.isEmpty { return nil }
    }

    func rewrite(_ record: TableRecord) -> [TableRecord] {
        var fields: [String] = record.fields
        for (place, spelling) in spellings {
            if let text = rewritten(record.text(place), spelling) { fields[place] = text }
        }
        return [TableRecord(line: record.line, fields: fields, part: record.part)]
    }

    private static func isDigit(_ character: Character) -> Bool {
        character.isASCII && character.isNumber
    }

    private static func isUnderstood(_ text: String) -> Bool {
        TableHead.isTime(text) || TableHead.isClock(text) || PeriodText(text) != nil
    }

    private static func spellings(below name: ColumnName) -> [Spelling] {
        guard !name.statesUnit, !name.isConsumption, !name.isNoElectricity else { return [.words] }
        var possible: [Spelling] = [.words, .bareHour]
        // The periods of a fiscal year are numbered like months.
        if name.terms.contains(where: CalendarColumns.months.contains) || name.text.contains("年月")
            || name.text.contains("년월"), !name.has(["fiscal", "financial", "fy"])
        {
            possible.append(.month)
        }
        if name.has(HourNumbers.hours.union(["time", "tid", "zeit", "uhrzeit", "interval"])) {
            possible += [.clock, .hours]
        }
        return possible
    }

    /// Nil if the text is not spelled that way.
    private func rewritten(_ text: String, _ spelling: Spelling) -> String? {
        guard text.utf8.count <= 80, text.contains(where: Self.isDigit) else { return nil }
        switch spelling {
        case .words:
            let plain: String = withoutWords(text)
            return plain == text ? nil : plain
        case .bareHour:
            let parts: [Substring] = text.split(separator: " ")
            guard parts.count == 2, parts[0].count >= 8, UInt8(parts[1]) != nil else { return nil }
            return text + ":00"
        case .month:
            if text.count == 6, UInt32(text) != nil { return "\(text.prefix(4))-\(text.suffix(2))" }
            let parts: [Substring] = text.split(whereSeparator: "-/".contains)
            guard parts.count == 2, parts[1].count == 2, let month = MonthName.number(of: parts[0])
            else { return nil }
            return "20\(parts[1])-\(month)"
        case .clock:
            if text.contains(":") { return text.replacing(":0 ", with: ":00 ") }
            let digits: String = text.dropFirst(2).first == "." ? text.filter { $0 != "." } : text
            guard digits.count == 4, UInt16(digits)?.isMultiple(of: 5) == true else { return nil }
            return "\(digits.prefix(2)):\(digits.suffix(2))"
        case .hours:
            let parts: [String] = text.split(whereSeparator: "-–".contains).map(String.init)
            let hours: [Int] = parts.compactMap { UInt8($0.trimmed) }.map(Int.init)
            guard parts.count == 2, hours.count == 2 else { return nil }
            return "\(hours[0]):00 - \(hours[1]):00"
        }
    }

    private func withoutWords(_ text: String) -> String {
        // A Japanese date may end with its weekday: `(月)`.
        let hasWeekday: Bool = text.dropLast(2).last.map("(（".contains) == true
        let date: Substring = text.dropLast(hasWeekday ? 3 : 0)
        var marked: String = date.map { Self.marks[$0, default: String($0)] }.joined()
        if marked.hasSuffix(":") { marked += "00" }
        var words: [String] = marked.split(separator: " ").map(String.init)
        words.removeAll(where: Self.fillers.contains)
        words = words.map { word in
            if let offset = Self.offsets[word] { return offset }
            if isInAmerica, let offset = Self.americanOffsets[word] { return offset }
            let number: Substring = word.prefix(while: Self.isDigit)
            let ending: Substring = word.dropFirst(number.count).prefix { $0 != "," }
            return ["st", "nd", "rd", "th"].contains(ending) ? String(number) : word
        }
        if words.count(where: { $0.contains(":") }) == 1,
            let length = [2, 1].first(where: {
                TableHead.isClock(words.prefix($0).joined(separator: " "))
            })
        {
            words = Array(words.dropFirst(length) + words.prefix(length))
        }
        return words.joined(separator: " ")
    }
}
