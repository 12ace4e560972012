import Intake
import Ledger
import Primitives

/// Collects and counts the results of an import, a batch at a time.
struct ReadReport {
    private let isQuiet: Bool
    private var totals = ReadTotals()
    /// Whether rows of the batch were recorded for attestors before.
    var hasKnownEvidence: Bool = false
    /// The events that are not about a single row.
    private var events: [ReadEvent] = []
    private var rows: [(line: Int, event: ReadEvent)] = []
    /// The known rows of the last batch, by the entry that has them.
    private(set) var knownOfBatch: [LogIndex: (rows: Int, wattHours: UInt64)] = [:]
    /// The refused rows of the batch; 0 for a refusal that is not the ledger's.
    private(set) var refusalNumbers: [Intake.ReadRecord.Place: Int] = [:]
    /// Entries of this import that are pending a review.
    private var heldEntries: Set<LogIndex> = []
    /// Entries of this import that are pending attestation.
    private var unattestedEntries: Set<LogIndex> = []

    /// The rows of a dry run, in the order in which they would be sent.
    private(set) var permitted: [WholeRead] = []

    /// - Parameter isQuiet: whether to omit rows that were accepted or recorded before.
    init(isQuiet: Bool) { self.isQuiet = isQuiet }

    mutating func notify(_ event: ReadEvent) { events.append(event) }

    /// Entries with rows of the batch that are pending a review, whichever import recorded them.
    private(set) var entriesUnderReview: [LogIndex] = []

    mutating func accept(_ reads: [WholeRead], _ receipt: FinalReceipt, isDeferred: Bool) {
        count(reads, receipt, isHeld: isDeferred)
        let placed = receipt.events.first(V1.EnergyPlaced.self)
        for issue in placed?.issues ?? [] { notify(.issued(issue, entry: receipt.index)) }
        if isDeferred { notify(.deferred(count: reads.count, entry: receipt.index)) }
        let waiting = Set(placed?.waitingRows?.flatMap(\.rows) ?? [])
        totals.waitingForApproval += waiting.count
        totals.waitingWattHours &+= placed?.waitingWattHours ?? 0
        guard !isQuiet else { return }
        for (row, read) in reads.enumerated() {
            let status: ReadEvent.Status = waiting.contains(row) ? .waitingForApproval : .accepted
            rows.append((read.record.line, .reading(read, status, entry: receipt.index)))
        }
    }

    /// The check that recorded rows must pass before certificates are issued.
    enum Check { case review, attestors }

    mutating func hold(_ reads: [WholeRead], _ receipt: FinalReceipt, for check: Check) {
        count(reads, receipt, isHeld: true)
        switch check {
        case .review:
            totals.heldForReview += reads.count
            heldEntries.insert(receipt.index)
            entriesUnderReview.append(receipt.index)
        case .attestors:
            totals.heldForAttestors += reads.count
            unattestedEntries.insert(receipt.index)
        }
        add(reads, check == .review ? .heldForReview : .heldForAttestors, entry: receipt.index)
    }

    /// Counts rows that a dry run did not refuse.
    ///
    /// - Parameter lost: the Wh of other readings that would go with those that they replace.
    mutating func permit(
        _ reads: [WholeRead], wattHours: UInt64, as status: ReadEvent.Status, losing lost: UInt64
    ) {
        totals.lostWattHours &+= lost
        permitted += reads
        totals.accepted += reads.count
        totals.wattHours &+= wattHours
        if !isQuiet { add(reads, status, entry: nil) }
    }

    /// Counts a row that the ledger already has.
    mutating func recognise(_ record: Intake.ReadRecord, _ match: RecordedReads.Match) {
        totals.known += 1
        if let read = match.read {
            knownOfBatch[read.entry, default: (0, 0)].rows += 1
            knownOfBatch[read.entry, default: (0, 0)].wattHours &+= read.row.energy.rawValue
        }
        if !isQuiet { rows.append((record.line, .known(record, entry: match.read?.entry))) }
    }

    /// Counts the known rows of the last batch that are pending a review or attestation.
    mutating func countKnown(waitingIn entries: Set<LogIndex>, unattestedIn open: Set<LogIndex>) {
        for (entry, known) in knownOfBatch
        where open.contains(entry) && !unattestedEntries.contains(entry) {
            totals.stillUnattested += known.rows
        }
        let waiting = knownOfBatch.filter {
            entries.contains($0.key) && !heldEntries.contains($0.key)
        }
        totals.stillHeld.merge(waiting) {
            ($0.rows + $1.rows, $0.wattHours &+ $1.wattHours)
        }
        entriesUnderReview += waiting.keys
        knownOfBatch = [:]
    }

    mutating func refuse(
        _ record: Intake.ReadRecord, _ problem: ImportProblem, cause: RefusedRow.Cause = .other
    ) {
        refuse(
            record,
            RefusedRow(
                line: record.line, device: record.externalID.text, cause: cause, problem: problem))
    }

    mutating func refuse(_ record: Intake.ReadRecord?, _ row: RefusedRow) {
        totals.refusals[row.number ?? 0, default: 0] += 1
        if let record { refusalNumbers[record.place] = row.number ?? 0 }
        if row.problem.remedy == .replace { totals.hasReplaceable = true }
        rows.append((row.line, .refused(row, record)))
    }

    /// Reports the readings that a transaction withdrew, entry by entry.
    mutating func withdraw(_ receipt: FinalReceipt) {
        for event in receipt.events.all(V1.ReadsWithdrawn.self) {
            totals.withdrawn += Int(event.count)
            totals.lostWattHours &+= event.lostWattHours
            notify(.withdrawn(event, entry: receipt.index))
        }
    }

    /// Hands over the results since the last call. The rows come last, in the file's order.
    mutating func take() -> (events: [ReadEvent], totals: ReadTotals) {
        defer { (events, rows, totals, entriesUnderReview) = ([], [], ReadTotals(), []) }
        refusalNumbers = [:]
        permitted = []
        let order = rows.indices.sorted { rows[$0].line < rows[$1].line }
        return (events + order.map { rows[$0].event }, totals)
    }

    private mutating func count(_ reads: [WholeRead], _ receipt: FinalReceipt, isHeld: Bool) {
        let energy: UInt64 = receipt.events.first(V1.ReadsAccepted.self)?.wattHours ?? 0
        totals.accepted += reads.count
        totals.wattHours &+= energy
        if isHeld { totals.heldWattHours &+= energy }
    }

    private mutating func add(_ reads: [WholeRead], _ status: ReadEvent.Status, entry: LogIndex?) {
        rows += reads.map { ($0.record.line, .reading($0, status, entry: entry)) }
    }
}
