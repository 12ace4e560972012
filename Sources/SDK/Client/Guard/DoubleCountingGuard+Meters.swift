import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// A meter's time belongs to one device (L32).
extension DoubleCountingGuard {
    func checkStart(_ action: ProtoRegisterDevices) async throws {
        guard action.devices.contains(where: { $0.countsFrom > 0 }), try await hasOldRules() else {
            return
        }
        throw ClientFailure.refused(
            Phrase(
                """
                A device can count from a later time only under rules 7, which this \
                network lacks.
                """))
    }

    func checkMeter(_ action: ProtoReplaceMeter) async throws {
        // The ledger refuses a hash of another length.
        guard let hash = Digest(bytes: action.meterHash) else { return }
        var devices = try await client.allIfSupported(.devices(meterHash: hash))
        if devices == nil {
            devices = try await client.all(.devices(status: .closed)).filter {
                $0.meterHash == hash
            }
        }
        for device in (devices ?? []).map(\.id) {
            let uses = try await client.all(.revisions(of: device)).map {
                MeterUse(
                    effective: $0.effective.rawValue,
                    isInUse: $0.status == .active && $0.meterHash == hash)
            }
            let release = MeterUse.release(in: uses)
            guard action.at >= release else {
                throw refusal(
                    .claimedElsewhere,
                    Phrase(
                        "{device} had the meter until {time} (UTC).",
                        ["device": "\(device)", "time": Timestamp(release)]))
            }
        }
    }
}
