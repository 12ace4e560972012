/// A table of devices and their owners' names.
package struct OwnersFile: Sendable {
    private struct Layout: RowLayout {
        let device: Int?
        let owner: Int?

        init(header: TableRecord) throws(IntakeError) {
            let keys: [String] = try header.keys(requiring: ["device", "owner"])
            device = keys.firstIndex(of: "device")
            owner = keys.firstIndex(of: "owner")
        }

        func row(from record: TableRecord) throws(RowProblem) -> (device: ExternalID, owner: String)
        {
            guard let id = ExternalID(written: record.text(device)) else {
                throw record.problem(
                    ExternalID.problem(with: record.text(device)), column: "device")
            }
            return (id, record.text(owner).lowercased())
        }

        func isRemark(_ record: TableRecord) -> Bool { false }
    }

    package private(set) var owners: [ExternalID: String] = [:]

    /// - Throws: ``IntakeError``, ``RowProblem``.
    package init(_ file: TableFile) throws {
        var rows: RowFile<Layout> = try .init(file, batchSize: 10_000, Layout.init)
        while let batch = try rows.nextBatch() {
            for item in batch {
                let row: Layout.Row = try item.get()
                owners[row.device] = row.owner
            }
        }
    }
}
