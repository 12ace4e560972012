import FairShares
import Foundation
import GRDB
import Localization
package import Primitives

extension PortalStore {
    static let confirmationSeconds: UInt64 = 7 * Timestamp.secondsPerDay
    /// Confirmation mails for one user and day. They can go to strangers.
    static let confirmationLimit: Int = 5

    func addMailbox(of newcomer: Newcomer, _ db: Database, at now: UInt64) throws {
        let key: PersonKey = newcomer.key
        try db.execute(
            literal: """
                REPLACE INTO mailbox (public_key, account, language)
                VALUES (\(key.publicKey), \(key.account), \(newcomer.language.code))
                """)
        guard Mailbox.isAddress(newcomer.login) else { return }
        _ = try requestConfirmation(of: newcomer.login, for: key.publicKey, db, at: now)
    }

    package func mailbox(of key: PublicKey) async throws -> Mailbox {
        try await queue.read { try Self.mailboxes("public_key = \(key)", $0) }.first
            ?? Mailbox(key: key)
    }

    /// Those with a confirmed address.
    package func mailboxes(of account: AccountID) async throws -> [Mailbox] {
        try await queue.read { try Self.mailboxes("account = \(account) AND address NOTNULL", $0) }
    }

    /// Notifies the users of an address on their pages, at most once a day.
    package func noteRejection(of address: String, at now: Timestamp) async throws {
        let notices: [Notice] = try await read(
            "SELECT * FROM mailbox WHERE \(address) IN (address, pending) AND account > 0"
        ) { row in
            row.key("public_key").map {
                Notice(
                    kind: .mailRejected, account: row.account("account"),
                    source: "\($0.hex) \(CivilDay(now))", time: now, user: $0)
            }
        }
        try await write(notifying: notices)
    }

    package func mute(_ topics: [NoticeTopic], for key: PublicKey) async throws {
        let names: String = topics.map(\.rawValue).joined(separator: ",")
        try await write("UPDATE mailbox SET muted = \(names) WHERE public_key = \(key)")
    }

    /// - Returns: false if the user has reached the day's limit.
    package func requestConfirmation(of address: String, for key: PublicKey, at now: UInt64)
        async throws
        -> Bool
    {
        try await queue.write { try requestConfirmation(of: address, for: key, $0, at: now) }
    }

    private func requestConfirmation(
        of address: String, for key: PublicKey, _ db: Database, at now: UInt64
    ) throws -> Bool {
        let account: UInt64? = try UInt64.fetchOne(
            db, SQLRequest<UInt64>(literal: "SELECT account FROM mailbox WHERE public_key = \(key)")
        )
        // An applicant has no account yet.
        let sender: Consumer =
            account.flatMap { $0 > 0 ? .account(AccountID($0)) : nil }
            ?? (Consumer.current ?? .unknownVisitor).asVisitor
        guard (try? shares.spend(of: .confirmationMails, for: sender, at: Timestamp(now))) != nil
        else { return false }
        let code = Seal.random(16).hex
        let day = Timestamp.secondsPerDay
        let earlier: SQL = "requests * (requested / \(day) = \(now / day))"
        try db.execute(
            literal: """
                UPDATE mailbox SET pending = \(address), code = \(Self.hash(code)),
                    requests = \(earlier) + 1, requested = \(now)
                WHERE public_key = \(key) AND \(earlier) < \(Self.confirmationLimit)
                """)
        guard db.changesCount == 1,
            let mailbox = try Self.mailboxes("public_key = \(key)", db).first
        else { return false }
        let mail: Delivery = mailbox.mail(
            to: address, Phrase("Confirm your email address"),
            Phrase("If you asked for notifications from the D-REC portal, open this link:"),
            .emailConfirmation.with("code", code), at: now)
        try Self.add(mail, db)
        return true
    }

    /// The address that a link would confirm; nil if the link is unknown, used or expired.
    package func pendingAddress(code: String, at now: UInt64) async throws -> String? {
        try await queue.read { try Self.mailbox(code: code, $0, at: now)?.pending }
    }

    /// Confirms an address, and warns the one that it replaces.
    package func confirmAddress(code: String, at now: UInt64) async throws -> Bool {
        try await queue.write { db in
            guard let mailbox = try Self.mailbox(code: code, db, at: now) else { return false }
            try db.execute(
                literal: """
                    UPDATE mailbox SET address = pending, pending = NULL, code = NULL
                    WHERE public_key = \(mailbox.key)
                    """)
            if let old = mailbox.address, old != mailbox.pending {
                let warning: Delivery = mailbox.mail(
                    to: old, Phrase("Your notifications now go to another address"),
                    Phrase("If you did not change it, contact the portal’s operator:"),
                    .help, at: now)
                try Self.add(warning, db)
            }
            return true
        }
    }

    package func forgetOldMailboxes(at now: UInt64) async throws {
        try await write(
            "DELETE FROM mailbox WHERE orphaned <= \(now - Timestamp.secondsPerDay)",
            """
            UPDATE mailbox SET orphaned = \(now)
            WHERE orphaned IS NULL AND public_key NOT IN (SELECT public_key FROM person_key)
            """)
    }

    private static func hash(_ code: String) -> Data { Data(Digest.sha256(Array(code.utf8)).bytes) }

    private static func mailbox(code: String, _ db: Database, at now: UInt64) throws -> Mailbox? {
        try mailboxes("code = \(hash(code)) AND requested + \(confirmationSeconds) > \(now)", db)
            .first
    }

    private static func mailboxes(_ condition: SQL, _ db: Database) throws -> [Mailbox] {
        let request: SQLRequest<Row> = "SELECT * FROM mailbox WHERE \(condition)"
        return try request.fetchAll(db).compactMap { row in
            let muted: [NoticeTopic] = (row["muted"] as String).split(separator: ",")
                .compactMap { NoticeTopic(rawValue: String($0)) }
            return row.key("public_key").map {
                Mailbox(
                    key: $0, language: row["language"], address: row["address"],
                    pending: row["pending"], muted: Set(muted))
            }
        }
    }
}
