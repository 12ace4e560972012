import Primitives

/// The page in a report's ZIP file. Every verifier fills the same template and compares the bytes,
/// so a format's template never changes, and shares nothing with the portal's pages.
package enum ReportTemplate {
    package static func bytes(of format: ReportFormat) -> [UInt8] {
        switch format {
        case .first: PackageResources.report_1_html
        case .second: PackageResources.report_2_html
        }
    }

    private typealias Token = (tag: Substring, text: Substring)

    static func page(_ report: CanonicalJSON, in format: ReportFormat) -> String {
        let template: String = String(decoding: bytes(of: format), as: UTF8.self)
        let chunks: [Substring] = template.split(separator: "{{")
        let tokens: [Token] = chunks.dropFirst().map { chunk in
            let tag: Substring = chunk.prefix { $0 != "}" }
            return (tag, chunk.dropFirst(tag.count + 2))
        }
        return chunks[0] + fill(tokens[...], with: report)
    }

    private static func fill(_ tokens: ArraySlice<Token>, with current: CanonicalJSON) -> String {
        func value(_ name: Substring) -> CanonicalJSON? {
            name.split(separator: ".").reduce(current) { $0?.object?[String($1)] }
        }
        var (rest, page): (ArraySlice<Token>, String) = (tokens, "")
        while let (tag, text) = rest.popFirst() {
            guard tag.first == "#" || tag.first == "^" else {
                let words: [Substring] = tag.split(separator: "|")
                page +=
                    (value(words[0]).map { format($0, words.dropFirst().first ?? "") } ?? "unknown")
                    + text
                continue
            }
            let inside: ArraySlice<Token> = rest.prefix { $0.tag != "/" + tag.dropFirst() }
            let found: CanonicalJSON = value(tag.dropFirst()) ?? false
            let isEmpty: Bool = [false, 0, "", []].contains(found)
            if isEmpty == (tag.first == "^") {
                for item in isEmpty
                    ? [current] : found.array ?? [found.object == nil ? current : found]
                { page += text + fill(inside, with: item) }
            }
            rest = rest.dropFirst(inside.count)
            page += rest.popFirst()?.text ?? ""
        }
        return page
    }

    private static func format(_ value: CanonicalJSON, _ filter: Substring) -> String {
        let number: Int = Int(value.integer ?? 0)
        let text: String = value.string ?? String(number)
        let escapes: [Unicode.Scalar: String] = [
            "&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;",
        ]
        return switch filter {
        case "": text.escaping(escapes)
        case "count": grouped(text)
        case "thousandth": grouped(UInt64(number).thousandth)
        case "down", "up": grouped(number.millionth(roundingUp: filter == "up"))
        case "percent": "\(number / 10).\(number % 10)%"
        case "time": number.timestamp.description
        case "zone": number.zoneName
        case "words": text.map { $0.isUppercase ? " " + $0.lowercased() : String($0) }.joined()
        case "days": String((text.utf8.count + 23) / 24)
        default: path(ofLevel: filter.last?.wholeNumberValue ?? 0, in: text)
        }
    }

    private static func grouped(_ decimal: String) -> String {
        let digits: Int = decimal.prefix { $0 != "." }.count
        return decimal.enumerated().map {
            ($0 > 0 && $0 < digits && (digits - $0).isMultiple(of: 3) ? "," : "") + String($1)
        }.joined()
    }

    /// An SVG path through the hours of one level, with a column for each day.
    package static func path(ofLevel level: Int, in levels: String) -> String {
        let digits: [UInt8] = Array(levels.utf8)
        return (0..<24).flatMap { hour in
            stride(from: hour, to: digits.count, by: 24).map { digits[$0] }.split {
                $0 != 0x30 + level
            }.map { "M\($0.startIndex) \(hour)h\($0.count)" }
        }.joined()
    }
}

extension Int {
    /// Wh as MWh, or grams as tonnes: exact below 1, and otherwise to three places.
    package func millionth(roundingUp: Bool) -> String {
        UInt64(self < 1_000_000 ? self : (self + (roundingUp ? 999 : 0)) / 1_000 * 1_000).decimal(
            places: 6)
    }

    /// An offset in seconds, as `UTC+05:30`.
    package var zoneName: String {
        let minutes: Int = abs(self) / 60
        return "UTC\(self < 0 ? "-" : "+")\((minutes / 60).lastDigits(2)):"
            + (minutes % 60).lastDigits(2)
    }

    func lastDigits(_ count: Int) -> String {
        String((String(repeating: "0", count: count) + String(self)).suffix(count))
    }
}
