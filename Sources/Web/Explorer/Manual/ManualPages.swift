import HTTPTypes
import Hummingbird
import ManualReader
import Markup

/// Serves the manual's contents, pages, pictures and search. None of them needs the ledger.
struct ManualPages: Sendable {
    private static let hitLimit: Int = 12
    private static let fileTypes: [String: String] = [
        ".css": "text/css; charset=utf-8", ".png": "image/png", ".svg": "image/svg+xml",
        ".proto": "text/plain; charset=utf-8",
    ]

    let site: PublicSite
    private var book: ManualBook { .embedded }

    func response(to request: Request, _ asked: PageRequest) -> Response {
        if let type = Self.fileTypes.first(where: { asked.id.hasSuffix($0.key) })?.value,
            let bytes = ManualFiles.bytes(of: asked.id)
        {
            return PageResponse.manual(bytes, type: type, for: request)
        }
        if asked.id.isEmpty { return PageResponse.manual(contents.bytes, for: request) }
        if asked.id == "search" { return search(asked.parameter("q") ?? "", request) }
        guard let topic = book.topic(asked.id) else {
            let page: HTML = results(ManualSearch(asked.id), title: "The manual has no such page")
            return PageResponse.manual(page.bytes, status: .notFound, for: request)
        }
        return PageResponse.manual(page(topic).bytes, for: request)
    }

    private var contents: HTML {
        let sections: [HTML] = book.contents.sections.map(ManualMarkup.section)
        let parts: [HTML] = sections.dropFirst().map { "<div>\($0)</div>" }
        return ManualFrame(site: site).document(
            title: "Contents", "\(sections.first ?? .empty)<div class=\"parts\">\(parts)</div>")
    }

    private func page(_ topic: Topic) -> HTML {
        ManualFrame(site: site, topic: topic).document(
            title: topic.title,
            """
            <small>\(topic.part)</small>
            \(topic.sections.map(ManualMarkup.section))\
            <footer>This manual matches the node’s version. In a terminal: \
            <code>\(TerminalText.command(topic: topic.name, anchor: ""))</code></footer>
            """)
    }

    private func search(_ text: String, _ request: Request) -> Response {
        let search: ManualSearch = ManualSearch(text)
        if search.query.isEmpty { return PageResponse.redirect(to: ManualLink.contents) }
        if let (topic, section) = book.refusal(search.query) {
            return PageResponse.redirect(
                to: ManualMarkup.url(topic: topic.name, anchor: section.anchor))
        }
        return PageResponse.manual(results(search, title: "Search results").bytes, for: request)
    }

    private func results(_ search: ManualSearch, title: String) -> HTML {
        let hits: [HTML] = search.hits(limit: Self.hitLimit).map { hit in
            let words: [HTML] = hit.snippet.map {
                $0.isMatch ? "<mark>\($0.text)</mark>" : HTML($0.text)
            }
            return """
                <li><small>\(hit.topic.part)</small>\
                <h2><a href="\(ManualMarkup.url(topic: hit.topic.name, anchor: hit.anchor))">\
                \(hit.title)</a></h2><p>\(words.joined(by: " "))</p></li>

                """
        }
        let found: HTML = """
            <p>These sections match “\(user: search.query)” best.</p><ol class="hits">\(hits)</ol>
            """
        let nothing: HTML = """
            <p>Nothing matches “\(user: search.query)”. Try other English words, or look through \
            the <a href="\(ManualLink.contents)">contents</a>.</p>
            """
        return ManualFrame(site: site, query: search.query).document(
            title: title, "<h1>\(title)</h1>\n\(hits.isEmpty ? nothing : found)")
    }
}
