import Ledger
package import Localization
package import Primitives
package import Wire

/// A step that an account has yet to take for some certificates. It follows from the ledger, so it
/// ends when the step is recorded.
package struct RegistryTask: Equatable, Sendable {
    package let step: ProtoRegistryStep
    package let account: AccountID
    package var range: DRECRange
    package let programme: UInt64
    /// The account that holds or has redeemed the D-RECs, or has made the transfer to confirm.
    package var party: AccountID?
    /// The trade account that is to get the certificates.
    package var tradeAccount: String?
    package var redemption: LogIndex?
    /// The previous step's document, and its time.
    package var document: LogIndex?
    package var since: Timestamp?

    package init(
        _ step: ProtoRegistryStep, by account: AccountID, _ range: DRECRange, programme: UInt64
    ) {
        self.step = step
        self.account = account
        self.range = range
        self.programme = programme
    }

    package static let fields: Fields<RegistryTask> = .init("RegistryTask") {
        Field("step", "Step", .choice) { $0.step }
        Field("account", "Account", .account) { $0.account.rawValue }
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("programme", "Programme", .number) { $0.programme }
        Field("party", "Account", .optional(.account), about: "The other side.") {
            $0.party?.rawValue
        }
        Field("tradeAccount", "Trade account", .optional(.text)) { $0.tradeAccount }
        Field("redemption", "Redemption", .optional(.redemption)) { $0.redemption?.rawValue }
        Field("document", "Document", .optional(.entry), about: "Of the step before.") {
            $0.document?.rawValue
        }
        Field("since", "Time", .optional(.time), about: "Of that document.") { $0.since?.rawValue }
    }

    package static let list: Fields<[RegistryTask]> = .init("RegistryTasks") {
        Field("items", "Steps at the registry", .list(.record(fields))) { $0 }
    }
}

extension ProtoRegistryStep: Labelled {
    package var phrase: Phrase {
        switch self {
        case .apply: Phrase("Apply at the registry")
        case .record: Phrase("Record the answer")
        case .transfer: Phrase("Transfer at the registry")
        case .confirm: Phrase("Confirm the transfer")
        case .redeem: Phrase("Redeem at the registry")
        case .retire: Phrase("Record the retirement")
        case .report: Phrase("Tell the registry of the recall")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    /// Whether a registrar's record ends it, and not a document.
    package var isRegistrars: Bool { self == .record || self == .retire }
    package var needsFile: Bool { self == .apply || self == .redeem }
}
