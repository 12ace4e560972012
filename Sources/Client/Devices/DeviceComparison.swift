import Catalogue
import Foundation
import Intake
import Ledger
package import Primitives
import Wire

/// What a file says of a device beside what the ledger has.
struct DeviceComparison {
    let device: OwnedDevice
    private let now: ProtoDeviceDetails
    private let row: ProtoDeviceDetails

    /// Nil where the node's answer is not one of this program's.
    init?(_ device: OwnedDevice, _ row: DeviceRow) {
        guard let now = ProtoDeviceDetails(device.json) else { return nil }
        self.device = device
        self.now = now
        self.row = row.details
    }

    /// Each difference in a clause: `capacity 150 kW, file 0.15 kW`.
    var differences: [String] {
        var found: [String] = []
        func compare<Value: Equatable>(
            _ name: String, _ path: KeyPath<ProtoDeviceDetails, Value>, _ text: (Value) -> String
        ) {
            guard now[keyPath: path] != row[keyPath: path] else { return }
            found.append("\(name) \(text(now[keyPath: path])), file \(text(row[keyPath: path]))")
        }
        compare("capacity", \.capacityWatts) { "\($0.thousandth) kW" }
        compare("commissioned", \.commissioned) { "\(Timestamp($0).description.prefix(10))" }
        compare("kind", \.kind) { "\($0)" }
        compare("off-taker", \.offTaker) { "\($0)" }
        compare("grid connection", \.grid) { "\($0)" }
        compare("type", \.typeCode) { "TC\($0)" }
        compare("country", \.country) { $0 }
        compare("latitude", \.latitudeE2) { DeviceComparison.degrees($0) }
        compare("longitude", \.longitudeE2) { DeviceComparison.degrees($0) }
        return found
    }

    var sentence: String { "\(device.id) differs: \(differences.joined(separator: "; "))" }

    /// The action that makes the ledger say what the file does, from now on.
    var update: ProtoUpdateDevice {
        var action = ProtoUpdateDevice()
        action.device = device.id.rawValue
        action.details = now
        action.details.capacityWatts = row.capacityWatts
        action.details.commissioned = row.commissioned
        action.details.kind = row.kind
        action.details.offTaker = row.offTaker
        action.details.grid = row.grid
        action.details.typeCode = row.typeCode
        action.details.latitudeE2 = row.latitudeE2
        action.details.longitudeE2 = row.longitudeE2
        return action
    }

    private static func degrees(_ hundredths: Int32) -> String {
        String(Double(hundredths) / 100)
    }
}

extension ProtoDeviceDetails {
    /// A device's details as the public endpoint tells them; nil where one is missing or unknown.
    package init?(_ json: CanonicalJSON) {
        guard let kind: ProtoDeviceKind = .init(word: json.text("kind")),
            let grid: ProtoGridConnection = .init(word: json.text("gridConnection")),
            let offTaker: ProtoOffTaker = .init(word: json.text("offTaker")),
            let source: ProtoDataSource = .init(word: json.text("dataSource")),
            let fuel = UInt32(json.text("fuelCode").dropFirst(2)),
            let type = UInt32(json.text("typeCode").dropFirst(2)),
            let capacity = json.number("capacityWatts"),
            let commissioned = json.time("commissioned"),
            let latitude = json["latitudeHundredths"]?.integer.flatMap({ Int32(exactly: $0) }),
            let longitude = json["longitudeHundredths"]?.integer.flatMap({ Int32(exactly: $0) }),
            let meterHash = [UInt8](hex: json.text("meterHash")),
            let meterKey = [UInt8](hex: json.text("meterKey")),
            let profileRoot = [UInt8](hex: json.text("profileRoot"))
        else { return nil }
        self.init()
        self.kind = kind
        country = json.text("country")
        fuelCode = fuel
        typeCode = type
        capacityWatts = capacity
        self.commissioned = commissioned.rawValue
        self.grid = grid
        self.offTaker = offTaker
        self.source = source
        latitudeE2 = latitude
        longitudeE2 = longitude
        self.meterHash = Data(meterHash)
        self.meterKey = Data(meterKey)
        self.profileRoot = Data(profileRoot)
    }
}
