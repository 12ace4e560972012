import Catalogue
import Client
import Markup
import Primitives
import SwiftProtobuf

/// The form of an action: a field for each that people must fill in.
extension Action {
    var formFields: [HTML.FormField] {
        fields.inputs.filter(\.isRequired).map { input in
            var field = HTML.FormField(
                input.field.name, HTML(input.field.label), hint: HTML(input.help))
            if case .time = input.field.type { field.control = .input("date") }
            if case .account = input.field.type {
                field.hint += " A name, or a number such as A17."
            }
            return field
        }
    }

    /// What was filled in, and by the fields' names all that is wrong with it.
    func read(
        _ values: FormValues, _ client: NodeClient
    ) async throws -> (value: Value, problems: [String: String]) {
        var (value, problems) = (Value(), [String: String]())
        for input in fields.inputs {
            do {
                let text = input.isRequired ? try await values.plain(input.field, client) : nil
                if input.fill(&value, text) { continue }
                problems[input.field.name] = "\(input.wanted.beginningSentence), please."
                if case .units = input.field.type, values.filled(input.field.name) != nil {
                    _ = values.number(input.field.name, places: 6, &problems)
                }
            } catch let unclear as UnclearName {
                problems[input.field.name] = unclear.description
            }
        }
        return (value, problems)
    }
}

extension FormValues {
    /// What people typed, as a command line would have it.
    fileprivate func plain(_ field: FieldDescription, _ client: NodeClient) async throws -> String?
    {
        switch field.type {
        case .account: "\(try await client.account(called: self[field.name]))"
        case .units: number(field.name, places: 6).flatMap { $0 > 0 ? $0.millionth : nil }
        case .text: filled(field.name)
        default: self[field.name].filter { !$0.isWhitespace }
        }
    }
}
