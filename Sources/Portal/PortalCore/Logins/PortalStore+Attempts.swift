import Foundation
import GRDB

/// The limit on guessing passwords and codes.
extension PortalStore {
    private static let freeAttempts = 5
    private static let firstWait: UInt64 = 10
    private static let longestWait: UInt64 = 900

    /// Counts an attempt as a failure before it is checked, so that attempts sent together cannot
    /// all pass the limit. A success calls ``forgive(_:of:)``. Clients are counted separately, so
    /// that a stranger cannot lock a user out.
    ///
    /// - Returns: 0 if the attempt may be checked, or else the seconds that the client must wait.
    func attempt(_ login: String, of client: String, at now: UInt64) async throws -> UInt64 {
        try await queue.write { db in
            let row = try Row.fetchOne(
                db, sql: "SELECT count, until FROM failed_entry WHERE login = ? AND client = ?",
                arguments: [login, client])
            if let until = row?.unsigned("until"), until > now { return until - now }
            try db.execute(literal: "DELETE FROM failed_entry WHERE until < \(now) - 86400")
            let count = (row?["count"] as Int? ?? 0) + 1
            let doublings = count - PortalStore.freeAttempts
            let wait =
                doublings < 0
                ? 0 : min(PortalStore.longestWait, PortalStore.firstWait << min(doublings, 20))
            try db.execute(
                literal: """
                    INSERT OR REPLACE INTO failed_entry
                    VALUES (\(login), \(client), \(count), \(now + wait))
                    """)
            return 0
        }
    }

    func forgive(_ login: String, of client: String) async throws {
        try await write("DELETE FROM failed_entry WHERE login = \(login) AND client = \(client)")
    }
}
