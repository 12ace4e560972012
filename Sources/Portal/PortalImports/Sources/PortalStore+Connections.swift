import Client
import Foundation
import GRDB
package import PortalCore
package import Primitives

extension PortalStore {
    package func connection(_ id: Int64) async throws -> Connection? {
        try await queue.read { try Connection.fetchOne($0, key: id) }
    }

    package func connections(of account: AccountID) async throws -> [Connection] {
        try await read(
            "SELECT * FROM connection WHERE accountNumber = \(account) ORDER BY name"
        ) { try Connection(row: $0) }
    }

    func dueConnections(at now: UInt64) async throws -> [Int64] {
        try await read(
            """
            SELECT id FROM connection WHERE state = 'active' AND nextRun <= \(now) ORDER BY \
            nextRun
            """
        ) { $0["id"] }
    }

    package func forgetOldVendorCalls(at now: UInt64) async throws {
        try await write(
            "DELETE FROM vendor_call WHERE time < \((now - Timestamp.secondsPerDay) * 1_000)")
    }

    /// Writes only the columns that differ, so it cannot bring back erased secrets.
    func save(_ connection: Connection, from old: Connection, notifying notices: [Notice] = [])
        async throws
    {
        try await queue.write { db in
            try connection.updateChanges(db, from: old)
            for notice in notices { try Self.add(notice, db) }
        }
    }
}
