import Foundation
package import GRDB
package import Localization

/// A message that waits until its recipient has accepted it.
package struct Delivery: Sendable {
    /// A mail address or a webhook.
    package enum Recipient: Hashable, Sendable {
        case mail(String)
        case webhook(Int64)

        package var isMail: Bool { if case .mail = self { true } else { false } }

        fileprivate var columns: (address: String?, webhook: Int64?) {
            switch self {
            case .mail(let address): (address, nil)
            case .webhook(let id): (nil, id)
            }
        }
    }

    /// The names are stored.
    package enum Content: Codable, Equatable, Sendable {
        case mail(subject: Phrase, text: Phrase, path: String, language: String)
        case post(json: String)
    }

    package let recipient: Recipient
    /// Lets the recipient recognise a repetition.
    package let id: String
    package let content: Content
    package let made: UInt64
    var row: Int64
    package var failures: Int

    package init(
        recipient: Recipient, id: String, content: Content, made: UInt64, row: Int64 = 0,
        failures: Int = 0
    ) {
        self.recipient = recipient
        self.id = id
        self.content = content
        self.made = made
        self.row = row
        self.failures = failures
    }

    /// Whether it confirms an address with a link that no longer works.
    package func hasExpired(at now: UInt64) -> Bool {
        guard case .mail(_, _, let path, _) = content else { return false }
        return path.hasPrefix(PortalURL.emailConfirmation.text)
            && now >= made + PortalStore.confirmationSeconds
    }
}

extension PortalStore {
    package static func add(_ delivery: Delivery, _ db: Database) throws {
        let (address, webhook) = delivery.recipient.columns
        // The webhook may have been removed since it was read.
        try db.execute(
            literal: """
                INSERT INTO delivery (address, webhook, message, content, made)
                SELECT \(address), \(webhook), \(delivery.id),
                    \(try JSONEncoder().encode(delivery.content)), \(delivery.made)
                WHERE \(webhook) IS NULL OR \(webhook) IN (SELECT id FROM webhook)
                """)
    }

    /// The recipients whose oldest message is due. First attempts come before retries.
    package func recipients(dueAt now: UInt64) async throws -> [Delivery.Recipient] {
        try await read(
            """
            SELECT address, webhook FROM delivery
            WHERE id IN (SELECT min(id) FROM delivery GROUP BY webhook, address) AND next <= \(now)
            ORDER BY next, id
            """
        ) { row in (row["address"] as String?).map { .mail($0) } ?? .webhook(row["webhook"]) }
    }

    /// The oldest message, if it is due.
    package func delivery(to recipient: Delivery.Recipient, dueAt now: UInt64) async throws
        -> Delivery?
    {
        let (address, webhook) = recipient.columns
        return try await read(
            """
            SELECT * FROM delivery WHERE webhook IS \(webhook) AND address IS \(address)
            ORDER BY id LIMIT 1
            """
        ) { row -> Delivery? in
            guard row.unsigned("next") <= now else { return nil }
            return Delivery(
                recipient: recipient, id: row["message"],
                content: try JSONDecoder().decode(Delivery.Content.self, from: row["content"]),
                made: row.unsigned("made"), row: row["id"], failures: row["failures"])
        }.first
    }

    /// The time at which the oldest unsent mail was made, and whether any has failed.
    package func waitingMail() async throws -> (oldest: UInt64?, hasFailed: Bool) {
        try await read(
            """
            SELECT min(made) AS oldest, total(failures) > 0 AS failed
            FROM delivery WHERE webhook IS NULL
            """
        ) { row -> (oldest: UInt64?, hasFailed: Bool) in
            (row["oldest"] as UInt64?, row["failed"] as Bool)
        }.first ?? (nil, false)
    }

    package func remove(_ delivery: Delivery) async throws {
        try await write("DELETE FROM delivery WHERE id = \(delivery.row)")
    }

    package func postpone(_ delivery: Delivery, until next: UInt64, because failure: String)
        async throws
    {
        try await write(
            """
            UPDATE delivery SET failures = failures + 1, next = \(next), failure = \(failure)
            WHERE id = \(delivery.row)
            """)
    }
}
