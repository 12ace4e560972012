package import Foundation
package import Ledger
package import LedgerSchema
import Merkle
package import Primitives
import Wire

/// Queries for clients that plan and sign rounds.
extension ChainAccess {
    package func operationState(_ id: Data, of key: PublicKey, at time: Timestamp) throws
        -> OperationState
    {
        var state: OperationState = try OperationState(
            entries: frontier().size, rules: parameters(at: time)?.rules ?? 0)
        guard let value = try message(ProtoKeyValue.self, for: .key(key)) else { return state }
        state.highestNonce = value.highestNonce
        guard value.removedAt == 0 else { return state }
        let account: AccountID = AccountID(value.account)
        state.account = account
        state.roles = KeyRoles(rawValue: value.roles)
        state.operations = try state.roles.each.compactMap { role in
            try operation(id: id, of: account, role: role, at: time).map {
                OperationState.Operation(role: role, value: $0, rounds: try rounds(of: $0))
            }
        }
        return state
    }

    /// Nil if a round is older than the snapshot, or there are too many.
    private func rounds(of operation: ProtoOperationValue) throws -> [OperationState.Round]? {
        guard operation.nextRound <= OperationState.roundLimit else { return nil }
        var rounds: [OperationState.Round] = []
        var end: UInt64 = operation.lastEntry + 1
        while end > 0 {
            guard let entry = try transaction(at: LogIndex(end - 1)) else { return nil }
            if !entry.body.endsRound {
                rounds.append(.init(entry: entry.index, steps: entry.groupEntries.count))
            }
            guard entry.receipt.previousRound < end else {
                throw StoreError.damaged("entry \(entry.index)")
            }
            end = entry.receipt.previousRound
        }
        return rounds.reversed()
    }

    /// The receipts that steps would get as the next entries of the log.
    ///
    /// - Throws: the ``Ledger/Refusal`` that a submission would get.
    package func dryRun(steps: [UnsignedStep], network: Digest, at time: Timestamp) throws
        -> [AppliedTransaction]
    {
        let head: ProtoHeader = try lastBlock()?.header ?? ProtoHeader()
        let next: Timestamp = max(time, Timestamp(head.timeMilliseconds / 1_000))
        let context: BlockContext = try BlockContext(
            network: network, height: Height(head.height + 1), time: next,
            parameters: parameters(at: next) ?? ProtoParameters(), logSize: frontier().size)
        var trial: BlockExecution = BlockExecution(context: context, over: self)
        return try trial.dryRun(steps: steps)
    }
}
