import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// A device's row compared with its record on the ledger.
struct DeviceComparison {
    let device: V1.Device
    private let now: ProtoDeviceDetails
    private let row: ProtoDeviceDetails
    /// Set if the row changes the device's private data, such as its address.
    private(set) var profile: Profile?

    /// Nil if the device has a type that this version does not know.
    init?(_ device: V1.Device, _ row: DeviceRow) {
        guard let details = device.details else { return nil }
        self.device = device
        now = details
        self.row = row.details.completed(from: details)
    }

    /// Fields that the row leaves empty stay. An erased profile stays erased unless the device
    /// moves.
    mutating func compareProfile(with fields: [ProfileField], _ signer: Signer) async throws {
        let isMoved: Bool = now.latitudeE2 != row.latitudeE2 || now.longitudeE2 != row.longitudeE2
        guard isMoved || fields.contains(where: { $0.name == "address" }),
            let key = signer.keys.first, let root = Digest(bytes: now.profileRoot)
        else { return }
        let old: Profile? = try await signer.client.profile(root: root, by: key).flatMap {
            Profile(parsing: $0)
        }
        var values: [String: String] = (old?.fields ?? []).reduce(into: [:]) {
            $0[$1.name] = $1.value
        }
        let isNew: Bool = fields.contains { $0.name == "address" && values[$0.name] != $0.value }
        guard isMoved || old != nil && isNew else { return }
        if isMoved { values["address"] = nil }
        for field in fields { values[field.name] = field.value }
        profile = Profile(
            fields: values.map { Profile.Field(name: $0, value: $1, salt: UInt8.salt()) })
    }

    /// One sentence each: `Capacity: 150 kW, file 0.15 kW.`
    var differences: [Phrase] {
        var found: [Phrase] = []
        func compare<Value: Equatable>(
            _ name: Phrase, _ path: KeyPath<ProtoDeviceDetails, Value>,
            _ text: (Value) -> any PhraseArgument
        ) {
            guard now[keyPath: path] != row[keyPath: path] else { return }
            found.append(
                Phrase(
                    "{field}: {registered}, file {new}.",
                    [
                        "field": name, "registered": text(now[keyPath: path]),
                        "new": text(row[keyPath: path]),
                    ]))
        }
        compare(Phrase("Capacity"), \.capacityWatts) {
            Phrase("{size} kW", ["size": PhraseValue.number($0.thousandth)])
        }
        compare(Phrase("Panels’ peak power"), \.panelWatts, ProtoDeviceDetails.phrase(panelWatts:))
        compare(Phrase("Commissioning date"), \.commissioned) { PhraseValue.day(seconds: $0) }
        compare(Phrase("Device type"), \.kind) { $0.phrase }
        compare(Phrase("Off-taker"), \.offTaker) { $0.phrase }
        compare(Phrase("Grid connection"), \.grid) { $0.phrase }
        compare(Phrase("Type code"), \.typeCode) { "TC\($0)" }
        compare(Phrase("Country"), \.country) { PhraseValue.country($0) }
        compare(Phrase("Latitude"), \.latitudeE2, DeviceComparison.degrees)
        compare(Phrase("Longitude"), \.longitudeE2, DeviceComparison.degrees)
        if profile != nil, found.isEmpty { found.append(Phrase("The address is new.")) }
        return found
    }

    var phrase: Phrase {
        Phrase(
            sentences: [
                Phrase("{device} differs from this row.", ["device": device.id.description])
            ] + differences)
    }

    /// A new address alone needs no revision.
    var action: AnyAction {
        var details: ProtoDeviceDetails = update.details
        details.profileRoot = now.profileRoot
        guard details == now, profile != nil else { return .updateDevice(update) }
        var commit: ProtoCommitProfile = .init()
        commit.device = device.id.rawValue
        commit.root = update.details.profileRoot
        return .commitProfile(commit)
    }

    /// The action that makes the ledger say what the file does, from now on.
    var update: ProtoUpdateDevice {
        var action = ProtoUpdateDevice()
        action.device = device.id.rawValue
        action.details = now
        action.details.capacityWatts = row.capacityWatts
        action.details.panelWatts = row.panelWatts
        action.details.commissioned = row.commissioned
        action.details.kind = row.kind
        action.details.offTaker = row.offTaker
        action.details.grid = row.grid
        action.details.typeCode = row.typeCode
        action.details.latitudeE2 = row.latitudeE2
        action.details.longitudeE2 = row.longitudeE2
        if let profile { action.details.profileRoot = Data(profile.root.bytes) }
        return action
    }

    private static func degrees(_ hundredths: Int32) -> PhraseValue {
        .number(String(Double(hundredths) / 100))
    }
}
