import Foundation
import Ledger
import Localization
package import Primitives
package import Wire

/// What a ledger tells about an account.
package struct AccountRecord: Sendable {
    package let id: AccountID
    /// With the sponsor of today.
    package private(set) var value: ProtoAccountValue
    package var oversight: Oversight = Oversight()
    package var recovery: ProtoRecoveryValue?

    package init(id: AccountID, value: ProtoAccountValue) {
        self.id = id
        self.value = value
    }
}

/// A key and what it may do.
package struct KeyRecord: Sendable {
    package let key: PublicKey
    package let value: ProtoKeyValue

    package init(key: PublicKey, value: ProtoKeyValue) {
        self.key = key
        self.value = value
    }
}

extension AccountRecord: NumberedItem {
    package static let fields = Fields<AccountRecord>("Account") {
        Field("id", "Account", .account) { $0.id.rawValue }
        Field("kind", "Kind", .choice) { $0.value.kind }
        Field("legalName", "Legal name", .textOrNone, about: "Of organisations.") {
            $0.value.legalName
        }
        Field("country", "Country", .country) { $0.value.country }
        Field("status", "Status", .choice) { $0.value.status }
        Field("sponsor", "Sponsor", .accountOrNone) { $0.value.sponsor }
        Field("registeredByEntry", "Registered by", .entryPlusOne) { $0.value.registeredAt }
        Field("keys", "Keys", .list(.hash)) { $0.value.keys }
        Field("delegates", "May act for it", .list(.account)) { $0.value.delegates }
        Field("takeoverKey", "Takeover key", .hashOrNone) { $0.value.takeoverKey }
        Field("profileRoot", "Profile’s root", .hashOrNone) { $0.value.profileRoot }
        Field("channel", "Submitted with", .choice) { $0.value.channel }
        Oversight.fields.of { (account: Self) in account.oversight }

        Field("recovery", "Recovery", .later(.record(Oversight.recovery))) { $0.recovery }
        Oversight.accountFields.of { (account: Self) in account.oversight }
    }

    package static let list = ListDescription<AccountRecord>(
        "accounts", Phrase("Participants"), verb: "account list",
        count: { Phrase("{count} participant", plural: "{count} participants", count: $0) },
        filters: [
            Filter(.accountKind, "kind", "Kind", .choice(ProtoAccountKind.self)) {
                [.choice($0.value.kind)]
            },
            Filter(.accountCountry, "country", "Country", .country) {
                [.country($0.value.country)]
            },
            Filter(.accountStatus, "status", "Status", .choice(ProtoAccountStatus.self)) {
                [.choice($0.value.status)]
            },
        ]
    )

    package static let numbers = ItemNumbers.accounts
    package var position: UInt64 { id.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> AccountRecord? {
        let id = AccountID(number)
        guard var value = try records.message(ProtoAccountValue.self, for: .account(id)) else {
            return nil
        }
        var recovery: ProtoRecoveryValue? = try records.message(
            ProtoRecoveryValue.self, for: .recovery(id))
        recovery?.applyDueKey(to: &value.takeoverKey, at: records.time)
        var account: AccountRecord = AccountRecord(id: id, value: value)
        account.recovery = recovery
        account.oversight = try records.oversight(of: .account(id))
        if let changed = account.oversight.sponsorship { account.value.sponsor = changed.sponsor }
        return account
    }
}

extension KeyRecord: Described {
    package static let fields = Fields<KeyRecord>("Key") {
        Field("publicKey", "Key", .hash) { Data($0.key.bytes) }
        Field("account", "Account", .account) { $0.value.account }
        Field("roles", "Roles", .roles) { $0.value.roles }
        Field("validFromEntry", "Valid from", .entry) { $0.value.addedAt }
        Field("validUntilEntry", "Valid until", .entryOrNone) { $0.value.removedAt }
        Field("highestNonce", "Highest nonce", .number) { $0.value.highestNonce }
    }
}
