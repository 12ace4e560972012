package import Localization
package import Primitives
package import Wire

/// Remembers requests beside the ledger, as a portal does, and hands each to the runner.
package protocol OperationStore: Sendable {
    /// - Parameter request: has no store any more.
    func run<Value>(
        _ request: OperationRequest, by signer: Signer, channel: ProtoChannel,
        confirm: (Phrase) async throws -> Void, _ procedure: (Plan) async throws -> Value
    ) async throws -> FinishedOperation<Value>
}

extension FinishedOperation {
    /// - Throws: a refusal for a form of an older version, which stored only that it was done.
    package func firstReceipt() throws -> FinalReceipt {
        guard let receipt = receipts.first else {
            throw ClientFailure.refused(Phrase("That was already done and was not repeated."))
        }
        return receipt
    }
}

extension NodeClient {
    /// An operation that a store knows to be finished.
    package func finishedOperation<Value>(entries: [LogIndex], number: LogIndex?) async throws
        -> FinishedOperation<Value>
    {
        FinishedOperation(
            nil, result: number.map { .entry($0) }, earlier: try await receipts(of: entries),
            last: [])
    }
}
