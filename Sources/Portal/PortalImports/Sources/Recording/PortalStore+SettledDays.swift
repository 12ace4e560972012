import Client
import GRDB
import Intake
import PortalCore
import Primitives

extension PortalStore {
    /// The linked devices whose sites, taken together, meet a condition.
    func devices(of connection: Int64, having condition: SQL) async throws -> [UInt64] {
        try await read(
            """
            SELECT deviceNumber FROM site WHERE connection = \(connection) AND stage = 'linked'
            GROUP BY deviceNumber HAVING \(condition)
            """
        ) { $0[0] }
    }

    func recheckedDevices(of connection: Int64) async throws -> [UInt64] {
        try await devices(of: connection, having: "max(isRechecked) AND count(recheckDay) = 0")
    }

    /// The settled days whose energy is new or has changed.
    func unhandledDays(of devices: [UInt64], in connection: Int64) async throws -> [SettledDay] {
        let sites: SQL = Self.linkedSites(of: devices, in: connection)
        return try await queue.read { db in
            let slowest: SQLRequest<Site> =
                "SELECT *, min(cursor) FROM \(sites) GROUP BY deviceNumber"
            let sums: Statement = try db.cachedStatement(
                sql: """
                    SELECT day, sum(wattHours), sum(handled), max(wattHours = 0)
                    FROM site JOIN site_day ON site = id
                    WHERE deviceNumber = ? AND connection = ? AND stage = 'linked'
                        AND day >= firstDay AND day < ?
                    GROUP BY day HAVING max(wattHours != handled)
                    """)
            return try slowest.fetchAll(db).flatMap { site -> [SettledDay] in
                guard let device = site.device else { return [] }
                let zone: Zone = site.zone
                return try Row.fetchAll(sums, arguments: [device.number, connection, site.cursor])
                    .map { row in
                        let day: LocalDay = LocalDay(number: row[0])
                        let window: DeviceWindow = DeviceWindow(
                            device, start: day.start(in: zone), end: day.end(in: zone),
                            wattHours: row[1])
                        return SettledDay(
                            window: window, day: day, handled: row[2], hasLostValue: row[3])
                    }
            }
        }
    }

    /// The number of recorded days that a recheck covers.
    func handledDayCount(of devices: [UInt64], in connection: Int64) async throws -> Int {
        try await number(
            """
            SELECT count(*) FROM (
                SELECT DISTINCT deviceNumber, day
                FROM \(Self.linkedSites(of: devices, in: connection)) JOIN site_day ON site = id
                WHERE handled > 0 AND (day >= \(firstRecheckedDay) OR handled != wattHours))
            """) ?? 0
    }

    /// Also forgets the days that no recheck reaches any more.
    func markHandled(
        _ days: [SettledDay], of devices: [UInt64], in connection: Int64, setting change: SQL
    ) async throws {
        let sites: SQL = Self.linkedSites(of: devices, in: connection)
        try await queue.write { db in
            let update: Statement = try db.cachedStatement(
                sql: """
                    UPDATE site_day SET handled = wattHours WHERE day = ? AND site IN (
                        SELECT id FROM site
                        WHERE deviceNumber = ? AND connection = ? AND stage = 'linked')
                    """)
            for day in days {
                try update.execute(arguments: [
                    day.day.number, day.window.device.number, connection,
                ])
            }
            // A device's sites keep their days together, because corrections need the sum.
            try db.execute(
                literal: """
                    UPDATE site SET \(change) WHERE id IN (SELECT id FROM \(sites));
                    DELETE FROM site_day WHERE day < \(firstRecheckedDay - 2)
                        AND (handled > 0 OR wattHours = 0) AND site IN (
                        SELECT id FROM \(sites) WHERE deviceNumber NOT IN (
                            SELECT deviceNumber FROM \(sites)
                            WHERE isRechecked OR coalesce(gapDay, recheckDay) IS NOT NULL))
                    """)
        }
    }

    var firstRecheckedDay: Int { LocalDay(clock.now, in: .utc).number - Site.openDays }

    static func linkedSites(of devices: [UInt64], in connection: Int64) -> SQL {
        """
        (SELECT * FROM site INDEXED BY site_by_device
        WHERE deviceNumber IN \(list: devices) AND connection = \(connection) AND stage = 'linked')
        """
    }
}
