import Client
import Foundation
import Intake
import Ledger
import LedgerSchema
import PortalCore
import PortalImports
import Primitives
import Wire

/// A device with as much private data as the caller may see.
struct PlatformDevice: Sendable {
    let record: DeviceRecord
    let id: UInt64
    let uuid: String
    let created: Timestamp
    /// The owner's name for it; others get its UUID.
    let name: String
    /// Nil if the caller may not read the profile, or the node lacks it.
    let profile: [String: String]?

    private static let kinds: [ProtoDeviceKind: String] = [
        .lantern: "Solar Lantern", .solarHomeSystem: "Solar Home System", .miniGrid: "Mini Grid",
        .rooftop: "Rooftop Solar", .microGrid: "Micro-Grid", .irrigationPump: "Irrigation Pump",
        .standAloneBattery: "Stand-Alone Battery", .behindTheMeter: "Behind-the-Meter",
        .gridWithExport: "Grid-Connected with Export", .other: "Other",
    ]
    private static let offTakers: [ProtoOffTaker: String] = [
        .healthFacility: "Health Facility", .publicSector: "Public Sector",
        .community: "Off-Grid Community", .notStated: "Not stated",
    ]

    var details: ProtoDeviceDetails { record.value.details }
    var owner: AccountID { AccountID(record.value.owner) }
    var timeZone: String { profile?["timezone"] ?? PlatformCodes.timeZone(near: details) }

    /// The fields that the ledger records.
    var publicJSON: PlatformJSON {
        [
            "countryCode": .string(details.country),
            "latitude": .text(Double(details.latitudeE2) / 100),
            "longitude": .text(Double(details.longitudeE2) / 100),
            "commissioningDate": .time(Timestamp(details.commissioned)),
            "capacity": .fraction(Double(details.capacityWatts) / 1_000),
            "fuelCode": .string("ES\(details.fuelCode)"),
            "deviceTypeCode": .string("TC\(details.typeCode)"),
            "offTaker": .string(
                Self.offTakers[details.offTaker] ?? "\(details.offTaker)".capitalized),
            "deviceDescription": .text(Self.kinds[details.kind]),
            "gridInterconnection": .flag(details.isOnGrid),
            "dataSource": .string("\(details.source)"),
        ]
    }

    var json: PlatformJSON {
        let fields: PlatformFields = PlatformFields(profile ?? [:])
        var members: [String: PlatformJSON] = [
            "serialNumber": .null, "projectName": .null, "address": .null, "impactStory": .null,
            "qualityLabels": .null, "images": .null,
        ]
        for name in PlatformFields.privateDeviceFields where fields[name] != nil {
            members[name] = .text(fields[name])
        }
        // A change in the portal leaves the profile as it was.
        if fields["deviceDescription"].flatMap(ProtoDeviceKind.init(written:)) != nil {
            members["deviceDescription"] = nil
        }
        for (name, rounded) in [
            ("latitude", details.latitudeE2), ("longitude", details.longitudeE2),
        ] {
            let text: String = fields[name]?.replacing(",", with: ".") ?? ""
            let isCurrent: Bool = Double(text).map { abs($0 * 100 - Double(rounded)) < 26 } ?? false
            members[name] = isCurrent ? .string(text) : nil
        }
        let storage: UInt64? = try? fields.number("energyStorageCapacity", places: 3)
        return publicJSON.adding(members).adding([
            "id": .number(id), "externalId": .string(name), "internalexternalId": .string(uuid),
            "siteName": .text(fields["projectName"]), "timezone": .string(timeZone),
            "SDGBenefits": .array(PlatformCodes.goals(in: fields["SDGBenefits"] ?? "")),
            "energyStorage": .flag((try? fields.flag("energyStorage")) ?? false),
            "energyStorageCapacity": storage.map { .fraction(Double($0) / 1_000) } ?? .null,
            "createdAt": .time(created),
            "updatedAt": .time(max(record.effective, Timestamp(record.value.registered))),
        ])
    }

    /// History is the time before the device came to the platform, or to drec if it is new.
    func type(of window: ReadWindow) -> String {
        window.kind == .aggregate ? "Aggregate" : window.end <= created ? "History" : "Delta"
    }
}

extension PlatformRequest {
    func load(_ id: DeviceID) async throws -> PlatformDevice {
        guard let device = try await load([id]).first else { throw PlatformError.unknownDevice }
        return device
    }

    func load(_ ids: [DeviceID]) async throws -> [PlatformDevice] {
        let now: Timestamp = client.clock.now
        let records: [DeviceRecord] = try await chain.read { pages in
            try ids.compactMap { try pages.deviceRecord($0, at: now) }
        }
        let roles: [AccountID: KeyRoles] = try await roles(
            for: Set(records.map { AccountID($0.value.owner) }))
        var hashes: [Digest: AccountID] = [:]
        var roots: [DeviceID: Digest] = [:]
        for record in records {
            let owner: AccountID = AccountID(record.value.owner)
            guard let own = roles[owner], !own.isDisjoint(with: [.devices, .metering]) else {
                continue
            }
            hashes[Digest(bytes: record.value.externalIDHash) ?? .zero] = owner
            if own.contains(.devices) {
                roots[record.id] = Digest(bytes: record.value.details.profileRoot)
            }
        }
        let names: [Digest: String] = try await store.deviceNames(hashes)
        let former: [DeviceID: FormerDevice] = try await store.formerDevices(ids)
        let profiles: [Digest: [String: String]] = try await chain.profiles(
            Array(roots.values), for: caller.key.publicKey)
        return records.map { record in
            let old: FormerDevice? = former[record.id]
            let number: UInt64 = record.id.rawValue
            let uuid: String = old?.uuid ?? PlatformID.uuid(number, network: chain.network)
            let profile: [String: String]? = roots[record.id].flatMap { profiles[$0] }
            let name: String? = Digest(bytes: record.value.externalIDHash).flatMap { names[$0] }
            return PlatformDevice(
                record: record, id: old?.id ?? PlatformID.offset + number, uuid: uuid,
                created: old?.created ?? Timestamp(record.value.registered),
                name: profile?["externalId"] ?? name ?? uuid, profile: profile)
        }
    }
}
