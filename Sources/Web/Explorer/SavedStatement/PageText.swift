import Foundation
import Primitives

/// The first thing in a saved statement that its proof does not support.
struct PageDifference: Error {
    let reason: String

    init(_ reason: String) { self.reason = reason }

    init(_ lead: String, quoting text: String) {
        let start: String = .init(String.UnicodeScalarView(text.unicodeScalars.prefix(200)))
        reason = "\(lead) “\(start.replacingOccurrences(of: "\t", with: " | "))”"
    }
}

/// The text that a page shows, line by line.
///
/// It reads only the strict markup that drec and browsers write. A browser would repair anything
/// else, and could then show other text than is found here.
struct PageText {
    /// The text of a block, with tabs between its cells.
    struct Line {
        /// The enclosing elements with their classes: `html/body/main.wrap/h1`.
        let path: String
        let text: String
    }

    private struct Element {
        let name: String
        let path: String
        /// The path of the block that its text belongs to.
        let block: String
    }

    static let checksumName: String = "drec-checksum"
    private static let maximumDepth: Int = 40
    private static let voidElements: Set<String> = ["meta", "link", "input", "br"]
    private static let spaces: Set<Unicode.Scalar> = [" ", "\t", "\n", "\u{A0}", "\u{202F}"]
    private static let entities: [Substring: Unicode.Scalar] = [
        "amp": "&", "lt": "<", "gt": ">", "quot": "\"", "nbsp": "\u{A0}",
    ]

    private(set) var lines: [Line] = []
    /// Each element's name, and each attribute as `a.logo href=/`.
    private(set) var markup: [String] = []
    /// The hashes of the scripts that a browser would run.
    private(set) var scripts: [String] = []
    private(set) var language: String?
    private(set) var statedChecksum: String?
    /// The proofs of the redeemer's account and of devices, in base64.
    private(set) var furtherProofs: [String] = []
    private(set) var proofFormat: Int = 0
    private var open: [Element] = []
    private var cells: [String] = [""]
    private let inline: TextPattern
    private let cell: TextPattern
    private let attribute: TextPattern

    init(_ page: [UInt8]) throws {
        guard let text = String(validating: page, as: UTF8.self) else {
            throw PageDifference("it is not in UTF-8")
        }
        let rules: StatementRules = .all
        inline = try TextPattern(whole: rules.inline)
        cell = try TextPattern(whole: rules.cells)
        attribute = try TextPattern("([a-zA-Z-]+)(?:=\"([^\"]*)\")?")
        let tokens: TextPattern = try .init(rules.tokens.joined(separator: "|"))
        let unix: String = .init(decoding: text.utf8.filter { $0 != 0x0D }, as: UTF8.self)
        try tokens.forEachMatch(in: unix) { try read($0) }
        guard open.isEmpty else { throw PageDifference("it is incomplete") }
        endLine()
    }

    var checksum: String {
        Digest.sha256(Array(lines.map(\.text).joined(separator: "\n").utf8)).hex
    }

    /// The node's red notice of a fault.
    var warning: String? { lines.first { $0.path.hasSuffix("/p.notice.bad") }?.text }

    /// Text with single spaces between its words.
    static func collapsed(_ text: String) -> String {
        text.unicodeScalars.split(whereSeparator: spaces.contains).map { String($0) }
            .joined(separator: " ")
    }

    private mutating func read(_ groups: [String?]) throws {
        if let stray = groups[8] { throw PageDifference("it has the markup", quoting: stray) }
        if let text = groups[7] { cells[cells.count - 1] += Self.unescaped(text) }
        if groups[1] == "", let script = groups[2] {
            scripts.append(Digest.sha256(Array(script.utf8)).hex)
        }
        if groups[1] == " type=\"text/plain\"" { furtherProofs.append(groups[2] ?? "") }
        if let format = groups[1].flatMap({ Int($0.filter(\.isNumber)) }) { proofFormat = format }
        guard let name = groups[4] else { return }
        guard groups[3] == "" else { return try end(name) }
        try start(name, attributes: groups[5] ?? "")
        let isShape: Bool = groups[6] == "/" && ["path", "circle", "rect"].contains(name)
        if isShape || Self.voidElements.contains(name) { try end(name) }
    }

    private mutating func start(_ name: String, attributes text: String) throws {
        var attributes: [(name: String, value: String)] = []
        try attribute.forEachMatch(in: text) {
            attributes.append(($0[1] ?? "", Self.collapsed(Self.unescaped($0[2] ?? ""))))
        }
        func value(_ name: String) -> String? { attributes.first { $0.name == name }?.value }
        let classes: [String] = attributes.filter { ["class", "rel"].contains($0.name) }
            .flatMap { $0.value.split(separator: " ").map(String.init) }
        guard open.count < Self.maximumDepth, classes.allSatisfy(Self.isClassName) else {
            throw PageDifference("it has the markup", quoting: name + text)
        }
        let label: String = ([name] + classes).joined(separator: ".")
        let path: String = open.last.map { "\($0.path)/\(label)" } ?? label
        markup += [name] + attributes.map { "\(label) \($0.name)=\($0.value)" }
        if name == "html" { language = language ?? value("lang") }
        if name == "meta", value("name") == Self.checksumName { statedChecksum = value("content") }
        for (name, value) in attributes {
            lines += Self.shown(name, value).map { Line(path: "\(path)@\(name)", text: $0) }
        }
        var block: String = open.last?.block ?? ""
        if cell.matches(path) {
            cells.append("")
        } else if name == "br" {
            cells[cells.count - 1] += " "
        } else if !inline.matches(path) {
            endLine()
            block = path
        }
        open.append(Element(name: name, path: path, block: block))
    }

    private mutating func end(_ name: String) throws {
        guard let element = open.last, element.name == name else {
            throw PageDifference("it has the markup", quoting: "</\(name)>")
        }
        if element.block == element.path { endLine() }
        open.removeLast()
    }

    private mutating func endLine() {
        let text: String = cells.map(Self.collapsed).filter { !$0.isEmpty }.joined(separator: "\t")
        if !text.isEmpty { lines.append(Line(path: open.last?.block ?? "", text: text)) }
        cells = [""]
    }

    /// The lines that an attribute shows: a phone's labels, drawings, and the rows of a CSV file.
    private static func shown(_ attribute: String, _ value: String) -> [String] {
        if ["data-label", "d"].contains(attribute) { return [value] }
        guard attribute == "href", value.hasPrefix("data:text/csv") else { return [] }
        return value.components(separatedBy: "%0D%0A").dropFirst().filter { !$0.isEmpty }
    }

    private static func isClassName(_ name: String) -> Bool {
        name.unicodeScalars.allSatisfy {
            "abcdefghijklmnopqrstuvwxyz0123456789-".unicodeScalars.contains($0)
        }
    }

    private static func unescaped(_ text: String) -> String {
        guard text.utf8.contains(UInt8(ascii: "&")) else { return text }
        let entity = /&(?:#([0-9]{1,7})|#x([0-9a-fA-F]{1,6})|([a-z]+));/
        return text.replacing(entity.matchingSemantics(.unicodeScalar)) { match in
            let code: UInt32? =
                match.1.flatMap { UInt32($0) } ?? match.2.flatMap { UInt32($0, radix: 16) }
            let scalar: Unicode.Scalar? =
                code.flatMap { Unicode.Scalar($0) } ?? match.3.flatMap { entities[$0] }
            return scalar.map { String($0) } ?? String(match.0)
        }
    }
}
