package import Ledger
package import Primitives
package import Wire

extension V1 {
    /// Registers an account.
    package struct RegisterAccount: Response {
        package let country: CountryCode
        package let delegate: AccountID?
        package let delegateRoles: KeyRoles
        package let keys: [KeyGrant]
        package let kind: ProtoAccountKind
        package let legalName: String?
        package let profileRoot: Digest?
        package let takeoverKey: PublicKey?
        package var allowsRecovery: Bool?
        package var consentUntil: Timestamp?
    }

    /// A key and its roles.
    package struct KeyGrant: Response {
        package let publicKey: PublicKey
        package let roles: KeyRoles
    }

    /// Activates an account.
    package struct ApproveAccount: Response {
        package let account: AccountID
    }

    /// Suspends an account.
    package struct SuspendAccount: Response {
        package let account: AccountID
        package var reason: ProtoSuspensionReason?
    }

    /// Adds and removes keys.
    package struct ChangeKeys: Response {
        package let add: [KeyGrant]
        package let remove: [PublicKey]
        package var consentUntil: Timestamp?
    }

    /// Sets a delegate's roles; none ends the delegation.
    package struct ChangeDelegation: Response {
        package let delegate: AccountID
        package let roles: KeyRoles
    }

    /// Replaces an account's keys by means of its takeover key.
    package struct TakeOver: Response {
        package let keys: [KeyGrant]
        package let takeoverKey: PublicKey?
    }

    /// Commits to the private data of an account or a device.
    package struct CommitProfile: Response {
        package let device: DeviceID?
        package let root: Digest?
    }
}
