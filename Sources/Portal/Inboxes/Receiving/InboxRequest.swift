import Client
import GRDB
import Hummingbird
import NIOCore

/// A request with a valid secret of an inbox.
struct InboxRequest: Sendable {
    /// Values that are only displayed are not written more often.
    static let displaySeconds: UInt64 = 60

    let http: Request
    let query: FormValues
    let connection: Connection
    let routes: InboxRoutes
    let now: UInt64

    func code(of name: String) -> String {
        connection.code(of: name, routes.context.keys.portalKey)
    }

    func readBody(upTo limit: Int, _ take: ([UInt8]) async throws -> Void) async throws {
        var count: Int = 0
        for try await chunk in http.body {
            count += chunk.readableBytes
            guard count <= limit else { throw InboxResponse.tooLarge(limit) }
            try await take(Array(buffer: chunk))
        }
    }

    /// Few loggers show a response to anybody, so the inbox's page does.
    func noteContact(_ response: InboxResponse) async throws {
        let last: UInt64? =
            response.problem == nil ? connection.lastSuccess : connection.rejectionTime
        guard (last ?? 0) + Self.displaySeconds <= now else { return }
        let rejection: SQL =
            response.problem.map { ", rejection = \($0), rejectionTime = \(now)" } ?? ""
        _ = try await routes.writer.write { db in
            try db.cached(
                "UPDATE connection SET lastSuccess = \(now)\(rejection) WHERE id = \(connection.id)"
            ).count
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
