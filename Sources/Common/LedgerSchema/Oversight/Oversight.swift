package import Localization
package import Wire

/// The review and the suspension of an account or a device.
package struct Oversight: Sendable {
    /// Nil also if it has lapsed.
    package var review: ProtoReviewValue?
    package var suspension: ProtoSuspensionValue?

    /// The terms of a device's approval, while its reviewer is neither suspended nor banned.
    package var coverage: ProtoDeviceApproval?
    /// A device's energy that is recorded and waits to be issued.
    package var waitingWattHours: UInt64 = 0
    /// The recall that keeps a device from issuing; 0 for none.
    package var pausedBy: UInt64 = 0
    /// The reviewer of a device's approval that has ended; 0 for none.
    package var formerReviewer: UInt64 = 0
    /// The entry that ended it.
    package var approvalEnded: UInt64 = 0
    /// The capacity that a reviewer has approved in this UTC year.
    package var approvedWatts: UInt64 = 0
    package var declaration: ProtoDeclarationValue?
    package var sponsorship: ProtoSponsorshipValue?
    /// The approval that still covers the time before a device moved.
    package var earlierCoverage: ProtoDeviceApproval?
    package var earlierReview: ProtoReviewValue?
    /// The energy that an owner can still have issued as declared, if approvals are required.
    package var allowanceWattHours: UInt64 = 0
    /// The facilities that a device's readings belong to.
    package var ties: [ProtoFacilityTie] = []

    package init() {}

    static let deviceFields: Fields<Oversight> = Fields {
        Field("coverage", "Approval", .later(.record(terms))) { $0.coverage }
        Field("waitingWattHours", "Waiting", Kind.wattHours.later) { $0.waitingWattHours }
        Field("pausedByRecall", "Paused by recall", Kind.entry.later) { $0.pausedBy }
        Field("formerReviewer", "Former reviewer", Kind.account.later) { $0.formerReviewer }
        Field("approvalEndedByEntry", "Approval ended by", Kind.entry.later) { $0.approvalEnded }
        Field("facilities", "Facility", Kind.list(.record(tie)).later { $0.isEmpty }) { $0.ties }
        Field("earlierCoverage", "Approval before its move", .later(.record(terms))) {
            $0.earlierCoverage
        }
        Field("earlierReview", "Review before its move", .later(.record(approval))) {
            $0.earlierReview
        }
    }

    private static let tie: Fields<ProtoFacilityTie> = .init {
        Field("from", "From", .time) { $0.from }
        Field("pool", "Pool", .optional(.project)) { $0.project == 0 ? nil : $0.project }
    }

    private static let terms: Fields<ProtoDeviceApproval> = Fields {
        Field("firstDay", "First day", .time) { $0.firstDay }
        Field("capacityWatts", "Capacity", .number) { $0.watts }
        Field("meterChecked", "Meter checked", .timeOrNone) { $0.meterChecked }
        Field("until", "Until", Kind.time.later) { $0.until }
    }

    static let fields: Fields<Oversight> = Fields {
        Field("review", "Review of papers", .later(.record(approval))) { $0.review }
        Field("suspension", "Suspension", .later(.record(suspended))) { $0.suspension }
    }

    static let accountFields: Fields<Oversight> = Fields {
        Field("approvedWatts", "Approved this year", Kind.watts.later) { $0.approvedWatts }
        Field("declaration", "Declaration", .later(.record(DeclarationActions.value))) {
            $0.declaration
        }
        Field("allowanceWattHours", "Allowance left", Kind.wattHours.later) {
            $0.allowanceWattHours
        }
        Field("formerSponsor", "Former sponsor", Kind.account.later) { $0.sponsorship?.former ?? 0 }
        Field("sponsorChanged", "Change of sponsor", Kind.time.later) { $0.sponsorship?.time ?? 0 }
    }

    static let approval: Fields<ProtoReviewValue> = Fields("Approval") {
        Field("reviewer", "Reviewer", .account) { $0.reviewer }
        Field("document", "Document", .entry) { $0.document }
        Field("time", "Time", .time) { $0.time }
        Field("productLine", "Product line", Kind.flag.later { !$0 }) { $0.productLine }
    }

    private static let suspended: Fields<ProtoSuspensionValue> = Fields("Suspension") {
        Field("by", "Suspended by", .account) { $0.account }
        Field("reason", "Reason", .choice) { $0.reason }
        Field("time", "Time", .time) { $0.time }
        Field("lapses", "Lapses unless it is confirmed", Kind.time.later) { $0.lapses }
    }

    static let recovery: Fields<ProtoRecoveryValue> = Fields("Recovery") {
        Field("allowed", "Allows recovery", .flag) { $0.allowed }
        Field("pendingKey", "Next takeover key", .hashOrNone) { $0.key }
        Field("proposer", "Proposed by", .accountOrNone) { $0.proposer }
        Field("due", "In force from", .timeOrNone) { $0.due }
        Field("vetoed", "Last veto", .timeOrNone) { $0.vetoed }
        Field("takenOver", "Last takeover", .timeOrNone) { $0.takenOver }
    }
}

extension ProtoSuspensionReason: Labelled {
    package var phrase: Phrase {
        switch self {
        case .underInvestigation: Phrase("Under investigation")
        case .falseData: Phrase("False data")
        case .duplicate: Phrase("Duplicate")
        case .falseIdentity: Phrase("False identity")
        case .keyCompromised: Phrase("Key compromised")
        case .other: Phrase("Another reason")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}
