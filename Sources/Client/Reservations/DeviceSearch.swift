package import Catalogue
package import Ledger
package import Primitives
import Wire

/// Devices that a buyer can ask for, as the node finds them.
package struct FoundDevices: Sendable {
    package let devices: DeviceRanges
    package let count: UInt64
    package let owners: UInt64
    /// What they can generate in a year.
    package let yearKilowattHours: UInt64
    /// Those that would fit and are promised to others.
    package let promised: UInt64

    /// - Throws: where there are none, with the wish that keeps them away; or more than one
    ///   reservation can ask for.
    package init(_ criteria: DeviceCriteria, _ client: NodeClient) async throws {
        let address = NodeClient.address(
            "/v1/selection",
            [
                ("country", criteria.country.map(\.description)),
                ("kind", criteria.kind.map { "\($0)" }),
                ("offTaker", criteria.offTaker.map { "\($0)" }),
                ("owner", criteria.owner.map(\.description)),
                ("leastWatts", criteria.leastWatts.map(String.init)),
                ("mostWatts", criteria.mostWatts.map(String.init)),
                ("commissionedFrom", criteria.commissionedFrom.map { String($0.rawValue) }),
                ("freeFrom", criteria.freeFrom.map { String($0.rawValue) }),
                ("freeUntil", criteria.freeUntil.map { String($0.rawValue) }),
            ])
        let found = try await client.json(address)
        count = found.number("count") ?? 0
        guard count > 0, let devices = DeviceRanges(found.text("devices")) else {
            let nearest = (found["nearest"]?.array ?? []).map { item in
                DeviceSelection.Nearest(
                    without: item.text("without"), count: item.number("count") ?? 0,
                    isCut: item["isCut"] == true
                ).words
            }
            throw ClientFailure.refused(
                "there are no such devices"
                    + (nearest.isEmpty ? "" : ", but " + nearest.joined(separator: ", ")))
        }
        guard found["isCut"] != true else {
            throw ClientFailure.refused(
                "there are more such devices than one reservation can ask for, or many that are "
                    + "not like that: say more of what you want")
        }
        self.devices = devices
        owners = found.number("owners") ?? 0
        yearKilowattHours = (found.number("expectedWattHours") ?? 0) / WattHours.perDREC
        promised = found.number("promised") ?? 0
    }
}

extension DeviceRanges {
    /// Those of devices as the node tells them.
    package init(_ devices: [CanonicalJSON], named name: String = "id") {
        self.init(devices.compactMap { DeviceID(argument: $0.text(name)) })
    }

    /// `D5..9, D12`; nil for what is none.
    package init?(_ text: String) {
        let parts = text.split(separator: ",")
        let written = DeviceRanges(kept: parts.compactMap { ProtoDeviceRange($0) })
        // Each device is listed to sort them, so a short text must not name millions.
        guard !parts.isEmpty, written.runs.count == parts.count,
            written.count <= 10 * LedgerLimits.devicesPerReservation
        else { return nil }
        self.init(written.devices)
    }
}

extension ProtoDeviceRange {
    /// `D5..9`, `D12`
    init?(_ text: Substring) {
        let ends = text.filter { $0 != " " }.uppercased().replacing("D", with: "")
            .split(separator: "..", omittingEmptySubsequences: false).map { UInt64(decimal: $0) }
        guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
            first > 0, first <= last, last - first < LedgerLimits.devicesPerReservation
        else { return nil }
        self.init()
        (self.first, self.last) = (first, last)
    }
}
