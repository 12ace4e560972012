package import Client
import Foundation
package import Intake
import Ledger
package import Localization
package import Primitives

/// The contents of a file of readings and the expected result of its import. Energy is in Wh.
package struct ReadingsFindings: Codable, Sendable {
    /// One device of the file.
    package struct Device: Codable, Sendable {
        package let name: String
        /// Nil if no device has this name.
        package let owner: AccountID?
        package let rows: Int
        package let wattHours: UInt64
        package let period: ClosedRange<Timestamp>?
        package var doubt: ImportProblem?
        /// The ledger's hash of the name, in hexadecimal.
        package var nameHash: String?
    }

    /// The part of the file that belongs to one account.
    package struct Owner: Codable, Sendable {
        package let id: AccountID
        package let name: String
        package var devices = 0
        package var rows = 0
        package var issuance = ExpectedIssuance()
    }

    /// The changes to recorded readings.
    package struct Corrections: Codable, Sendable {
        package var count = 0
        package var before: UInt64 = 0
        /// Nil if one of the changes does not state it.
        package var after: UInt64? = 0
        /// The largest changes.
        package var shown: [ReadCorrection] = []
    }

    private static let shownDevices = 20
    private static let shownCorrections = 50
    private static let ceilings: Set<RefusalCode?> = [
        .aboveWindowLimit, .aboveDayLimit, .aboveMonthLimit,
    ]

    package var outline: ColumnOutline
    package var isDerived = false
    var isCounter = false
    /// Whether the counts are of readings, because a row has several.
    package var isWide = false
    /// Remarks on how the times and the file as a whole were read.
    package var timeNotes: [Phrase] = []
    package var notes: [Phrase] = []
    package var unitNote: Phrase?
    /// The devices' time zone, if the file is read in UTC only because it states none.
    package var proposedZone: LocalZone.Proposal?
    package var evidence = GenerationEvidence()
    package var counts: [ReadForecast.Outcome: Int] = [:]
    package var refusals = RefusalSummary()
    package var result: ImportResult = .init()
    package var corrections = Corrections()
    package var period: ClosedRange<Timestamp>?
    package var owners: [Owner] = []
    package var deviceCount = 0
    package var doubtCount = 0
    /// The first ones, starting with those in doubt.
    package var devices: [Device] = []

    /// The figures that a user confirms. Empty if they are of only a part of the file.
    package var figures: String {
        guard counts[.unchecked] == nil else { return "" }
        let rows: [UInt64] = ReadForecast.Outcome.allCases.map { UInt64(counts[$0, default: 0]) }
        let energy: [UInt64] = [
            result.issuedWattHours, result.declaredWattHours, result.waitingWattHours,
            result.heldWattHours, result.lostWattHours, corrections.before,
        ]
        return (rows + energy).map(\.description).joined(separator: " ")
    }

    package var total: Int { counts.values.reduce(0, +) }
    package var issuance: ExpectedIssuance { owners.map(\.issuance).reduce(ExpectedIssuance(), +) }
    package var matchedDevices: Int { owners.reduce(0) { $0 + $1.devices } }
}

extension ReadingsFindings {
    /// - Parameter export: receives the complete form of a list that the review abridges.
    init(_ upload: UploadedFile, export: ReviewExport?, _ client: NodeClient) async throws {
        let (file, recorded, warning) = try await upload.readings(client)
        self.init(outline: try ColumnOutline(file))
        var reasons: [Int: String] = [:]
        var excessive: [String?: Int] = [:]
        let forecast = try await ReadForecast(
            file, recorded, replaces: upload.replaces, carries: upload.carryPath
        ) { row in
            refusals.add(row)
            if Self.ceilings.contains(row.code) { excessive[row.device, default: 0] += 1 }
            if export?.list == .refused {
                reasons[row.line] = row.reasonCell(in: upload.choices.language)
            }
        }
        describe(file)
        result = ImportResult(forecast)
        notes += result.notes
        if let warning { result.notes.append(warning.phrase) }
        if let warning { notes.append(warning.phrase) }
        counts = forecast.counts
        evidence = GenerationEvidence(forecast, outline)
        let changes = forecast.corrections.map(\.change)
        summarise(changes)
        let all = try await findDevices(forecast, excessive: excessive)
        try await findOwners(
            of: all, forecast, usesAllowance: upload.choices.usesAllowance == true, client)
        result.expect(issuance)
        proposedZone = try await LocalZone.proposal(
            for: forecast, chosen: upload.choices.timeZone, client)
        switch export?.list {
        case .refused: try export?.write(file.text(of: reasons, for: upload.choices.language))
        case .devices: try export?.write(all)
        case .changes: try export?.write(changes)
        case nil: break
        }
    }

