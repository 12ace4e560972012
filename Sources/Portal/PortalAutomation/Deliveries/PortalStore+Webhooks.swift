import Foundation
import GRDB
package import PortalCore
package import Primitives

extension PortalStore {
    /// - Returns: false if the account has this URL already, or no room for another.
    package func add(_ webhook: AccountWebhook, at now: UInt64) async throws -> Bool {
        try await queue.write { db in
            try db.execute(
                literal: """
                    INSERT OR IGNORE INTO webhook (account, url, secret, maker)
                    SELECT \(webhook.account), \(webhook.url), \(Data(webhook.encryptedSecret)),
                        \(webhook.maker)
                    WHERE (SELECT count(*) FROM webhook WHERE account = \(webhook.account))
                        < \(AccountWebhook.limit)
                    """)
            guard db.changesCount == 1 else { return false }
            try Self.add(Self.notice(.webhookAdded, webhook, at: now), db)
            return true
        }
    }

    package func webhooks(of account: AccountID) async throws -> [AccountWebhook] {
        try await webhooks("account = \(account)")
    }

    func webhook(_ id: Int64) async throws -> AccountWebhook? {
        try await webhooks("id = \(id)").first
    }

    package func remove(_ webhook: AccountWebhook) async throws {
        try await write("DELETE FROM webhook WHERE id = \(webhook.id)")
    }

    /// Restarts a webhook in the name of an administrator, and retries its messages now.
    package func restart(_ webhook: AccountWebhook, by maker: PublicKey, test: Delivery)
        async throws
    {
        try await queue.write { db in
            try db.execute(
                literal: """
                    UPDATE webhook SET stopped = NULL, maker = \(maker) WHERE id = \(webhook.id);
                    UPDATE delivery SET next = 0 WHERE webhook = \(webhook.id) AND next > 0
                    """)
            try Self.add(test, db)
        }
    }

    func noteSuccess(ofWebhook id: Int64, at now: UInt64) async throws {
        try await write("UPDATE webhook SET success = \(now) WHERE id = \(id)")
    }

    func stop(webhook id: Int64, because failure: String, at now: UInt64) async throws {
        guard let webhook = try await webhook(id) else { return }
        try await write(
            "UPDATE webhook SET stopped = \(failure) WHERE id = \(id)",
            "DELETE FROM delivery WHERE webhook = \(id)",
            notifying: [Self.notice(.webhookStopped, webhook, at: now)])
    }

    private static func notice(_ kind: NoticeKind, _ webhook: AccountWebhook, at now: UInt64)
        -> Notice
    {
        Notice(
            kind: kind, account: webhook.account, source: Seal.random(16).hex, time: Timestamp(now),
            name: AccountWebhook.name(webhook.url))
    }

    private func webhooks(_ condition: SQL) async throws -> [AccountWebhook] {
        try await read(
            """
            SELECT *, (SELECT count(*) FROM delivery WHERE webhook = w.id) AS waiting,
                (SELECT failure FROM delivery WHERE webhook = w.id AND address IS NULL
                    ORDER BY id LIMIT 1) AS failure
            FROM webhook AS w WHERE \(condition) ORDER BY id
            """
        ) { row in
            guard let maker = row.key("maker") else { return nil }
            let stopped: String? = row["stopped"]
            return AccountWebhook(
                id: row["id"], account: row.account("account"), url: row["url"],
                encryptedSecret: row.bytes("secret"), maker: maker,
                lastSuccess: (row["success"] as UInt64?).map { Timestamp($0) },
                isStopped: stopped != nil, failure: stopped ?? (row["failure"] as String?),
                waiting: row["waiting"])
        }
    }
}
