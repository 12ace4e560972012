import Localization
package import Primitives

extension HTML {
    /// `<time>` with the moment in RFC 3339 for machines and in the reader's language.
    package static func time(_ time: Timestamp) -> HTML {
        let text = time.description
        let shown: String = Language.current.exactTime(time)
        return "<time datetime=\"\(text)\">\(shown)</time>"
    }

    /// A day as people write it, with the exact time behind it: `18 Dec 2026`.
    package static func date(_ time: Timestamp) -> HTML {
        let text = time.description
        let exact: String = Language.current.exactTime(time)
        return """
            <time class="date" datetime="\(text)" title="\(exact)">\
            \(shortDay(time))</time>
            """
    }

    private static func shortDay(_ time: Timestamp) -> String {
        Language.current.day(CivilDay(time))
    }

    /// The day for people, and how long ago it is where a script may run; the exact time behind it.
    package static func ago(_ time: Timestamp) -> HTML {
        let text = time.description
        return "<time class=\"ago\" datetime=\"\(text)\">\(shortDay(time))</time>"
    }

    /// `1 Jul 2025, 13:45`; seconds only where there are some.
    package static func minute(_ time: Timestamp) -> HTML {
        "<time datetime=\"\(time.description)\">\(Language.current.time(time))</time>"
    }

    package static func time(seconds: UInt64) -> HTML { time(Timestamp(seconds)) }

    /// The day of a moment.
    package static func day(_ time: Timestamp) -> HTML {
        let text = String(time.description.prefix(10))
        return "<time datetime=\"\(text)\">\(shortDay(time))</time>"
    }

    /// Both ends of a half-open window.
    package static func window(_ start: Timestamp, _ end: Timestamp) -> HTML {
        tr("{start} to {end}", ["start": time(start), "end": time(end)])
    }

    /// A key's digits in groups, which fit a phone and can be read aloud.
    package static func groupedKey(_ hex: String) -> HTML {
        stride(from: 0, to: hex.count, by: 8).map { code(String(hex.dropFirst($0).prefix(8))) }
            .joined(by: " ")
    }

    package static func code(_ text: String) -> HTML { "<code>\(text)</code>" }

    package static func link(_ path: String, _ text: HTML) -> HTML {
        "<a href=\"\(path)\">\(text)</a>"
    }

    package static func section(_ heading: HTML, _ body: HTML) -> HTML {
        "<section><h2>\(heading)</h2>\n\(body)</section>\n"
    }

    /// Names and values; a pair whose value is empty is left out.
    package static func facts(_ pairs: [(name: HTML, value: HTML)]) -> HTML {
        let rows = pairs.filter { !$0.value.isEmpty }.map { pair -> HTML in
            "<div><dt>\(pair.name)</dt><dd>\(pair.value)</dd></div>\n"
        }
        return "<dl class=\"facts\">\n\(rows)</dl>\n"
    }

    /// Values of one name, each on lines of its own.
    package static func lines(_ items: [HTML]) -> HTML {
        guard items.count > 1 else { return items.first ?? .empty }
        return "<ul class=\"lines\">\(items.map { "<li>\($0)</li>\n" as HTML })</ul>"
    }

    /// Details that few users need, under a line that opens them.
    package static func folded(_ summary: HTML, isOpen: Bool = false, _ body: HTML) -> HTML {
        """
        <details\(isOpen ? " open" : .empty)><summary>\(summary)</summary>
        \(body)</details>

        """
    }
}
