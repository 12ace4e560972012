import Localization

/// Cards and their contents: figures, tasks, amounts and steps.
extension HTML {
    /// - Parameter actions: links, buttons or filters beside the heading.
    package static func card(
        _ heading: HTML, note: HTML = .empty, actions: HTML = .empty, id: String? = nil,
        _ body: HTML
    ) -> HTML {
        """
        <section\(id.map { " id=\"\($0)\"" as HTML } ?? .empty)><div class="head">\
        <div><h2>\(heading)</h2>\(small(note))</div>\(row(actions))</div>
        \(body)</section>

        """
    }

    /// A page's heading, with a line below it and its main actions beside it.
    package static func title(_ heading: HTML, subtitle: HTML, actions: HTML) -> HTML {
        let line: HTML = subtitle.isEmpty ? .empty : "<p class=\"soft\">\(subtitle)</p>"
        return """
            <div class="head title"><div><h1>\(heading)</h1>\(line)</div>\(row(actions))</div>

            """
    }

    package static func row(_ items: HTML) -> HTML {
        items.isEmpty ? .empty : "<div class=\"row\">\(items)</div>"
    }

    package static func small(_ text: HTML) -> HTML {
        text.isEmpty ? .empty : " <small>\(text)</small>"
    }

    /// Cards beside one narrow card, which comes below them on small screens.
    package static func split(_ main: HTML, aside: HTML) -> HTML {
        "<div class=\"split\"><div class=\"stack\">\n\(main)</div>\n\(aside)</div>\n"
    }

    /// A row of up to five results of ``stat(_:_:unit:note:)``.
    package static func stats(_ items: [HTML]) -> HTML {
        items.isEmpty ? .empty : "<dl class=\"card stats\">\n\(items)</dl>\n"
    }

    package static func stat(
        _ label: HTML, _ value: HTML, unit: HTML = .empty, note: HTML = .empty
    ) -> HTML {
        let below: HTML = note.isEmpty ? .empty : "<dd>\(small(note))</dd>"
        return """
            <div><dt>\(label)</dt> <dd class="number">\(value)\(small(unit))</dd>\(below)</div>

            """
    }

    package static func tasks(_ items: [HTML]) -> HTML { "<ul class=\"tasks\">\n\(items)</ul>\n" }

    /// A problem, its consequence and one action, for ``tasks(_:)``.
    package static func task(
        _ icon: Icon, _ tone: Tone, _ title: HTML, _ detail: HTML, action: HTML = .empty
    ) -> HTML {
        """
        <li>\(icon.badge(tone.html))<p class="grow"><b>\(title)</b>\(small(detail))</p>\
        \(action)</li>

        """
    }

    /// Names with their values at the right edge, and a total under a line.
    package static func amounts(
        _ rows: [(name: HTML, value: HTML)], total: (name: HTML, value: HTML)? = nil
    ) -> HTML {
        let lines: [HTML] = rows.map { "<div><dt>\($0.name)</dt> <dd>\($0.value)</dd></div>\n" }
        let sum: HTML? = total.map {
            "<div class=\"total\"><dt>\($0.name)</dt> <dd>\($0.value)</dd></div>\n"
        }
        return "<dl class=\"amounts\">\n\(lines)\(sum ?? .empty)</dl>\n"
    }

    package static func status(_ text: HTML, _ tone: Tone, icon: Icon? = nil) -> HTML {
        let sign: HTML = icon.map { $0.html + " " } ?? .empty
        return "<span class=\"badge \(tone.html)\">\(sign)\(text)</span>"
    }

    /// A message about the whole page. Screen readers interrupt for a bad one.
    package static func notice(_ text: HTML, _ tone: Tone) -> HTML {
        let role: HTML = tone == .bad ? "alert" : "status"
        return "<p class=\"notice \(tone.html)\" role=\"\(role)\">\(text)</p>\n"
    }

    /// Hidden until the page's script shows it.
    package static func printButton(_ label: HTML = tr("Print")) -> HTML {
        "<button type=\"button\" data-print hidden>\(label)</button>"
    }

    /// A link that looks like a button.
    package static func linkButton(
        _ path: String, _ label: HTML, icon: Icon? = nil, isPrimary: Bool = false
    ) -> HTML {
        """
        <a class="button\(isPrimary ? " primary" : "")" href="\(path)">\
        \(icon?.html ?? .empty)\(label)</a>

        """
    }

    /// - Parameter current: an index of `names`, or their count when all are done.
    package static func steps(_ names: [HTML], current: Int) -> HTML {
        let items = names.enumerated().map { index, name -> HTML in
            let mark: HTML = index == current ? " aria-current=\"step\"" : .empty
            let sign: HTML =
                index < current
                ? Icon.check.badge() : "<span class=\"ic neutral\">\(index + 1)</span>"
            return "<li\(mark)>\(sign) \(name)</li>\n"
        }
        return "<ol class=\"steps\" aria-label=\"\(tr("Steps"))\">\(items)</ol>"
    }
}
