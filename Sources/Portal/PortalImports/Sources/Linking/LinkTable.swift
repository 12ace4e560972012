import Foundation
import Intake
import Localization
package import Primitives

/// The table with which a user links many sites at once.
package enum LinkTable {
    /// One link, as the user has typed it.
    package struct Row: Codable, Sendable {
        package let line: Int
        package let site: String
        package let device: String
        package let zone: String
    }

    /// Keeps a spreadsheet from rounding an id of 19 digits, or dropping its leading zeros.
    private static let idPrefix: String = "id:"

    package static func bytes(_ sites: [Site], suggestions: [Int64: DeviceID]) -> [UInt8] {
        let rows: [[String]] = sites.map { site in
            [
                idPrefix + site.code, SpreadsheetCell.guarded(site.title),
                site.capacityWatts?.thousandth ?? "", suggestions[site.id]?.description ?? "",
                site.zoneName,
            ]
        }
        return DelimitedText.bytes(
            of: [["site", "name", "capacityKw", "device", "timeZone"]] + rows)
    }

    /// A table of devices to complete and register. Its names match the sites afterwards.
    package static func devices(for sites: [Site]) -> [UInt8] {
        let open: [String] = [
            "countryCode", "latitude", "longitude", "commissioningDate", "deviceDescription",
            "offTaker",
        ]
        let titles: [ExternalID?] = sites.map { DeviceMatcher.externalID($0.title) }
        let uses: [ExternalID?: Int] = Dictionary(titles.map { ($0, 1) }, uniquingKeysWith: +)
        let rows: [[String]] = zip(sites, titles).map { site, title in
            let id: ExternalID? =
                (uses[title] == 1 ? title : nil) ?? DeviceMatcher.externalID(site.code)
            return [id?.text ?? "", site.title].map(SpreadsheetCell.guarded)
                + [site.capacityWatts?.thousandth ?? "", site.zoneName] + open.map { _ in "" }
        }
        return DelimitedText.bytes(
            of: [["externalId", "projectName", "capacity", "timeZone"] + open] + rows)
    }

    /// Replaces an uploaded table by its rows in JSON. It runs in a ``FileTask``'s child.
    static func convert(_ path: String) throws {
        let rows: [Row] = try NamedTable.rows(
            of: TableFile(path: path), requiring: ["site", "device"]
        )
        .map { row in
            Row(
                line: row.line, site: String((row["site"] ?? "").trimmingPrefix(idPrefix)),
                device: row["device"] ?? "",
                zone: String((row["timeZone"] ?? "").trimmingPrefix("'")))
        }
        try JSONEncoder().encode(rows.filter { !$0.device.isEmpty })
            .write(to: URL(fileURLWithPath: path))
    }

    /// - Throws: ``Intake/ImportProblem``.
    package static func rows(of bytes: [UInt8], for account: AccountID, _ jobs: JobService)
        async throws
        -> [Row]
    {
        let path: String = jobs.files.temporary()
        defer { unlink(path) }
        try UploadFiles.create(path).write(contentsOf: bytes)
        try await jobs.reader.convertLinks(at: path, for: account)
        return try JSONDecoder().decode(
            [Row].self, from: Data(contentsOf: URL(fileURLWithPath: path)))
    }
}
