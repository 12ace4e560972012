import ManualReader
import Markup

/// The search bar, contents and outline around a page of the manual. They are in English, like it.
struct ManualFrame {
    let site: PublicSite
    var topic: Topic?
    var query: String = ""

    func document(title: String, _ body: HTML) -> HTML {
        """
        <!DOCTYPE html>
        <html lang="en" dir="ltr">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>\(title) – D-REC manual</title>
        <link rel="stylesheet" href="\(Stylesheet.path)">
        <link rel="stylesheet" href="\(ManualLink.contents)/manual.css">
        <link rel="icon" href="data:,">
        </head>
        <body>
        <a class="skip" href="#main">Skip to the content</a>
        \(HTML.trialBanner)\(masthead)<div class="manual">
        \(contents)<main id="main" tabindex="-1"><article>
        \(body)</article></main>
        \(outline)</div>
        </body>
        </html>

        """
    }

    private var masthead: HTML {
        let portal: HTML? = site.portalPrefix.map {
            "<a class=\"button\" href=\"\($0)/my\">Open the portal</a>"
        }
        return """
            <header class="masthead">
            <a class="logo" href="\(ManualLink.contents)">\(Icon.logo)D-REC <span>Manual</span></a>
            <form role="search" action="\(ManualLink.contents)/search" method="get">\
            <input type="search" name="q" value="\(query)" maxlength="\(ManualSearch.queryLimit)" \
            aria-label="Search the manual" placeholder="Search a task, command or refusal number">\
            <button class="button">Search</button></form>
            <a href="/">Ledger</a>\(portal ?? .empty)</header>

            """
    }

    /// The first part and the page's own are open.
    private var contents: HTML {
        let parts: [HTML] = ManualBook.embedded.parts.enumerated().map { index, part in
            let links: [HTML] = part.topics.map { listed in
                let mark: HTML = listed.name == topic?.name ? " aria-current=\"page\"" : .empty
                let url: String = ManualMarkup.url(topic: listed.name)
                return "<li><a href=\"\(url)\"\(mark)>\(listed.title)</a></li>"
            }
            let state: HTML = index == 0 || part.title == topic?.part ? " open" : .empty
            return """
                <details\(state)><summary>\(part.title)\(Icon.down.html)</summary>\
                <ul>\(links)</ul></details>

                """
        }
        return """
            <nav class="contents" aria-label="Contents"><details class="fold">\
            <summary class="button">\(Icon.menu.html)Contents</summary></details>\
            <div>\(parts)</div></nav>

            """
    }

    private var outline: HTML {
        let links: [HTML] = (topic?.sections ?? []).filter { $0.level == 2 }.map {
            "<a href=\"#\($0.anchor)\">\($0.heading.plainText)</a>"
        }
        guard !links.isEmpty else { return .empty }
        return """
            <nav class="outline" aria-label="On this page"><p>On this page</p>\(links)</nav>

            """
    }
}
