import Localization
import Wire

/// Reviews of papers, suspensions and account recovery, with their events.
enum OversightActions {
    static let review: Action<ProtoReviewDocument> = Action(
        AnyAction.reviewDocument, Phrase("Review of papers"),
        sentence: Phrase("{who} decided on papers")
    ) {
        Field("document", "Document", .entry) { $0.document }
        Field("commitment", "Commitment", .hashOrNone) { $0.commitment }
        Field("account", "Account", .accountOrNone) { $0.account }
        Field("devices", "Devices", .list(.deviceRange)) { $0.devices }
        Field("revoke", "Revoked", .flag) { $0.revoke }
        Field("firstDay", "First day", Kind.time.later) { $0.firstDay }
        Field("checkedMeters", "Meters checked", Kind.flag.later { !$0 }) { $0.checkedMeters }
        Field("seenBefore", "Devices seen before", Kind.entry.later) { $0.seenBefore }
    }

    static let suspendDevice: Action<ProtoSuspendDevice> = Action(
        AnyAction.suspendDevice, Phrase("Suspend or reinstate a device"),
        sentence: Phrase("{who} suspended or reinstated a device")
    ) {
        Field("device", "Device", .device) { $0.device }
        Field("reason", "Reason", .suspensionReason, about: "Absent if it is lifted.") { $0.reason }
    }

    static let replaceTakeoverKey: Action<ProtoReplaceTakeoverKey> = Action(
        AnyAction.replaceTakeoverKey, Phrase("Change account recovery"),
        sentence: Phrase("{who} changed an account’s recovery")
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("key", "Next takeover key", .hashOrNone, about: "Null cancels.") { $0.key }
        Field("allowsRecovery", "Allows recovery", .flag) { $0.allowsRecovery }
        Field("legalName", "Legal name", Kind.text.later { $0.isEmpty }) { $0.legalName }
    }

    static let reviewed: Event<ProtoDocumentReviewed> = Event<ProtoDocumentReviewed>(
        .documentReviewed, Phrase("Review of papers"), .document
    ) {
        Field("document", "Document", .entry) { $0.document }
        Field("account", "Account", .account) { $0.account }
        Field("devices", "Devices", .number, about: "0 for the account itself.") { $0.devices }
        Field("revoked", "Revoked", .flag) { $0.revoked }
    }.inHistories { [$0.account] }

    static let suspensionChanged: Event<ProtoSuspensionChanged> = Event<ProtoSuspensionChanged>(
        .suspensionChanged, Phrase("Suspension changed"), .change
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("device", "Device", .deviceOrNone) { $0.device }
        Field("reason", "Reason", .suspensionReason, about: "Absent if it is lifted.") { $0.reason }
    }.inHistories { [$0.account] }

    static let recoveryChanged: Event<ProtoRecoveryChanged> = Event<ProtoRecoveryChanged>(
        .recoveryChanged, Phrase("Account recovery changed"), .change
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("key", "Next takeover key", .hashOrNone) { $0.key }
        Field("due", "In force from", .timeOrNone) { $0.due }
        Field("allowed", "Allows recovery", .flag) { $0.allowed }
        Field("cancelled", "Cancelled", .flag) { $0.cancelled }
    }.inHistories { [$0.account] }
}

extension Kind<ProtoSuspensionReason> {
    fileprivate static var suspensionReason: Self { Self.choice.later { $0 == .unspecified } }
}

extension TypedKind<ProtoSuspensionReason> {
    static let suspensionReason: Self = Self(
        kind: .suspensionReason,
        wanted: "one of under-investigation, false-data, duplicate, false-identity, "
            + "key-compromised, other", problem: Phrase("Choose one.")
    ) { ProtoSuspensionReason(typed: $0) }
}
