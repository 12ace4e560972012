package import Gateway
package import Logging
import ServiceLifecycle

/// Asks the node's parts for their problems. Each reaches the status, the metrics and the log.
package struct TroubleWatch: Service {
    /// Finds the present problems of one part.
    package struct Check: Sendable {
        /// The file or the part, for a message if the check itself fails.
        let subject: String
        let run: @Sendable () async throws -> [NodeTrouble]

        package init(_ subject: String, _ run: @escaping @Sendable () async throws -> [NodeTrouble])
        {
            self.subject = subject
            self.run = run
        }
    }

    private static let pause: Duration = .seconds(5)
    /// Slow checks rest so many times their duration.
    private static let restFactor: Int = 20

    private let health: NodeHealth
    private let checks: [Check]
    private let logger: Logger

    package init(_ node: DRECNode, _ checks: [Check], logger: Logger) {
        health = node.health
        self.checks = checks
        self.logger = logger
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                let started: ContinuousClock.Instant = .now
                await look()
                try? await Task.sleep(for: max(Self.pause, (.now - started) * Self.restFactor))
            }
        }
    }

    private func look() async {
        var found: [NodeTrouble] = []
        for check in checks {
            do { found += try await check.run() } catch {
                guard !Task.isCancelled else { return }
                found.append(
                    NodeTrouble(
                        .file, "\(check.subject) cannot be checked: \(error)",
                        advice: "Read 'drec help troubleshooting'."))
            }
        }
        let before: [NodeTrouble] = health.watched
        health.watched = NodeTrouble.Kind.allCases.flatMap { kind in
            found.filter { $0.kind == kind }
        }
        // Reasons have counts and ages, which change without being news.
        for kind in NodeTrouble.Kind.allCases {
            let old: [NodeTrouble] = before.filter { $0.kind == kind }
            let new: [NodeTrouble] = found.filter { $0.kind == kind }
            for trouble in new where new.count > old.count && !old.contains(trouble) {
                logger.warning(
                    "needs attention",
                    metadata: ["kind": "\(kind.rawValue)", "reason": "\(trouble.reason)"])
            }
            if new.isEmpty, !old.isEmpty {
                logger.info("no longer needs attention", metadata: ["kind": "\(kind.rawValue)"])
            }
        }
    }
}
