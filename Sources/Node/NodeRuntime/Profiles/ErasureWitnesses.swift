import Primitives
import Synchronization

/// Dates the orders of removed keys.
///
/// A date in the order would prove nothing, since its signer could backdate it. But an honest
/// authority holds an order only if it came while the key was valid, or was dated in this way. So
/// an order is older than the removal if more authorities hold it than may be dishonest.
final class ErasureWitnesses: Sendable {
    /// Only profiles with a signed order of a former key of their owner are here.
    private let holders: Mutex<[Digest: Set<PublicKey>]> = .init([:])

    /// Notes that an authority holds an order for a profile.
    ///
    /// - Returns: whether enough of them do. One alone never does.
    func add(_ authority: PublicKey, for root: Digest, authorities: Int) -> Bool {
        holders.withLock { holders in
            holders[root, default: []].insert(authority)
            return holders[root, default: []].count > max(1, (authorities - 1) / 3)
        }
    }
}
