import Catalogue
import Ledger
import Primitives
import Wire

/// The logged-in user and their decrypted signing key.
struct Visitor: Sendable {
    let name: String
    let login: String
    /// The account that the user acts for now.
    let account: AccountID
    /// Its legal name, or its number where it has none.
    let accountName: String
    /// The user's own account, which differs while acting for a client.
    let own: AccountID
    let ownKind: ProtoAccountKind
    let key: SigningKey
    /// The user's permissions for ``account``, as the ledger has them now.
    let roles: KeyRoles
    /// The takeover key of the own account, until it is on paper.
    let sheet: [UInt8]?
    /// Whether a login asks for a code of an app.
    let hasSecond: Bool
    /// Whether the user's account requires such codes.
    let needsSecond: Bool
    /// The time of the user's previous visit.
    let since: Timestamp
    /// Whether the own account is approved and not suspended. Only then do its delegations count.
    var isActive: Bool = true
    /// Whether the user votes for an account that runs an authority.
    var isMember: Bool = false
    var isNetworkStalled: Bool = false

    /// Whether the user registers others' accounts.
    var maySponsor: Bool { own == account && roles.contains(.admin) && ownKind.maySponsor }
    private var attests: Bool { own == account && roles.contains(.attesting) }
    /// Whether the user reviews held readings.
    var isReviewer: Bool { attests && ownKind.mayReview }
    /// Whether the user attests readings.
    var isAttestor: Bool { attests && ownKind.attests != nil }
    /// Whether the user speaks for a registry.
    var isRegistry: Bool { attests && ownKind == .registry }
    /// Whether the account oversees others, and so rarely holds certificates.
    var judges: Bool { isAttestor || isRegistry || isInitiative }
    /// Whether the user acts for a client.
    var isClient: Bool { own != account }
    /// Whether the account may own devices, which clients are assumed to.
    var generates: Bool { isClient || ownKind.mayOwnDevices }
    var isInitiative: Bool { own == account && own == .initiative && roles.contains(.admin) }

    /// Connections belong to the user's own account, which may link its clients' devices too.
    var maySeeSources: Bool {
        !isClient && generates && !roles.isDisjoint(with: [.admin, .devices, .metering])
    }

    var mayChangeSources: Bool { maySeeSources && roles.contains(.admin) }
}
