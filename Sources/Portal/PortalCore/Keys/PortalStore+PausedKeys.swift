import Foundation
import GRDB
package import Localization
package import Primitives

/// Thrown instead of a restored key that no administrator has confirmed yet. Its work must wait.
package struct KeyIsPaused: Error {
    package static var phrase: Phrase {
        Phrase(
            """
            This portal was restored from a backup. This access is paused until an administrator \
            of the account confirms it.
            """)
    }
}

/// A ledger that has lost blocks has forgotten which keys were removed in them.
extension PortalStore {
    /// Pauses every key of the file. Invitations have ended anyway, and applicants have no account.
    package func pauseAllKeys() async throws {
        let invitation: Int64 = KeyHolder.Kind.invitation.rawValue
        let keys: SQL = "(\(Self.holders)) WHERE account > 0 AND kind != \(invitation)"
        try await write(
            "INSERT OR IGNORE INTO paused_key SELECT public_key FROM \(keys)",
            "INSERT OR IGNORE INTO paused_key SELECT owner FROM upload_key",
            "INSERT OR IGNORE INTO restored_account SELECT account FROM \(keys)")
    }

    /// An upload key is paused with its owner.
    package func isPaused(_ key: PublicKey) async throws -> Bool {
        try await !read(
            """
            SELECT 1 FROM paused_key WHERE public_key = \(key)
                OR public_key = (SELECT owner FROM upload_key WHERE public_key = \(key))
            """
        ) { _ in true }.isEmpty
    }

    package func pausedKeys(among keys: [PublicKey]) async throws -> Set<PublicKey> {
        let wanted: [Data] = keys.map { Data($0.bytes) }
        return Set(
            try await read("SELECT * FROM paused_key WHERE public_key IN \(wanted)") {
                $0.key("public_key")
            })
    }

    package func awaitsAccessReview(_ account: AccountID) async throws -> Bool {
        try await !read("SELECT 1 FROM restored_account WHERE account = \(account)") { _ in true }
            .isEmpty
    }

    /// Records an administrator's review. The caller must check that the keys are the account's.
    package func confirm(_ keys: [PublicKey], of account: AccountID) async throws {
        try await write(
            "DELETE FROM paused_key WHERE public_key IN \(keys.map { Data($0.bytes) })",
            "DELETE FROM restored_account WHERE account = \(account)")
    }
}
