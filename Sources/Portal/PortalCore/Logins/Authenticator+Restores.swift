package import Client
import GRDB
import Ledger
package import Primitives
package import Wire

/// Whether a password may be used after a restore. The numbers are stored.
enum PasswordState: Int, Sendable {
    case valid
    /// It may have been replaced after the backup, so it serves only to choose a new one.
    case expired
    /// It was replaced after the backup.
    case locked
}

/// A backup has old passwords. The ledger dates each change, so a restored portal finds them.
extension Authenticator {
    private static let announcingTime: Duration = .seconds(5)

    /// Signs an empty change of keys. If that fails, the user's next login repeats it.
    func announceChange(of person: Int64, _ box: [UInt8]) async throws {
        try await store.write("UPDATE person SET is_unannounced = 1 WHERE id = \(person)")
        guard let own = try await store.keys(of: person).first,
            let key = try await context.keys.open(own, under: box)
        else { return }
        let entry: LogIndex? = try? await withTimeLimit(Self.announcingTime, else: "not final") {
            try await Self.signEmptyChange(by: context.signer(own.account, key), channel: .web)
        }
        guard let entry else { return }
        try await store.write(
            """
            UPDATE person SET announced = \(entry.rawValue), is_unannounced = 0
            WHERE id = \(person)
            """
        )
    }

    /// Requires codes of everybody in the signer's account, and dates that on the ledger.
    package func requireCodes(by signer: Signer) async throws {
        try await store.requireCodes(true, of: signer.account)
        guard try await Rules(client.parametersInForce()).takesEmptyKeyChanges else { return }
        let entry: LogIndex = try await Self.signEmptyChange(by: signer, channel: .ofCodeRule)
        try await store.write(
            "INSERT OR REPLACE INTO code_rule_entry VALUES (\(signer.account), \(entry.rawValue))")
    }

    private static func signEmptyChange(by signer: Signer, channel: ProtoChannel) async throws
        -> LogIndex
    {
        try await signer.run(OperationRequest("date-change"), channel: channel) {
            $0.add(.changeKeys(ProtoChangeKeys()))
        }.firstReceipt().index
    }

    /// Repeats what the ledger dates after the backup: it locks changed logins, forgets orders
    /// that their client has ended, and requires codes.
    ///
    /// - Returns: the keys of the locked logins.
    package func repeatDatedChanges(of account: AccountID) async throws -> [PublicKey] {
        var latest: [PublicKey: LogIndex] = [:]
        for entry in try await client.all(.transactions(account: account, action: .changeKeys)) {
            guard case .changeKeys(let change) = entry.action, change.add.isEmpty,
                change.remove.isEmpty
            else { continue }
            guard entry.channel != .ofCodeRule else {
                try await store.requireCodes(of: account, datedBy: entry.entry)
                continue
            }
            for signer in entry.signers where latest[signer.publicKey] == nil {
                latest[signer.publicKey] = entry.entry
            }
        }
        var locked: [PublicKey] = []
        for (key, entry) in latest {
            try await store.forgetFirstPerson(key)
            try await store.write("DELETE FROM standing_order WHERE public_key = \(key)")
            let changed: [Bool] = try await store.queue.write { db in
                try Bool.fetchAll(
                    db,
                    SQLRequest<Bool>(
                        literal: """
                            UPDATE person SET password_state = \(PasswordState.locked.rawValue)
                            WHERE id IN (SELECT person FROM person_key WHERE public_key = \(key))
                                AND announced < \(entry.rawValue) RETURNING 1
                            """))
            }
            if !changed.isEmpty { locked.append(key) }
        }
        return locked
    }
}

extension ProtoChannel {
    /// An empty change of keys has no field. Its channel distinguishes "Require codes" from a
    /// change of one login, which uses `web`.
    package static let ofCodeRule: ProtoChannel = .api
}

extension PortalStore {
    /// Does nothing if this file knows the entry, and so also any later choice.
    fileprivate func requireCodes(of account: AccountID, datedBy entry: LogIndex) async throws {
        try await write(
            """
            INSERT OR IGNORE INTO code_rule SELECT \(account) WHERE NOT EXISTS (
                SELECT 1 FROM code_rule_entry
                WHERE account = \(account) AND entry >= \(entry.rawValue))
            """,
            """
            INSERT INTO code_rule_entry VALUES (\(account), \(entry.rawValue))
            ON CONFLICT DO UPDATE SET entry = max(entry, excluded.entry)
            """)
    }

    /// Has every user choose a new password at the next login.
    package func expirePasswords() async throws {
        let expired: Int = PasswordState.expired.rawValue
        try await write("UPDATE person SET password_state = max(password_state, \(expired))")
    }

    /// Ends the sessions and links of a backup, since any may have been ended or used since.
    package func endSessionsAndInvitations() async throws {
        try await write("DELETE FROM session", "UPDATE invitation SET ends = 1")
    }

    /// Lets a locked or paused user log in with the password of the backup, to choose a new one.
    ///
    /// - Returns: false if the login is neither.
    package func unlock(_ login: String) async throws -> Bool {
        guard let person = try await person(login: login) else { return false }
        let paused: Set<PublicKey> = try await pausedKeys(
            among: keys(of: person.id).map(\.publicKey))
        guard person.passwordState == .locked || !paused.isEmpty else { return false }
        try await write(
            """
            UPDATE person SET password_state = \(PasswordState.expired.rawValue)
            WHERE id = \(person.id)
            """,
            """
            DELETE FROM paused_key
            WHERE public_key IN (SELECT public_key FROM person_key WHERE person = \(person.id))
            """)
        return true
    }

    /// The accounts that have a key here, or a first user who has not joined.
    package func accountsWithKeys() async throws -> Set<AccountID> {
        Set(
            try await read("SELECT account FROM (\(Self.holders)) WHERE account > 0") {
                $0.account("account")
            })
    }
}
