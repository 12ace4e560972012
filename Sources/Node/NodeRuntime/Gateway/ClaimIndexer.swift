package import Logging
import ServiceLifecycle
import Store

/// Keeps the index of claim ids close behind the chain, so that a search has little left to do.
package struct ClaimIndexer: Service {
    private static let pause = Duration.seconds(60)

    private let index: ClaimIndex
    private let logger: Logger

    package init(_ node: DRECNode, logger: Logger) {
        index = node.gateway.claims
        self.logger = logger
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            var rest = ClaimIndexer.pause
            while (try? await Task.sleep(for: rest)) != nil {
                let started = ContinuousClock.now
                rest = ClaimIndexer.pause
                do {
                    // A backlog takes at most a quarter of a core.
                    if try await !index.advance() { rest = (ContinuousClock.now - started) * 3 }
                } catch {
                    guard !Task.isCancelled else { return }
                    logger.warning("claim ids not indexed", metadata: ["reason": "\(error)"])
                }
            }
        }
    }
}

extension ClaimIndexer: CustomStringConvertible {
    package var description: String { "claim indexer" }
}
