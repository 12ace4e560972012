package import Client
import Foundation
package import Ledger
import LedgerSchema
import Localization
import Logging
package import Primitives
package import Wire

/// Authenticates users: invitations, logins and sessions.
package struct Authenticator: Sendable {
    package let context: PortalContext
    package let hasher = PasswordHasher()

    package var store: PortalStore { context.store }
    package var client: NodeClient { context.client }

    package init(_ context: PortalContext) { self.context = context }

    static let invitationSeconds: UInt64 = 7 * 86_400

    /// Derives an independent lookup id and encryption key from a secret.
    static func halves(of secret: [UInt8]) -> (id: [UInt8], key: [UInt8]) {
        (Digest.sha256([1] + secret).bytes, Digest.sha256([2] + secret).bytes)
    }

    // MARK: Invitations

    /// Creates and registers a user's key, and returns the one-time secret that decrypts it.
    ///
    /// - Parameter signer: an admin key of the account.
    package func invite(
        _ name: String, _ roles: KeyRoles, by signer: Signer, channel: ProtoChannel
    ) async throws -> Granted {
        try await invitation(for: name, roles, by: signer, channel, as: nil).granted
    }

    /// The same for a form. Nil if it is repeated, since the secret is stored nowhere.
    package func invite(
        _ name: String, _ roles: KeyRoles, by signer: Signer, as request: OperationRequest
    ) async throws -> Granted? {
        let (granted, isNew) = try await invitation(for: name, roles, by: signer, .web, as: request)
        return isNew ? granted : nil
    }

    private func invitation(
        for name: String, _ roles: KeyRoles, by signer: Signer, _ channel: ProtoChannel,
        as request: OperationRequest?
    ) async throws -> (granted: Granted, isNew: Bool) {
        let secret: [UInt8] = Seal.random()
        var isNew: Bool = false
        let transaction: String? = try await context.keys.issue(
            roles, at: PersonKey.place, under: Authenticator.halves(of: secret).key, by: signer,
            channel: channel, as: request
        ) { key in
            try await addInvitation(key, for: name, secret: secret)
            isNew = true
        }
        return (Granted(secret: secret.hex, transaction: transaction), isNew)
    }

    /// An invitation or token, which works once its key is on the ledger.
    package struct Granted: Sendable {
        package let secret: String
        /// The transaction that adds the key; nil if it is final.
        package let transaction: String?
    }

    /// Stores a key as an invitation, and returns the secret that decrypts it.
    ///
    /// - Parameter sponsor: its user sees the link, which therefore ends with that user's access.
    func keep(_ key: SigningKey, of account: AccountID, for name: String, by sponsor: Signer)
        async throws -> String
    {
        let secret = Seal.random()
        let seed: [UInt8] = Seal.encrypt(
            key.seed, Authenticator.halves(of: secret).key, at: PersonKey.place(key.publicKey))
        try await addInvitation(
            PersonKey(publicKey: key.publicKey, account: account, seed: seed), for: name,
            secret: secret, inviter: sponsor.keys.first?.publicKey)
        return secret.hex
    }

    private func addInvitation(
        _ key: PersonKey, for name: String, secret: [UInt8], inviter: PublicKey? = nil
    ) async throws {
        try await store.add(
            PortalStore.Invitation(
                id: Authenticator.halves(of: secret).id, key: key, name: name,
                ends: context.clock.seconds + Authenticator.invitationSeconds, inviter: inviter))
    }

    package func invitation(_ code: String) async throws -> PortalStore.Invitation? {
        guard let secret = [UInt8](hex: code) else { return nil }
        let found: PortalStore.Invitation? = try await store.invitation(
            Authenticator.halves(of: secret).id, at: context.clock.seconds)
        guard let found else { return nil }
        // Keys can be removed without this portal, and a new one may not be final yet.
        let keys: [PublicKey: V1.Key] = try await client.keys(
            [found.key.publicKey] + [found.inviter].compactMap(\.self))
        return keys.values.allSatisfy { $0.validUntilEntry == nil } ? found : nil
    }

    /// The reason why no user or application was created.
    package enum Refusal: Error {
        case codeUnknown
        case loginTaken
        /// By an earlier access to the same account.
        case loginInAccount
        case busy
    }

    /// Accepts an invitation, and returns the new session's cookie.
    package func join(_ code: String, as credentials: Credentials) async throws -> String {
        guard let secret = [UInt8](hex: code), let invitation = try await invitation(code) else {
            throw Refusal.codeUnknown
        }
        let own = invitation.key
        let place = PersonKey.place(own.publicKey)
        let opener: [UInt8] = Authenticator.halves(of: secret).key
        guard let key = try await context.keys.open(own.seed, at: place, under: opener) else {
            throw Refusal.codeUnknown
        }
        let first = try await store.firstPerson(own.publicKey)
        var takeover: SigningKey?
        if let first {
            takeover = try await context.keys.open(
                first.takeover, at: FirstPerson.place(own.publicKey, "takeover"))
        }
        let (newcomer, box) = try await newcomer(credentials, own.account, key, sheet: takeover)
        let person = try await store.join(
            newcomer, invitation: invitation.id, at: context.clock.seconds)
        guard let person else {
            let holder = try await store.person(login: credentials.login)
            let keys = try await store.keys(of: holder?.id ?? 0)
            throw keys.contains { $0.account == own.account }
                ? Refusal.loginInAccount : Refusal.loginTaken
        }
        log("joined", credentials.login)
        try await store.forgetFirstPerson(own.publicKey)
        // A restored portal must not give the sponsor a new link to this key.
        if first != nil { try await announceChange(of: person, box) }
        return try await begin(person, box)
    }

    // MARK: Logins

    /// The result of entering a password.
    package enum Login: Sendable {
        case `in`(cookie: String)
        /// A code of the user's app is still to come.
        case code(cookie: String)
        /// Does not reveal whether the name or the password is wrong.
        case wrong
        case wait(seconds: UInt64)
        case busy
        /// The password is right, but was replaced after the backup that the portal came from.
        case locked
        /// The password is right, but a restore has paused the user's key.
        case paused
    }

    /// - Parameter seen: the cookie of a browser that has logged in before. Its attempts are
    /// counted
    ///   separately, so that a stranger cannot lock the user out.
    package func logIn(_ login: String, _ password: String, seen: String?) async throws -> Login {
        // Attempts are stored, and no login is longer.
        guard login.utf8.count <= 64 else { return .wrong }
        let isKnown = seen.flatMap { [UInt8](hex: $0) }.flatMap {
            Seal.decrypt($0, context.keys.portalKey, at: Authenticator.browser(login))
        }
        let client = isKnown == nil ? "" : seen ?? ""
        let wait = try await store.attempt(login, of: client, at: context.clock.seconds)
        guard wait == 0 else { return .wait(seconds: wait) }
        let person = try await store.person(login: login)
        // An unknown name must take equally long.
        guard let opener = try await hasher.key(of: password, person?.cost ?? PasswordCost()) else {
            return .busy
        }
        guard let person, let box = Seal.decrypt(person.box, opener, at: Person.place(login)) else {
            // A name that does not exist may be a password in the wrong field.
            log("login failed", person == nil ? "unknown" : login)
            return .wrong
        }
        guard person.passwordState != .locked else {
            log("login locked", login)
            return .locked
        }
        let keys: [PublicKey] = try await store.keys(of: person.id).map(\.publicKey)
        guard try await store.pausedKeys(among: keys).isEmpty else {
            log("login paused", login)
            return .paused
        }
        if person.isUnannounced { try await announceChange(of: person.id, box) }
        log(person.hasSecond ? "password accepted" : "login", login)
        try await store.forgive(login, of: client)
        let cookie = try await begin(person.id, box, waits: person.hasSecond)
        return person.hasSecond ? .code(cookie: cookie) : .in(cookie: cookie)
    }

    func log(_ event: String, _ login: String) {
        context.logger.info("\(event)", metadata: ["login": "\(login)"])
    }

    private static func browser(_ login: String) -> Seal.Place {
        Seal.Place(table: "browser", id: login)
    }

    /// The cookie that marks a browser as having logged in.
    package func mark(of login: String) -> String {
        Seal.encrypt([1], context.keys.portalKey, at: Authenticator.browser(login)).hex
    }

    /// Starts a session. Its cookie both identifies it and decrypts the box key.
    func begin(
        _ person: Int64, _ box: [UInt8], waits: Bool = false
    ) async throws -> String {
        let secret = Seal.random()
        let (id, key) = Authenticator.halves(of: secret)
        try await store.begin(
            id, of: person, box: Seal.encrypt(box, key, at: Authenticator.place(id)), waits: waits,
            at: context.clock.seconds)
        return secret.hex
    }

    private static func place(_ id: [UInt8]) -> Seal.Place {
        Seal.Place(table: "session", id: id.hex)
    }

    /// The cookie's active session and decrypted box key. Also notes the user's language.
    package func open(
        _ cookie: String
    ) async throws -> (id: [UInt8], session: PortalStore.Session, box: [UInt8])? {
        guard let secret = [UInt8](hex: cookie) else { return nil }
        let (id, opener) = Authenticator.halves(of: secret)
        guard let session = try await store.session(id, at: context.clock.seconds),
            let box = Seal.decrypt(session.box, opener, at: Authenticator.place(id))
        else { return nil }
        if !session.waits, session.language != Language.current.code {
            try await store.setLanguage(.current, of: session.person)
        }
        return (id, session, box)
    }

    /// Nil if the session has ended or the user's key was removed. Makes at most three requests.
    package func visitor(_ cookie: String) async throws -> Visitor? {
        guard let (_, session, box) = try await open(cookie), !session.waits,
            let own = try await store.keys(of: session.person).first,
            // An applicant's key has no account until the portal has noted its admission.
            own.account.rawValue != 0,
            let key = try await context.keys.open(own, under: box)
        else { return nil }
        // Never cached: a role may have been removed a second ago.
        guard let roles = try await client.validKey(own.publicKey)?.roles else { return nil }
        let wanted: AccountID = session.acting ?? own.account
        let accounts: [AccountID: V1.Account] = try await client.accounts([own.account, wanted])
        var lent: KeyRoles?
        if let delegate = accounts[own.account] {
            lent = try await client.roles(of: delegate, for: wanted)
        }
        let account: AccountID = lent == nil ? own.account : wanted
        return Visitor(
            name: session.name, login: session.login, account: account,
            accountName: accounts[account]?.name ?? account.description,
            own: own.account, ownKind: accounts[own.account]?.kind ?? .unspecified,
            key: key,
            roles: lent.map { roles.intersection($0) } ?? roles,
            sheet: session.sheet.flatMap {
                Seal.decrypt($0, box, at: Authenticator.sheet(session.login))
            },
            hasSecond: session.second != nil,
            needsSecond: try await store.requiresCodes(own.account),
            since: Timestamp(session.since),
            mayActForClients: accounts[own.account]?.mayActForClients == true,
            mustChangePassword: session.passwordState != .valid,
            hasRecentPassword: context.clock.seconds
                < session.passwordTime + PortalStore.recentPasswordSeconds)
    }

    /// Switches to a client's account, or back to the user's own.
    ///
    /// - Returns: false if that account has delegated nothing.
    package func act(for account: AccountID?, _ visitor: Visitor, _ cookie: String) async throws
        -> Bool
    {
        guard let secret = [UInt8](hex: cookie) else { return false }
        if let account, account != visitor.own {
            guard try await client.find(.account(account)) != nil,
                try await client.roles(of: visitor.own, for: account) != nil
            else { return false }
        }
        try await store.act(
            for: account == visitor.own ? nil : account, Authenticator.halves(of: secret).id)
        return true
    }

    package func logOut(_ cookie: String) async throws {
        guard let secret = [UInt8](hex: cookie) else { return }
        let id: [UInt8] = Authenticator.halves(of: secret).id
        let session: PortalStore.Session? = try await store.session(id, at: context.clock.seconds)
        try await store.end(id)
        if let session { log("logout", session.login) }
    }
}
