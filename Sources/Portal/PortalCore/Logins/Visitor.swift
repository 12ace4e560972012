package import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// The logged-in user and their decrypted signing key.
package struct Visitor: Sendable {
    package let name: String
    package let login: String
    /// The account that the user acts for now.
    package let account: AccountID
    /// Its legal name, or its number where it has none.
    package let accountName: String
    /// The user's own account, which differs while acting for a client.
    package let own: AccountID
    package let ownKind: ProtoAccountKind
    package let key: SigningKey
    /// The user's permissions for ``account``, as the ledger has them now.
    package let roles: KeyRoles
    /// The takeover key of the own account, until it is on paper.
    package let sheet: [UInt8]?
    /// Whether a login asks for a code of an app.
    package let hasSecond: Bool
    /// Whether the user's account requires such codes.
    package let needsSecond: Bool
    /// The time of the user's previous visit.
    package let since: Timestamp
    /// Whether the delegations to the own account are in force.
    package var mayActForClients: Bool = true
    /// Whether a restore has left it open if the password was replaced.
    package var mustChangePassword: Bool = false
    /// Whether the password was typed in this session within the last few minutes.
    package var hasRecentPassword: Bool = false
    /// Whether the user votes for an account that runs an authority.
    package var isMember: Bool = false
    package var isNetworkStalled: Bool = false
    package var networkUsesRegistries: Bool = false
    package var nodeLacksHistory: Bool = false

    /// Whether the user registers others' accounts.
    package var maySponsor: Bool { own == account && roles.contains(.admin) && ownKind.maySponsor }
    private var attests: Bool { own == account && roles.contains(.attesting) }
    /// Whether the user reviews held readings.
    package var isReviewer: Bool { attests && ownKind.mayReview }
    /// Whether the user attests readings.
    package var isAttestor: Bool { attests && ownKind.attests != nil }
    /// Whether the user speaks for a registry.
    package var isRegistry: Bool { attests && ownKind == .registry }
    /// Whether the account oversees others, and so rarely holds certificates.
    package var judges: Bool { isAttestor || isRegistry || isInitiative }
    /// Whether the user acts for a client.
    package var isClient: Bool { own != account }
    /// Whether the account may own devices, which clients are assumed to.
    package var generates: Bool { isClient || ownKind.mayOwnDevices }
    package var isInitiative: Bool {
        own == account && own == .initiative && roles.contains(.admin)
    }

    /// Connections belong to the user's own account, which may link its clients' devices too.
    package var maySeeSources: Bool {
        !isClient && generates && !roles.isDisjoint(with: [.admin, .devices, .metering])
    }

    package var mayChangeSources: Bool { maySeeSources && roles.contains(.admin) }
}
