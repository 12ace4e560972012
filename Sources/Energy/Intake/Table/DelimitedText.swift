import Primitives

/// Rows as CSV that every spreadsheet opens with its letters whole.
package enum DelimitedText {
    package static func bytes(of rows: [[String]]) -> [UInt8] {
        Array(("\u{FEFF}" + rows.map(line).joined()).utf8)
    }

    /// A row with its line break.
    package static func line(_ fields: [String]) -> String { line(fields, separator: 0x2C) }

    static func line(_ fields: [String], separator: UInt8) -> String {
        let mark: String = String(UnicodeScalar(separator))
        return fields.map { quoted($0, separator) }.joined(separator: mark) + "\r\n"
    }

    /// A cell of a user's file, made safe for spreadsheets. Signed numbers and cells that are
    /// already marked stay as they are, so that the file can be imported again.
    static func guarded(_ cell: String) -> String {
        let isNumber = cell.utf8.dropFirst().allSatisfy { "0123456789., ".utf8.contains($0) }
        let first = cell.utf8.first
        let isSigned = first == UInt8(ascii: "-") || first == UInt8(ascii: "+")
        return isSigned && isNumber || first == UInt8(ascii: "'")
            ? cell : SpreadsheetCell.guarded(cell)
    }

    private static func quoted(_ field: String, _ separator: UInt8) -> String {
        let isPlain = !field.utf8.contains { [0x22, separator, 0x0A, 0x0D].contains($0) }
        return isPlain ? field : "\"" + field.escaping(["\"": "\"\""]) + "\""
    }
}
