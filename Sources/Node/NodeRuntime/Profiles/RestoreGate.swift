import Foundation
import Gateway
import Synchronization

/// Withholds a restored node's profiles and documents until it has learned what was erased at the
/// other members since its backup.
final class RestoreGate: Sendable {
    static let waitingTime: Duration = .seconds(10)
    static let pause: Duration = .milliseconds(100)

    /// The file that keeps the gate closed across restarts; nil once it is open.
    private let marker: Mutex<String?>

    init(marker: String?) {
        self.marker = .init(
            marker.flatMap { FileManager.default.fileExists(atPath: $0) ? $0 : nil })
    }

    var isOpen: Bool { marker.withLock { $0 == nil } }

    func open() {
        marker.withLock { marker in
            if let marker { unlink(marker) }
            marker = nil
        }
    }

    /// - Throws: ``GatewayError`` unless the gate opens soon.
    func pass() async throws {
        let end: ContinuousClock.Instant = .now + Self.waitingTime
        while !isOpen {
            guard .now < end else {
                throw GatewayError.unavailable(
                    "this node was restored, and waits to hear what other members have erased")
            }
            try await Task.sleep(for: Self.pause)
        }
    }
}

extension NodeGateway {
    /// Returns at once, except at a restored node that may still hold erased data.
    ///
    /// - Throws: ``GatewayError`` if the other members do not answer it soon.
    package func awaitErasures() async throws { try await restoreGate.pass() }
}
