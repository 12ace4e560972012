import Localization

/// The frame around every page.
extension HTML {
    /// A document with the public pages' bar at its top.
    ///
    /// - Parameters:
    ///   - home: the target of the logo.
    ///   - menu: list items.
    ///   - tools: the elements beside the menu.
    ///   - heading: nil if the body has its own, over the whole width.
    package static func document(
        title: String, head: HTML, home: String, menu: [HTML], tools: HTML, heading: HTML?,
        body: HTML, footer: HTML
    ) -> HTML {
        let main: HTML =
            heading.map { " class=\"wrap\" tabindex=\"-1\">\n<h1>\($0)</h1>" }
            ?? " tabindex=\"-1\">"
        return document(
            title: title, head: head,
            """
            <header><div class="wrap">
            <a class="logo" href="\(home)">\(Icon.logo)D-REC</a>
            <nav aria-label="\(tr("Main", context: "navigation"))"><ul>\(menu)</ul></nav>
            \(tools)\(languageMenu)</div></header>
            <main id="main"\(main)
            \(body)</main>
            <footer><div class="wrap">
            \(footer)</div></footer>

            """)
    }

    /// A document in the current language.
    ///
    /// - Parameters:
    ///   - head: further elements of the head, a line each.
    ///   - content: must have an element with the id `main`.
    package static func document(
        title: String, head: HTML, hasSidebar: Bool = false, _ content: HTML
    ) -> HTML {
        let style: HTML = hasSidebar ? " class=\"app\"" : .empty
        return """
            <!DOCTYPE html>
            <html lang="\(Language.current.code)" dir="ltr">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>\(title) – D-REC</title>
            <link rel="stylesheet" href="\(Stylesheet.path)">
            <link rel="icon" href="data:,">
            \(head)</head>
            <body\(style) data-copy="\(tr("Copy"))" data-copied="\(tr("Copied"))">
            <a class="skip" href="#main">\(tr("Skip to the content"))</a>
            \(trialBanner)\(content)\(PageScript.element)</body>
            </html>

            """
    }

    /// Links to the current page in each language.
    package static var languageMenu: HTML {
        let links = Language.all.map { language -> HTML in
            let mark: HTML = language == .current ? " aria-current=\"true\"" : .empty
            return """
                <li><a href="\(LanguageChoice.current.url(for: language))" \
                lang="\(language.code)" hreflang="\(language.code)"\(mark)>\(language.name)</a></li>

                """
        }
        return """
            <details class="menu"><summary class="button">\
            \(Icon.globe.html)\(Language.current.name)\(Icon.down.html)</summary>
            <ul class="card">\(links)</ul></details>

            """
    }

    /// A number that a page begins with, and what it counts.
    package static func number(_ value: HTML, _ label: HTML) -> HTML {
        """
        <div class="card w4"><div class="number">\(value)</div><div class="sub">\(label)</div></div>

        """
    }

    /// What a list has of one thing: what it is, with a link to it, more about it, and how much or
    /// how far beside it. Parts that are empty are left out.
    package static func item(
        _ icon: Icon, tone: HTML = .empty, _ title: HTML, _ more: [HTML], _ beside: HTML = .empty
    ) -> HTML {
        let side: HTML = beside.isEmpty ? .empty : " <div class=\"beside\">\(beside)</div>"
        return """
            <li>\(icon.badge(tone))<span><strong>\(title)</strong> \
            <span class="sub">\(more.filter { !$0.isEmpty }.joined(by: " · "))</span></span>\
            \(side)</li>

            """
    }

    package static func feed(_ items: [HTML]) -> HTML { "<ul class=\"feed\">\n\(items)</ul>\n" }

    /// An item of a list of what happened: its sign, what it was, and the day or how long ago.
    package static func event(
        _ icon: Icon, _ tone: HTML, _ sentence: HTML, _ more: HTML, _ time: HTML
    ) -> HTML {
        """
        <li>\(icon.badge(tone))<span>\(sentence) <span class="sub">\(more)</span></span> \
        <span class="when">\(time)</span></li>

        """
    }
}
