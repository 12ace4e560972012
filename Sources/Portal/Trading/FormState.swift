import Catalogue
import Localization
import Markup
import Workflows

/// The values of a submitted form, with its problems or its result.
struct FormState: Sendable {
    var values = FormValues()
    /// By field name.
    var problems: [String: String] = [:]
    /// A message above the page.
    var notice = HTML.empty

    var hasProblems: Bool { !problems.isEmpty }

    /// The state for one of a page's forms: blank unless that form was submitted.
    func only(if wasSubmitted: Bool) -> FormState { wasSubmitted ? self : FormState() }

    func html(_ fields: [HTML.FormField], of form: String? = nil) -> HTML {
        values.html(fields, problems, of: form)
    }

    /// Optional fields under a line that is open if one of them is in use.
    func folded(_ summary: HTML, _ fields: [HTML.FormField], of form: String? = nil) -> HTML {
        let isOpen = fields.contains { values.filled($0.name) != nil || problems[$0.name] != nil }
        return .folded(summary, isOpen: isOpen, html(fields, of: form))
    }

    /// The problem of a field that the page does not show.
    func alert(_ name: String) -> HTML { problems[name].map { .notice(HTML($0), .bad) } ?? .empty }
}

/// A form's names for the fields of a request.
struct FieldNames: Sendable {
    let names: [RequestField: String]

    init(_ names: [RequestField: String]) { self.names = names }

    var all: [String] { names.values.sorted() }

    func text(in values: FormValues) -> RequestText { { names[$0].flatMap(values.filled) } }

    func state(_ values: FormValues, _ invalid: InvalidRequest) -> FormState {
        var state = FormState(values: values)
        for (field, problem) in invalid.problems {
            state.problems[names[field] ?? ""] = problem.localized
        }
        state.notice = state.alert("")
        return state
    }
}
