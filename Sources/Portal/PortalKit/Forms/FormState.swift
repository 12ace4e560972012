package import FormData
package import LedgerSchema
import Localization
package import Markup
package import Workflows

/// The values of a submitted form, with its problems or its result.
package struct FormState: Sendable {
    package var values: FormValues
    /// By field name.
    package var problems: [String: String]
    /// A message above the page.
    package var notice: HTML
    /// Whether this is the result of a form whose work was neither invalid nor refused.
    package internal(set) var hasSucceeded: Bool = false

    package init(
        values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = HTML.empty
    ) {
        self.values = values
        self.problems = problems
        self.notice = notice
    }

    package var hasProblems: Bool { !problems.isEmpty }

    /// The state for one of a page's forms: blank unless that form was submitted.
    package func only(if wasSubmitted: Bool) -> FormState { wasSubmitted ? self : FormState() }

    package func html(_ fields: [HTML.FormField], of form: String? = nil) -> HTML {
        values.html(fields, problems, of: form)
    }

    /// Optional fields under a line that is open if one of them is in use.
    package func folded(_ summary: HTML, _ fields: [HTML.FormField], of form: String? = nil) -> HTML
    {
        let isOpen = fields.contains { values.filled($0.name) != nil || problems[$0.name] != nil }
        return .folded(summary, isOpen: isOpen, html(fields, of: form))
    }

    /// The problem of a field that the page does not show.
    package func alert(_ name: String) -> HTML {
        problems[name].map { .notice(ManualLink.message($0), .bad) } ?? .empty
    }
}

/// A form's names for the fields of a request.
package struct FieldNames: Sendable {
    let names: [RequestField: String]

    package init(_ names: [RequestField: String]) { self.names = names }

    package var all: [String] { names.values.sorted() }

    package func text(in values: FormValues) -> RequestText { { names[$0].flatMap(values.filled) } }

    package func state(_ values: FormValues, _ invalid: InvalidRequest) -> FormState {
        var state = FormState(values: values)
        for (field, problem) in invalid.problems {
            state.problems[names[field] ?? ""] = problem.localized
        }
        state.notice = state.alert("")
        return state
    }
}
