/// Keeps users' text from being run as a formula when a CSV file is opened.
package enum SpreadsheetCell {
    /// First characters of formulas, also in full width; and the mark itself, so that it can be
    /// taken off again.
    private static let dangerous: Set<Unicode.Scalar> = [
        "=", "+", "-", "@", "\t", "\r", "\n", "'", "\u{FF1D}", "\u{FF0B}", "\u{FF0D}", "\u{FF20}",
    ]

    /// The text, after an apostrophe if a spreadsheet might run it.
    package static func guarded(_ text: String) -> String {
        guard let first = text.unicodeScalars.first, dangerous.contains(first) else { return text }
        return "'" + text
    }
}
