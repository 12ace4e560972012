import Client
import LedgerSchema
import Primitives
import Wire
import Workflows

extension SigningOptions {
    /// Submits the transactions of a transfer, redemption or withdrawal, and reports each.
    ///
    /// They travel together in few requests, so an interruption rarely separates them.
    ///
    /// - Parameter sentence: describes a transaction by its kWh.
    func move(
        _ certificates: SelectedCertificates, by actions: [AnyAction],
        saying sentence: (UInt64) -> String
    ) async throws {
        let total: UInt64 = certificates.kilowattHours
        if actions.count == 1 { return try await submit(actions[0], saying: sentence(total)) }
        let items: [(subject: UInt64, submission: Signer.Submission)] = zip(
            certificates.portions, actions
        ).map { ($0.kilowattHours, Signer.Submission(action: $1)) }
        var moved: UInt64 = 0
        var refusal: FailureReason?
        defer {
            if moved < total {
                Output.note("\(moved) of \(total) kWh are confirmed as moved.")
            } else if !json {
                Output.line("\(sentence(total)), in \(actions.count) transactions")
            }
        }
        try await signer().submit(each: items, channel: .cli, isMinimal: false) { count, result in
            switch result {
            case .done(let receipt):
                moved += count
                report(receipt, sentence(count))
            case .refused(let reason): refusal = reason
            }
        }
        if let refusal { throw ClientFailure.refused(refusal) }
    }
}
