package import Client
package import FormData
package import Ledger
package import Markup
import PortalCore
import Wire
package import Workflows

extension VisitorPage {
    /// Runs a form's plan as one operation, whose key is the form's number.
    @discardableResult
    package func carryOut<Value>(
        _ name: String, _ roles: KeyRoles, _ values: FormValues, by other: Signer? = nil,
        _ procedure: (Plan) async throws -> Value
    ) async throws -> FinishedOperation<Value> {
        let request: OperationRequest = .init(name, key: values.filled("number"), roles: roles)
        return try await (other ?? signer).run(request, channel: .web, procedure)
    }

    /// The same for a plan that words its own result.
    package func result(
        of name: String, _ roles: KeyRoles, _ values: FormValues,
        _ procedure: (Plan) async throws -> Summary
    ) async throws -> HTML {
        HTML(try await business.outcome(of: carryOut(name, roles, values, procedure)).message)
    }
}
