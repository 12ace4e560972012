import Primitives
import Wire

/// Finds the time in which a device's meter was on another device, which older rules forget.
struct ForgottenMeters {
    /// Closed devices by their meter. Only filled for a node of 0.6.0, which has no such index.
    private var closed: [Digest?: [V1.Device]]?

    mutating func claimedUntil(_ device: V1.Device, _ client: NodeClient) async throws -> Timestamp?
    {
        if let reported = device.meterClaimedUntil { return reported.value }
        guard let meter = device.meterHash else { return nil }
        if closed == nil {
            let devices = try await client.all(.devices(status: .closed))
            closed = Dictionary(grouping: devices, by: \.meterHash)
        }
        // A device that was revised may have got the meter later, by a hand-over.
        let isFirstMeter = device.effective == device.commissioned
        return closed?[meter]?.filter {
            $0.id != device.id && (isFirstMeter || $0.effective <= device.registered)
        }.map(\.effective).max()
    }
}
