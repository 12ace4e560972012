import Foundation
import Primitives
package import Verifier

/// Compares what a saved statement shows with what its embedded proof says.
///
/// Every element and every line must fit ``StatementRules``. A checksum of the whole text also
/// shows edits to the node's notices and to the words around the sheet.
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
    private let placeholders: [String: String]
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
        _ bytes: [UInt8], against statement: ProofStatement, genesis: [UInt8]
    ) throws -> Finding? {
        do {
            let page: PageText = try .init(bytes)
            try SavedStatement(page, statement, genesis).compare()
            return page.warning.map(Finding.warning)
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

    private init(_ page: PageText, _ statement: ProofStatement, _ genesis: [UInt8]) throws {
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
        let founding: CanonicalJSON = try .init(parsing: genesis, limit: FoundingDocument.byteLimit)
        var needsChecksum: Bool = page.proofFormat >= rules.checksumsFromFormat
        if case .integer(let first)? = founding.object?["parameters"]?.object?["rules"] {
            needsChecksum = needsChecksum || first >= rules.checksumsFromRules
        }
        if needsChecksum, page.statedChecksum == nil {
            throw PageDifference("its checksum was removed")
        }
        var further: FurtherProofs = .init(of: statement, by: redemption.account)
        guard page.furtherProofs.count <= FurtherProofs.limit else {
            throw PageDifference("it has too many proofs")
        }
        for text in page.furtherProofs {
            guard further.add(Array(Data(base64Encoded: text) ?? Data()), genesis: genesis) else {
                throw PageDifference("the proof of its redeemer or of its devices does not hold")
            }
        }
        self.page = page
        lines = rules.lines.merging(wording.lines) { _, own in own }
        values = StatementValues(
            statement: statement, redemption: redemption,
            genesis: try FoundingDocument(parsing: genesis), formats: formats, page: page,
            further: further)
        placeholders = values.all
    }

    private func compare() throws {
        let found: [String: [String]] = try linesByKind()
        for (kind, count) in rules.counts.sorted(by: { $0.key < $1.key })
        where try lines[kind] != nil && !pattern([count]).matches("\(found[kind]?.count ?? 0)") {
            throw PageDifference("it does not show its \(kind) exactly once")
        }
        for kind in ["row", "csv"] { try compareRanges(found[kind] ?? [], kind) }
        guard page.statedChecksum ?? page.checksum == page.checksum else {
            throw PageDifference("its text was changed after the node wrote it")
        }
    }

    /// Refuses a line that fits no kind of its place. Rows are left to ``compareRanges(_:_:)``.
    private func linesByKind() throws -> [String: [String]] {
        let anyRow: [String: [String]] = ["row": [".*"], "csv": [".*"]]
        let patterns: [String: TextPattern] = try lines.merging(anyRow) { _, row in row }
            .mapValues { try pattern($0) }
        let places: [(path: TextPattern, kinds: [String])] = try rules.places.map {
            (try pattern([$0.path]), $0.kinds)
        }
        var found: [String: [String]] = [:]
        for line in page.lines {
            let kinds: [String] = places.first { $0.path.matches(line.path) }?.kinds ?? []
            guard let kind = kinds.first(where: { patterns[$0]?.matches(line.text) == true })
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

    private func pattern(_ templates: [String], _ row: [String: String] = [:]) throws -> TextPattern
    {
        let values: [String: String] = placeholders.merging(row) { _, own in own }
        return try TextPattern(whole: templates.map { StatementRules.Formats.filled($0, values) })
    }
}
