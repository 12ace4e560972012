package import FormData
package import LedgerSchema
import Localization
package import Markup
package import PortalCore

extension FormValues {
    /// Fields with what was typed into them before, and what is wrong with it.
    package func filling(_ fields: [HTML.FormField], _ problems: [String: String]) -> [HTML
        .FormField]
    {
        fields.map { field in
            var field = field
            if let value = filled(field.name) { field.value = value }
            if case .paragraphs = field.control, let text = all(field.name).first {
                field.value = text
            }
            field.problem = problems[field.name]
            return field
        }
    }

    /// The same, written out.
    ///
    /// - Parameter form: its name, where a page has several.
    package func html(
        _ fields: [HTML.FormField], _ problems: [String: String], of form: String? = nil
    ) -> HTML {
        HTML.fields(filling(fields, problems), of: form)
    }

    /// Where a form is that has these values already.
    package func address(_ path: PortalURL, _ names: [String]) -> PortalURL {
        path.with(names.map { ($0, filled($0)) })
    }
}

extension HTML.FormField.Control {
    /// One of an enumeration's cases, or none of them in particular.
    package static func choice<Value: Labelled>(of type: Value.Type, or all: String) -> Self {
        .choice(Value.options(or: all))
    }
}
