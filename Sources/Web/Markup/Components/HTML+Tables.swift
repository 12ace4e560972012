import Localization

/// Tables, with their filters and links to further pages.
extension HTML {
    /// A column of a table. Its name is text without markup.
    package struct Column: Sendable {
        /// The direction in which a table is sorted.
        package enum Order: String, Sendable {
            case ascending, descending
        }

        fileprivate let name: HTML
        fileprivate let style: HTML
        private var sorting: (url: String, order: Order?)?
        private var mark: (word: HTML, badge: HTML)?

        package static func text(_ name: HTML) -> Column { Column(name: name, style: .empty) }

        package static func number(_ name: HTML) -> Column {
            Column(name: name, style: " class=\"n\"")
        }

        /// - Parameter order: nil if the table is sorted by another column now.
        package func sorted(by url: String, _ order: Order?) -> Column {
            Column(name: name, style: style, sorting: (url, order))
        }

        /// Adds a badge below the name. Phones show only its word.
        package func marked(_ word: HTML, badge: HTML) -> Column {
            Column(name: name, style: style, mark: (word, badge))
        }

        fileprivate var label: HTML { mark.map { "\(name) (\($0.word))" } ?? name }

        fileprivate var header: HTML {
            let name: HTML = self.mark.map { "\(self.name) <br>\($0.badge)" } ?? self.name
            guard let sorting else { return "<th scope=\"col\"\(style)>\(name)</th>" }
            let mark: HTML = sorting.order.map { " aria-sort=\"\($0.rawValue)\"" } ?? .empty
            let arrow = sorting.order == nil ? .empty : Icon.sort.html
            return "<th scope=\"col\"\(style)\(mark)>\(link(sorting.url, name + arrow))</th>"
        }
    }

    /// A table in a frame that scrolls. The first cell of a row is its header.
    ///
    /// - Parameters:
    ///   - showsCaption: false if a heading says the same; screen readers still get it.
    ///   - chosen: the indices of highlighted rows.
    ///   - empty: the text instead of rows.
    package static func table(
        _ caption: HTML, _ columns: [Column], _ rows: [[HTML]], total: [HTML]? = nil,
        showsCaption: Bool = true, chosen: Set<Int> = [], empty: HTML? = nil
    ) -> HTML {
        func line(_ cells: [HTML], isChosen: Bool = false) -> HTML {
            var html: HTML = isChosen ? "<tr class=\"chosen\">" : "<tr>"
            for (index, (column, cell)) in zip(columns, cells).enumerated() {
                // Phones show the label beside the value.
                let rest: HTML = "\(column.style) data-label=\"\(column.label)\">\(cell)"
                html += index == 0 ? "<th scope=\"row\"\(rest)</th>" : "<td\(rest)</td>"
            }
            return html + "</tr>\n"
        }
        var body = rows.enumerated().map { line($1, isChosen: chosen.contains($0)) }
        if rows.isEmpty {
            body = ["<tr><td colspan=\"\(columns.count)\">\(empty ?? tr("None."))</td></tr>\n"]
        }
        let foot: HTML = total.map { "<tfoot>\(line($0))</tfoot>" } ?? .empty
        let style: HTML = showsCaption ? .empty : " class=\"unseen\""
        return """
            <div class="scroll" role="group" aria-label="\(tr("Table"))" tabindex="0">
            <table><caption\(style)>\(caption)</caption>
            <thead><tr>\(columns.map(\.header))</tr></thead><tbody>
            \(body)</tbody>\(foot)</table></div>

            """
    }

    /// A list's filters on one line. Labels become placeholders, so the first option of a choice
    /// should name it: "All countries".
    ///
    /// - Parameters:
    ///   - kept: hidden fields, such as the sort order.
    ///   - export: the URL of the filtered list as CSV.
    ///   - exportsMore: whether that list has rows which the page leaves out.
    package static func filterBar(
        _ path: String, _ fields: [FormField], kept: HTML = .empty, export: String? = nil,
        exportsMore: Bool = false
    ) -> HTML {
        let controls = fields.map { field -> HTML in
            let name: HTML = "name=\"\(field.name)\" aria-label=\"\(field.label)\""
            return switch field.control {
            case .input(let type):
                """
                <input \(name) type="\(type)" value="\(field.value)" placeholder="\(field.label)">
                """
            case .choice(let choices):
                "<select \(name)>\(options(choices, selected: field.value))</select>"
            case .paragraphs, .check, .files: HTML.field(field)
            }
        }
        let submit: HTML = "<button class=\"button\">\(tr("Filter"))</button>"
        let label = exportsMore ? tr("Export unfiltered CSV") : tr("Export CSV")
        return """
            <form class="row toolbar" action="\(path)" method="get">\(kept)\(controls)
            \(fields.isEmpty ? .empty : submit)
            \(export.map { linkButton($0, label, icon: .download) } ?? .empty)</form>

            """
    }

    package static func options(
        _ choices: [(value: String, name: String)], selected: String, areUserText: Bool = false
    ) -> [HTML] {
        choices.map { choice in
            let mark: HTML = choice.value == selected ? " selected" : .empty
            let verbatim: HTML = areUserText ? " translate=\"no\"" : .empty
            return "<option value=\"\(choice.value)\"\(mark)\(verbatim)>\(choice.name)</option>"
        }
    }

    /// Links to a list's other pages. A list by cursor has `first` instead of `previous`.
    ///
    /// - Parameter shown: the offsets of this page's rows and the number of all rows, if known.
    package static func pager(
        shown: (rows: Range<Int>, total: Int)? = nil, first: String? = nil,
        previous: String? = nil, all: String? = nil, next: String?
    ) -> HTML {
        let links = [
            (first, tr("First page")), (previous, tr("Previous")), (next, tr("Next")),
            (all, tr("Show all")),
        ]
        .compactMap { url, label in url.map { linkButton($0, label) } }
        guard !links.isEmpty else { return .empty }
        let position = shown.map { rows, total in
            tr(
                "{first}–{last} of {total}",
                ["first": rows.lowerBound + 1, "last": rows.upperBound, "total": total])
        }
        return """
            <div class="head pager"><span class="soft">\(position ?? .empty)</span>
            \(row("\(links)"))</div>

            """
    }
}
