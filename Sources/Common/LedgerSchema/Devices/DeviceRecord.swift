import Ledger
import Localization
package import Primitives
package import Wire

/// A device as it is in force now.
package struct DeviceRecord: Sendable {
    package let id: DeviceID
    /// When this revision took effect.
    package let effective: Timestamp
    package let value: ProtoDeviceValue
    /// Energy of all accepted reads.
    package let energy: WattHours
    /// Number of accepted reads.
    package let readCount: UInt64
    /// When another device released this one's first meter, if the ledger forgot it; else 0.
    package let meterClaimedUntil: UInt64
    /// Left empty in revisions and in bulk look-ups.
    package var oversight: Oversight = Oversight()

    package init(
        id: DeviceID, effective: Timestamp, value: ProtoDeviceValue, energy: WattHours,
        readCount: UInt64, meterClaimedUntil: UInt64 = 0
    ) {
        self.meterClaimedUntil = meterClaimedUntil
        self.id = id
        self.effective = effective
        self.value = value
        self.energy = energy
        self.readCount = readCount
    }
}

extension DeviceRecord: NumberedItem {
    package static let fields = Fields<DeviceRecord>("Device") {
        Field("id", "Device", .device) { $0.id.rawValue }
        Field("owner", "Owner", .account) { $0.value.owner }
        Field("status", "Status", .choice) { $0.value.status }
        DeviceActions.details.of { $0.value.details }
        Field("effective", "In force from", .time) { $0.effective.rawValue }
        Field("registered", "Registered", .time) { $0.value.registered }
        Field("entry", "Ledger entry", .entry) { $0.value.entry }
        Field("externalIdHash", "External id’s hash", .hashOrNone) { $0.value.externalIDHash }
        Field("channel", "Submitted with", .choice) { $0.value.channel }
        Field("wattHours", "Energy", .wattHours) { $0.energy.rawValue }
        Field("readCount", "Readings", .number) { $0.readCount }
        Field(
            "countsFrom", "Counts from", Kind.time.later,
            about: "Earlier energy belongs to another device or registry."
        ) { $0.value.countsFrom }
        Field("predecessor", "Before its sale", Kind.device.later) { $0.value.predecessor }
        Field("buyer", "Sold to", Kind.account.later) { $0.value.buyer }
        Field("successor", "After its sale", Kind.device.later) { $0.value.successor }
        Field(
            "meterClaimedUntil", "Meter on another device until", .timeOrNone,
            about: "Set only if rules below 7 forgot the meter. Clients refuse earlier readings."
        ) { $0.meterClaimedUntil }
        Oversight.fields.of { (device: Self) in device.oversight }
        Oversight.deviceFields.of { (device: Self) in device.oversight }
    }

    package static let list = ListDescription<DeviceRecord>(
        "devices", Phrase("Devices"), verb: "device list",
        count: { Phrase("{count} device", plural: "{count} devices", count: $0) },
        filters: [
            // The index has past and future revisions as well.
            Filter(.deviceCountry, "country", "Country", .country, isExact: false) {
                [.country($0.value.details.country)]
            },
            Filter(
                .deviceKind, "kind", "Kind", .choice(ProtoDeviceKind.self), isExact: false
            ) {
                [.choice($0.value.details.kind)]
            },
            Filter(
                .deviceOffTaker, "offTaker", "Off-taker", .choice(ProtoOffTaker.self),
                isExact: false
            ) {
                [.choice($0.value.details.offTaker)]
            },
            Filter(
                .deviceStatus, "status", "Status", .choice(ProtoDeviceStatus.self), isExact: false
            ) {
                [.choice($0.value.status)]
            },
            Filter(
                .deviceCommissioned, "commissioned", "Commissioning year", .year, isExact: false
            ) {
                [.year($0.value.details.commissioned)]
            },
            Filter(.deviceOwner, "owner", "Owner", .account) { [.number($0.value.owner)] },
        ]
    )

    package static let numbers = ItemNumbers.devices
    package var position: UInt64 { id.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> DeviceRecord? {
        var device: DeviceRecord? = try records.device(DeviceID(number))
        device?.oversight = try records.oversight(of: .device(DeviceID(number)))
        return device
    }
}
