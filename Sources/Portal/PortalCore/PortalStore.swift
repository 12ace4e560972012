package import Client
package import FairShares
import Foundation
package import GRDB
import Primitives

/// `portal.sqlite` of one member: people, their closed keys, sessions, invitations and jobs.
///
/// Nothing of it is on the chain or at another member. Each key in it is encrypted: with a
/// password, a token or an invitation's secret, or with `portal.key` for background work.
package struct PortalStore: Sendable {
    package let queue: DatabaseQueue
    package let clock: WallClock
    package let shares: ShareBook
    package let path: String

    /// Opens the file, and creates it where it is missing.
    package init(path: String, clock: WallClock, shares: ShareBook = ShareBook()) throws {
        self.path = path
        self.shares = shares
        self.clock = clock
        let descriptor = Foundation.open(path, O_CREAT | O_RDWR | O_CLOEXEC, 0o600)
        if descriptor >= 0 { Foundation.close(descriptor) }
        var configuration = Configuration()
        // A verb may write beside the node.
        configuration.busyMode = .timeout(10)
        configuration.prepareDatabase { db in
            // Keys and people that are gone must not survive in free pages.
            try db.execute(sql: "PRAGMA secure_delete = ON")
            try db.execute(sql: "PRAGMA journal_mode = TRUNCATE")
            try db.execute(sql: "PRAGMA synchronous = FULL")
        }
        queue = try DatabaseQueue(path: path, configuration: configuration)
        let migrator = PortalSchema.migrator
        guard try !queue.read({ try migrator.hasBeenSuperseded($0) }) else {
            throw ClientFailure.failed(
                "\(path) was written by a newer version of drec: install that version again")
        }
        try queue.inDatabase(PortalSchema.preserveInboxResponses)
        try migrator.migrate(queue)
    }

    package func close() throws { try queue.close() }
}
