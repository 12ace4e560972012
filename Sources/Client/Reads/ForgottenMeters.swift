import Primitives

/// The guard's part for readings. An import knows its devices already, so it needs no request.
struct ForgottenMeters {
    static let closedDevices = "/v1/devices?status=closed"

    /// For a node of 0.6.0, which has no index of meters: closed devices by their meter.
    private var closed: [String: [CanonicalJSON]]?

    /// The time until which the device's meter belonged to another device, if the ledger forgot it.
    mutating func claimedUntil(_ device: OwnedDevice, _ client: NodeClient) async throws
        -> Timestamp?
    {
        if let known = device.json["meterClaimedUntil"] {
            return known == .null ? nil : device.json.time("meterClaimedUntil")
        }
        let meter = device.json.text("meterHash")
        guard !meter.isEmpty else { return nil }
        if closed == nil {
            closed = Dictionary(grouping: try await client.all(ForgottenMeters.closedDevices)) {
                $0.text("meterHash")
            }
        }
        // A device that was revised may have got the meter later, by a hand-over.
        let isFirstMeter = device.json.time("effective") == device.commissioned
        return closed?[meter]?.filter { other in
            other.text("id") != "\(device.id)"
                && (isFirstMeter || other.time("effective") ?? .maximum <= device.registered)
        }.compactMap { $0.time("effective") }.max()
    }
}
