import FormData
package import Localization
package import Markup
package import PortalCore

/// The one layout of every decision: a question, some figures, the items with their evidence, and
/// the decision beside them.
package struct DecisionView {
    /// A device, a month or a company that is decided on.
    package struct Item {
        let title: HTML
        let detail: HTML
        /// Shown at the end of its line.
        package var amount: HTML = .empty
        package var badge: HTML = .empty
        /// The screen's badge.
        package var verdict: HTML = .empty
        /// The value of its tick box; nil if it has none.
        package var tick: (value: String, isOn: Bool)?
        /// Reasons for a closer look, each a sentence.
        package var findings: [HTML] = []
        package var chart: HTML = .empty
        package var facts: [(name: HTML, value: HTML)] = []

        package init(_ title: HTML, detail: HTML = .empty) {
            self.title = title
            self.detail = detail
        }
    }

    /// One of the form's buttons, which send the field `choice`.
    package struct Button {
        let value: String
        let label: HTML
        let style: HTML

        package init(_ value: String, _ label: HTML, isPrimary: Bool = false, isGrave: Bool = false)
        {
            self.value = value
            self.label = label
            style = isGrave ? " grave" : isPrimary ? " primary" : .empty
        }
    }

    /// The name of the tick boxes.
    package static let tickName: String = "item"

    let question: Phrase
    let menu: PortalURL
    package var subtitle: HTML = .empty
    package var notice: HTML = .empty
    package var figures: [HTML] = []
    package var items: [Item] = []
    /// Below the items: links to further ones.
    package var pager: HTML = .empty
    /// Further cards, such as papers and messages.
    package var evidence: HTML = .empty
    /// The heading, the note and the contents of the card beside them.
    package var decision: (heading: HTML, note: HTML, body: HTML)?

    package init(_ question: Phrase, menu: PortalURL) {
        self.question = question
        self.menu = menu
    }

    /// The form of a decision, to which the items' tick boxes belong.
    ///
    /// - Parameter isConfirmed: whether a page of confirmation follows.
    package static func form(
        at path: PortalURL, _ fields: HTML, _ buttons: [Button], isConfirmed: Bool = true
    ) -> HTML {
        let advice: HTML = .small(tr("You confirm a decision on the next page."))
        let all: [HTML] = buttons.map {
            """
            <button class="button\($0.style)" type="submit" name="choice" value="\($0.value)">\
            \($0.label)</button>
            """
        }
        return """
            <form class="fields" id="decision" action="\(path)" method="post">
            \(HTML.everyForm)\(HTML.formNumber)\(fields)<div class="buttons">\(all)</div>\
            \(isConfirmed ? advice : .empty)</form>

            """
    }

    /// The field for the reason of a decision.
    package static func reason(_ form: FormState, name: String = "note", hint: HTML) -> HTML {
        .field(
            HTML.FormField(
                name, tr("Reason"), .paragraphs(rows: 4), value: form.values.exact(name),
                hint: hint, problem: form.problems[name], isRequired: false))
    }

    package var page: PortalPage {
        let doubtful: [Item] = items.filter { !$0.findings.isEmpty }
        let others: [Item] = items.filter(\.findings.isEmpty)
        let main: HTML =
            list(tr("Look closely"), doubtful, isOpen: true)
            + list(
                doubtful.isEmpty ? tr("Details") : tr("Others"), others, isOpen: items.count == 1)
            + pager + evidence
        guard let decision else {
            return PortalPage(
                question, menu: menu, subtitle: subtitle,
                body: notice + .stats(figures) + "<div class=\"stack\">\(main)</div>")
        }
        let card: HTML = .card(decision.heading, note: decision.note, id: "decide", decision.body)
        let jump: HTML = .linkButton("#decide", tr("Go to the decision"))
        return PortalPage(
            question, menu: menu, subtitle: subtitle,
            actions: "<span class=\"phone\">\(jump)</span>",
            body: notice + .stats(figures)
                + .split(main, aside: "<div class=\"sticky\">\(card)</div>"))
    }

    private func list(_ heading: HTML, _ items: [Item], isOpen: Bool) -> HTML {
        guard !items.isEmpty else { return .empty }
        return .card(heading, "<ul class=\"items\">\(items.map { html($0, isOpen: isOpen) })</ul>")
    }

    private func html(_ item: Item, isOpen: Bool) -> HTML {
        let tick: HTML? = item.tick.map { value, isOn in
            """
            <label><input type="checkbox" form="decision" name="\(Self.tickName)" \
            value="\(value)"\(isOn ? " checked" : "")>\
            <span class="unseen">\(item.title)</span></label>
            """
        }
        let findings: [HTML] = item.findings.map { "<p class=\"notice waiting\">\($0)</p>" }
        return """
            <li>\(tick ?? .empty)<details\(isOpen ? " open" : "")><summary><span class="grow">\
            <b>\(item.title)</b>\(HTML.small(item.detail))</span>\(item.verdict) \(item.badge) \
            <span>\(item.amount)</span></summary>
            \(findings)\(item.chart)\(item.facts.isEmpty ? .empty : HTML.facts(item.facts))\
            </details></li>

            """
    }
}
