import Ledger
import Primitives
import Wire

extension NodeClient {
    package var survey: any DeviceSurvey { localSurvey ?? ListSurvey(client: self) }
}

/// Surveys devices by the lists of any node, in one request per 200.
private struct ListSurvey: DeviceSurvey {
    let client: NodeClient

    func byOwner(_ devices: DeviceRanges) async throws -> [AccountID: DeviceRanges] {
        let found: [DeviceID: V1.Device] = try await client.devices(devices.devices)
        return Dictionary(grouping: found.values, by: \.owner)
            .mapValues { DeviceRanges($0.map(\.id)) }
    }

    func sums(of devices: DeviceRanges) async throws -> DeviceSums {
        let found: [DeviceID: V1.Device] = try await client.devices(devices.devices)
        return DeviceSums(
            devices: DeviceRanges(found.keys),
            watts: found.values.map(\.capacityWatts).reduce(0, +),
            waitingWattHours: found.values.compactMap(\.waitingWattHours).reduce(0, +))
    }

    func approved(of owner: AccountID, on document: LogIndex) async throws -> DeviceRanges {
        try await devices(of: owner) { $0.isCovered(by: document) }
    }

    func unapproved(of owner: AccountID) async throws -> DeviceRanges {
        try await devices(of: owner) { $0.review == nil }
    }

    private func devices(of owner: AccountID, where test: (V1.Device) -> Bool) async throws
        -> DeviceRanges
    {
        var found: [DeviceID] = []
        try await client.forEach(.devices(owner: owner)) { device in
            if test(device) { found.append(device.id) }
            return true
        }
        return DeviceRanges(found)
    }

    func requested(of owner: AccountID, by reservation: LogIndex) async throws -> RequestedDevices {
        let all: [V1.ReservedDevice] = try await client.all(
            .reservedDevices(of: reservation, owner: owner))
        func devices(where test: (V1.ReservedDevice) -> Bool) -> DeviceRanges {
            DeviceRanges(all.filter(test).map(\.device))
        }
        return RequestedDevices(
            all: DeviceRanges(all.map(\.device)), given: devices(where: \.given),
            promised: devices(where: \.promised), suspended: devices { $0.suspended == true },
            closed: devices { $0.closed == true })
    }

    func wattHours(
        issuedBy approvals: [ProtoReviewDocument], of owner: AccountID, reviewer: AccountID
    ) -> UInt64? { nil }
}
