import Foundation
import Ledger
import Localization
import Primitives
import Wire

/// Reads, and what is done with D-RECs.
package enum CertificateActions {
    static let submitReads = Action(
        AnyAction.submitReads, Phrase("Submit readings"), sentence: Phrase("{who} sent readings")
    ) {
        Field("deferMint", "Issued later", .flag) { $0.deferMint }
        Field("replaces", "Replaces", Kind.list(.record(replaced)).later { $0.isEmpty }) {
            $0.replaces
        }
        Field("counters", "Corrected counters", counters) { $0.counters }
        Field("usesAllowance", "Uses the allowance", Kind.flag.later { !$0 }) { $0.usesAllowance }
    }

    private static let replaced = Fields<ProtoReplacedReads>("ReplacedReads") {
        Field("entry", "Ledger entry", .entry) { $0.entry }
        Field("rows", "Rows", .list(.small), about: "From 0; none for all.") { $0.rows }
    }

    private static let counter = Fields<ProtoCorrectedCounter>("CorrectedCounter") {
        Field("device", "Device", .device) { $0.device }
        Field("at", "Time", .time) { $0.at }
        Field("wattHours", "Counter", .wattHours) { $0.wattHours }
    }

    static let counters = Kind.list(.record(counter)).later { $0.isEmpty }

    private static let rowRun = Fields<ProtoRowRun>("RowRun") {
        Field("first", "First row", .small, about: "From 0.") { $0.first }
        Field("count", "Rows", .small) { $0.count }
    }

    static let rowRuns = Kind.list(.record(rowRun)).later { $0.isEmpty }

    private static let vintageRun = Fields<ProtoVintageRun>("VintageRun") {
        Field("first", "First row", .small, about: "From 0.") { $0.first }
        Field("count", "Rows", .small) { $0.count }
        Field("vintage", "Year", .code("^[0-9]+$", "2026")) { String($0.vintage) }
    }

    static let vintageRuns = Kind.list(.record(vintageRun)).later { $0.isEmpty }

    static let withdrawReads = Action(
        AnyAction.withdrawReads, Phrase("Withdraw readings"),
        sentence: Phrase("{who} withdrew readings")
    ) {
        Field("entry", "Ledger entry", .entry) { $0.entry }
        Field("rows", "Rows", .list(.small), about: "From 0; none for all.") { $0.rows }
        Field("later", "Rows that waited", Kind.list(.record(placedRows)).later { $0.isEmpty }) {
            $0.later
        }
    }

    private static let placedRows: Fields<ProtoPlacedRows> = Fields("PlacedRows") {
        Field("entry", "Ledger entry", .entry) { $0.entry }
        Field("rows", "Rows", .list(.small), about: "From 0; none for all.") { $0.rows }
    }

    static let mint = Action(
        AnyAction.mint, Phrase("Issue certificates"),
        sentence: Phrase("{who} had certificates issued")
    ) {
        Field("evidence", "Deferred readings", .entry) { $0.evidence }
        Field("owner", "Owner", Kind.account.later, about: "If another account sent it.") {
            $0.owner
        }
        Field("usesAllowance", "Uses the allowance", Kind.flag.later { !$0 }) { $0.usesAllowance }
    }

    static let trade = Action(
        AnyAction.trade, Phrase("Transfer certificates"),
        sentence: Phrase("{who} transferred certificates")
    ) {
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges }
        Field("to", "Recipient", .account) { $0.to }
    }

    static let redeem = Action(
        AnyAction.redeem, Phrase("Redeem certificates"),
        sentence: Phrase("{who} redeemed certificates")
    ) {
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges }
        Field("beneficiary", "Beneficiary", .text, about: "For whom.") { $0.beneficiary }
        Field("location", "Country of consumption", .country) { $0.location }
        Field("purpose", "Purpose", .text, about: "For what.") { $0.purpose }
        Field("periodStart", "Period from", .time) { $0.periodStart }
        Field("periodEnd", "Period until", .time) { $0.periodEnd }
    }

    static let recordClaim = Action(
        AnyAction.recordClaim, Phrase("Record a claim"),
        sentence: Phrase("{who} recorded a claim for a report")
    ) {
        Field("claim", "Claim id", .hash) { $0.claim }
        Field("replaces", "Replaces", .list(.hash)) { $0.replaces }
        Field("redemptions", "Redemption statements", .list(.redemption)) { $0.redemptions }
    }

    static let retire = Action(
        AnyAction.retire, Phrase("Write off"),
        sentence: Phrase("{who} wrote off certificates")
    ) {
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges }
        Field("reason", "Reason", .choice) { $0.reason }
    }
}

