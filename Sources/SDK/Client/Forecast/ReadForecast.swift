package import Intake
import Ledger
package import Primitives
import Wire

/// The expected result of importing a file, found by a dry run of the importer itself.
package struct ReadForecast {
    /// The fate of one row.
    package enum Outcome: Int, CaseIterable, Codable, Sendable {
        case accepted, corrected, heldForReview, heldForAttestors, known, duplicate, refused
        /// A total, a remark, or a row without a value.
        case empty
        /// Beyond the limits of a forecast; the import checks it.
        case unchecked

        /// Whether the row adds a reading to the ledger.
        package var isNew: Bool {
            [.accepted, .corrected, .heldForReview, .heldForAttestors].contains(self)
        }
    }

    /// The checked rows of one registered device, in time order.
    package struct Series {
        package let device: ResolvedDevice
        package var rows: [(record: Intake.ReadRecord, outcome: Outcome)]
    }

    /// These limits keep a review quick, and its load on the node small.
    static let rowLimit = 200_000
    private static let timeLimit = Duration.seconds(20)

    package let file: ReadFile
    package private(set) var recorded: RecordedReads
    /// Every row of the file is counted exactly once.
    package private(set) var counts: [Outcome: Int] = [:]
    package private(set) var series: [ExternalID: Series] = [:]
    package private(set) var corrections: [(id: ExternalID, change: ReadCorrection)] = []

    /// The energy of other readings that the corrections would withdraw with theirs.
    private(set) var lostWattHours: UInt64 = 0

    /// The position of each accepted row in the import. An allowance goes to the first ones.
    private(set) var order: [Intake.ReadRecord.Place: Int] = [:]

    /// - Parameters:
    ///   - carries: the path of the carry file that the import would use for an account.
    ///   - refuse: receives each row that the import would refuse.
    package init(
        _ file: ReadFile, _ recorded: RecordedReads, replaces: Bool,
        carries: @escaping @Sendable (AccountID) -> String, refuse: (RefusedRow) -> Void
    ) async throws {
        (self.file, self.recorded) = (file, recorded)
        var importer = try await ReadImport(
            Signer(client: recorded.client, account: recorded.owner, keys: [], path: ""),
            recorded: recorded,
            plan: ReadImport.Plan(isDryRun: true, replaces: replaces), carries: nil)
        importer.sentPath = carries
        var rows = try ReadRows(file, batchSize: Self.rowLimit, keepsStaleValues: true)
        let items = try rows.nextBatch() ?? []
        var isComplete = items.count < Self.rowLimit
        for case .failure(let problem) in items {
            counts[.refused, default: 0] += 1
            refuse(RefusedRow(problem))
        }
        let (distinct, repeated) = ReadImport.apart(items.compactMap { try? $0.get() })
        let copies = Dictionary(grouping: repeated, by: ReadImport.Content.init)
        let deadline = ContinuousClock.now + Self.timeLimit
        for batch in Self.batches(distinct) {
            guard ContinuousClock.now < deadline else {
                isComplete = false
                break
            }
            try await importer.submit(batch.map { .success($0) })
            try await importer.submitRest()
            self.recorded = importer.recorded
            for read in importer.report.permitted { order[read.record.place] = order.count }
            let results: (events: [ReadEvent], totals: ReadTotals) = importer.report.take()
            lostWattHours += results.totals.lostWattHours
            try await take(results.events, of: batch, copies, refuse)
        }
        if isComplete { try await previewUnpaid(&importer) }
        let rest = max(0, file.rowCount - counts.values.reduce(0, +))
        counts[.empty] = file.blankRows + file.skippedRows
        counts[isComplete ? .empty : .unchecked, default: 0] += rest
        counts = counts.filter { $0.value > 0 }
    }

    private mutating func previewUnpaid(_ importer: inout ReadImport) async throws {
        try await importer.correctUnpaid()
        let results: (events: [ReadEvent], totals: ReadTotals) = importer.report.take()
        lostWattHours += results.totals.lostWattHours
        for case .replaceable(let change, _) in results.events {
            if let id = ExternalID(change.device) { corrections.append((id, change)) }
        }
        guard results.totals.refused == 0 else { return }
        recorded.paymentImport?.forget(corrected: Set(corrections.map(\.id)))
    }

    /// A dry run does not see earlier batches, so each device stays in one if it fits.
    private static func batches(_ records: [Intake.ReadRecord]) -> [[Intake.ReadRecord]] {
        let limit = LedgerLimits.readsPerTransaction
        var batches: [[Intake.ReadRecord]] = []
        for rows in ReadImport.byDevice(records).map({ $0.sorted { $0.end < $1.end } }) {
            for offset in stride(from: 0, to: rows.count, by: limit) {
                var part = Array(rows[offset...].prefix(limit))
                if offset > 0 { part[0].follow(rows[offset - 1]) }
                if batches.last.map({ $0.count + part.count > limit }) ?? true {
                    batches.append([])
                }
                batches[batches.count - 1] += part
            }
        }
        return batches
    }

    private mutating func take(
        _ events: [ReadEvent], of batch: [Intake.ReadRecord],
        _ copies: [ReadImport.Content: [Intake.ReadRecord]], _ refuse: (RefusedRow) -> Void
    ) async throws {
        var outcomes: [Intake.ReadRecord.Place: Outcome] = [:]
        var refusals: [Intake.ReadRecord.Place: RefusedRow] = [:]
        // The importer turns some counters into the energy of their steps.
        var submitted: [Intake.ReadRecord.Place: Intake.ReadRecord] = [:]
        for event in events {
            switch event {
            case .reading(let read, let status, _) where outcomes[read.record.place] == nil:
                outcomes[read.record.place] = status == .acceptable ? .accepted : .heldForAttestors
                submitted[read.record.place] = read.record
            case .known(let record, _): outcomes[record.place] = .known
            case .refused(let row, let record?):
                outcomes[record.place] = row.code == .aboveExpected ? .heldForReview : .refused
                refusals[record.place] = row
                submitted[record.place] = record
            case .replaceable(let change, let records):
                for record in records { outcomes[record.place] = .corrected }
                if let id = records.first?.externalID { corrections.append((id, change)) }
            default: break
            }
        }
        // A daily counter's first value may be no reading at all.
        for record in batch where record.dayValue == nil || outcomes[record.place] != nil {
            // A counter at which a correction starts has no event of its own.
            let outcome = outcomes[record.place] ?? .corrected
            let same = copies[ReadImport.Content(record)] ?? []
            counts[outcome, default: 0] += 1
            counts[outcome == .refused ? .refused : .duplicate, default: 0] += same.count
            if outcome == .refused, var row = refusals[record.place] {
                for copy in [record] + same {
                    row.line = copy.line
                    refuse(row)
                }
            }
            guard let device = try await recorded.device(record.externalID) else { continue }
            series[record.externalID, default: Series(device: device, rows: [])].rows.append(
                (submitted[record.place] ?? record, outcome))
        }
    }
}
