package import Localization

/// The reason why one row of a file was refused; the other rows are still read.
package struct RowProblem: Error, Hashable, Sendable {
    /// Line in the file on which the row begins, from 1.
    package let line: Int
    /// The column at fault in the file's own spelling; nil if the whole row is.
    package let column: String?
    /// A short label that is shown beside the cell: `negative energy`.
    package let message: Phrase
    package let remedy: Remedy?

    package init(line: Int, column: String? = nil, message: Phrase, remedy: Remedy? = nil) {
        self.line = line
        self.column = column
        self.message = message
        self.remedy = remedy
    }
}

extension RowProblem: CustomStringConvertible {
    /// `line 7, value: negative energy`
    package var description: String {
        "line \(line)\(column.map { ", \($0)" } ?? ""): \(message)"
    }
}

/// The reason why a cell is invalid; the row adds line and column.
struct ValueProblem: Error, Hashable {
    let message: Phrase
    let remedy: Remedy?

    init(_ message: Phrase, remedy: Remedy? = nil) {
        self.message = message
        self.remedy = remedy
    }

    init(_ text: String, isNotAmong allowed: [String]) {
        self.init(
            Phrase(
                "“{text}” must be one of {allowed}",
                ["text": text.cell, "allowed": allowed.joined(separator: ", ")]))
    }

    static let noTime = ValueProblem(Phrase("no time"))
    static let noUnit = ValueProblem(Phrase("no unit"))
    static let unevenPower = ValueProblem(
        Phrase("power is read only in even steps of up to an hour: export the energy instead"))
}

extension String {
    /// The start of a cell, as an argument of a phrase. Cells can be of any length.
    package var cell: PhraseValue { .user(count <= 40 ? self : prefix(40) + "…") }
}