/// What became of energy and of D-RECs.
package enum CertificateEvents {
    static let readsAccepted = Event<ProtoReadsAccepted>(
        .readsAccepted, Phrase("Readings accepted"), .reads
    ) {
        Field("readsRoot", "Root of the readings", .hash) { $0.readsRoot }
        Field("count", "Readings", .small) { $0.count }
        Field("wattHours", "Energy", .wattHours) { $0.wattHours }
        Field("deferred", "Issued later", .flag) { $0.deferred }
        Field("windowsRoot", "Root of the periods", Kind.hash.later { $0.isEmpty }) {
            $0.windowsRoot
        }
    }

    static let readsWithdrawn = Event<ProtoReadsWithdrawn>(
        .readsWithdrawn, Phrase("Readings withdrawn"), .reads
    ) {
        Field("entry", "Ledger entry", .entry) { $0.entry }
        Field("count", "Readings", .small) { $0.count }
        Field("wattHours", "Energy withdrawn", .wattHours) { $0.wattHours }
        Field("lostWattHours", "Lost with it", .wattHours) { $0.lostWattHours }
        Field("filled", "Completed to be withdrawn", .list(.record(issue))) { $0.filled }
        Field("skippedKilowattHours", "Withdrawn before", Kind.kilowattHours.later) { $0.skipped }
    }

    static let energyPlaced = Event<ProtoEnergyPlaced>(
        .energyPlaced, Phrase("Energy placed"), .mint
    ) {
        Field("placementsRoot", "Root of the placements", .hash) { $0.placementsRoot }
        Field("placementsCount", "Placements", .small) { $0.placementsCount }
        Field("issues", "Issued", .list(.record(issue))) { $0.issues }
        Field("evidence", "Deferred readings", .entryPlusOne) { $0.evidence }
        Field("vintages", "Year by local time", CertificateActions.vintageRuns) { $0.vintages }
        Field("waitingRows", "Waiting rows", CertificateActions.rowRuns) { $0.waiting }
        Field("waitingWattHours", "Waiting", Kind.wattHours.later) { $0.waitingWattHours }
    }.inHistories { placed in
        // Another account may have sent a mint.
        placed.issues.filter { $0.reservation > 0 || placed.evidence > 0 }.map(\.owner)
    }

    static let lotsMoved = Event<ProtoLotsMoved>(
        .lotsMoved, Phrase("D-RECs moved"), kind: EventKind.init(of:)
    ) {
        Field("action", "Action", .choice) { $0.action }
        Field("consumed", "Before", .list(.record(lot))) { $0.consumed }
        Field("created", "After", .list(.record(lot))) { $0.created }
    }.inHistories { $0.created.map(\.owner) }

    static let issue = Fields<ProtoSeriesIssue>("SeriesIssue") {
        Field("series", "Series", .series) {
            SeriesID(project: PoolID($0.project), vintage: $0.vintage)
        }
        Field("offsetWattHours", "From", .wattHours) { $0.offset }
        Field("wattHours", "Energy", .wattHours) { $0.length }
        Field("range", "D-RECs", .optional(.drecs), about: "Null where none was completed.") {
            $0.range
        }
        Field("owner", "Owner", .account) { $0.owner }
        Field(
            "reservation", "Reserved by", .laterEntry, about: "Left out where it was not reserved."
        ) {
            $0.reservation
        }
    }

    private static let lot = Fields<ProtoLotRecord>("MovedLot") {
        Field("range", "D-RECs", .drecs) { $0.range }
        Field("owner", "Owner", .account) { $0.owner }
        Field("status", "Status", .choice) { $0.status }
        Field("entry", "Ledger entry", .entry) { $0.entry }
    }
}

extension ProtoSeriesIssue {
    /// The D-RECs that it completed.
    fileprivate var range: ProtoRange? {
        guard first != 0 else { return nil }
        var range = ProtoRange()
        range.project = project
        range.vintage = vintage
        range.first = first
        range.last = last
        return range
    }
}
