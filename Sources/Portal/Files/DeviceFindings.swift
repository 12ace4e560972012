import Catalogue
import Intake
import Primitives
import Wire

/// The contents of a table of devices, for its preview.
struct DeviceFindings: Codable, Sendable {
    /// A row that is refused or doubted.
    struct Problem: Codable, Sendable {
        let line: Int
        let name: String
        let text: String
    }

    /// A row as it was understood.
    struct Sample: Codable, Sendable {
        let name: String
        let kind: String
        let offTaker: String
        let country: String
        let watts: UInt64
        let commissioned: UInt64
        let meter: String?
    }

    /// Rows after these are checked only when they are registered.
    static let rowLimit = 5_000
    private static let shownProblems = 20
    private static let shownRows = 5

    let rowCount: Int
    let problemCount: Int
    let problems: [Problem]
    let samples: [Sample]
    let unusedColumns: [String]
    let assumedColumns: [String]

    init(_ path: String) throws(IntakeError) {
        var file = try RowFile.devices(
            try TableFile(path: path), batchSize: DeviceFindings.rowLimit)
        let items = try file.nextBatch() ?? []
        let all = items.compactMap { DeviceFindings.problem(of: $0) }
        (rowCount, problemCount) = (items.count, all.count)
        problems = Array(all.prefix(DeviceFindings.shownProblems))
        samples = items.compactMap { try? $0.get() }.prefix(DeviceFindings.shownRows).map { row in
            let details = row.details
            return Sample(
                name: row.writtenName, kind: details.kind.label, offTaker: details.offTaker.label,
                country: Country.named(details.country)?.name ?? details.country,
                watts: details.capacityWatts, commissioned: details.commissioned,
                meter: row.meterSerial)
        }
        (unusedColumns, assumedColumns) = (file.unusedColumns, file.assumedColumns)
    }

    private static func problem(of item: Result<DeviceRow, RowProblem>) -> Problem? {
        switch item {
        case .failure(let problem):
            let text = [problem.column, problem.message].compactMap(\.self).joined(separator: ": ")
            return Problem(line: problem.line, name: "", text: text)
        case .success(let row):
            guard !row.doubts.isEmpty else { return nil }
            return Problem(
                line: row.line, name: row.externalID.text, text: row.doubts.joined(separator: "; "))
        }
    }
}
