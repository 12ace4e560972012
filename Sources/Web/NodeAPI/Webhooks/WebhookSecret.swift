import Foundation
import Primitives

/// What one target and the node know alone, for the signature that every library of Standard
/// Webhooks checks (`v1`, HMAC-SHA256).
package struct WebhookSecret: Equatable, Sendable {
    /// How many bytes the standard allows.
    private static let lengths = 24...64
    private static let prefix = "whsec_"

    private let bytes: [UInt8]

    /// Nil for fewer or more bytes than the standard allows.
    package init?(bytes: [UInt8]) {
        guard WebhookSecret.lengths.contains(bytes.count) else { return nil }
        self.bytes = bytes
    }

    /// Nil for what ``text`` never is.
    package init?(_ text: some StringProtocol) {
        guard text.hasPrefix(WebhookSecret.prefix),
            let data = Data(base64Encoded: String(text.dropFirst(WebhookSecret.prefix.count)))
        else { return nil }
        self.init(bytes: Array(data))
    }

    /// As receivers' libraries take it.
    package var text: String { WebhookSecret.prefix + Data(bytes).base64EncodedString() }

    /// A part of the field `webhook-signature`.
    package func signature(of text: String) -> String {
        "v1," + Data(Digest.keyed(bytes, over: Array(text.utf8)).bytes).base64EncodedString()
    }
}
