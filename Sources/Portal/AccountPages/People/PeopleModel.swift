import Client
import Ledger
import Localization
import PortalCore
import Primitives

/// The keys and delegates of an account. The ledger allows so few that they need no paging.
struct PeopleModel {
    /// A key other than an upload key.
    struct Member {
        let key: PublicKey
        /// Nil for a key that this portal does not hold.
        let holder: KeyHolder?
        let roles: KeyRoles

        var permissions: Phrase {
            holder?.kind == .token && roles == RoleChoice.clients.roles
                ? RoleChoice.clients.phrase : roles.phrase
        }
    }

    /// The state of the account's rule that every login needs a second factor.
    enum CodeRule {
        case required, optional
        /// The user has no second factor, and so cannot require one.
        case unavailable
    }

    let accountName: String
    var members: [Member]
    /// Including upload keys.
    let keyCount: Int
    var delegations: [V1.Delegation]
    let names: AccountNames
    let ownKey: PublicKey
    var isAdministrator: Bool
    /// False if the user acts for a client.
    var isOwnAccount: Bool
    var codeRule: CodeRule
    let now: Timestamp
    /// The keys that a restore has paused.
    var paused: Set<PublicKey> = []

    static func load(
        _ visitor: Visitor, _ store: PortalStore, _ client: NodeClient, at now: Timestamp
    ) async throws -> PeopleModel {
        let keys = try await AccountKeys(of: visitor.account, store, client)
        let records = try await client.keys(keys.shown)
        let delegations = try await client.all(.delegations(of: visitor.account)).filter {
            $0.validUntilEntry == nil
        }
        return PeopleModel(
            accountName: visitor.accountName,
            members: keys.shown.map {
                Member(key: $0, holder: keys.holders[$0], roles: records[$0]?.roles ?? [])
            },
            keyCount: keys.all.count, delegations: delegations,
            names: try await client.names(of: delegations.map(\.delegate)),
            ownKey: visitor.key.publicKey,
            isAdministrator: visitor.roles.contains(.admin), isOwnAccount: !visitor.isClient,
            codeRule: visitor.needsSecond
                ? .required : visitor.hasSecond ? .optional : .unavailable, now: now,
            paused: try await store.pausedKeys(among: keys.shown))
    }
}
