import Client
import Intake
import LedgerSchema
import Primitives

/// A request for certificates in the forms of the Evident registry.
struct RegistryFiles {
    struct Device {
        /// The owner's own name of it, else its id here.
        let name: String
        let serial: String?
        let facts: V1.Device
    }

    let ranges: [DRECRange]
    /// Each reading once, with what it has of these EACs.
    let rows: [EnergyShares.Share]
    let devices: [DeviceID: Device]
    let period: RequestPeriod
    /// The zone in which the period is written.
    let zone: Zone

    var names: String { ranges.map(\.shortName).joined(separator: ", ") }

    /// The readings, which add up to the volume asked for.
    var readings: [UInt8] {
        table(
            ["Device ID", "D-REC Device ID", "startDate", "endDate", "value", "unit", "note"],
            rows.map { row in
                [
                    .string(name(of: row.device)), .string("\(row.device)"),
                    .string("\(row.start)"), .string("\(row.end)"), .unsigned(row.wattHours),
                    .string("Wh"), .string(period.note(on: row)),
                ]
            })
    }

    /// The devices of a group with what each has generated of these EACs.
    var deviceTable: [UInt8] {
        let facts: KeyValuePairs<String, (V1.Device) -> CanonicalJSON> = [
            "country": { .string("\($0.country)") },
            "latitudeHundredths": { .integer(Int64($0.latitudeHundredths)) },
            "longitudeHundredths": { .integer(Int64($0.longitudeHundredths)) },
            "kind": { .string("\($0.kind)") }, "offTaker": { .string("\($0.offTaker)") },
            "capacityWatts": { .unsigned($0.capacityWatts) },
            "commissioned": { .string("\($0.commissioned)") },
        ]
        var energy: [DeviceID: UInt64] = [:]
        for row in rows { energy[row.device, default: 0] += row.wattHours }
        return table(
            ["Device ID", "D-REC Device ID"] + facts.map(\.key) + ["value", "unit"],
            devices.sorted { $0.key < $1.key }.map { id, device in
                [.string(device.name), .string("\(id)")] + facts.map { $0.value(device.facts) }
                    + [.unsigned(energy[id] ?? 0), .string("Wh")]
            })
    }

    private func name(of device: DeviceID) -> String { devices[device]?.name ?? "\(device)" }

    /// Text that a spreadsheet would take for a formula is marked, as in the node's own tables.
    private func table(_ columns: [String], _ rows: [[CanonicalJSON]]) -> [UInt8] {
        DelimitedText.bytes(
            of: [columns]
                + rows.map { $0.map { $0.string.map(SpreadsheetCell.guarded) ?? $0.canonicalText } }
        )
    }

    /// The request itself, as a draft.
    func request(
        device: String, account: String, files: [String], network: Digest
    ) -> CanonicalJSON {
        [
            "device": .string("/devices/\(device)"), "fuel": "/fuels/ES100",
            "productionVolume": .string("\(ranges.kilowattHours / WattHours.drecsPerEAC)"),
            "startDate": moment(period.start),
            "endDate": moment(period.end),
            "recipientAccount": .string("/accounts/\(account)"),
            "notes": .string("\(names), D-RECs of the network \(network)"),
            "files": .array(files.map { .string($0) }), "status": "Draft",
        ]
    }

    /// With the offset that the registry writes.
    private func moment(_ time: Timestamp?) -> CanonicalJSON {
        time.map { .string(zone.text(of: $0)) } ?? .null
    }
}
