import Foundation
import Primitives
package import Verifier

/// Compares what a saved statement shows with what its embedded proof says.
///
/// Every element and every line must fit ``StatementRules``. A proof has no names of accounts and
/// no details of devices, so a checksum of the whole text shows edits to those.
package struct SavedStatement {
    /// The result of a check that found something.
    package enum Finding {
        /// The first thing on the page that the proof does not support.
        case difference(String)
        /// The node's notice of a fault, such as a suspension, which no proof shows.
        case warning(String)
    }

    private let page: PageText
    private let values: StatementValues
    private let lines: [String: [String]]
    private let rules: StatementRules = .all

    /// A page without the byte order mark and the blank lines that editors put before it. Other
    /// files stay as they are.
    package static func trimmed(_ bytes: [UInt8]) -> [UInt8] {
        let mark: [UInt8] = [0xEF, 0xBB, 0xBF]
        let rest: ArraySlice<UInt8> = bytes.dropFirst(bytes.starts(with: mark) ? mark.count : 0)
            .drop { " \r\n".utf8.contains($0) }
        return rest.first == UInt8(ascii: "<") ? Array(rest) : bytes
    }

    package static func check(
        _ bytes: [UInt8], against statement: ProofStatement, genesis: FoundingDocument
    ) throws -> Finding? {
        do {
            let page: PageText = try .init(bytes)
            try SavedStatement(page, statement, genesis).compare()
            let warning: PageText.Line? = page.lines.first { $0.path.hasSuffix("/p.notice.bad") }
            return warning.map { .warning($0.text) }
        } catch let difference as PageDifference {
            return .difference(difference.reason)
        }
    }

    /// The document with the checksum of its text in its head.
    static func addingChecksum(to document: [UInt8]) -> [UInt8] {
        guard let text = try? PageText(document), let end = document.firstRange(of: "</head>".utf8)
        else { return document }
        let element: String =
            "<meta name=\"\(PageText.checksumName)\" content=\"\(text.checksum)\">\n"
        return document[..<end.lowerBound] + Array(element.utf8) + document[end.lowerBound...]
    }

    private init(_ page: PageText, _ statement: ProofStatement, _ genesis: FoundingDocument) throws
    {
        guard case .redemption(let entry) = statement.subject,
            let redemption = statement.redemptions.first(where: { $0.entry == entry })
        else { throw PageDifference("its proof is not that of a redemption") }
        let allowed: TextPattern = try .init(whole: rules.markup)
        if let other = page.markup.first(where: { !allowed.matches($0) }) {
            throw PageDifference("it has the markup", quoting: other)
        }
        let wording: StatementRules.Wording? = rules.wordings.first {
            $0.language == page.language && page.scripts.count == 1
                && $0.scripts.contains(page.scripts[0])
        }
        guard let wording, let formats = rules.languages[wording.language] else {
            throw PageDifference("its scripts or its language are not those of a known statement")
        }
        self.page = page
        lines = rules.lines.merging(wording.lines) { _, own in own }
        values = StatementValues(
            statement: statement, redemption: redemption, genesis: genesis, formats: formats)
    }

    private func compare() throws {
        let found: [String: [String]] = try linesByKind()
        if let kind = rules.required.first(where: { found[$0]?.count != 1 }) {
            throw PageDifference("it does not show its \(kind) exactly once")
        }
        for kind in ["row", "csv"] { try compareRanges(found[kind] ?? [], kind) }
        guard page.statedChecksum ?? page.checksum == page.checksum else {
            throw PageDifference("its text was changed after the node wrote it")
        }
    }

    /// Refuses a line that fits no kind of its place. Rows are left to ``compareRanges(_:_:)``.
    private func linesByKind() throws -> [String: [String]] {
        let all: [String: String] = values.all
        let anyRow: [String: [String]] = ["row": [".*"], "csv": [".*"]]
        let patterns: [String: TextPattern] = try lines.merging(anyRow) { _, row in row }
            .mapValues { try pattern($0, all) }
        let places: [(path: TextPattern, kinds: [String])] = try rules.places.map {
            (try pattern([$0.path], ["sheet": rules.sheet]), $0.kinds)
        }
        let amounts: TextPattern = try .init(
            "(?<![0-9A-Za-z#])([0-9]+(?:[ ,.][0-9]+)*) ?([kMG]?)Wh")
        var found: [String: [String]] = [:]
        for line in page.lines {
            let kinds: [String] = places.first { $0.path.matches(line.path) }?.kinds ?? []
            guard let kind = kinds.first(where: { patterns[$0]?.matches(line.text) == true }),
                try kind == "reading" || !exceedsTotal(line, amounts)
            else { throw PageDifference("it shows", quoting: line.text) }
            found[kind, default: []].append(line.text)
        }
        return found
    }

    private func compareRanges(_ rows: [String], _ kind: String) throws {
        let ranges: [DRECRange] = values.statement.ranges
        for (row, range) in zip(rows, ranges)
        where try !pattern(lines[kind] ?? [], values.row(of: range)).matches(row) {
            throw PageDifference("it shows", quoting: row)
        }
        guard rows.count == ranges.count else {
            throw PageDifference("it does not list each range of D-RECs exactly once")
        }
    }

    /// Whether a line names more energy than was redeemed, apart from the redeemer's own words.
    private func exceedsTotal(_ line: PageText.Line, _ amounts: TextPattern) throws -> Bool {
        // The history shows a freeze with all its energy, which may reach beyond these D-RECs.
        guard values.statement.frozen.isEmpty else { return false }
        // The last column of the history's table has its unit in the head.
        let isFlow: Bool = line.path.hasSuffix("/details/div.scroll/table/tbody/tr")
        var text: String = line.text + (isFlow ? " Wh" : "")
        for words in [values.redemption.purpose, values.redemption.beneficiary]
        where amounts.matches(PageText.collapsed(words)) {
            text = try TextPattern(StatementRules.Formats.literal(words)).removing(from: text)
        }
        let units: [String?: Double] = ["": 1, "k": 1e3, "M": 1e6, "G": 1e9]
        let total: Double = Double(values.statement.kilowattHours) * 1_000
        var isExceeded: Bool = false
        try amounts.forEachMatch(in: text) { groups in
            let parts: [String] = (groups[1] ?? "").components(
                separatedBy: values.formats.decimalMark)
            let digits: String = parts.prefix(2).map { $0.filter(\.isNumber) }.joined(
                separator: ".")
            let wattHours: Double = (Double(digits) ?? .infinity) * units[groups[2], default: 1]
            if wattHours > total + 0.5 { isExceeded = true }
        }
        return isExceeded
    }

    private func pattern(_ templates: [String], _ values: [String: String]) throws -> TextPattern {
        try TextPattern(whole: templates.map { StatementRules.Formats.filled($0, values) })
    }
}
