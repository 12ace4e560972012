import Ledger
import LedgerSchema
package import Primitives
import Synchronization

/// A client's permission to get name secrets from its node, and those that it has received.
package final class NameAccess: Sendable {
    private enum Proof {
        case key(any AccountKey)
        case portalPass(String)
    }

    private let proof: Proof
    /// At most one for each account that has devices.
    let received: Mutex<[AccountID: DeviceNaming]> = .init([:])
    /// Makes batches that start together share their first request.
    let firstRequest: AsyncLock = .init()

    /// The node decides whose secrets the key may have.
    package init(key: any AccountKey) { proof = .key(key) }

    /// The pass opens all owners' secrets, so the portal must decide whose names a user may try.
    package init(portalPass: String) { proof = .portalPass(portalPass) }

    package var portalPass: String? {
        if case .portalPass(let pass) = proof { pass } else { nil }
    }

    /// - Parameter root: of the profile that is requested, if not the secrets.
    func authorization(_ client: NodeClient, root: Digest = NameSecret.requestRoot) async throws
        -> String
    {
        switch proof {
        case .portalPass(let pass): "Bearer \(pass)"
        case .key(let key):
            try await ProfileRequest(
                root: root, time: client.clock.now, network: client.network(),
                signedBy: key
            ).authorization
        }
    }
}
