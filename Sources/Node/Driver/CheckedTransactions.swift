import Foundation
import Ledger
import Primitives
import Replica
import Synchronization

/// Transactions whose signatures this node has checked lately: what came from a client or a peer is
/// not checked again when a block brings it.
///
/// Known by their very bytes, so that they need not be decoded again: an id says nothing about
/// signatures. They are looked up by their last ones, which are a signature's mostly.
///
/// A faulty authority can push others out by what it forwards or proposes. That costs each of them
/// a second check, and changes no verdict.
final class CheckedTransactions: Sendable {
    /// Bytes of transactions that are remembered; the oldest are forgotten first.
    private static let byteLimit = 64 * 1_024 * 1_024
    /// Keys of forgotten ones that are not worth a sweep.
    private static let spareKeys = 4_096

    private struct State {
        var known: [Digest: CheckedTransaction] = [:]
        /// By arrival, by their last bytes.
        var order: [Digest] = []
        /// Nothing is left in the order before this place.
        var oldest = 0
        var bytes = 0
    }

    private let state = Mutex(State())

    subscript(bytes: Data) -> CheckedTransaction? {
        guard let end = CheckedTransactions.end(of: bytes),
            let known = state.withLock({ $0.known[end] }), known.transaction.bytes == bytes
        else { return nil }
        return known
    }

    /// The one that is known, or one that is checked now and remembered.
    func checking(_ bytes: Data, network: Digest) throws(Refusal) -> CheckedTransaction {
        if let known = self[bytes] { return known }
        return try checking(Transaction(decoding: bytes, network: network))
    }

    /// Checks one that is not known, and remembers it.
    func checking(_ transaction: Transaction) throws(Refusal) -> CheckedTransaction {
        let new = try CheckedTransaction(checking: transaction)
        remember(new)
        return new
    }

    private static func end(of bytes: Data) -> Digest? {
        Digest(bytes: bytes.suffix(Digest.byteCount))
    }

    func remember(_ transaction: CheckedTransaction) {
        guard let end = CheckedTransactions.end(of: transaction.transaction.bytes) else { return }
        let size = Inbox.size(of: transaction.transaction)
        state.withLock { state in
            guard state.known[end] == nil else { return }
            state.known[end] = transaction
            state.order.append(end)
            state.bytes += size
            while state.bytes > CheckedTransactions.byteLimit, state.oldest < state.order.count {
                let gone = state.order[state.oldest]
                state.oldest += 1
                if let transaction = state.known.removeValue(forKey: gone) {
                    state.bytes -= Inbox.size(of: transaction.transaction)
                }
            }
            // Most leave by becoming final, and their places would stay for ever.
            if state.order.count > 2 * state.known.count + CheckedTransactions.spareKeys {
                var left = Set(state.known.keys)
                state.order = state.order[state.oldest...].filter { left.remove($0) != nil }
                state.oldest = 0
            }
        }
    }

    /// What is final needs no check any more.
    func forget(_ transaction: Transaction) {
        guard let end = CheckedTransactions.end(of: transaction.bytes) else { return }
        state.withLock { state in
            guard let gone = state.known.removeValue(forKey: end) else { return }
            state.bytes -= Inbox.size(of: gone.transaction)
        }
    }
}
