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
    private(set) var filled: [(series: SeriesID, energy: Range<UInt64>)] = []
    /// The entry that brought the readings, where attestors vouch for them.
    private(set) var verification: UInt64?
    let placementsRoot: Data
    let placementsCount: UInt32

    /// - Parameter owners: who gets what is issued for attested projects.
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(_ entry: ProvenEntry, _ owners: [ProjectID: UInt64]) throws(ProofFailure) {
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
                $0.reservation == 0 && $0.owner == owners[ProjectID($0.project)]
            }
            placementsRoot = event.placementsRoot
            placementsCount = event.placementsCount
            verification = action.verification
            filled = try MintedEnergy.places(event.filled, by: entry)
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
        issues = try MintedEnergy.issues(event.issues, by: entry)
        placementsRoot = event.placementsRoot
        placementsCount = event.placementsCount
    }

    /// Places of an entry on series' axes, ascending and apart.
    private static func places(
        _ messages: [ProtoSeriesInterval], by entry: ProvenEntry
    ) throws(ProofFailure) -> [(series: SeriesID, energy: Range<UInt64>)] {
        var places: [(series: SeriesID, energy: Range<UInt64>)] = []
        for message in messages {
            let (end, overflow) = message.offset.addingReportingOverflow(message.length)
            let series = SeriesID(project: ProjectID(message.project), vintage: message.vintage)
            guard !overflow, message.length > 0,
                places.last.map({
                    ($0.series, $0.energy.upperBound) <= (series, message.offset)
                }) ?? true
            else {
                throw ProofFailure(
                    .lineage, "entry #\(entry.index): the places that it filled do not ascend")
            }
            places.append((series, message.offset..<end))
        }
        return places
    }

    /// Whether energy of a series is the entry's.
    func holds(_ energy: Range<UInt64>, of series: SeriesID) -> Bool {
        func isWithin(_ place: Range<UInt64>) -> Bool { energy.clamped(to: place) == energy }
        if let issue = issue(of: series), isWithin(issue.energy) { return true }
        let place = filled.partitionPoint {
            ($0.series, $0.energy.upperBound) <= (series, energy.lowerBound)
        }
        return place < filled.count && filled[place].series == series
            && isWithin(filled[place].energy)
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
                project: ProjectID(issue.project), vintage: issue.vintage)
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
