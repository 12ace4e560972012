import Peering
package import Primitives

/// Beyond the authorities: which observers this member exchanges profiles with, and, for an
/// observer, which authority gives it them.
package struct ProfileAudience: Sendable {
    /// TLS keys of the member's own observers.
    package let readers: Set<PublicKey>
    /// TLS key of the authority that an observer asks; nil where all authorities are asked, by one
    /// of them, and nobody by any other observer.
    package let source: PublicKey?

    package init(readers: Set<PublicKey> = [], source: PublicKey? = nil) {
        self.readers = readers
        self.source = source
    }

    /// Whether a peer is connected, and is one that this node gets private data from.
    func mayAsk(_ peer: PeerStatus) -> Bool {
        guard case .connected = peer.connection else { return false }
        guard peer.role == .authority else { return readers.contains(peer.key) }
        return source == nil || source == peer.key
    }
}
