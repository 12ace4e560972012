import Client
import GRDB
import PortalCore
import Primitives

/// Changes to all sites or findings of a source. Other requests get the file between batches.
extension PortalStore {
    /// Few, since deleting a site also deletes a row for each of its days.
    static let rowsPerChange: Int = 250

    /// Runs one transaction for each batch of the ids that a query finds.
    func change(eachOf query: SQL, by statement: ([Int64]) -> SQL) async throws {
        let ids: [Int64] = try await queue.read {
            try SQLRequest<Int64>(literal: query).fetchAll($0)
        }
        try await WorkProgress.forEach(ids.batched(upTo: Self.rowsPerChange)) { batch in
            try await write(statement(batch))
        }
    }

    /// The sites of a device go together, so that an interruption leaves no part of its sum.
    func deleteSites(of connection: Int64) async throws {
        try await change(eachOf: "SELECT id FROM site WHERE connection = \(connection)") { ids in
            """
            DELETE FROM site WHERE id IN (
                SELECT coalesce(other.id, own.id) FROM site AS own
                LEFT JOIN site AS other INDEXED BY site_by_device USING (deviceNumber, connection)
                WHERE own.id IN \(list: ids))
            """
        }
    }

    func deleteFindings(of connection: Int64, through latest: Int64?) async throws {
        try await change(
            eachOf: "SELECT id FROM finding WHERE connection = \(connection) AND id <= \(latest)"
        ) { "DELETE FROM finding WHERE id IN \(list: $0)" }
    }
}
