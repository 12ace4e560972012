import Client
import Intake
import Primitives

/// A vendor's exported report of one site, summed by local day.
enum DailyReport {
    private static let batchSize: Int = 1_000

    static func text(_ wattHours: UInt64?) -> String { wattHours.map { "\($0) Wh" } ?? "no value" }

    /// A report of one site need not name it.
    private static func open(_ table: TableFile, _ options: ReadOptions) throws -> ReadFile {
        do {
            return try ReadFile(table, options)
        } catch IntakeError.noDevice {
            var named: ReadOptions = options
            named.deviceExternalID = ExternalID("site")
            return try ReadFile(table, named)
        }
    }

    /// Wh by day. `options` name the site's zone.
    static func read(_ table: TableFile, _ options: ReadOptions, days: ClosedRange<LocalDay>) throws
        -> [LocalDay: UInt64]
    {
        let file: ReadFile = try open(table, options)
        guard file.series.byName.count < 2 else {
            throw ClientFailure.failed(
                "the report has several devices: choose one with --only or --column")
        }
        var rows: ReadRows = try ReadRows(file, batchSize: batchSize)
        var totals: [LocalDay: UInt128] = [:]
        while let batch: [ReadRows.Item] = try rows.nextBatch() {
            for item: ReadRows.Item in batch {
                let row: ReadRecord = try item.get()
                guard let start: Timestamp = row.start else {
                    throw ClientFailure.failed(
                        "the report has a lifetime counter: export energy by day")
                }
                let day: LocalDay = LocalDay(start, in: options.timeZone)
                guard days.contains(day) else { continue }
                guard row.end <= day.end(in: options.timeZone) || row.nanoWattHours.rawValue == 0
                else {
                    throw ClientFailure.failed(
                        "line \(row.line) spans several days in \(options.timeZone.name): "
                            + "export energy by day, or check --time-zone")
                }
                totals[day, default: 0] += row.nanoWattHours.rawValue
            }
        }
        let unit: UInt128 = NanoWattHours.perWattHour
        let energy: [LocalDay: UInt64] = totals.mapValues {
            UInt64(clamping: ($0 + unit / 2) / unit)
        }
        // Two empty months would agree without showing anything.
        guard energy.values.contains(where: { $0 > 0 }) else {
            throw ClientFailure.failed(
                "the report has no energy from \(days.lowerBound) to \(days.upperBound)")
        }
        return energy
    }
}
