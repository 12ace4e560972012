package import Primitives
package import Wire

/// Filters, order and page of the devices of an account and its clients. Filters and order use each
/// device's latest revision.
package struct FleetQuery: Equatable, Sendable {
    /// The raw values are published.
    package enum Order: String, CaseIterable, Sendable {
        case id, capacity, commissioned, lastReading, energy
    }

    package static let counts = 1...5_000
    /// As many as fit into a URL.
    package static let hashLimit = 50

    package var scope: TotalsQuery
    package var country: CountryCode?
    package var kind: ProtoDeviceKind?
    package var activity: DeviceActivity?
    package var device: DeviceID?
    package var externalIDHashes: [Digest]?
    package var order = Order.id
    package var isDescending = false
    package var offset = 0
    package var count = 50

    package init(_ scope: TotalsQuery) { self.scope = scope }
}

/// A page of a fleet, with the exact number of devices that match.
package struct FleetPage: Sendable {
    /// A device as it is now, and whether it reports.
    package struct Item: Sendable {
        package let device: DeviceRecord
        package let activity: DeviceActivity
        /// The end of its latest reading.
        package let lastReading: Timestamp?

        package init(device: DeviceRecord, activity: DeviceActivity, lastReading: Timestamp?) {
            self.device = device
            self.activity = activity
            self.lastReading = lastReading
        }
    }

    package let total: UInt64
    package let items: [Item]

    package init(total: UInt64, items: [Item]) {
        self.total = total
        self.items = items
    }
}

extension FleetPage: Described {
    package static let fields = Fields<FleetPage>("FleetPage") {
        Field("total", "Devices", .number, about: "The matches on all pages.") { $0.total }
        Field("items", "Devices", .list(.record(itemFields))) { $0.items }
    }

    private static let itemFields = Fields<Item>("FleetDevice") {
        Field("id", "Device", .device) { $0.device.id.rawValue }
        Field("owner", "Owner", .account) { $0.device.value.owner }
        Field("externalIdHash", "External id’s hash", .hash) { $0.device.value.externalIDHash }
        Field("kind", "Kind", .choice) { $0.device.value.details.kind }
        Field("country", "Country", .country) { $0.device.value.details.country }
        Field("capacityWatts", "Capacity", .watts) { $0.device.value.details.capacityWatts }
        Field("commissioned", "Commissioned", .time) { $0.device.value.details.commissioned }
        Field("wattHours", "Energy", .wattHours) { $0.device.energy.rawValue }
        Field("activity", "Status", .word(DeviceActivity.allCases.map(\.rawValue))) {
            $0.activity.rawValue
        }
        Field("lastReading", "Last reading", .timeOrNone, about: "The end of its period.") {
            $0.lastReading?.rawValue ?? 0
        }
        Field("suspended", "Suspended", .flag) { $0.device.oversight.suspension != nil }
    }
}
