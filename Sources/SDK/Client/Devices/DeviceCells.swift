package import Intake

/// One device as a form or options tell it: read as a row of a file is, so that one place knows the
/// forms.
package enum DeviceCells {
    /// - Throws: ``Intake/RowProblem`` that names the column.
    package static func row(_ cells: [(column: String, value: String)]) throws -> DeviceRow {
        let table = try TableFile(
            bytes: DelimitedText.bytes(of: [cells.map(\.column), cells.map(\.value)]))
        var rows = try RowFile.devices(table, batchSize: 1)
        switch try rows.nextBatch()?.first {
        case .success(let row)?: return row
        case .failure(let problem)?: throw problem
        case nil: throw IntakeError.empty
        }
    }
}
