import Client
import Foundation
import GRDB
package import Intake
import Localization
package import Primitives

/// The screen's results, the reviewers' dismissals, and the operator's irradiance.
extension PortalStore {
    /// Other users of the portal's file wait while a transaction lasts.
    private static let rowsPerTransaction: Int = 2_000

    // MARK: Runs

    package func screenRun() async throws -> ScreenRun {
        let runs: [ScreenRun] = try await read("SELECT * FROM screen_run") { row in
            ScreenRun(
                time: row.unsigned("time") == 0 ? nil : Timestamp(row.unsigned("time")),
                seconds: row.unsigned("seconds"), logSize: row.unsigned("log_size"),
                requests: row.unsigned("requested"),
                isRequested: row.unsigned("requested") > row.unsigned("answered"))
        }
        return runs[0]
    }

    package func requestScreen() async throws {
        try await write("UPDATE screen_run SET requested = requested + 1")
    }

    /// - Parameter requests: those that were known when the run began.
    package func finishScreen(
        begun time: Timestamp, seconds: UInt64, logSize: UInt64, requests: UInt64
    ) async throws {
        try await write(
            """
            UPDATE screen_run SET time = \(time.rawValue), seconds = \(seconds),
                log_size = \(logSize), answered = \(requests)
            """)
    }

    // MARK: Results

    /// Replaces the reports of some devices.
    package func save(_ reports: [(device: DeviceID, owner: AccountID, report: ScreenReport)])
        async throws
    {
        try await queue.write { db in
            let encoder: JSONEncoder = JSONEncoder()
            for (device, owner, report) in reports {
                let neighbours: Data = try encoder.encode(report.neighbours)
                try db.cachedStatement(
                    sql: "INSERT OR REPLACE INTO screen_device VALUES (?, ?, ?, ?, ?, ?)"
                ).execute(arguments: [
                    device.rawValue, report.start.rawValue / Timestamp.secondsPerDay,
                    report.followsWeather, Self.packed(report.own), Self.packed(report.around),
                    String(decoding: neighbours, as: UTF8.self),
                ])
                try db.cachedStatement(sql: "DELETE FROM screen_finding WHERE device = ?")
                    .execute(arguments: [device.rawValue])
                for finding in report.findings {
                    try db.execute(
                        literal: """
                            INSERT OR REPLACE INTO screen_finding VALUES (
                                \(device.rawValue), \(finding.quarter), \(finding.detector),
                                \(owner), \(try encoder.encode(finding.sentence)))
                            """)
                }
            }
        }
    }

    /// Forgets the devices that have no readings any more.
    package func forgetScreenReports(except devices: [DeviceID]) async throws {
        let kept: SQL = Self.numbers(devices)
        try await write(
            "DELETE FROM screen_device WHERE device NOT IN \(kept)",
            "DELETE FROM screen_finding WHERE device NOT IN \(kept)")
    }

    /// A device that was not screened has none.
    package func screenReports(of devices: [DeviceID], for reviewer: AccountID) async throws
        -> [DeviceID: ScreenReport]
    {
        let query: SQL = "SELECT * FROM screen_device WHERE device IN \(Self.numbers(devices))"
        let found: [(DeviceID, ScreenReport)] = try await read(query) { row in
            var report: ScreenReport = ScreenReport(
                start: Timestamp(row.unsigned("first_day") * Timestamp.secondsPerDay))
            report.followsWeather = row["follows_weather"]
            report.own = Self.unpacked(row.bytes("own"))
            report.around = Self.unpacked(row.bytes("around"))
            report.neighbours = try JSONDecoder().decode(
                [ScreenReport.Neighbour].self, from: Data((row["neighbours"] as String).utf8))
            return (DeviceID(row.unsigned("device")), report)
        }
        var reports: [DeviceID: ScreenReport] = Dictionary(uniqueKeysWithValues: found)
        let findings: [(DeviceID, ScreenReport.Finding)] = try await read(
            """
            \(Self.findings(for: reviewer)) WHERE device IN \(Self.numbers(devices))
            ORDER BY quarter DESC, detector
            """
        ) { row in
            var finding: ScreenReport.Finding = ScreenReport.Finding(
                quarter: row["quarter"], detector: row["detector"],
                sentence: try JSONDecoder().decode(Phrase.self, from: row["sentence"]))
            finding.dismissal = row["reason"]
            return (DeviceID(row.unsigned("device")), finding)
        }
        for (device, finding) in findings { reports[device]?.findings.append(finding) }
        return reports
    }

    /// The devices with findings that a reviewer has not dismissed, those with the most first.
    package func flaggedDevices(for reviewer: AccountID) async throws -> [(
        device: DeviceID, owner: AccountID
    )] {
        try await read(
            """
            SELECT device, owner FROM (\(Self.findings(for: reviewer)))
            WHERE reason IS NULL AND detector != \(ScreenReport.Finding.question)
            GROUP BY device ORDER BY count(*) DESC, device
            """
        ) { (DeviceID($0.unsigned("device")), $0.account("owner")) }
    }

    /// Dismisses the present findings of some devices. Those of later quarters still appear.
    package func dismissFindings(of devices: [DeviceID], for reviewer: AccountID, reason: String)
        async throws
    {
        try await write(
            """
            INSERT OR IGNORE INTO screen_dismissal
            SELECT \(reviewer), device, quarter, detector, \(reason) FROM screen_finding
            WHERE device IN \(Self.numbers(devices))
                AND detector != \(ScreenReport.Finding.question)
            """)
    }

    private static func findings(for reviewer: AccountID) -> SQL {
        """
        SELECT device, quarter, detector, owner, sentence, reason FROM screen_finding
        LEFT JOIN (SELECT * FROM screen_dismissal WHERE account = \(reviewer))
            USING (device, quarter, detector)
        """
    }

    private static func numbers(_ devices: [DeviceID]) -> SQL {
        "(SELECT value FROM json_each(\(devices.map(\.rawValue).description)))"
    }

    private static func packed(_ values: [UInt16]) -> Data {
        Data(values.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] })
    }

    private static func unpacked(_ bytes: [UInt8]) -> [UInt16] {
        (0..<bytes.count / 2).map { UInt16(bytes[2 * $0]) << 8 | UInt16(bytes[2 * $0 + 1]) }
    }

    // MARK: Irradiance

    /// A file's days replace the same days of earlier files.
    package func add(_ file: IrradianceFile) async throws {
        for (place, days) in file.days {
            for batch in Array(days).batched(upTo: Self.rowsPerTransaction) {
                try await queue.write { db in
                    let insert: Statement = try db.cachedStatement(
                        sql: "INSERT OR REPLACE INTO irradiance VALUES (?, ?, ?, ?)")
                    for (day, energy) in batch {
                        try insert.execute(arguments: [
                            place.latitude, place.longitude, day, energy,
                        ])
                    }
                }
            }
        }
        try await requestScreen()
    }

    /// The kWh/m² of each place and day.
    package func irradiance() async throws -> [IrradianceFile.Place: [Int: Double]] {
        try await queue.read { db in
            var places: [IrradianceFile.Place: [Int: Double]] = [:]
            let rows: RowCursor = try Row.fetchCursor(db, sql: "SELECT * FROM irradiance")
            while let row = try rows.next() {
                let place: IrradianceFile.Place = IrradianceFile.Place(
                    latitude: row["latitude"], longitude: row["longitude"])
                places[place, default: [:]][row["day"]] = row["kwh_per_m2"] as Double
            }
            return places
        }
    }
}
