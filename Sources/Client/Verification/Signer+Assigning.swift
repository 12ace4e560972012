import Ledger
package import Primitives
package import Wire

extension ProtoAssignDevices {
    /// - Parameters:
    ///   - devices: ascending.
    ///   - project: nil for devices that leave their project.
    package init(_ devices: [DeviceID], to project: ProjectID?, from: Timestamp) {
        self.init()
        self.project = project?.rawValue ?? 0
        self.from = from.rawValue
        self.devices = devices.map(\.rawValue)
    }
}

extension Signer {
    /// Assigns any number of devices. One that is refused does not stop the others.
    package func assign(
        _ devices: [DeviceID], to project: ProjectID?, from: Timestamp,
        report: (DeviceID, BulkResult) -> Void
    ) async throws {
        try await forManyTransactions().submit(
            lists: devices.sorted().batched(upTo: LedgerLimits.devicesPerTransaction),
            in: "devices", channel: .cli
        ) { devices in
            .assignDevices(ProtoAssignDevices(devices, to: project, from: from))
        } report: { results in
            for (devices, result) in results {
                for device in devices { report(device, result) }
            }
        }
    }
}
