import Peering
import Primitives

/// One connection with a peer.
///
/// A peer can restart without ever being seen as disconnected. Code that polls for peers that
/// have come back therefore compares connections, and not keys.
struct PeerConnection: Hashable, Sendable {
    let peer: PublicKey
    let link: LinkID?

    init(_ status: PeerStatus) {
        peer = status.key
        link = status.link
    }
}
