import Client
import Foundation
import GRDB
package import Intake
package import PortalCore
import Primitives

/// The numbers of a connection's sites and findings.
package struct SiteCounts: Decodable, Sendable, FetchableRecord {
    package let total: Int
    package let proposed: Int
    package let linked: Int
    package let failing: Int
    package let silent: Int
    package let findings: Int

    package var unlinked: Int { total - proposed - linked }
}

extension PortalStore {
    /// - Parameter condition: may end with an order and a limit.
    func sites(of connection: Int64, where condition: SQL) async throws -> [Site] {
        try await read("SELECT * FROM site WHERE connection = \(connection) AND \(condition)") {
            try Site(row: $0)
        }
    }

    /// All sites of a stage by their ids, read in batches.
    func sites(of connection: Int64, in stage: Site.Stage) async throws -> [Site] {
        var all: [Site] = []
        var batch: [Site]
        repeat {
            let last: Int64 = all.last?.id ?? 0
            batch = try await sites(
                of: connection,
                where: "stage = \(stage) AND id > \(last) ORDER BY id LIMIT \(Site.batchSize)")
            all += batch
        } while batch.count == Site.batchSize
        return all
    }

    func number(_ query: SQL) async throws -> Int? {
        try await read(query) { $0[0] as Int? }.first
    }

    package func siteCounts(of connection: Int64) async throws -> SiteCounts {
        try await read(
            """
            SELECT count(*) AS total, count(*) FILTER (WHERE stage = 'proposed') AS proposed,
                count(*) FILTER (WHERE stage = 'linked') AS linked,
                count(*) FILTER (WHERE stage = 'linked' AND problem IS NOT NULL) AS failing,
                count(*) FILTER (WHERE isSilent) AS silent,
                (SELECT count(*) FROM finding WHERE connection = \(connection)) AS findings
            FROM site WHERE connection = \(connection)
            """
        ) { try SiteCounts(row: $0) }[0]
    }

    /// A notice of the sites that meet a condition, if there are any. It is repeated only when the
    /// latest day on which one of them reported has changed.
    func siteNotices(_ kind: NoticeKind, of connection: Connection, where condition: SQL)
        async throws -> [Notice]
    {
        try await read(
            """
            SELECT count(*), max(reportedDay) FROM site
            WHERE connection = \(connection.id) AND \(condition) GROUP BY connection
            """
        ) { connection.notice(kind, amount: $0[0], cause: "\($0[1] as Int)", at: clock.now) }
    }

    /// The stored energy of sites, by day.
    package func days(of sites: [Site], on days: ClosedRange<LocalDay>) async throws -> [Int64:
        [LocalDay:
        UInt64]]
    {
        let rows: [(site: Int64, day: Int, energy: UInt64)] = try await read(
            """
            SELECT site, day, wattHours FROM site_day WHERE site IN \(list: sites.map(\.id))
                AND day BETWEEN \(days.lowerBound.number) AND \(days.upperBound.number)
            """
        ) { ($0[0], $0[1], $0[2]) }
        return rows.reduce(into: [:]) {
            $0[$1.site, default: [:]][LocalDay(number: $1.day)] = $1.energy
        }
    }

    /// Saves sites together with the days that they have fetched.
    func save(_ sites: [Site], days: [Int64: [LocalDay: UInt64]] = [:]) async throws {
        try await queue.write { db in
            let insert: Statement = try db.cachedStatement(
                sql: """
                    INSERT INTO site_day (site, day, wattHours) VALUES (?, ?, ?)
                    ON CONFLICT DO UPDATE SET wattHours = excluded.wattHours
                    """)
            for site in sites {
                try site.saveLink(db)
                for (day, energy) in days[site.id] ?? [:] {
                    try insert.execute(arguments: [site.id, day.number, energy])
                }
            }
        }
    }

    func unlink(_ sites: [Site]) async throws {
        try await queue.write { db in
            for site in sites {
                if site.stage == .linked, let device = site.device?.number {
                    try Self.closeDays(ofDevice: device, in: site.connection, db)
                }
                try db.execute(literal: "DELETE FROM site_day WHERE site = \(site.id)")
                try site.unlinked.saveLink(db)
            }
        }
    }

    /// A device's recorded days included a site that it loses, so the others must not correct them.
    private static func closeDays(ofDevice device: UInt64, in connection: Int64, _ db: Database)
        throws
    {
        let same: SQL =
            "deviceNumber = \(device) AND connection = \(connection) AND stage = 'linked'"
        try db.execute(
            literal: """
                UPDATE site SET hasNewDays = 1, recheckDay = NULL, firstDay = max(firstDay, (
                    SELECT coalesce(max(day) + 1, 0) FROM site JOIN site_day ON site = id
                    WHERE \(same) AND handled > 0))
                WHERE \(same);
                UPDATE finding SET due = NULL, isFinal = 1
                WHERE connection = \(connection) AND deviceNumber = \(device)
                """)
    }
}

extension SQLInterpolation {
    /// A list for `IN` of any length. SQLite limits the number of separate parameters.
    mutating func appendInterpolation(list numbers: some Sequence<some BinaryInteger>) {
        let json: String = "[" + numbers.map { String($0) }.joined(separator: ",") + "]"
        appendInterpolation(literal: "(SELECT value FROM json_each(\(json)))")
    }
}
