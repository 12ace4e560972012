/// What the columns of a file mean: made from the header, then turns records into rows.
package protocol RowLayout: Sendable {
    associatedtype Row: Sendable

    /// - Throws: ``RowProblem`` for a record that is not taken.
    func row(from record: TableRecord) throws(RowProblem) -> Row
    /// Whether a record is none of the table's rows, such as a total below them.
    func isRemark(_ record: TableRecord) -> Bool
}

/// A table whose rows are read by a layout, in batches with memory bounded by a batch and a chunk.
///
/// Batches are pulled, so that a caller who submits each of them and waits sets the pace.
package struct RowFile<Layout: RowLayout> {
    package typealias Item = Result<Layout.Row, RowProblem>

    private var records: TableRecords
    private let batchSize: Int
    private var layout: Layout?
    private let makeLayout: @Sendable (TableRecord) throws(IntakeError) -> Layout
    private var waiting: ArraySlice<Item> = []
    /// Rows above the header, such as a title, that were taken for none; each with the number of
    /// columns that it lacks.
    private var titles: [(error: IntakeError, missing: Int)] = []
    private var closest: IntakeError { titles.min { $0.missing < $1.missing }?.error ?? .empty }
    /// The header's line and columns, once it was read.
    package private(set) var header: (line: Int, columns: Int)?
    private static var mostTitles: Int { 8 }

    /// - Parameters:
    ///   - batchSize: most rows and problems in a batch, at least 1.
    ///   - makeLayout: reads the header, the first row that is not blank.
    package init(
        _ file: TableFile, batchSize: Int,
        _ makeLayout: @escaping @Sendable (TableRecord) throws(IntakeError) -> Layout
    ) throws(IntakeError) {
        precondition(batchSize >= 1, "a batch holds at least one row")
        records = try file.records()
        self.batchSize = batchSize
        self.makeLayout = makeLayout
    }

    /// Bytes of the file that were read so far.
    package var position: UInt64 { records.position }

    /// The next rows and problems, in the file's order; nil after the last.
    ///
    /// - Throws: ``IntakeError``; ``IntakeError/empty`` when there was no header at all.
    package mutating func nextBatch() throws(IntakeError) -> [Item]? {
        while waiting.count < batchSize, let found = try records.next() {
            for result in found { try take(result) }
        }
        guard layout != nil else { throw closest }
        defer { waiting = waiting.dropFirst(batchSize) }
        return waiting.isEmpty ? nil : Array(waiting.prefix(batchSize))
    }

    private mutating func take(_ result: Result<TableRecord, RowProblem>) throws(IntakeError) {
        if case .success(let record) = result, record.isEmpty { return }
        guard let layout else {
            return try takeHeader(result.mapError(IntakeError.brokenHeader).get())
        }
        do throws(RowProblem) {
            let record: TableRecord = try result.get()
            if !layout.isRemark(record) { waiting.append(.success(try layout.row(from: record))) }
        } catch {
            waiting.append(.failure(error))
        }
    }

    private mutating func takeHeader(_ record: TableRecord) throws(IntakeError) {
        do {
            layout = try makeLayout(record)
            header = (record.line, record.fields.count)
        } catch {
            guard case .missingColumns(let missing, _) = error else { throw error }
            titles.append((error, missing.count))
            if titles.count > Self.mostTitles { throw closest }
        }
    }
}

extension RowFile where Layout == DeviceLayout {
    /// Names of columns that are not read, once the header was.
    package var unusedColumns: [String] { layout?.unused ?? [] }
    /// What the file does not tell of its devices, so that the likeliest is taken.
    package var unstatedColumns: [String] { layout?.unstated ?? [] }

    /// A file of devices in the platform's bulk-upload columns, or in words that people have for
    /// them.
    package static func devices(
        _ file: TableFile, batchSize: Int, readsClients: Bool = false
    ) throws(IntakeError) -> RowFile {
        let order = try DeviceLayout.dateOrder(in: file)
        return try RowFile(file, batchSize: batchSize) { header throws(IntakeError) in
            try DeviceLayout(header: header, dates: order, readsClients: readsClients)
        }
    }
}
