import Client
import Ledger
import LedgerSchema
import Primitives
import Testing
import Wire

@testable import FleetPages
@testable import FormData
@testable import PortalImports

/// Fixed accounts and devices for the overview and the fleet's pages.
enum FleetSamples {
    /// 15 June 2026.
    static let now = Timestamp(1_781_481_600)

    /// - Parameter scale: multiplies every figure.
    static func totals(_ scale: UInt64) -> AccountTotals {
        var totals = AccountTotals(year: 2026)
        guard scale > 0 else { return totals }
        totals.devices = DeviceCounts([.reporting: 3 * scale], lastReadingDay: now)
        totals.months = [
            GenerationMonth(
                CivilMonth(now), wattHours: 95_000 * scale, expectedWattHours: 100_000 * scale)
        ]
        totals.vintages = [
            VintageTotals(2026, issuedWattHours: 95_000 * scale, held: [.available: 60 * scale])
        ]
        return totals
    }

    static func account(
        _ number: UInt64, _ name: String, _ kind: ProtoAccountKind = .developer, scale: UInt64 = 0
    ) throws -> FleetAccount {
        FleetAccount(
            id: AccountID(number), name: name, country: try #require(CountryCode("KEN")),
            kind: kind, roles: .all, totals: totals(scale))
    }

    static func file(_ state: Job.State, refused: Int = 0) -> FileSummary {
        FileSummary(
            id: 7, account: AccountID(3), name: "june.csv", state: state, refused: refused,
            uploaded: now)
    }

    /// D5 of A3, as a device or as a row of a fleet.
    static func device<Value: Decodable>(_ changes: [String: CanonicalJSON] = [:]) throws -> Value {
        let day: CanonicalJSON = "2024-05-31T00:00:00Z"
        let members: [String: CanonicalJSON] = [
            "id": "D5", "entry": 9, "owner": "A3", "capacityWatts": 12_500, "channel": "web",
            "commissioned": day, "effective": day, "registered": day, "country": "KEN",
            "dataSource": "platform", "did": "", "fuelCode": "ES100", "typeCode": "TC120",
            "gridConnection": "captive", "kind": "rooftop", "offTaker": "school",
            "latitudeHundredths": -28, "longitudeHundredths": 3_682, "readCount": 0,
            "status": "active", "wattHours": 1_234_000, "activity": "silent",
            "lastReading": "2026-04-01T00:00:00Z",
            "externalIdHash": .string(String(repeating: "0", count: 64)),
        ]
        return try CanonicalJSON.object(members.merging(changes) { $1 }).decoded()
    }

    static func list(_ query: String = "", clientRoles: KeyRoles = .all) throws -> DeviceList {
        DeviceList(
            listing: DeviceList.listing(FormValues(encoded: query)),
            owners: [
                .init(id: AccountID(2), name: "ACME", roles: .all),
                .init(id: AccountID(3), name: "LAKE", roles: clientRoles),
            ],
            rows: [.init(device: try device(), name: "<ROOF>")], total: 51)
    }
}
