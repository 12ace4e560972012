import Foundation
import LedgerSchema
package import Primitives

/// One message to one target, signed as Standard Webhooks 1.0 has it: with the target's secret
/// (`v1`), which all its libraries check, and with Ed25519 (`v1a`).
package struct WebhookPost: Equatable, Sendable {
    /// The same for each attempt and at every node of the network: what tells repeats apart.
    package let id: String
    /// Seconds since 1970 of the attempt.
    package let timestamp: UInt64
    package let payload: [UInt8]
    /// Signatures with blanks in between, each of which is enough.
    package let signature: String

    package init(id: String, timestamp: UInt64, payload: [UInt8], signature: String) {
        self.id = id
        self.timestamp = timestamp
        self.payload = payload
        self.signature = signature
    }

    /// Nil where the payload is no text, which an event's JSON always is.
    ///
    /// - Parameter secrets: of the target; an older one has none.
    init?(
        _ event: EncodedEvent, network: Digest, key: SigningKey, secrets: [WebhookSecret],
        at timestamp: UInt64
    ) {
        id = "drec_\(network.hex.prefix(16))_\(event.place.text)"
        self.timestamp = timestamp
        payload = event.message
        let text = "\(id).\(timestamp).\(String(decoding: payload, as: UTF8.self))"
        guard let made = key.sign(note: text) else { return nil }
        let all =
            secrets.map { $0.signature(of: text) }
            + ["v1a," + Data(made.bytes).base64EncodedString()]
        signature = all.joined(separator: " ")
    }

    /// The header fields beside the content's type.
    var fields: [(String, String)] {
        [
            ("webhook-id", id), ("webhook-timestamp", String(timestamp)),
            ("webhook-signature", signature),
        ]
    }

    /// A public key as receivers' libraries take it.
    package static func text(_ key: PublicKey) -> String {
        "whpk_" + Data(key.bytes).base64EncodedString()
    }
}
