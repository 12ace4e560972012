import Client
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Commands that work on many independent items, of which a refused one does not stop the others.
extension OperationCommand {
    typealias SetResults = (receipts: [FinalReceipt], refusals: [(index: Int, FailureReason)])

    /// Prints a result for each item, and a summary.
    ///
    /// - Parameter work: reads which items are open, and submits them. A repetition skips it.
    func carryOut(
        set roles: KeyRoles, files: [Digest] = [], by signer: Signer? = nil,
        printing blank: BulkPrinter, _ work: (SetOperation, inout BulkPrinter) async throws -> Void
    ) async throws {
        let signer: Signer = try signer ?? signing.signer()
        var printer: BulkPrinter = blank
        let earlier: [FinalReceipt]? = try await signer.run(set: operation(roles, files: files)) {
            printer.operation = $0
            try await work($0, &printer)
        }
        if let earlier {
            printer = blank
            for receipt in earlier { printer.show(recorded: receipt) }
        }
        try printer.finish()
    }

    /// Submits actions, and leaves the printing to the caller. An action that repeats an open
    /// proposal has the receipt of that one.
    ///
    /// - Parameter actions: a repetition skips it.
    func carryOut(
        each roles: KeyRoles, files: [Digest] = [], part: Int = 0,
        _ actions: () async throws -> [AnyAction]
    ) async throws -> SetResults {
        let signer: Signer = try signing.signer()
        let request: OperationRequest = try await operation(roles, files: files, part: part)
        var results: SetResults = ([], [])
        var repeated: [LogIndex] = []
        let earlier: [FinalReceipt]? = try await signer.run(set: request) { set in
            try await set.submit(
                each: actions().enumerated().map { ($0, Signer.Submission(action: $1)) },
                channel: .cli, isMinimal: false
            ) { index, result in
                switch result {
                case .done(let receipt): results.receipts.append(receipt)
                case .refused(let reason):
                    if let number = reason.repeatedProposal { return repeated.append(number) }
                    results.refusals.append((index, reason))
                }
            }
        }
        if let earlier { return (earlier, []) }
        for number in repeated {
            results.receipts.append(try await signer.client.receipt(ofRepeated: number))
        }
        return results
    }

    /// Prints all refusals but the last, and throws that one.
    func requireNone(_ refusals: [FailureReason]) throws {
        for reason in refusals.dropLast() { Output.note("drec: \(reason)") }
        if let last = refusals.last { throw ClientFailure.refused(last) }
    }
}
