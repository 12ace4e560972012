import Foundation
import Merkle
import Primitives
import Wire

/// The energy that an entry put on series' axes.
struct MintedEnergy {
    /// Of one series.
    struct Issue {
        let series: SeriesID
        /// On the series' axis, Wh.
        let energy: Range<UInt64>
        /// The D-RECs that it completed.
        let minted: DRECRange?
        let owner: UInt64
        /// The entry by which the owner had asked for it; nil where whoever acted gets it.
        let reservation: UInt64?

        var length: UInt64 { energy.upperBound - energy.lowerBound }
        var span: AxisSpan { AxisSpan(series, energy) }

        /// The entry that had asked, which explains why the energy is another account's.
        ///
        /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
        func reserved(
            by entries: [UInt64: ProvenEntry], before index: UInt64
        ) throws(ProofFailure) -> UInt64? {
            guard let reservation else { return nil }
            let entry = entries[reservation]
            let event: ProtoReservationChanged? = entry?.only {
                if case .reservationChanged(let event) = $0 { event } else { nil }
            }
            guard case .reserve? = entry?.body.action, reservation < index,
                entry?.body.account == owner, event?.reservation == reservation,
                event?.buyer == owner
            else {
                throw ProofFailure(
                    .lineage, "entry #\(index) minted for an account that had not reserved it")
            }
            return reservation
        }
    }

    /// At the end of their series' axes, ascending by series.
    let issues: [Issue]
    /// Places that had lost their evidence and have some again, ascending.
    private(set) var filled: [AxisSpan] = []
    /// Its issues and what it filled, together.
    private(set) var all = AxisSet()
    /// Whether the receipt lists the places, which may then be of an earlier year than their rows.
    private(set) var listsPlaces = false
    /// Rows that go whole to one year, ascending.
    private var vintages: [ProtoVintageRun] = []
    /// Rows that a correction had replaced, ascending.
    private var skipped: [ProtoRowRun] = []
    /// The entry that brought the readings, where attestors vouch for them.
    private(set) var verification: UInt64?
    let placementsRoot: Data
    let placementsCount: UInt32

    /// - Parameter owners: who gets what is issued for attested projects.
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(_ entry: ProvenEntry, _ owners: [PoolID: UInt64]) throws(ProofFailure) {
        func failure(_ reason: String) -> ProofFailure {
            ProofFailure(.lineage, "entry #\(entry.index): \(reason)")
        }
        guard entry.placed == nil || entry.issued == nil else {
            throw failure("it both placed and issued energy")
        }
        guard let event = entry.placed else {
            guard let event = entry.issued, case .issue(let action) = entry.body.action else {
                throw failure("it placed no energy")
            }
            guard event.verification == action.verification else {
                throw failure("the receipt does not match the signed action")
            }
            issues = try MintedEnergy.issues(event.issues, by: entry) {
                $0.reservation == 0 && $0.owner == owners[PoolID($0.project)]
            }
            placementsRoot = event.placementsRoot
            placementsCount = event.placementsCount
            verification = action.verification
            try readPlaces(of: event, by: entry)
            try setRuns(event.vintages, skipped: event.skipped, by: entry)
            return
        }
        let isSigned =
            switch entry.body.action {
            case .submitReads(let action):
                !action.deferMint && event.evidence == 0
                    && MintedEnergy.accepts(entry.accepted, entry.body)
            case .mint(let action):
                // The event counts from 1, for 0 is none.
                action.evidence < .max && event.evidence == action.evidence + 1
            default: false
            }
        guard isSigned else {
            throw failure("the receipt does not match the signed action")
        }
        let owner = entry.body.mint.owner > 0 ? entry.body.mint.owner : entry.body.account
        issues = try MintedEnergy.issues(event.issues, by: entry) {
            $0.reservation > 0 || $0.owner == owner
        }
        placementsRoot = event.placementsRoot
        placementsCount = event.placementsCount
        try setRuns(event.vintages, skipped: [], by: entry)
    }

