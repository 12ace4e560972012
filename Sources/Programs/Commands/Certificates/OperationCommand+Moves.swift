import Client
import Ledger
import LedgerSchema
import Primitives
import Wire
import Workflows

extension OperationCommand {
    /// Carries out a transfer, redemption or withdrawal, and reports each of its steps.
    ///
    /// - Parameter sentence: describes a step by its kWh.
    func move<Request: MoveRequest>(
        _ request: Request, confirm: (Request.Preview) throws -> Void,
        saying sentence: (UInt64) -> String
    ) async throws {
        let steps: [FinalReceipt] = try await request.run(
            as: operation(.trading), by: signing.signer(), channel: .cli, confirm: confirm
        ).receipts
        for step in steps { signing.report(step, sentence(try [step].movedKilowattHours())) }
        guard steps.count > 1, !signing.json else { return }
        Output.line("\(sentence(try steps.movedKilowattHours())), in \(steps.count) transactions")
    }
}
