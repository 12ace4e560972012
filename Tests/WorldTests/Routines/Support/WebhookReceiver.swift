import PortalAutomation
import Synchronization

/// Stands in for the servers of all webhooks, without a connection.
final class WebhookReceiver: WebhookTransport {
    private let received = Mutex<[String: [String]]>([:])
    private let unavailable = Mutex<String?>(nil)

    /// The messages that a URL has accepted, in order.
    func messages(at url: String) -> [String] { received.withLock { $0[url, default: []] } }

    /// Has one URL respond with 503; nil ends that.
    func fail(_ url: String?) { unavailable.withLock { $0 = url } }

    func permittedURL(_ text: String) -> String? { text }

    func post(_ json: String, id: String, to url: String, secret: [UInt8]) -> Int {
        guard unavailable.withLock({ $0 }) != url else { return 503 }
        received.withLock { $0[url, default: []].append(json) }
        return 204
    }
}
