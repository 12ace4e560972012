import Localization
import Primitives

/// One row of a table as its file has it.
package struct TableRecord: Hashable, Sendable {
    /// Line in the file on which the row begins, from 1; in a workbook the row's number.
    package let line: Int
    /// The fields, unquoted.
    package let fields: [String]
    /// From 0, if a ``TableShape`` made several records of one row.
    let part: Int

    package init(line: Int, fields: [String], part: Int = 0) {
        self.part = part
        self.line = line
        self.fields = fields
    }

    /// Line in the file on which the row ends: a quoted field may have several.
    var lastLine: Int {
        line + fields.reduce(0) { $0 + $1.utf8.count { $0 == 0x0A } }
    }

    /// - Throws: ``RowProblem`` when the record has not the header's columns: a comma too many or
    ///   too few moves every later value under another name. Blank fields beyond the header are let
    ///   pass, as spreadsheets write them.
    func check(columns: Int) throws(RowProblem) {
        let extra = fields.dropFirst(columns)
        guard fields.count >= columns, extra.allSatisfy({ $0.trimmed.isEmpty }) else {
            throw RowProblem(
                line: line,
                message: Phrase(
                    "{count} column where the header has {expected}",
                    plural: "{count} columns where the header has {expected}", count: fields.count,
                    ["expected": columns]))
        }
    }

    /// The same for a table whose last cells are optional.
    func checkSurplus(columns: Int) throws(RowProblem) {
        if fields.count > columns { try check(columns: columns) }
    }

    /// A cell without blanks around it; empty if there is no such column.
    func text(_ column: Int?) -> String {
        column.flatMap { fields.indices.contains($0) ? fields[$0].trimmed : nil } ?? ""
    }

    var isTotal: Bool { ColumnName(fields).isTotal }

    /// Spreadsheets leave such rows behind: nothing but separators.
    var isEmpty: Bool { fields.allSatisfy { $0.trimmed.isEmpty } }
}
