import Foundation
import GRDB
import Localization
package import Primitives

/// A user who may log in.
struct Person: Sendable {
    let id: Int64
    let cost: PasswordCost
    /// The user's box key, encrypted with the password.
    let box: [UInt8]
    /// Whether a code of an app is asked for, too.
    let hasSecond: Bool
    var passwordState: PasswordState = .valid
    /// Whether the ledger still lacks the date of the last change of this login.
    var isUnannounced: Bool = false

    static func place(_ login: String) -> Seal.Place { Seal.Place(table: "person", id: login) }
}

/// A user who is about to be stored.
struct Newcomer: Sendable {
    let login: String
    let name: String
    let cost: PasswordCost
    /// The user's box key, encrypted with the password.
    let box: [UInt8]
    let key: PersonKey
    /// The account's takeover key, encrypted with the box key; nil except for the first user.
    var sheet: [UInt8]?
    var language = Language.english
}

/// A signing key of a user for an account, encrypted with the user's box key.
package struct PersonKey: Sendable {
    package let publicKey: PublicKey
    package let account: AccountID
    package let seed: [UInt8]

    package init(publicKey: PublicKey, account: AccountID, seed: [UInt8]) {
        self.publicKey = publicKey
        self.account = account
        self.seed = seed
    }

    static func place(_ key: PublicKey) -> Seal.Place {
        Seal.Place(table: "person_key", id: key.hex)
    }
}

extension PortalStore {
    func person(login: String) async throws -> Person? {
        try await read("SELECT * FROM person WHERE login = \(login)") { row in
            let cost = PasswordCost(
                salt: row.bytes("salt"), passes: row.unsigned("passes"), memoryBytes: row["memory"])
            return Person(
                id: row["id"], cost: cost, box: row.bytes("box"),
                hasSecond: row["second"] as Data? != nil,
                passwordState: PasswordState(rawValue: row["password_state"]) ?? .locked,
                isUnannounced: row["is_unannounced"])
        }.first
    }

    /// Writes a new user with a first key, and spends the invitation.
    ///
    /// - Returns: nil if the login is taken or the invitation was used meanwhile.
    func join(_ newcomer: Newcomer, invitation: [UInt8], at now: UInt64) async throws -> Int64? {
        try await queue.write { db in
            guard try !PortalStore.isTaken(newcomer.login, db) else { return nil }
            try db.execute(literal: "DELETE FROM invitation WHERE id = \(Data(invitation))")
            guard db.changesCount == 1 else { return nil }
            return try add(newcomer, db, at: now)
        }
    }

    static func isTaken(_ login: String, _ db: Database) throws -> Bool {
        try Bool.fetchOne(
            db, sql: "SELECT EXISTS (SELECT 1 FROM person WHERE login = ?)", arguments: [login])
            ?? false
    }

    /// - Returns: the user's number.
    func add(_ newcomer: Newcomer, _ db: Database, at now: UInt64) throws -> Int64 {
        let cost = newcomer.cost
        let key = newcomer.key
        try db.execute(
            literal: """
                INSERT INTO person (
                    login, name, salt, passes, memory, box, created, seen, sheet, language)
                VALUES (\(newcomer.login), \(newcomer.name), \(Data(cost.salt)), \(cost.passes),
                    \(cost.memoryBytes), \(Data(newcomer.box)), \(now), \(now),
                    \(newcomer.sheet.map { Data($0) }), \(newcomer.language.code))
                """)
        let id = db.lastInsertedRowID
        try db.execute(
            literal: """
                INSERT INTO person_key
                VALUES (\(key.publicKey), \(id), \(key.account), \(Data(key.seed)))
                """)
        try addMailbox(of: newcomer, db, at: now)
        return id
    }

    func keys(of person: Int64) async throws -> [PersonKey] {
        try await read("SELECT * FROM person_key WHERE person = \(person)") { $0.personKey }
    }

    /// Forgets a key, its invitation, and a user who has no other one.
    package func forget(_ key: PublicKey) async throws {
        try await write(
            "DELETE FROM person_key WHERE public_key = \(key)",
            "DELETE FROM invitation WHERE public_key = \(key)",
            "DELETE FROM token WHERE public_key = \(key)",
            "DELETE FROM standing_order WHERE public_key = \(key)",
            // Its links stay, for an administrator who enters credentials again.
            """
            UPDATE connection SET sealedSeed = x'', sealedSecrets = x'', nextRun = 0
            WHERE publicKey = \(key)
            """,
            "DELETE FROM first_person WHERE public_key = \(key)",
            "DELETE FROM upload_key WHERE owner = \(key)",
            "DELETE FROM person WHERE id NOT IN (SELECT person FROM person_key)")
    }

    // MARK: Invitations

    /// A key that waits for its user.
    package struct Invitation: Sendable {
        let id: [UInt8]
        package let key: PersonKey
        package let name: String
        let ends: UInt64
        /// For a client's first key, the sponsor's key that got the link.
        var inviter: PublicKey?
    }

    func add(_ invitation: Invitation) async throws {
        let key = invitation.key
        try await write(
            """
            INSERT INTO invitation VALUES (\(Data(invitation.id)), \(key.account), \(key.publicKey),
                \(Data(key.seed)), \(invitation.name), \(invitation.ends),
                \(invitation.inviter.map { Data($0.bytes) }))
            """)
    }

    func invitation(_ id: [UInt8], at now: UInt64) async throws -> Invitation? {
        try await read("SELECT * FROM invitation WHERE id = \(Data(id)) AND ends > \(now)") { row in
            row.personKey.map {
                Invitation(
                    id: id, key: $0, name: row["name"], ends: row.unsigned("ends"),
                    inviter: (row["inviter"] as Data?).flatMap { PublicKey(bytes: Array($0)) })
            }
        }.first
    }
}
