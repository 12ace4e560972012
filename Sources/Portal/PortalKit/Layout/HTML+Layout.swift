package import Client
package import Markup
package import Primitives

extension HTML {
    /// The only card of a page with one question or form.
    package static func narrow(_ parts: HTML...) -> HTML {
        "<section class=\"narrow\">\(parts)</section>\n"
    }

    /// Cards of equal width, stacked on phones.
    package static func columns(_ cards: HTML...) -> HTML {
        "<div class=\"cols\">\n\(cards)</div>\n"
    }

    /// A table cell with a second, smaller line.
    package static func cell(_ text: HTML, detail: HTML) -> HTML {
        detail.isEmpty ? text : "\(text) <span class=\"sub\">\(detail)</span>"
    }

    /// An account's name, linked to its public page.
    package static func account(_ id: AccountID, _ names: AccountNames) -> HTML {
        .link("/accounts/\(id)", HTML(user: names[id]))
    }
}
