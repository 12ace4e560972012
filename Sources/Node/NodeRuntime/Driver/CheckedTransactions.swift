import Foundation
import Ledger
import Peering
import Primitives
import Replica
import Store
import Synchronization
import Wire

/// Transactions whose signatures this node has checked lately: what came from a client or a peer is
/// not checked again when a block brings it.
///
/// Known by their very bytes, so that they need not be decoded again: an id says nothing about
/// signatures. They are looked up by the hash of those bytes.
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
        /// By arrival.
        var order: [Digest] = []
        /// Nothing is left in the order before this place.
        var oldest = 0
        var bytes = 0
    }

    private let state = Mutex(State())
    /// Has the meters' keys.
    private let store: ChainStore?

    init(store: ChainStore? = nil) { self.store = store }

    subscript(bytes: Data) -> CheckedTransaction? {
        let hash: Digest = Digest.sha256(bytes)
        return state.withLock { $0.known[hash] }
    }

    /// The one that is known, or one that is checked now and remembered.
    func checking(_ bytes: Data, network: Digest) throws(Refusal) -> CheckedTransaction {
        if let known = self[bytes] { return known }
        return try checking(Transaction(decoding: bytes, network: network))
    }

    /// Checks one that is not known, and remembers it.
    func checking(_ transaction: Transaction) throws(Refusal) -> CheckedTransaction {
        let new: CheckedTransaction = verifyingMeters(try CheckedTransaction(checking: transaction))
        remember(new)
        return new
    }

    /// Verifies the meters' signatures with today's keys, so that the driver need not.
    ///
    /// A short transaction is left to the driver: it has few, and may be on a thread that must not
    /// wait for the store. So is any other if the store fails.
    func verifyingMeters(_ checked: CheckedTransaction) -> CheckedTransaction {
        guard checked.transaction.bytes.count > PeeringThread.shortBytes else { return checked }
        let devices: [DeviceID] = checked.transaction.signingDevices
        guard !devices.isEmpty, let store else { return checked }
        let keys: [DeviceID: PublicKey]? = try? store.readNow { chain in
            try devices.reduce(into: [:]) { keys, device in
                guard keys[device] == nil, let latest = try chain.lastRevision(of: device) else {
                    return
                }
                keys[device] = PublicKey(bytes: latest.value.details.meterKey)
            }
        }
        return checked.verifyingMeters(with: keys ?? [:])
    }

    func remember(_ transaction: CheckedTransaction) {
        let hash: Digest = Digest.sha256(transaction.transaction.bytes)
        let size = Inbox.size(of: transaction.transaction)
        state.withLock { state in
            guard state.known[hash] == nil else { return }
            state.known[hash] = transaction
            state.order.append(hash)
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
        let hash: Digest = Digest.sha256(transaction.bytes)
        state.withLock { state in
            guard let gone = state.known.removeValue(forKey: hash) else { return }
            state.bytes -= Inbox.size(of: gone.transaction)
        }
    }
}
