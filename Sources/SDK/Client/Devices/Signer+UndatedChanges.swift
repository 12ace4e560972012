import Ledger
import Primitives
import Wire

/// A device takes one change in a second. A script that sends two without a date is not to blame
/// for being quick, so the second one is sent again a moment later.
extension Signer {
    /// How far the clocks of a client and a node may differ here, in seconds.
    private static let clockTolerance: UInt64 = 30

    /// Whether an action without a date was refused because its device has only just changed.
    ///
    /// - Throws: if the node cannot be asked, since the refusal may not be the last word.
    func cameTooSoon(_ action: ProtoTransactionBody.OneOf_Action, _ error: any Error) async throws
        -> Bool
    {
        guard case ClientFailure.refused(let reason) = error, reason.code == .effectiveDateInvalid,
            let device = action.deviceChangedNow,
            let latest = try await client.first(.revisions(of: device))
        else { return false }
        let changed: UInt64 = latest.effective.rawValue
        let now: UInt64 = client.clock.seconds
        return max(changed, now) - min(changed, now) <= Signer.clockTolerance
    }
}

extension ProtoTransactionBody.OneOf_Action {
    /// The device that this action changes at the time of its block.
    fileprivate var deviceChangedNow: DeviceID? {
        switch self {
        case .updateDevice(let action) where action.effective == 0: DeviceID(action.device)
        case .closeDevice(let action) where action.effective == 0: DeviceID(action.device)
        case .handOverMeter(let action): DeviceID(action.device)
        default: nil
        }
    }
}
