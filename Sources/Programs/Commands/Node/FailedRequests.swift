import Gateway
import NodeAPI
import Primitives
import Synchronization

/// Remembers the requests that have lately failed on the node's side.
final class FailedRequests: Sendable {
    private struct State {
        var count: Int = 0
        var latest: (route: String, time: ContinuousClock.Instant)?
    }

    private static let memory: Duration = .seconds(600)

    private let state: Mutex<State> = Mutex(State())

    /// Since the start.
    var count: Int { state.withLock { $0.count } }

    func note(_ failure: FailureReport) {
        state.withLock { state in
            state.count += 1
            state.latest = (failure.route, .now)
        }
    }

    var troubles: [NodeTrouble] {
        let state: State = state.withLock { $0 }
        guard let latest = state.latest, .now - latest.time < Self.memory else { return [] }
        return [
            NodeTrouble(
                .failedRequests,
                "\(state.count.counted("request")) failed with status 500, "
                    + "the latest at \(latest.route)",
                advice: "Look for \"request failed\" in the log. This is shown for ten minutes.")
        ]
    }
}
