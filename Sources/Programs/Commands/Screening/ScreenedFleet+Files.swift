import Client
import FraudScreen
import Intake
import Ledger
import LedgerSchema
import Primitives
import Wire
import Workflows

/// Reads the files of a fleet that need not be imported yet.
extension ScreenedFleet {
    private static let batchSize: Int = 10_000
    /// The years 2000 to 2099. A mistyped year would otherwise cost a series of centuries.
    private static let plausibleTimes: Range<UInt64> = 946_684_800..<4_102_444_800

    /// Rows that cannot be used are counted, and the others are screened all the same.
    private struct SkippedRows {
        let path: String
        private var count: Int = 0
        private var first: String = ""

        init(of path: String) { self.path = path }

        mutating func add(_ reason: @autoclosure () -> String) {
            if count == 0 { first = reason() }
            count += 1
        }

        func report() {
            if count > 0 {
                Output.note("\(path): \(count.counted("row")) left out. The first: \(first)")
            }
        }
    }

    mutating func load(
        devices path: String, owners: String?, readings: [String], _ given: ReadFileOptions
    ) throws {
        let owners: [ExternalID: String] =
            try owners.map { try TableFile.reading($0, OwnersFile.init).owners } ?? [:]
        let indices: [ExternalID: Int] = try TableFile.reading(path) {
            try addDevices(of: $0, owners)
        }
        guard !indices.isEmpty else {
            throw ClientFailure.refused("\(path) has no device that can be read")
        }
        var options: ReadOptions = try given.options()
        options.devices = Set(indices.keys)
        var used: Int = 0
        for path in readings {
            do {
                let file: ReadFile = try ReadFile(
                    TableFile(path: path, sheet: given.sheet), options)
                used += try addReadings(of: file, indices)
            } catch let error where error.isQuestion {
                throw ClientFailure.refused("\(path): \(error.terminalText)")
            } catch {
                throw ClientFailure.failed(error.terminalText)
            }
        }
        guard used > 0 else {
            throw ClientFailure.refused("no reading belongs to a device of \(path)")
        }
    }

    /// A device that `owners` does not name belongs to the organisation in its own row, if any.
    private mutating func addDevices(of table: TableFile, _ owners: [ExternalID: String]) throws
        -> [ExternalID: Int]
    {
        var rows: RowFile<DeviceLayout> = try RowFile.devices(table, batchSize: Self.batchSize)
        var skipped: SkippedRows = SkippedRows(of: table.name)
        defer { skipped.report() }
        var indices: [ExternalID: Int] = [:]
        var numbers: [String: Int] = [:]
        while let batch = try rows.nextBatch() {
            for item in batch {
                switch item {
                case .failure(let problem): skipped.add("\(problem)")
                case .success(let row) where indices[row.externalID] != nil:
                    skipped.add("line \(row.line): \(row.writtenName) appears twice")
                case .success(let row):
                    let owner: String = owners[row.externalID] ?? row.organisation
                    if numbers[owner] == nil { numbers[owner] = numbers.count }
                    indices[row.externalID] = names.count
                    add(row.writtenName, row.details, owner: numbers[owner, default: 0])
                }
            }
        }
        return indices
    }

    /// - Returns: the number of readings that were used.
    private mutating func addReadings(of file: ReadFile, _ indices: [ExternalID: Int])
        throws(IntakeError) -> Int
    {
        var rows: ReadRows = try ReadRows(file, batchSize: Self.batchSize)
        var skipped: SkippedRows = SkippedRows(of: file.table.name)
        defer { skipped.report() }
        var bar: ProgressBar = ProgressBar("Reading", isShown: true)
        defer { bar.finish() }
        var previous: [(end: UInt64, wattHours: UInt64)?] = Array(
            repeating: nil, count: names.count)
        var used: Int = 0
        while let batch = try rows.nextBatch() {
            for item in batch {
                guard case .success(let read) = item else {
                    if case .failure(let problem) = item { skipped.add("\(problem)") }
                    continue
                }
                guard let index = indices[read.externalID] else {
                    skipped.add("line \(read.line): \(read.externalID) is not among the devices")
                    continue
                }
                guard Self.plausibleTimes.contains(read.end.rawValue) else {
                    skipped.add("line \(read.line): \(read.end) is not between 2000 and 2099")
                    continue
                }
                add(read, to: index, after: previous[index])
                previous[index] = (read.end.rawValue, read.nanoWattHours.wattHours.rawValue)
                used += 1
            }
            bar.show(rows.position, of: file.table.byteCount)
        }
        return used
    }

    /// A counter, and a reading without a start, count from the one before. A reset is a gap.
    private mutating func add(
        _ read: Intake.ReadRecord, to index: Int, after previous: (end: UInt64, wattHours: UInt64)?
    ) {
        let value: UInt64 = read.nanoWattHours.wattHours.rawValue
        let counted: UInt64 = read.kind == .aggregate ? previous?.wattHours ?? 0 : 0
        guard let start = read.start?.rawValue ?? previous?.end, start < read.end.rawValue,
            value >= counted
        else { return }
        add(wattHours: value - counted, in: start..<read.end.rawValue, to: index)
    }
}
