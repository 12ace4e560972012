import Catalogue
import Foundation
import Ledger
import Primitives
import Wire

/// A meter's time belongs to one device (L32).
extension ClaimGuard {
    func checkStart(_ action: ProtoRegisterDevices) async throws {
        guard action.devices.contains(where: { $0.countsFrom > 0 }), try await hasOldRules() else {
            return
        }
        throw ClientFailure.refused(
            "a device can count from a later time only under rules 7, which this network lacks")
    }

    func checkMeter(_ action: ProtoReplaceMeter) async throws {
        let hash = Array(action.meterHash).hex
        var devices = try await client.allIfSupported("/v1/devices?meterHash=\(hash)")
        if devices == nil {
            devices = try await client.all(ForgottenMeters.closedDevices)
                .filter { $0.text("meterHash") == hash }
        }
        for device in (devices ?? []).map({ $0.text("id") }) {
            let uses = try await client.all("/v1/devices/\(device)/revisions").map {
                MeterUse(
                    effective: $0.time("effective")?.rawValue ?? 0,
                    isInUse: $0.text("status") == "active" && $0.text("meterHash") == hash)
            }
            let release = MeterUse.release(in: uses)
            guard action.at >= release else {
                throw refusal(
                    .claimedElsewhere, "\(device) had the meter until \(Timestamp(release)).")
            }
        }
    }
}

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
