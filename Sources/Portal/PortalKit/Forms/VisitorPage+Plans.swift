package import Client
package import FormData
package import Ledger
package import Markup
import PortalCore
package import Wire
package import Workflows

extension VisitorPage {
    /// Runs a form's plan as one operation, whose key is the form's number.
    @discardableResult
    package func carryOut<Value>(
        _ name: String, _ roles: KeyRoles, _ values: FormValues, by other: Signer? = nil,
        _ procedure: (Plan) async throws -> Value
    ) async throws -> FinishedOperation<Value> {
        try await (other ?? signer).run(
            operation(name, values, roles: roles), channel: .web, procedure)
    }

    /// The same for one action. A repetition gets the same receipt.
    ///
    /// - Parameter action: reads and checks. It runs again after a lost race.
    @discardableResult
    package func record(
        _ values: FormValues, _ roles: KeyRoles, by other: Signer? = nil,
        _ action: () async throws -> ProtoTransactionBody.OneOf_Action
    ) async throws -> FinalReceipt {
        try await carryOut("action", roles, values, by: other) { $0.add(try await action()) }
            .firstReceipt()
    }

    /// The same for a plan that words its own result.
    package func result(
        of name: String, _ roles: KeyRoles, _ values: FormValues,
        _ procedure: (Plan) async throws -> Summary
    ) async throws -> HTML {
        HTML(try await business.outcome(of: carryOut(name, roles, values, procedure)).message)
    }
}