    private mutating func summarise(_ changes: [ReadCorrection]) {
        corrections.count = changes.count
        for change in changes {
            corrections.before += change.before
            corrections.after = change.after.flatMap { new in corrections.after.map { $0 + new } }
        }
        let size = { (change: ReadCorrection) in
            abs(Int128(change.after ?? 0) - Int128(change.before))
        }
        corrections.shown = Array(
            changes.sorted { size($0) > size($1) }.prefix(Self.shownCorrections))
    }

    /// - Parameter excessive: the number of rows that are refused as too high, by device.
    private mutating func findDevices(_ forecast: ReadForecast, excessive: [String?: Int])
        async throws -> [Device]
    {
        var all: [Device] = []
        var recorded = forecast.recorded
        try await recorded.clients?.prepare(for: forecast.file.series.keys)
        for (id, survey) in forecast.file.series.byName {
            let checked = forecast.series[id]
            let preview = DevicePreview(id, survey, in: forecast.file, device: checked?.device)
            var owner = checked?.device.owner
            if owner == nil, counts[.unchecked] != nil { owner = try await recorded.owner(of: id) }
            let gap = checked?.gaps.map { hours, first in
                ImportProblem(
                    Phrase(
                        "{count} hour has no reading, starting on {day}.",
                        plural: "{count} hours have no readings, starting on {day}.", count: hours,
                        ["day": CivilDay(first)]))
            }
            // A few refused rows explain a high day. Many suggest another unit.
            let isExplained =
                preview.isTooHigh && (1...max(1, survey.rows / 2)).contains(excessive[id.text] ?? 0)
            let doubt = isExplained ? nil : preview.doubt
            all.append(
                Device(
                    name: id.text, owner: owner, rows: survey.rows, wattHours: preview.wattHours,
                    period: forecast.file.covered(id, survey),
                    doubt: checked == nil ? nil : doubt ?? (isDerived ? nil : gap),
                    nameHash: checked?.device.nameHash.hex))
        }
        let doubted = all.filter { $0.doubt != nil }
        deviceCount = all.count
        doubtCount = doubted.count
        devices = Array((doubted + all.filter { $0.doubt == nil }).prefix(Self.shownDevices))
        let periods = all.compactMap(\.period)
        if let first = periods.map(\.lowerBound).min(), let last = periods.map(\.upperBound).max() {
            period = first...last
        }
        return all
    }

    private mutating func findOwners(
        of devices: [Device], _ forecast: ReadForecast, usesAllowance: Bool, _ client: NodeClient
    ) async throws {
        let issuance = try await forecast.issuance(usesAllowance: usesAllowance)
        let names = try await client.names(of: devices.compactMap(\.owner))
        for case (let id?, let owned) in Dictionary(grouping: devices, by: \.owner) {
            owners.append(
                Owner(
                    id: id, name: names[id], devices: owned.count,
                    rows: owned.reduce(0) { $0 + $1.rows },
                    issuance: issuance[id] ?? ExpectedIssuance()))
        }
        owners.sort { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    private mutating func describe(_ file: ReadFile) {
        isDerived = file.isDerived
        isCounter = file.commonKind != .energy
        isWide = file.hasSeveralReadingsPerRow
        if let length = file.windowLength, !isCounter {
            timeNotes.append(Phrase("Each row covers {length}.", ["length": length]))
        }
        if let order = file.dateOrder {
            timeNotes.append(
                order == .dayFirst
                    ? Phrase("The day comes first.") : Phrase("The month comes first."))
        }
        let zone = file.settledOptions.first { $0.choice == .timeZone }?.value ?? "UTC"
        timeNotes.append(Phrase("Times without a zone are read as {zone}.", ["zone": zone.cell]))
        if let sheet = file.table.sheet {
            notes.append(Phrase("The rows come from the sheet “{name}”.", ["name": sheet.cell]))
        }
        if !isDerived {
            unitNote = Phrase("The unit is {unit}.", ["unit": file.units.joined(separator: ", ")])
        }
        if isCounter {
            notes.append(Phrase("The values are a counter, so only their increase counts."))
        }
    }
}
