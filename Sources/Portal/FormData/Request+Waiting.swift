import HTTPTypes
package import Hummingbird
import Primitives

/// The time for which a sender waits before it gets a request's progress instead (RFC 7240).
extension Request {
    /// Leaves time to show the progress within a second.
    private static let usualWait: Duration = .milliseconds(700)
    private static let longestWaitSeconds: UInt64 = 600

    /// Programs that do not ask for it wait for the result, however long it takes.
    package var prefersAsync: Bool { preferences.contains("respond-async") }

    package var isFromBrowser: Bool { headers[.accept]?.contains("text/html") == true }

    /// Crawlers and downloads also accept HTML, but would keep the progress instead of the page.
    package var isForBrowserWindow: Bool {
        HTTPField.Name("Sec-Fetch-Dest").flatMap { headers[$0] } == "document"
    }

    package var preferredWait: Duration {
        let prefix: String = "wait="
        guard let wait = preferences.first(where: { $0.hasPrefix(prefix) }),
            let seconds = UInt64(decimal: wait.dropFirst(prefix.count))
        else { return Self.usualWait }
        return .seconds(min(seconds, Self.longestWaitSeconds))
    }

    private var preferences: [Substring] {
        guard let name = HTTPField.Name("Prefer"), let text = headers[name] else { return [] }
        return text.lowercased().filter { !" \t\"".contains($0) }.split { ",;".contains($0) }
    }
}
