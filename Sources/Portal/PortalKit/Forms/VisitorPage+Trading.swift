import Client
package import FormData
import Localization
package import Markup
import PortalCore
package import Workflows

extension VisitorPage {
    package var trading: Trading { Trading(visitor.account, client) }

    /// Does a form's work, which is an operation.
    ///
    /// Checks belong inside its plan: after a success they might fail, and hide that it is done.
    ///
    /// - Parameters:
    ///   - field: the field beside which a refusal appears; nil for the top of the page.
    ///   - work: returns the message of success.
    /// - Returns: a blank form with that message, or the submitted form with its problems.
    package func submit(
        _ values: FormValues, _ names: FieldNames = FieldNames([:]), refusalAt field: String? = nil,
        _ work: () async throws -> HTML
    ) async throws -> FormState {
        try await check(values, names, refusalAt: field) {
            let (message, isRepeated) = try await RepetitionLog.observe(work)
            return .done(message) + (isRepeated ? .doneBefore : .empty)
        }
    }

    /// The same for work that returns its whole notice.
    func check(
        _ values: FormValues, _ names: FieldNames, refusalAt field: String? = nil,
        _ work: () async throws -> HTML
    ) async throws -> FormState {
        do {
            var state: FormState = .init(notice: try await work())
            state.hasSucceeded = true
            return state
        } catch let invalid as InvalidRequest {
            return names.state(values, invalid)
        } catch is KeyOfOtherRequest {
            return FormState(values: values, notice: .notice(HTML(Phrase.formUsed), .bad))
        } catch ClientFailure.refused(let reason) {
            if let field { return FormState(values: values, problems: [field: reason.localized]) }
            return FormState(values: values, notice: .notice(HTML(reason.phrase), .bad))
        }
    }
}