    private mutating func readPlaces(
        of event: ProtoEnergyIssued, by entry: ProvenEntry
    ) throws(ProofFailure) {
        func spans(_ messages: [ProtoSeriesInterval]) -> [AxisSpan] {
            messages.compactMap {
                AxisSpan(
                    project: $0.project, vintage: $0.vintage, offset: $0.offset, length: $0.length)
            }
        }
        filled = spans(event.filled)
        guard filled.count == event.filled.count,
            zip(filled, filled.dropFirst()).allSatisfy({
                ($0.series, $0.energy.upperBound) <= ($1.series, $1.energy.lowerBound)
            })
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index): the places that it filled do not ascend")
        }
        all = AxisSet(filled + issues.map(\.span))
        listsPlaces = !event.places.isEmpty
        let listed = spans(event.places)
        guard
            !listsPlaces
                || listed.count == event.places.count && AxisSet(listed) == all && !all.hasOverlap
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index): its places are not what it filled and issued")
        }
    }

    private mutating func setRuns(
        _ vintages: [ProtoVintageRun], skipped: [ProtoRowRun], by entry: ProvenEntry
    ) throws(ProofFailure) {
        for runs in [vintages.map(\.rows), skipped.map(\.rows)] {
            guard runs.allSatisfy({ !$0.isEmpty && $0.upperBound <= entry.body.readsCount }),
                zip(runs, runs.dropFirst()).allSatisfy({ $0.upperBound <= $1.lowerBound })
            else {
                throw ProofFailure(
                    .lineage, "entry #\(entry.index): its runs of rows are invalid")
            }
        }
        self.vintages = vintages
        self.skipped = skipped
    }

    /// The year that a row goes to as a whole; nil if it is cut at New Year (UTC).
    func year(ofRow row: UInt64) -> UInt32? {
        guard !vintages.isEmpty else { return nil }
        let run = vintages[vintages.partitionPoint { $0.rows.upperBound <= row }...].first
        return run?.rows.contains(row) == true ? run?.vintage : nil
    }

    func skips(row: UInt64) -> Bool {
        guard !skipped.isEmpty else { return false }
        let run = skipped[skipped.partitionPoint { $0.rows.upperBound <= row }...].first
        return run?.rows.contains(row) == true
    }

    /// Whether a placement's energy is the entry's.
    func holds(_ span: AxisSpan) -> Bool {
        guard !listsPlaces else { return all.contains(span) }
        if let issue = issue(of: span.series), issue.energy.contains(span.energy) { return true }
        return filled.common(with: span) == [span.energy]
    }

    /// Energy that an entry appended to series, which are ascending.
    ///
    /// - Parameter isOwned: whether an issue is whose it has to be. Who acts gets what is minted,
    ///   unless another had reserved it.
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    static func issues(
        _ messages: [ProtoSeriesIssue], by entry: ProvenEntry,
        isOwned: ((ProtoSeriesIssue) -> Bool)? = nil
    ) throws(ProofFailure) -> [Issue] {
        func failure(_ reason: String) -> ProofFailure {
            ProofFailure(.lineage, "entry #\(entry.index): \(reason)")
        }
        var issues: [Issue] = []
        for issue in messages {
            let (end, overflow) = issue.offset.addingReportingOverflow(issue.length)
            let series = SeriesID(
                project: PoolID(issue.project), vintage: issue.vintage)
            guard !overflow, issue.length > 0, issues.last.map({ $0.series < series }) ?? true
            else { throw failure("its series do not ascend, or got no energy") }
            // The D-RECs whose last watt-hour is in it.
            let before = issue.offset / WattHours.perDREC
            let after = end / WattHours.perDREC
            let (first, last) = after > before ? (before + 1, after) : (0, 0)
            guard issue.first == first, issue.last == last else {
                throw failure("it minted D-RECs that do not match its energy")
            }
            guard
                isOwned?(issue)
                    ?? (issue.reservation > 0 || issue.owner == entry.body.account)
            else { throw failure("it minted for an account that it did not act for") }
            issues.append(
                Issue(
                    series: series, energy: issue.offset..<end,
                    minted: DRECRange(
                        series: series, first: DRECSerial(first), last: DRECSerial(last)),
                    owner: issue.owner,
                    reservation: issue.reservation > 0 ? issue.reservation - 1 : nil))
        }
        return issues
    }

    /// Whether a receipt tells of the very reads that were signed for, and of their mint.
    private static func accepts(
        _ event: ProtoReadsAccepted?, _ body: ProtoTransactionBody
    ) -> Bool {
        guard let event else { return false }
        return event.readsRoot == body.readsRoot && event.count == body.readsCount
            && !event.deferred
    }

    /// Whether a part of its reads may be another account's, so that windows are cut.
    var isShared: Bool { issues.contains { $0.reservation != nil } }

    func issue(of series: SeriesID) -> Issue? { issues.first { $0.series == series } }
}

extension ProtoVintageRun {
    fileprivate var rows: Range<UInt64> { UInt64(first)..<UInt64(first) + UInt64(count) }
}

extension ProtoRowRun {
    fileprivate var rows: Range<UInt64> { UInt64(first)..<UInt64(first) + UInt64(count) }
}
