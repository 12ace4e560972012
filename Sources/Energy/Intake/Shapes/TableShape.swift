import Localization

/// Rewrites the records of a table while it is read, so that each has one period and its values.
///
/// Rewritten records keep their line, so messages point into the user's own file.
protocol TableShape: Sendable {
    /// The assumptions that the user should check.
    var notes: [Phrase] { get }
    /// Whether a meter has zeros for the periods that another meter measured.
    var padsWithZeros: Bool { get }

    mutating func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord]

    /// Returns the records that are still held back when the table ends.
    mutating func finish() -> [TableRecord]
}

extension TableShape {
    var notes: [Phrase] { [] }
    var padsWithZeros: Bool { false }

    mutating func finish() -> [TableRecord] { [] }

    mutating func rewrite(
        all results: [Result<TableRecord, RowProblem>]
    ) -> [Result<TableRecord, RowProblem>] {
        var rewritten: [Result<TableRecord, RowProblem>] = []
        for result in results {
            do throws(RowProblem) {
                rewritten += try rewrite(result.get()).map { .success($0) }
            } catch {
                rewritten.append(.failure(error))
            }
        }
        return rewritten
    }
}

extension TableFile {
    /// Whether a row of the file has become a record for each of its columns of months or days.
    var hasPeriodColumns: Bool { shapes.contains { $0 is PeriodColumns } }

    /// The table with the shape that its first rows show.
    func reshaped(_ options: ReadOptions) throws(IntakeError) -> TableFile {
        guard shapes.isEmpty else { return self }
        let head: [TableRecord] = Array(try head().prefix(TableHead.limit))
        var table: TableFile = self
        table.apply(try NEM12Records(head, of: self, zone: options.timeZone), EIEP13Records(head))
        guard table.shapes.isEmpty else { return table }
        table.apply(try PeriodColumns(head, of: self, year: options.year))
        return table
    }
}
