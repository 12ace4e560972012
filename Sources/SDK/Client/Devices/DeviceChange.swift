import Intake
import Ledger
import Primitives
import Wire

/// A change that a row of a file makes to a registered device.
struct DeviceChange {
    let row: DeviceRow
    let comparison: DeviceComparison
    /// The size of the log before the device was read; nil under rules without conditions.
    let readBefore: UInt64?

    /// It repeats the details that the row leaves alone, so it must not follow a change that it
    /// has not seen.
    var submission: Signer.Submission {
        var submission: Signer.Submission = .init(action: comparison.action)
        if let readBefore {
            let device: Plan.Subject = .device(comparison.device.id)
            submission.conditions = [device.condition(readBefore: readBefore)]
        }
        return submission
    }
}

extension Signer {
    /// The size of the log, for conditions on what is read next; nil under rules without them.
    func entriesForConditions() async throws -> UInt64? {
        guard let key = keys.first else { return nil }
        let unused: [UInt8] = .init(repeating: 0, count: LedgerLimits.operationIDBytes)
        let state: V1.OperationState = try await client.state(
            ofOperation: unused, key: key.publicKey)
        return state.hasOperations ? state.entries : nil
    }
}
