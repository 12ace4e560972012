import Client
import Foundation
import Intake
import PortalCore
import PortalImports
package import Primitives

/// The four files that were exported from the D-REC platform, checked against each other.
///
/// A boundary cannot be changed later, so anything that could hide certified energy stops the
/// import before it begins. Readings are not held in memory.
package struct PlatformExport {
    struct Organization {
        let id: UInt64
        let request: AccountRequest
        let email: String?
        /// The account that it already has in drec.
        let account: AccountID?
    }

    private static let deviceLimit: Int = 1_000_000
    private static let exampleLimit: Int = 3
    private static let suffixes: [String] = ["csv", "xlsx", "csv.gz", "tsv"]

    private let folder: String
    private let skipsUnknown: Bool
    private(set) var organizations: [Organization] = []
    package internal(set) var devices: [ExportedDevice] = []
    /// The rows that name no exported device.
    package private(set) var skippedRows: Int = 0
    /// Indices of devices by external id, serial number and UUID.
    private var names: [ExternalID: [Int]] = [:]

    /// - Parameters:
    ///   - home: the country of organizations that have none.
    ///   - evidence: nil if the files must confirm each other.
    package init(
        folder: String, home: CountryCode, skipsUnknown: Bool, evidence: CertifiedEvidence?,
        at now: Timestamp
    )
        async throws
    {
        self.folder = folder
        self.skipsUnknown = skipsUnknown
        try await readOrganizations(home: home)
        try await readDevices(trustingMarks: evidence != .issued)
        let start = "certificate_issuance_startdate"
        let end = "certificate_issuance_enddate"
        try await Self.rows(
            of: "issued", in: folder, ["externalId", start, end, "readvalue_watthour"],
            ["organizationId"]
        ) { row in
            guard let index = try device(of: row) else {
                skippedRows += 1
                return
            }
            devices[index].noteIssued(
                try row.energy("readvalue_watthour", in: .wattHour), from: try row.time(start),
                to: try row.time(end, roundingUp: true))
        }
        var withoutStart: Set<Int> = []
        try await Self.readings(in: folder) { row in
            guard let index = try device(of: row) else {
                skippedRows += 1
                return
            }
            try devices[index].noteReading(row, at: now)
            if row["startDate"] == nil { withoutStart.insert(index) }
        }
        if evidence == nil { try requireAgreement() }
        guard !withoutStart.isEmpty else { return }
        try await Self.readings(in: folder) { row in
            guard let index = try device(of: row), withoutStart.contains(index) else { return }
            devices[index].ends.append(try row.time("endDate", roundingUp: true))
        }
        for index in withoutStart { devices[index].ends.sort() }
    }

    /// Visits the rows of `reads.csv`, each with the index of its device.
    func forEachReading(_ body: (PlatformFields, Int) async throws -> Void) async throws {
        try await Self.readings(in: folder) { row in
            if let index = try device(of: row) { try await body(row, index) }
        }
    }

    /// One disagreement casts doubt on all devices: a reservation is missing, or the marks cannot
    /// reveal that one is.
    private func requireAgreement() throws {
        var doubts: [String] = devices.compactMap { device in
            device.disagreement.map { "Device \(device.id), \(device.name.singleLine): \($0)." }
        }
        // The platform answers a request without permission as if there were no certificates.
        if !devices.isEmpty, !devices.contains(where: \.hasIssuedRows) {
            doubts.insert("No device has a row in issued.csv.", at: 0)
        }
        guard !doubts.isEmpty else { return }
        var shown: [String] = Array(doubts.prefix(Self.exampleLimit))
        if doubts.count > shown.count { shown.append("And \(doubts.count - shown.count) more.") }
        throw ClientFailure.failed(
            """
            the files do not establish what the platform has certified. \
            \(shown.joined(separator: " ")) Get issued.csv for every reservation from its buyer or \
            the platform's operator, and export readings until a page is empty. If the operator \
            confirms that issued.csv is complete, give --certified issued. If only both files \
            together are, give --certified either, which forfeits wrongly marked energy.
            """)
    }

    private mutating func readOrganizations(home: CountryCode) async throws {
        var ids: Set<UInt64> = []
        try await Self.rows(
            of: "organizations", in: folder, ["id", "name", "organizationType"],
            ["country", "orgEmail", "account"]
        ) { row in
            let account: AccountID? = row["account"].flatMap { AccountID(argument: $0) }
            guard account != nil || row["account"] == nil else {
                throw row.problem("account", "not an account number, such as A17")
            }
            organizations.append(
                Organization(
                    id: try Self.id(of: row, &ids),
                    request: try AccountRequest(row, nameField: "name", home: home),
                    email: row["orgEmail"], account: account))
        }
    }

    private mutating func readDevices(trustingMarks: Bool) async throws {
        let owners: Set<UInt64> = Set(organizations.map(\.id))
        var ids: Set<UInt64> = []
        try await Self.rows(
            of: "devices", in: folder,
            ["id", "organizationId"] + PlatformFields.requiredDeviceFields,
            PlatformFields.deviceFields + [
                "internalexternalId|uuid", "developerExternalId|operatorExternalId", "createdAt",
            ]
        ) { row in
            guard devices.count < Self.deviceLimit else {
                throw row.problem("id", "one import takes \(Self.deviceLimit) devices")
            }
            let device: ExportedDevice = try ExportedDevice(
                row, id: Self.id(of: row, &ids), trustsMarks: trustingMarks)
            guard owners.contains(device.organization) else {
                throw row.problem(
                    "organizationId", "\(device.organization) is not among the organizations")
            }
            let serial: String? = row["serialNumber"]
            let all: [String?] = [
                device.name, serial, serial.flatMap(PlatformFields.firstSerial), device.former.uuid,
            ]
            for name in Set(all.compactMap { $0.flatMap(ExternalID.init(platformName:)) }) {
                if let other = names[name]?.first(where: {
                    devices[$0].organization == device.organization
                        || name.folded == device.former.uuid
                }) {
                    throw row.problem(
                        "externalId",
                        "\(name) matches several devices: \(devices[other].id), \(device.id)")
                }
                names[name, default: []].append(devices.count)
            }
            devices.append(device)
        }
    }

    /// Nil for an unknown device, if such rows are skipped.
    private func device(of row: PlatformFields) throws -> Int? {
        let name: String = try row.text("externalId")
        var found: [Int] = ExternalID(platformName: name).flatMap { names[$0] } ?? []
        if row["organizationId"] != nil {
            let organization: UInt64 = try row.number("organizationId")
            let isNameKnown: Bool = !found.isEmpty
            // A UUID is unambiguous, and skipping its row would hide certified energy.
            found.removeAll {
                devices[$0].organization != organization
                    && devices[$0].former.uuid != name.lowercased()
            }
            guard !isNameKnown || !found.isEmpty else {
                throw row.problem(
                    "organizationId",
                    "another organization has a device of this name: write the UUID")
            }
        }
        guard found.count < 2 else {
            throw row.problem(
                "externalId",
                "\(name) matches several devices. Write its UUID, or add a column organizationId.")
        }
        guard !found.isEmpty || skipsUnknown else {
            throw row.problem(
                "externalId",
                "\(name) is not among the devices. Correct its name, "
                    + "or give --skip-unknown if it stays behind.")
        }
        return found.first
    }

    private static func id(of row: PlatformFields, _ seen: inout Set<UInt64>) throws -> UInt64 {
        let id: UInt64 = try row.number("id")
        guard (1..<PlatformID.offset).contains(id) else {
            throw row.problem("id", "must be 1 to \(PlatformID.offset - 1)")
        }
        guard seen.insert(id).inserted else { throw row.problem("id", "\(id) occurs twice") }
        return id
    }

    private static func readings(in folder: String, _ body: (PlatformFields) async throws -> Void)
        async throws
    {
        try await rows(
            of: "reads", in: folder,
            ["externalId", "value", "unit", "startDate", "endDate"],
            ["certified", "type", "organizationId"], body)
    }

    private static func rows(
        of name: String, in folder: String, _ required: [String], _ optional: [String],
        _ body: (PlatformFields) async throws -> Void
    ) async throws {
        let paths: [String] = suffixes.map { "\(folder)/\(name).\($0)" }.filter(
            FileManager.default.fileExists)
        guard let path = paths.first, paths.count == 1 else {
            throw ClientFailure.failed(
                paths.isEmpty
                    ? "\(folder)/\(name).csv is missing"
                    : "keep only one of \(paths.joined(separator: " and "))")
        }
        do {
            var file: RowFile<PlatformTable> = try PlatformTable.rows(
                of: TableFile(path: path), required: required, optional: optional)
            while let batch = try file.nextBatch() {
                for item in batch { try await body(item.get()) }
            }
        } catch let problem as RowProblem {
            throw ClientFailure.failed("\(path), \(problem)".singleLine)
        } catch let error as IntakeError {
            throw ClientFailure.failed("\(error)".contains(path) ? "\(error)" : "\(path): \(error)")
        }
    }
}
