import Localization

/// A table of devices and their owners' names.
package struct OwnersFile: Sendable {
    private struct Layout: RowLayout {
        let device: Int
        let owner: Int

        init(header: TableRecord) throws(IntakeError) {
            let keys: [String] = header.fields.map(\.nameKey)
            guard let device = keys.firstIndex(of: "device"),
                let owner = keys.firstIndex(of: "owner")
            else {
                throw .missingColumns(
                    ["device", "owner"].filter { !keys.contains($0) }, layout: "device,owner")
            }
            self.device = device
            self.owner = owner
        }

        func row(from record: TableRecord) throws(RowProblem) -> (device: ExternalID, owner: String)
        {
            func cell(_ column: Int) -> String {
                column < record.fields.count ? record.fields[column].trimmed : ""
            }
            guard let id = ExternalID(written: cell(device)) else {
                throw RowProblem(
                    line: record.line, column: "device",
                    message: ExternalID.problem(with: cell(device)))
            }
            return (id, cell(owner).lowercased())
        }

        func isRemark(_ record: TableRecord) -> Bool { false }
    }

    package private(set) var owners: [ExternalID: String] = [:]

    /// - Throws: ``IntakeError``, ``RowProblem``.
    package init(_ file: TableFile) throws {
        var rows: RowFile<Layout> = try RowFile(file, batchSize: 10_000) {
            header throws(IntakeError) in
            try Layout(header: header)
        }
        while let batch = try rows.nextBatch() {
            for item in batch {
                let row: Layout.Row = try item.get()
                owners[row.device] = row.owner
            }
        }
    }
}
