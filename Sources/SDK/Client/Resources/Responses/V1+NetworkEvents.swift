package import Ledger
package import Primitives
package import Wire

extension V1 {
    /// An account received its id.
    package struct AccountRegistered: Event {
        package let account: AccountID
        package let status: ProtoAccountStatus
    }

    /// An account was approved or suspended.
    package struct AccountStatusChanged: Event {
        package let account: AccountID
        package let status: ProtoAccountStatus
    }

    /// A key was added or removed.
    package struct KeyChanged: Event {
        package let account: AccountID
        package let publicKey: PublicKey
        package let roles: KeyRoles
    }

    /// A delegate's roles changed.
    package struct DelegationChanged: Event {
        package let account: AccountID
        package let delegate: AccountID
        package let roles: KeyRoles
    }

    /// The commitment to private data changed.
    package struct ProfileCommitted: Event {
        package let account: AccountID
        package let device: DeviceID?
        package let root: Digest?
    }

    /// Parameters or a yield were scheduled or cancelled.
    package struct GovernanceChanged: Event {
        package let cancelled: Bool
        package let country: CountryCode?
        package let effective: Timestamp
    }

    /// The policy, a programme or an attestor changed.
    package struct RouteChanged: Event {
        package let attestor: AccountID?
        package let effective: Timestamp
        package let programme: UInt64?
    }

    /// A change of the authorities advanced.
    package struct AuthorityChangeMoved: Event {
        package let approvals: Int
        package let change: UInt64
        package let effective: Timestamp
        package let quorum: Int
        package let status: ProtoAuthorityChangeStatus
    }

    /// A newcomer presented its keys.
    package struct AuthorityJoined: Event {
        package let account: AccountID
        package let authority: String
    }

    /// A double vote was recorded.
    package struct DoubleVoteReported: Event {
        package let authority: String
        package let epoch: UInt64
        package let seat: Int
        package let view: UInt64
    }
}
