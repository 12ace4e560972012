import Primitives
import Synchronization

/// The peers that may hold orders to erase which this node has not obeyed, and when to ask them.
final class ErasureBacklog: Sendable {
    /// In rounds. Some orders never hold, such as those for profiles from before a snapshot.
    private static let longestPause: Int = 32

    private struct Turn {
        /// The rounds between the last question and the next.
        var pause: Int = 0
        var waited: Int = 0
    }

    private let turns: Mutex<[PublicKey: Turn]> = .init([:])

    /// A peer that has just connected is asked in the next round.
    func greet(_ peer: PublicKey) { turns.withLock { $0[peer] = Turn() } }

    /// A peer that is waiting for its turn keeps that.
    func add(_ peer: PublicKey, pause: Int = 0) {
        turns.withLock { turns in
            guard turns[peer] == nil else { return }
            turns[peer] = Turn(pause: min(pause, Self.longestPause))
        }
    }

    /// Counts a round, and takes the peer off the backlog if its turn has come.
    ///
    /// - Returns: the pause that has ended; nil if the peer is not to be asked now.
    func takeTurn(of peer: PublicKey) -> Int? {
        turns.withLock { turns in
            turns[peer]?.waited += 1
            guard let turn = turns[peer], turn.waited >= turn.pause else { return nil }
            turns[peer] = nil
            return turn.pause
        }
    }
}
