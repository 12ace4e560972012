import Client
import GRDB
package import PortalCore

/// Stores the data of one request to an inbox.
package struct InboxStorage: Sendable {
    /// Values that are only displayed are not written more often.
    static let displaySeconds: UInt64 = 60

    let connection: Connection
    package let now: UInt64
    let writer: InboxWriter
    private let portalKey: [UInt8]

    package init(_ connection: Connection, _ writer: InboxWriter, _ context: PortalContext) {
        self.connection = connection
        self.writer = writer
        now = context.clock.seconds
        portalKey = context.keys.portalKey
    }

    package var reportsDroppedSamples: Bool { connection.inbox?.reportsDroppedSamples == true }

    func code(of name: String) -> String { connection.code(of: name, portalKey) }

    /// Few loggers show a response to anybody, so the inbox's page does.
    package func noteContact(problem: String?) async throws {
        let last: UInt64? =
            problem == nil ? connection.lastSuccess : connection.rejectionTime
        guard (last ?? 0) + Self.displaySeconds <= now else { return }
        let rejection: SQL =
            problem.map { ", rejection = \($0), rejectionTime = \(now)" } ?? ""
        _ = try await writer.write { db in
            try db.cached(
                "UPDATE connection SET lastSuccess = \(now)\(rejection) WHERE id = \(connection.id)"
            ).count
        }
    }

    /// Has the inbox's data recorded now.
    package func wake() async throws {
        _ = try await writer.write { db in
            try wake(at: 0, db)
            return 0
        }
    }

    func wake(at time: UInt64, _ db: Database) throws {
        try db.cached(
            """
            UPDATE connection SET nextRun = \(time)
            WHERE id = \(connection.id) AND nextRun > \(time)
            """
        )
    }

    func siteCount(where condition: SQL, _ db: Database) throws -> Int {
        try db.cached(
            "SELECT count(*) FROM site WHERE connection = \(connection.id) AND \(condition)")[0][0]
    }
}
