import Foundation

/// A regular expression in the syntax that ICU, JavaScript and Python share.
struct TextPattern: Sendable {
    private let expression: NSRegularExpression

    init(_ pattern: String) throws {
        expression = try NSRegularExpression(pattern: pattern, options: .dotMatchesLineSeparators)
    }

    /// Matches only a complete text that fits one of the alternatives.
    init(whole alternatives: [String]) throws {
        try self.init("\\A(?:\(alternatives.joined(separator: "|")))\\z")
    }

    func matches(_ text: String) -> Bool {
        expression.firstMatch(in: text, range: NSRange(0..<text.utf16.count)) != nil
    }

    /// Passes the groups of each match to `body`. Group 0 is the match.
    func forEachMatch(in text: String, _ body: ([String?]) throws -> Void) throws {
        let units: [UInt16] = Array(text.utf16)
        var failure: (any Error)?
        withoutActuallyEscaping(body) { body in
            expression.enumerateMatches(in: text, range: NSRange(0..<units.count)) {
                match, _, stop in
                guard let match else { return }
                let groups: [String?] = (0..<match.numberOfRanges).map { group in
                    Range(match.range(at: group)).map {
                        String(decoding: units[$0], as: UTF16.self)
                    }
                }
                do {
                    try body(groups)
                } catch {
                    failure = error
                    stop.pointee = true
                }
            }
        }
        if let failure { throw failure }
    }
}
