import Client
import Logging
import PortalCore
import Primitives

/// Finishes the requests of forms and tokens that a restart or a stalled network has interrupted.
struct FinishRequests: Routine {
    let schedule: Schedule = .init(
        "housekeeping", step: "requests", every: .seconds(2), atOnce: 4, timeLimit: .seconds(3_600),
        pauses: Duration.seconds(1)...Duration.seconds(60))
    let context: PortalContext

    func due(at now: Timestamp) -> [String] { context.outbox.interrupted() }

    func run(_ id: String, at now: Timestamp) async throws {
        do {
            try await context.outbox.resume(id)
        } catch  where !context.outbox.interrupted().contains(id) {
            // The cause may name private terms. A repetition of the request gets it.
            context.logger.warning("interrupted request refused", metadata: ["request": "\(id)"])
        }
    }
}
