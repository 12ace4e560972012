import Foundation
import GRDB
package import Ledger
package import PortalCore
package import Primitives

/// The identity that a device had on the platform.
package struct FormerDevice: Sendable {
    package let id: UInt64
    /// In lower case.
    package let uuid: String?
    package let created: Timestamp?

    package init(id: UInt64, uuid: String?, created: Timestamp?) {
        self.id = id
        self.uuid = uuid
        self.created = created
    }
}

/// Data of the platform's API for which the ledger has no place.
extension PortalStore {
    // MARK: Accounts

    package func account(platformID id: UInt64) async throws -> AccountID? {
        if let number = PlatformID.number(in: id) { return AccountID(number) }
        return try await read("SELECT account FROM platform_account WHERE id = \(id)") {
            $0.account("account")
        }.first
    }

    package func platformIDs(of accounts: Set<AccountID>) async throws -> [AccountID: UInt64] {
        let former: [(AccountID, UInt64)] = try await read(
            "SELECT * FROM platform_account WHERE \(Self.isAmong(Array(accounts)))"
        ) { ($0.account("account"), $0.unsigned("id")) }
        return Dictionary(accounts.map { ($0, PlatformID.offset + $0.rawValue) } + former) { $1 }
    }

    package func importedAccounts() async throws -> [UInt64: AccountID] {
        Dictionary(
            uniqueKeysWithValues: try await read("SELECT * FROM platform_account") {
                ($0.unsigned("id"), $0.account("account"))
            })
    }

    package func remember(platformID id: UInt64, of account: AccountID) async throws {
        try await write("INSERT INTO platform_account VALUES (\(id), \(account))")
    }

    // MARK: Devices

    package func formerDevices(_ devices: [DeviceID]) async throws -> [DeviceID: FormerDevice] {
        try await formerDevices(where: "device IN \(devices.map(\.rawValue))")
    }

    /// Ids that were not imported are only converted, so their devices may not exist.
    package func devices(platformIDs ids: [UInt64]) async throws -> [UInt64: DeviceID] {
        var found: [UInt64: DeviceID] = [:]
        for id in ids { found[id] = PlatformID.number(in: id).map { DeviceID($0) } }
        let former: [UInt64] = ids.filter { found[$0] == nil }
        for (device, old) in try await formerDevices(where: "id IN \(former)") {
            found[old.id] = device
        }
        return found
    }

    package func device(formerUUID uuid: String) async throws -> DeviceID? {
        try await formerDevices(where: "uuid = \(uuid.lowercased())").keys.first
    }

    private func formerDevices(where condition: SQL) async throws -> [DeviceID: FormerDevice] {
        Dictionary(
            uniqueKeysWithValues: try await read("SELECT * FROM platform_device WHERE \(condition)")
            {
                let created: Timestamp? = ($0["created"] as UInt64?).map { Timestamp($0) }
                return (
                    DeviceID($0.unsigned("device")),
                    FormerDevice(id: $0.unsigned("id"), uuid: $0["uuid"], created: created)
                )
            })
    }

    /// A device keeps its first identity, and gets none once its private data is erased.
    package func remember(_ devices: [(device: NamedDevice, former: FormerDevice)]) async throws {
        try await queue.write { db in
            let insert: Statement = try db.cachedStatement(
                sql: """
                    INSERT OR IGNORE INTO platform_device SELECT ?1, ?2, ?3, ?4, ?5
                    WHERE NOT EXISTS (SELECT 1 FROM device_name WHERE hash = ?2 AND name = '')
                    """)
            for (device, former) in devices {
                try insert.execute(arguments: [
                    device.id.rawValue, Data(device.hash.bytes), former.id, former.uuid,
                    former.created?.rawValue,
                ])
            }
        }
    }

    package func deltaStarts(of devices: [DeviceID]) async throws -> [DeviceID: Timestamp] {
        let query: SQL = "SELECT * FROM delta_start WHERE device IN \(devices.map(\.rawValue))"
        return Dictionary(
            uniqueKeysWithValues: try await read(query) {
                (DeviceID($0.unsigned("device")), Timestamp($0.unsigned("time")))
            })
    }

    package func advance(deltaStarts starts: [DeviceID: Timestamp]) async throws {
        guard !starts.isEmpty else { return }
        try await queue.write { db in
            let insert: Statement = try db.cachedStatement(
                sql: """
                    INSERT INTO delta_start VALUES (?1, ?2)
                    ON CONFLICT DO UPDATE SET time = max(time, ?2)
                    """)
            for (device, time) in starts {
                try insert.execute(arguments: [device.rawValue, time.rawValue])
            }
        }
    }

    // MARK: Reservations

    /// The terms of a request that differ from the ledger's.
    package struct ReservationLabel: Sendable {
        package let name: String
        package let frequency: String
        package let kilowattHours: UInt64

        package init(name: String, frequency: String, kilowattHours: UInt64) {
            self.name = name
            self.frequency = frequency
            self.kilowattHours = kilowattHours
        }
    }

    package func remember(_ label: ReservationLabel, of entry: LogIndex) async throws {
        try await write(
            """
            INSERT OR REPLACE INTO platform_reservation
            VALUES (\(entry.rawValue), \(label.name), \(label.frequency), \(label.kilowattHours))
            """)
    }

    package func label(ofReservation entry: LogIndex) async throws -> ReservationLabel? {
        try await read("SELECT * FROM platform_reservation WHERE entry = \(entry.rawValue)") {
            ReservationLabel(
                name: $0["name"], frequency: $0["frequency"], kilowattHours: $0.unsigned("target"))
        }.first
    }

    // MARK: Uploads

    package func markAsPlatformJob(_ id: Int64) async throws {
        try await write("INSERT OR IGNORE INTO platform_job VALUES (\(id))")
    }

    package func isPlatformJob(_ id: Int64) async throws -> Bool {
        try await !read("SELECT 1 FROM platform_job WHERE job = \(id)") { _ in true }.isEmpty
    }

    /// The newest uploads of those that the roles may see.
    package func platformJobs(of roles: [AccountID: KeyRoles], rows: Range<Int>) async throws
        -> (items: [Job], total: Int)
    {
        let matches: SQL = "WHERE \(Self.visible(to: roles)) AND id IN platform_job"
        return (
            try await jobs(
                "\(matches) ORDER BY id DESC LIMIT \(rows.count) OFFSET \(rows.lowerBound)"),
            try await count("job \(matches)")
        )
    }
}
