package import Client
package import FormData
package import LedgerSchema
import Localization
package import Markup
import Primitives
import SwiftProtobuf

/// The form of an action, with a field for each required input.
extension Action {
    package var formFields: [HTML.FormField] {
        fields.inputs.filter(\.isRequired).map { input in
            var field = HTML.FormField(
                input.field.name, HTML(input.field.phrase), hint: HTML(input.hint))
            if case .time = input.field.type { field.control = .input("date") }
            if case .account = input.field.type {
                field.hint += " " + tr("A name, or a number such as A17.")
            }
            return field
        }
    }

    /// The submitted action, and its problems by field name.
    package func read(
        _ values: FormValues, _ client: NodeClient
    ) async throws -> (value: Value, problems: [String: String]) {
        var value = Value()
        var problems = [String: String]()
        for input in fields.inputs {
            do {
                let text = input.isRequired ? try await values.plain(input.field, client) : nil
                if !input.fill(&value, text) {
                    problems[input.field.name] = input.problem.localized
                }
            } catch let unclear as UnclearName {
                problems[input.field.name] = unclear.phrase.localized
            } catch let problem as LocalNumber.Problem {
                problems[input.field.name] = problem.phrase.localized
            }
        }
        return (value, problems)
    }
}

extension FormValues {
    /// A field's text as a command line would have it.
    fileprivate func plain(_ field: FieldDescription, _ client: NodeClient) async throws -> String?
    {
        switch field.type {
        case .account: "\(try await client.account(called: self[field.name]))"
        case .units: try LocalNumber.parse(self[field.name], places: 6).millionth
        case .number: String(try LocalNumber.parse(self[field.name]))
        case .text: filled(field.name)
        default: self[field.name].filter { !$0.isWhitespace }
        }
    }
}
