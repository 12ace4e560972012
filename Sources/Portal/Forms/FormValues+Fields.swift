import Catalogue
import Client
import Markup
import Primitives

extension FormValues {
    /// Millionths of an amount of EDM, with a point or a comma before its fraction.
    func millionths(_ name: String) -> UInt64? {
        UInt64(millionth: self[name].filter { !$0.isWhitespace }.replacing(",", with: "."))
    }

    /// Fields with what was typed into them before, and what is wrong with it.
    func filling(_ fields: [HTML.FormField], _ problems: [String: String]) -> [HTML.FormField] {
        fields.map { field in
            var field = field
            if let value = filled(field.name) { field.value = value }
            field.problem = problems[field.name]
            return field
        }
    }

    /// Where a form is that has these values already.
    func address(_ path: String, _ names: [String]) -> String {
        NodeClient.address(path, names.map { ($0, filled($0)) })
    }
}

extension HTML.FormField.Control {
    /// One of an enumeration's cases, or none of them in particular.
    static func choice<Value: Labelled>(of type: Value.Type, or all: String) -> Self {
        .choice(Value.options(or: all))
    }
}
