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

    /// Nil if the device has a type that this version does not know.
    init?(_ device: V1.Device, _ row: DeviceRow) {
        guard let details = device.details else { return nil }
        self.device = device
        now = details
        self.row = row.details.completed(from: details)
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
        return found
    }

    var phrase: Phrase {
        Phrase(
            sentences: [
                Phrase("{device} differs from this row.", ["device": device.id.description])
            ] + differences)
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
        return action
    }

    private static func degrees(_ hundredths: Int32) -> PhraseValue {
        .number(String(Double(hundredths) / 100))
    }
}
