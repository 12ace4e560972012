import Primitives
package import Wire

/// Devices of other accounts that look like the same plant: whoever registers one twice can be
/// certified twice for the same energy.
package struct DeviceTwins {
    /// What two plants seldom share: the place, the size and the day on which they began.
    package struct Likeness: Hashable {
        let country: String
        let latitude: Int32
        let longitude: Int32
        let watts: UInt64
        let commissioned: UInt64

        package init(_ details: ProtoDeviceDetails) {
            country = details.country
            latitude = details.latitudeE2
            longitude = details.longitudeE2
            watts = details.capacityWatts
            commissioned = details.commissioned / Timestamp.secondsPerDay
        }
    }

    /// Most devices that are looked through for a country and a year.
    private static let limit = 2_000

    private let client: NodeClient
    private let owner: AccountID
    private var known: [String: [Likeness: OwnedDevice]] = [:]

    init(_ client: NodeClient, owner: AccountID) {
        self.client = client
        self.owner = owner
    }

    /// Homes and lanterns are sold by the thousand, on the same day, within the half degree to
    /// which their place is told.
    package static func canBeKnown(_ details: ProtoDeviceDetails) -> Bool {
        details.kind != .solarHomeSystem && details.kind != .lantern
    }

    /// Another account's device that looks like this one.
    mutating func twin(of details: ProtoDeviceDetails) async throws -> OwnedDevice? {
        guard DeviceTwins.canBeKnown(details) else { return nil }
        let year = CivilDay(Timestamp(details.commissioned)).year
        let path =
            "/v1/devices?country=\(details.country)&kind=\(details.kind)&commissioned=\(year)"
        if known[path] == nil {
            var table: [Likeness: OwnedDevice] = [:]
            for item in try await client.all(path, limit: DeviceTwins.limit)
            where item.text("owner") != "\(owner)" && item.text("status") == "active" {
                guard let device = OwnedDevice(item), let details = ProtoDeviceDetails(item) else {
                    continue
                }
                table[Likeness(details)] = device
            }
            known[path] = table
        }
        return known[path]?[Likeness(details)]
    }
}
