import Foundation
import GRDB
import PortalCore
import Primitives

extension Connection {
    /// The keys under which the devices that a site has fed are stored.
    ///
    /// - Returns: `lasting` is the same in every connection to a vendor, and in all inboxes of an
    ///   account. `local` differs for a counter, whose code is specific to its inbox. Version
    ///   0.10.0 stored that one.
    func fingerprints(of site: Site, _ portalKey: [UInt8]) -> (lasting: Data, local: Data) {
        func hash(_ text: String) -> Data {
            Data(Digest.keyed(portalKey, over: Array(text.utf8)).bytes)
        }
        let local: Data = hash("site \(kind) \(host) \(site.code)")
        guard inboxKind == .counters, !site.title.isEmpty else { return (local, local) }
        return (hash("counter \(account) \(site.title)"), local)
    }
}

extension PortalStore {
    /// Lets the links that version 0.10.0 made outlast their inbox.
    func keepHistory(of connection: Connection, _ portalKey: [UInt8]) async throws {
        guard connection.inboxKind == .counters else { return }
        let sites: [Site] = try await sites(of: connection.id, where: "title != ''")
        try await queue.write { db in
            let copy: Statement = try db.cachedStatement(
                sql: """
                    INSERT OR IGNORE INTO site_history
                    SELECT ?, device FROM site_history WHERE fingerprint = ?
                    """)
            for site in sites {
                let (lasting, local) = connection.fingerprints(of: site, portalKey)
                try copy.execute(arguments: [lasting, local])
            }
        }
    }
}
