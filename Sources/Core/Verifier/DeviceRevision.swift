package import Primitives
package import Wire

/// The facts of a device's revision that claims depend on.
package struct DeviceRevision: Equatable, Sendable {
    /// By their numbers in the state. The names are frozen, since reports contain them.
    package static let kinds: [String] = [
        "unspecified", "solarHomeSystem", "miniGrid", "microGrid", "irrigationPump",
        "standAloneBattery", "rooftop", "behindTheMeter", "gridWithExport", "lantern", "other",
    ]
    package static let offTakers: [String] = [
        "unspecified", "school", "education", "healthFacility", "residential", "commercial",
        "industrial", "publicSector", "agriculture", "utility", "community",
    ]

    package let device: DeviceID
    package let effective: Timestamp
    package let owner: AccountID
    package let commissioned: Timestamp
    package let kind: String
    package let offTaker: String
    package let isOnGrid: Bool
    package let isDerived: Bool
    package let details: ProtoDeviceDetails
}

extension LineageReplay {
    mutating func prove(devices runs: [ClosedRange<UInt64>]) throws(ProofFailure) {
        func name(_ number: Int, _ names: [String]) -> String {
            names[names.indices.contains(number) ? number : 0]
        }
        let wanted: Set<UInt64> = Set(runs.joined())
        for key in leaves.ids(of: .device) where wanted.contains(key.words[0]) {
            guard let leaf = try leaves.value(ProtoDeviceValue.self, key) else { continue }
            let details: ProtoDeviceDetails = leaf.details
            statement.revisions.append(
                DeviceRevision(
                    device: DeviceID(key.words[0]), effective: Timestamp(key.words[1]),
                    owner: AccountID(leaf.owner),
                    commissioned: min(Timestamp(details.commissioned), .maximum),
                    kind: name(details.kind.rawValue, DeviceRevision.kinds),
                    offTaker: name(details.offTaker.rawValue, DeviceRevision.offTakers),
                    isOnGrid: details.isOnGrid,
                    isDerived: details.source == .paymentEvent, details: details))
        }
        if let missing = wanted.subtracting(statement.revisions.map(\.device.rawValue)).min() {
            throw ProofFailure(.lineage, "no leaf of device D\(missing)")
        }
    }
}
