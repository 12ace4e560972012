package import Client
package import FairShares
import Foundation
import Ledger
package import Logging
package import Primitives

/// The files, keys and node connection that every part of the portal uses.
package struct PortalContext: Sendable {
    package let folder: String
    package let store: PortalStore
    package let client: NodeClient
    package let keys: Keyring
    package let outbox: Outbox
    package let longRequests: LongRequests
    package let logger: Logger

    /// The portal's only source of time.
    package var clock: WallClock { client.clock }
    package var shares: ShareBook { store.shares }

    /// Opens `portal.sqlite` and `portal.key` in a folder, and creates them if they are missing.
    package init(
        folder: String, client: NodeClient, shares: ShareBook = ShareBook(),
        logger: Logger = Logger(label: "drec")
    ) throws {
        self.folder = folder
        self.client = client
        self.logger = logger
        store = try PortalStore(
            path: folder + "/portal.sqlite", clock: client.clock, shares: shares)
        keys = try Keyring(path: folder + "/portal.key", store, client)
        outbox = Outbox(store, client, keys, folder: folder + "/requests")
        longRequests = LongRequests(client.clock)
    }

    /// Charges the request's sender for something that visitors may do only so often.
    package func spend(_ share: Share) throws(ShareExceeded) {
        let sender: Consumer = Consumer.current ?? .unknownVisitor
        try shares.spend(of: share, for: sender.asVisitor, at: clock.now)
    }

    /// Signs for an account. Its imports keep their fractions and profiles in the portal's folder.
    package func signer(_ account: AccountID, _ keys: SigningKey...) -> Signer {
        Signer(client: client, account: account, keys: keys, path: "\(folder)/\(account)")
    }
}
