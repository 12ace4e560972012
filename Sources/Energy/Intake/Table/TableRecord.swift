import Localization

/// One row of a table as its file has it.
package struct TableRecord: Hashable, Sendable {
    /// Line in the file on which the row begins, from 1; in a workbook the row's number.
    package let line: Int
    /// The fields, unquoted.
    package internal(set) var fields: [String]
    /// From 0, if a ``TableShape`` made several records of one row.
    var part: Int = 0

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
            throw problem(
                Phrase(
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

    func problem(_ message: Phrase, column: String? = nil) -> RowProblem {
        RowProblem(line: line, column: column, message: message)
    }

    /// Reads a cell, and reports its problem under the name of its column.
    func value<Value>(
        _ column: Int?, named name: String, _ read: (String) throws(ValueProblem) -> Value
    ) throws(RowProblem) -> Value {
        do { return try read(text(column)) } catch { throw problem(error.message, column: name) }
    }

    /// The ``Swift/String/nameKey`` of each name in a header.
    func keys(requiring required: [String]) throws(IntakeError) -> [String] {
        let keys: [String] = fields.map(\.nameKey)
        let missing: [String] = required.filter { !keys.contains($0.nameKey) }
        if missing.isEmpty { return keys }
        throw .missingColumns(missing, layout: required.joined(separator: ","))
    }

    /// Whether all cells but the first are blank.
    var isTitle: Bool { fields.dropFirst().allSatisfy(\.trimmed.isEmpty) }

    /// The words of all cells.
    var name: ColumnName { ColumnName(fields) }
    var isTotal: Bool { name.isTotal }

    /// Spreadsheets leave such rows behind: nothing but separators.
    var isEmpty: Bool { fields.allSatisfy { $0.trimmed.isEmpty } }
}
