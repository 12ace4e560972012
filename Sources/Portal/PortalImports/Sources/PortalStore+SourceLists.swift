import Client
import GRDB
package import PortalCore
import Primitives

/// The sums of a connection's findings. Energy is in Wh.
package struct FindingTotals: Decodable, Sendable, FetchableRecord {
    package let count: Int
    /// The id of the newest finding.
    package let latest: Int64?
    package let overstated: UInt64?
    package let missing: UInt64?
}

/// The queries behind the pages of a source.
extension PortalStore {
    /// One page of the sites whose title, code or device contains a text. Linked sites with a
    /// problem come first.
    package func sites(
        of connection: Int64, _ stage: Site.Stage, matching text: String, offset: Int, limit: Int
    ) async throws -> (sites: [Site], total: Int) {
        let condition: SQL = """
            stage = \(stage) AND instr(
                lower(title || ' ' || code || ' d' || coalesce(deviceNumber, '')), lower(\(text)))
            """
        let order: SQL = stage == .linked ? "problem IS NULL, NOT isSilent, id" : "id"
        let page: [Site] = try await sites(
            of: connection, where: "\(condition) ORDER BY \(order) LIMIT \(limit) OFFSET \(offset)")
        return (page, try await count("site WHERE connection = \(connection) AND \(condition)"))
    }

    /// - Parameter ids: nil for all.
    package func unlinkedSites(of connection: Int64, among ids: [Int64]? = nil) async throws
        -> [Site]
    {
        guard let ids else { return try await sites(of: connection, in: .unlinked) }
        return try await sites(
            of: connection, where: "stage = 'unlinked' AND id IN \(list: ids) ORDER BY id")
    }

    package func devicesWithSeveralSites(among devices: [UInt64], in connection: Int64) async throws
        -> Set<
            UInt64
        >
    {
        let query: SQL = """
            SELECT deviceNumber FROM site WHERE deviceNumber IN \(list: devices)
                AND connection = \(connection) GROUP BY deviceNumber HAVING count(*) > 1
            """
        return Set(try await read(query) { $0[0] as UInt64 })
    }

    /// Identifies the proposals, so that a user confirms only those that were shown.
    package func proposalFingerprint(of connection: Connection) async throws -> String {
        let links: [String] = try await read(
            """
            SELECT group_concat(link, '') FROM (
                SELECT printf('%d %d %d %s;', id, deviceNumber, firstDay, zoneName) AS link
                FROM site WHERE connection = \(connection.id) AND stage = 'proposed' ORDER BY id)
            """
        ) { $0[0] as String? }
        return Digest.sha256(Array(links.joined().utf8)).hex
    }

    /// The recorded days whose change has paused a connection.
    package func changedDays(of connection: Connection, atMost limit: Int) async throws
        -> [SettledDay]
    {
        guard connection.state == .paused else { return [] }
        var days: [SettledDay] = []
        for devices in try await recheckedDevices(of: connection.id).batched(upTo: 100)
        where days.count < limit {
            days += try await unhandledDays(of: devices, in: connection.id)
                .filter(\.isChanged)
        }
        return Array(days.prefix(limit))
    }

    package func findingTotals(of connection: Int64) async throws -> FindingTotals {
        try await read(
            """
            SELECT count(*) AS count, max(id) AS latest,
                sum(max(0, recorded - wattHours)) AS overstated,
                sum(max(0, wattHours - coalesce(recorded, 0))) AS missing
            FROM finding WHERE connection = \(connection)
            """
        ) { try FindingTotals(row: $0) }[0]
    }

    /// Overstated energy comes first.
    package func findings(of connection: Int64, offset: Int, limit: Int) async throws -> [Finding] {
        try await findings(
            of: connection,
            where: """
                TRUE ORDER BY recorded > wattHours DESC, deviceNumber, start
                LIMIT \(limit) OFFSET \(offset)
                """)
    }

    package func paymentCount(of connection: Int64) async throws -> Int {
        try await number("SELECT payments FROM connection WHERE id = \(connection)") ?? 0
    }
}
