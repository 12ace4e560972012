/// Paragraphs of whole sentences. Empty sentences are left out.
extension HTML {
    package static func sentences(_ items: [HTML]) -> HTML {
        items.filter { !$0.isEmpty }.joined(by: " ")
    }

    package static func paragraph(_ items: HTML...) -> HTML { "<p>\(sentences(items))</p>\n" }

    package static func lead(_ items: HTML...) -> HTML {
        "<p class=\"lead\">\(sentences(items))</p>\n"
    }

    package static func note(_ items: HTML...) -> HTML {
        "<p class=\"note\">\(sentences(items))</p>\n"
    }

    /// A technical message of the node. It stays English, as in the log and the API.
    package static func diagnostic(_ text: HTML) -> HTML {
        text.isEmpty ? .empty : "<span lang=\"en\">\(text)</span>"
    }
}
