package import Client
import Foundation
import Localization
package import PortalCore
package import Primitives

/// Sends the messages of accounts' webhooks. The node provides it.
package protocol WebhookTransport: Sendable {
    /// Nil if the text is no URL, or if its host is unknown or not permitted.
    func permittedURL(_ text: String) async -> String?

    /// - Returns: the response's status.
    func post(_ json: String, id: String, to url: String, secret: [UInt8]) async throws -> Int
}

/// A URL that receives an account's notices.
package struct AccountWebhook: Sendable {
    package static let limit: Int = 3

    package let id: Int64
    package let account: AccountID
    package let url: String
    /// Encrypted with `portal.key`.
    package let encryptedSecret: [UInt8]
    /// The administrator who added or last tested it.
    package let maker: PublicKey
    package var lastSuccess: Timestamp?
    var isStopped: Bool
    /// Why it has stopped, or why its oldest message is still waiting.
    package var failure: String?
    package var waiting: Int

    package init(
        id: Int64, account: AccountID, url: String, encryptedSecret: [UInt8], maker: PublicKey,
        lastSuccess: Timestamp? = nil, isStopped: Bool = false, failure: String? = nil,
        waiting: Int = 0
    ) {
        self.id = id
        self.account = account
        self.url = url
        self.encryptedSecret = encryptedSecret
        self.maker = maker
        self.lastSuccess = lastSuccess
        self.isStopped = isStopped
        self.failure = failure
        self.waiting = waiting
    }

    package static func place(_ url: String) -> Seal.Place { Seal.Place(table: "webhook", id: url) }

    /// The rest of a URL may contain a secret.
    static func name(_ url: String) -> Phrase {
        Phrase(value: .user(URL(string: url)?.host() ?? ""))
    }

    func secret(_ portalKey: [UInt8]) -> [UInt8]? {
        Seal.decrypt(encryptedSecret, portalKey, at: Self.place(url))
    }

    /// A webhook must not keep informing an administrator whose access has ended.
    package func isActive(_ makerKey: V1.Key?) -> Bool {
        !isStopped && makerKey != nil && makerKey?.validUntilEntry == nil
    }

    /// A message in the envelope of Standard Webhooks.
    package func message(
        id: String, type: String, time: Timestamp, _ data: CanonicalJSON, at now: UInt64
    )
        -> Delivery
    {
        let json: CanonicalJSON = [
            "type": .string("drec.\(type)"), "timestamp": .string(time.description), "data": data,
        ]
        return Delivery(
            recipient: .webhook(self.id), id: id,
            content: .post(json: String(decoding: json.canonicalBytes, as: UTF8.self)), made: now)
    }
}
