package import Ledger
import LedgerSchema
package import Primitives
import Wire

extension V1 {
    /// The requested devices that are suspended, or whose owners are.
    package struct SuspendedDevices: Response {
        package let devices: [DeviceID]
    }
}

extension Resource<V1.SuspendedDevices> {
    /// Not supported by nodes of 0.10.0.
    package static func suspended(among devices: DeviceRanges) -> Self {
        Self("/v1/suspended-devices", ["devices": devices.text.replacing(" ", with: "")])
    }
}

extension NodeClient {
    /// Keeps the URL short even if no two devices are neighbours.
    private static let devicesPerCheck: Int = 500

    /// The devices that are suspended, or whose owners are, ascending.
    package func suspended(among ids: [DeviceID]) async throws -> [DeviceID] {
        var found: [DeviceID] = []
        try await forEachAhead(ids.sorted().batched(upTo: Self.devicesPerCheck)) { batch in
            guard let response = try await find(.suspended(among: DeviceRanges(batch))) else {
                return try await suspendedByRecords(among: batch)
            }
            return response.devices
        } take: { _, suspended in
            found += suspended
        }
        return found
    }

    /// The slow way, for nodes that lack the route.
    private func suspendedByRecords(among ids: [DeviceID]) async throws -> [DeviceID] {
        let all: [DeviceID: V1.Device] = try await devices(ids)
        let owners: [AccountID: V1.Account] = try await accounts(all.values.map(\.owner))
        return all.filter { $1.suspension != nil || owners[$1.owner]?.status == .suspended }.keys
            .sorted()
    }
}
