import Client
import NodeAPI
import PortalAutomation

/// Sends accounts' webhooks with the sender and the address check of the operator's own.
struct PortalWebhookTransport: WebhookTransport {
    /// Also permits plain HTTP.
    let allowsPrivate: Bool

    private func target(_ text: String) -> WebhookTarget? {
        guard let url = WebhookURL(text), allowsPrivate || url.text.hasPrefix("https:") else {
            return nil
        }
        return WebhookTarget(
            id: "", url: url, filter: EventFilter(), after: nil, allowsPrivate: allowsPrivate)
    }

    func permittedURL(_ text: String) async -> String? {
        guard let target = target(text), (try? await HTTPWebhookSender.addresses(of: target)) != nil
        else { return nil }
        return target.url.text
    }

    /// The node's webhook key does not sign: an account could then send signed messages to the
    /// operator's receivers.
    func post(_ json: String, id: String, to url: String, secret: [UInt8]) async throws -> Int {
        guard let target = target(url), let secret = WebhookSecret(bytes: secret) else {
            throw ClientFailure.failed("the operator does not permit this URL")
        }
        let now: UInt64 = SystemClock.seconds
        let sender: HTTPWebhookSender = HTTPWebhookSender(target)
        // A sender that fails closes itself.
        let status: Int = try await sender.send(
            WebhookPost(
                id: id, timestamp: now, payload: Array(json.utf8),
                signature: secret.signature(of: "\(id).\(now).\(json)")))
        await sender.close()
        return status
    }
}
