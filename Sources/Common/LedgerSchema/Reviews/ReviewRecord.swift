import Ledger
package import Localization
package import Primitives
package import Wire

/// Readings that the sun does not explain, and what a reviewer said of them.
package struct ReviewRecord: Sendable {
    /// The entry that recorded them.
    package let entry: LogIndex
    package let value: ProtoEvidenceValue

    /// Nil for readings that need no review.
    package init?(entry: LogIndex, value: ProtoEvidenceValue) {
        guard value.review != .unspecified else { return nil }
        self.entry = entry
        self.value = value
    }
}

extension ReviewRecord: NumberedItem {
    package static let fields = Fields<ReviewRecord>("Review") {
        Field("entry", "Readings", .entry) { $0.entry.rawValue }
        Field("account", "Account", .account) { $0.value.account }
        Field("status", "Review", .choice) { $0.value.review }
        Field("submitted", "Submitted", .time) { $0.value.time }
        Field("readsRoot", "Root of the readings", .hash) { $0.value.readsRoot }
        Field("readsCount", "Readings", .small) { $0.value.count }
        Field("reviewer", "Reviewer", .accountOrNone) { $0.value.reviewer }
        Field("mintedByEntry", "Issued by", .entryPlusOne) { $0.value.mintedAt }
    }

    package static let list = ListDescription<ReviewRecord>(
        "reviews", Phrase("Reviews"), verb: "review list",
        count: { Phrase("{count} review", plural: "{count} reviews", count: $0) },
        filters: [
            Filter(.reviewStatus, "status", "Review", .choice(ProtoReviewStatus.self)) {
                [.choice($0.value.review)]
            },
            Filter(.reviewOwner, "account", "Account", .account) { [.number($0.value.account)] },
        ]
    )

    package static let numbers = ItemNumbers.leaves(.evidence)
    package var position: UInt64 { entry.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> ReviewRecord? {
        let entry = LogIndex(number)
        return try records.message(ProtoEvidenceValue.self, for: .evidence(entry)).flatMap {
            ReviewRecord(entry: entry, value: $0)
        }
    }
}

/// Letting readings pass that the sun does not explain, or not.
package enum ReviewActions {
    static let review = Action(
        AnyAction.reviewEvidence, Phrase("Review readings"),
        sentence: Phrase("{who} reviewed readings")
    ) {
        Field("evidence", "Readings", .entry) { $0.evidence }
        Field("verdict", "Verdict", .choice) { $0.verdict }
    }

    static let reviewed = Event<ProtoEvidenceReviewed>(
        .evidenceReviewed, Phrase("Readings reviewed"), .reads
    ) {
        Field("evidence", "Readings", .entry) { $0.evidence }
        Field("owner", "Account", .account) { $0.owner }
        Field("status", "Review", .choice) { $0.status }
    }.inHistories { [$0.owner] }
}

extension ProtoReviewStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .held: Phrase("Pending")
        case .released: Phrase("Released")
        case .freed: Phrase("Rejected")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoVerdict: Labelled {
    package var phrase: Phrase {
        switch self {
        case .release: Phrase("Release")
        case .free: Phrase("Reject")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}
