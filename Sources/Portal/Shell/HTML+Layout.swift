import Client
import Markup
import Primitives

extension HTML {
    /// The only card of a page with one question or form.
    static func narrow(_ parts: HTML...) -> HTML {
        "<section class=\"narrow\">\(parts)</section>\n"
    }

    /// Cards of equal width, stacked on phones.
    static func columns(_ cards: HTML...) -> HTML { "<div class=\"cols\">\n\(cards)</div>\n" }

    /// A table cell with a second, smaller line.
    static func cell(_ text: HTML, detail: HTML) -> HTML {
        detail.isEmpty ? text : "\(text) <span class=\"sub\">\(detail)</span>"
    }

    /// An account's name, linked to its public page.
    static func account(_ id: AccountID, _ names: AccountNames) -> HTML {
        .link("/accounts/\(id)", HTML(user: names[id]))
    }
}
