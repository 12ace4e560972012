import Localization
package import Wire

/// What accounts do with themselves and with each other.
package enum AccountActions {
    static let changeSponsor: Action<ProtoChangeSponsor> = .init(
        AnyAction.changeSponsor, Phrase("Change of sponsor"),
        sentence: Phrase("{who} agreed to a change of sponsor")
    ) {
        Field("client", "Client", .accountOrNone) { $0.client }
        Field("former", "Former sponsor", .accountOrNone) { $0.former }
        Field("sponsor", "Sponsor", .accountOrNone) { $0.sponsor }
    }

    static let register = Action(
        AnyAction.registerAccount, Phrase("Register account"),
        sentence: Phrase("{who} registered an account")
    ) {
        Field("kind", "Kind", .choice) { $0.kind }
        Field("legalName", "Legal name", .textOrNone, about: "Of organisations.") { $0.legalName }
        Field("country", "Country", .country) { $0.country }
        Field("keys", "Keys", .list(.record(grant))) { $0.keys }
        Field("delegate", "Delegate", .accountOrNone) { $0.delegate }
        Field("delegateRoles", "The delegate’s roles", .roles) { $0.delegateRoles }
        Field("takeoverKey", "Takeover key", .hashOrNone) { $0.takeoverKey }
        Field("profileRoot", "Profile’s root", .hashOrNone) { $0.profileRoot }
        Field("allowsRecovery", "Allows recovery", Kind.flag.later { !$0 }) { $0.allowsRecovery }
        Field("consentUntil", "Application valid until", Kind.time.later) { $0.consent.notAfter }
    }

    package static let approve = Action(
        AnyAction.approveAccount, Phrase("Approve account"),
        sentence: Phrase("{who} approved an account")
    ) {
        Field("account", "Account", .account, at: \.account, hint: Phrase("The account."))
    }

    package static let suspend = Action(
        AnyAction.suspendAccount, Phrase("Suspend account"),
        sentence: Phrase("{who} suspended an account")
    ) {
        Field("account", "Account", .account, at: \.account, hint: Phrase("The account."))
        Field(
            "reason", "Reason", .suspensionReason, at: \.reason, or: .unspecified,
            hint: Phrase("The public reason."))
    }

    static let changeKeys = Action(
        AnyAction.changeKeys, Phrase("Change keys"), sentence: Phrase("{who} changed who can sign")
    ) {
        Field("add", "Added", .list(.record(grant))) { $0.add }
        Field("remove", "Removed", .list(.hash)) { $0.remove }
        Field("consentUntil", "Application valid until", Kind.time.later) { $0.consent.notAfter }
    }

    static let changeDelegation = Action(
        AnyAction.changeDelegation, Phrase("Change delegation"),
        sentence: Phrase("{who} changed who may act for it")
    ) {
        Field("delegate", "Delegate", .account) { $0.delegate }
        Field("roles", "Roles", .roles) { $0.roles }
    }

    static let takeOver = Action(
        AnyAction.takeOver, Phrase("Take over account"),
        sentence: Phrase("{who} took the account over with its recovery sheet")
    ) {
        Field("keys", "New keys", .list(.record(grant))) { $0.keys }
        Field("takeoverKey", "Next takeover key", .hashOrNone) { $0.takeoverKey }
    }

    static let commitProfile = Action(
        AnyAction.commitProfile, Phrase("Commit to a profile"),
        sentence: Phrase("{who} changed a profile")
    ) {
        Field("device", "Device", .deviceOrNone, about: "Null for the account itself.") {
            $0.device
        }
        Field("root", "Root", .hashOrNone, about: "Null where it is withdrawn.") { $0.root }
    }

    private static let grant = Fields<ProtoKeyGrant>("KeyGrant") {
        Field("publicKey", "Key", .hash) { $0.publicKey }
        Field("roles", "Roles", .roles) { $0.roles }
    }
}

/// What became of accounts.
package enum AccountEvents {
    static let registered = Event<ProtoAccountRegistered>(
        .accountRegistered, Phrase("Account registered"), .registration
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("status", "Status", .choice) { $0.status }
    }.inHistories { [$0.account] }

    static let statusChanged = Event<ProtoAccountStatusChanged>(
        .accountStatusChanged, Phrase("Account’s status changed"), .change
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("status", "Status", .choice) { $0.status }
    }.inHistories { [$0.account] }

    static let keyChanged = Event<ProtoKeyChanged>(.keyChanged, Phrase("Key changed"), .change) {
        Field("account", "Account", .account) { $0.account }
        Field("publicKey", "Key", .hash) { $0.publicKey }
        Field("roles", "Roles", .roles) { $0.roles }
    }

    static let delegationChanged = Event<ProtoDelegationChanged>(
        .delegationChanged, Phrase("Delegation changed"), .change
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("delegate", "Delegate", .account) { $0.delegate }
        Field("roles", "Roles", .roles) { $0.roles }
    }.inHistories { [$0.delegate] }

    static let profileCommitted = Event<ProtoProfileCommitted>(
        .profileCommitted, Phrase("Profile committed to"), .change
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("device", "Device", .deviceOrNone) { $0.device }
        Field("root", "Root", .hashOrNone) { $0.root }
    }
}
