import Intake
import Ledger
import Localization
import Primitives
import Wire

/// A change or a take-over raises the same doubts as a registration, which ``DeviceImport`` checks
/// row by row.
extension DoubleCountingGuard {
    func checkRevision(_ action: ProtoUpdateDevice) async throws {
        // The ledger refuses an unknown device, or another owner's, with a better reason.
        guard !signer.isConfirmed,
            let device = try await client.find(.device(DeviceID(action.device))),
            device.owner == signer.account, let old = device.details
        else { return }
        var twins: DeviceTwins = .init(client, owner: signer.account)
        let doubts: [Phrase] = try await twins.doubts(aboutChanging: old, to: action.details)
        if !doubts.isEmpty { try doubt(Phrase(sentences: doubts)) }
    }

    func checkSuccessions(_ action: ProtoRegisterDevices) async throws {
        for registration in action.devices where registration.succeeds > 0 && !signer.isConfirmed {
            guard let sold = try await client.find(.device(DeviceID(registration.succeeds)))
            else { continue }
            let twins: DeviceTwins = .init(client, owner: signer.account)
            if let twin = try await twins.twin(of: registration.details, soldBy: sold.owner) {
                try doubt(twin.doubt)
            }
        }
    }
}
