import Client
import Intake
import Ledger
import Localization
import Primitives

/// A file of readings, summarised for the terminal.
struct ReadSummary {
    let reads: ReadFile
    let warning: String?

    init(_ reads: ReadFile, warning: String? = nil) {
        self.reads = reads
        self.warning = warning
    }

    /// The units, zones and kind in which the values were read.
    var choices: CanonicalJSON {
        [
            "units": .array(reads.units.map(CanonicalJSON.string)),
            "timeZones": .array(reads.zones.map(CanonicalJSON.string)),
            "values": .string(reads.commonKind.rawValue),
        ]
    }

    /// Those that can be read and have a value.
    var rows: Int { reads.series.rows }

    private var energy: UInt64 {
        zip(reads.series.keys, reads.series.values).reduce(0) {
            $0 &+ $1.1.energy(reads.kind(of: $1.0)).rawValue
        }
    }

    var sentence: String {
        let names = reads.energyColumns.prefix(3).map { "“\($0)”" }
        let columns = (names.count == 1 ? "column " : "columns ") + names.joined(separator: ", ")
        var parts = [
            rows.counted("row") + " of " + reads.series.count.counted("device")
        ]
        if let period { parts.append(period) }
        let amount = "\(energy.thousandth) kWh"
        switch reads.commonKind {
        case .energy:
            parts.append(amount + (reads.isDerived ? " derived from payments" : " in \(columns)"))
            if let length = reads.windowLength { parts.append("each row \(length)") }
            if reads.isStampedAtEnd { parts.append("dated by its end") }
        case .counter:
            // A device's only value has nothing to rise from.
            let rise = rows > reads.series.count ? " that rises by \(amount)" : ""
            parts.append("a counter in \(columns)\(rise)")
        case .counterOfDay, .counterOfMonth, .counterOfYear:
            let period =
                reads.kind == .counterOfDay
                ? "day" : reads.kind == .counterOfMonth ? "month" : "year"
            parts.append("\(amount) in \(columns), a counter that starts again each \(period)")
        }
        if !reads.isDerived, rows > 0 {
            let kind: String = reads.commonKind == .energy ? "energy" : "counted"
            parts.append("\(kind) in " + reads.units.joined(separator: " and "))
            parts.append(
                reads.zones.isEmpty
                    ? "times with their own offsets"
                    : "times in " + reads.zones.joined(separator: " and "))
        }
        if let sheet = reads.table.sheet { parts.append("from the sheet “\(sheet)”") }
        if reads.failedRows > 0 {
            parts.append(reads.failedRows.counted("failed or reversed payment") + " left out")
        }
        if reads.overlapDays > 0 {
            let days = Int(reads.overlapDays).counted("paid day")
            parts.append("\(days) not counted because the next payment came early")
        }
        if reads.assumedRows > 0 {
            let rows = reads.assumedRows.counted("row")
            parts.append("\(PaymentFile.usualDays) days assumed for \(rows) without paidDays")
        }
        if reads.blankRows > 0 {
            parts.append(reads.blankRows.counted("row") + " " + reads.blankWords)
        }
        if reads.problemRows > 0 {
            let reason = reads.firstProblem.map { " (\($0))" } ?? ""
            parts.append(reads.problemRows.counted("row") + " that cannot be read" + reason)
        }
        return parts.joined(separator: ", ")
    }

    /// What each column of numbers was taken for; nil if the only one is called generation.
    var columnUses: String? {
        let meanings = reads.columnUses.map(\.meaning)
        guard !meanings.isEmpty, meanings != [.generation] else { return nil }
        return "Columns: " + reads.columnUses.map(\.phrase.description).joined(separator: "; ")
    }

    /// Devices whose energy is unlikely, some of them.
    func doubts(_ recorded: inout RecordedReads) async throws -> [String] {
        var doubts: [String] = []
        let first = Array(reads.series.byName.prefix(50))
        try await recorded.resolve(first.map(\.id))
        for (id, series) in first {
            // An unknown device is told of row by row.
            guard let device = try await recorded.device(id) else { continue }
            let preview = DevicePreview(
                id, series, in: reads, device: device)
            if preview.doubt != nil, doubts.count < 4 { doubts.append(preview.sentence) }
        }
        return doubts
    }

    private var period: String? {
        let times = reads.series.all.compactMap { reads.covered($0.id, $0.survey) }
        guard let first = times.map(\.lowerBound).min(), let last = times.map(\.upperBound).max()
        else { return nil }
        return "\(first.description.prefix(10)) to \(last.description.prefix(10))"
    }

    func json(devices: [CanonicalJSON]) -> CanonicalJSON {
        [
            "rows": .integer(Int64(rows)), "blankRows": .integer(Int64(reads.blankRows)),
            "skippedRows": .integer(Int64(reads.skippedRows)),
            "problemRows": .integer(Int64(reads.problemRows)), "wattHours": .unsigned(energy),
            "values": .string(reads.kind.rawValue),
            "columns": .array(reads.energyColumns.map { .string($0) }),
            "sheet": reads.table.sheet.map { .string($0) } ?? .null,
            "devices": .array(devices), "readAs": choices,
            "warning": warning.map(CanonicalJSON.string) ?? .null,
        ]
    }
}

extension ReadFile {
    /// Why some rows have no energy.
    var blankWords: String { isDerived ? "not over yet (send again later)" : "without a value" }
}

extension DevicePreview {
    var sentence: String {
        var text = "\(id)  \(device.map { "\($0.id)" } ?? "unknown")  \(series.rows.counted("row"))"
        text += "  \(wattHours.thousandth) kWh"
        if let tenths = fullPowerTenths {
            text += "  best day \(bestDayWattHours.thousandth) kWh, "
            text += "\(tenths / 10).\(tenths % 10) h at full power"
        }
        return text + (doubt.map { "  ! \($0.terminalText)" } ?? "")
    }

    var json: CanonicalJSON {
        [
            "externalId": .string(id.text), "device": device.map { .string("\($0.id)") } ?? .null,
            "rows": .integer(Int64(series.rows)), "wattHours": .unsigned(wattHours),
            "bestDayWattHours": .unsigned(bestDayWattHours),
            "first": series.period.map { .string("\($0.lowerBound)") } ?? .null,
            "last": series.period.map { .string("\($0.upperBound)") } ?? .null,
            "doubt": doubt.map { .string($0.terminalText) } ?? .null,
        ]
    }
}
