import GRDB
import Primitives

/// A restored file lacks the deltas that were sent after the backup. If a device has had readings
/// since, its sender would seem to have missed them, so its deltas are forgotten.
extension SentReadings {
    /// Notes in a backup's copy of the file how far the log went.
    package func markAsBackup(logSize: UInt64) throws {
        try access(commits: true) { db in
            try db.execute(
                sql: "INSERT OR IGNORE INTO backup SELECT DISTINCT device, ? FROM delta",
                arguments: [logSize])
        }
    }

    /// For each device whose deltas come from a backup, whether it has had readings since.
    func outdatedCopies(of devices: [DeviceID], _ client: NodeClient) async throws -> [DeviceID:
        Bool]
    {
        let copies: [DeviceID: UInt64] = try access(commits: false) { db in
            let select: Statement = try db.cachedStatement(
                sql: "SELECT logSize FROM backup WHERE device = ?")
            return try devices.reduce(into: [:]) { found, device in
                found[device] = try UInt64.fetchOne(select, arguments: [device.rawValue])
            }
        }
        let latest: [DeviceID: RecordedReads.Read] = try await client.latestReads(
            of: Array(copies.keys))
        return copies.reduce(into: [:]) { outdated, copy in
            outdated[copy.key] = latest[copy.key].map { $0.entry.rawValue >= copy.value } ?? false
        }
    }

    static func replaceCopies(_ outdated: [DeviceID: Bool], _ db: Database) throws {
        for (device, isOutdated) in outdated {
            for table in isOutdated ? ["backup", "delta"] : ["backup"] {
                try db.cachedStatement(sql: "DELETE FROM \(table) WHERE device = ?")
                    .execute(arguments: [device.rawValue])
            }
        }
    }
}
