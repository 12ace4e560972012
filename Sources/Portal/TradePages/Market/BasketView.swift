import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The basket beside the market, the forms that fill it, and its checkout.
struct BasketView {
    /// The market's filter has the name `irec`.
    static let irecName: String = "withIrecs"

    let items: [BasketItem]
    /// The search to return to, whose filters also narrow each purchase.
    var query: MarketQuery = MarketQuery()

    private var kept: HTML {
        HTML.everyForm + "\(query.parameters.sorted(by: <).map { HTML.hidden($0, $1) })"
    }

    private var promise: HTML {
        .note(tr("You pay nothing now. Each seller answers, and you then pay the seller directly."))
    }

    var aside: HTML {
        let body: HTML =
            items.isEmpty
            ? .paragraph(tr("Choose a project and an amount."))
            : summary + .linkButton(.basket, tr("Request to buy"), isPrimary: true)
                + promise
        return "<section class=\"sticky\" id=\"basket\"><h2>\(tr("Your basket"))</h2>" + body
            + "</section>"
    }

    private var summary: HTML {
        let rows: [HTML] = items.map { item in
            let terms: SaleTerms = item.purchase.terms
            let lines: [HTML] = terms.lines.map {
                "<b>\(terms.title(of: $0))</b>\(HTML.small(terms.amount(of: $0)))"
            }
            let when: HTML = item.purchase.period == nil ? .empty : .small(tr("Future energy"))
            return """
                <li class="point"><div class="grow">\(lines)\(when)</div>
                <form class="plain" action="\(PortalURL.basket)" method="post">\(kept)\
                \(HTML.hidden("remove", item.id))<button>\(tr("Remove"))</button></form></li>
                """
        }
        let terms: [SaleTerms] = items.map(\.purchase.terms)
        let sums: [HTML] = Dictionary(grouping: terms.compactMap(\.total), by: \.currency)
            .sorted { $0.key.code < $1.key.code }.map {
                .money(Money($1.map(\.minor).reduce(0, +), $0))
            }
        let open: [HTML] = terms.contains { $0.total == nil } ? [.money(nil)] : []
        return "<ul class=\"thread\">\(rows)</ul>"
            + .amounts(
                [(tr("Energy"), .megawattHours(terms.map(\.kilowattHours).reduce(0, +)))],
                total: (tr("Total before tax"), (sums + open).joined(by: " + ")))
    }

    /// The form on a project's card.
    func form(for listing: MarketListing, _ sent: FormState) -> HTML {
        let state: FormState = sent.only(if: sent.values["add"] == listing.number.urlText)
        let chosen: Purchase? = items.last {
            $0.isFor(listing.number, forward: false) || $0.isFor(listing.number, forward: true)
        }?.purchase
        let wantsForward: Bool =
            state.values.filled("when").map { $0 == "forward" } ?? chosen.map { $0.period != nil }
            ?? query.isForward
        let options: [HTML] = listing.options.map { isForward, html in
            let isOn: Bool = listing.options.count == 1 || isForward == wantsForward
            return """
                <label class="choice"><input type="radio" name="when" \
                value="\(isForward ? "forward" : "now")"\(isOn ? " checked" : "")>\(html)</label>
                """
        }
        let amount: String =
            state.values.filled("amount") ?? chosen.map {
                LocalNumber.text($0.terms.kilowattHours, places: 3)
            } ?? ""
        let label: HTML = chosen == nil ? tr("Add to basket") : tr("Update basket")
        let wantsIRECs: Bool =
            state.hasProblems
            ? state.values[Self.irecName] == "yes"
            : query.hasIRECs || chosen?.terms.hasIRECs == true || listing.hasOnlyIRECs
        let irecs: HTML =
            listing.sellsIRECs
            ? .check(Self.irecName, "yes", listing.irecOption, isOn: wantsIRECs) : .empty
        let focus: HTML = state.hasProblems ? " aria-invalid=\"true\" autofocus" : .empty
        return """
            <form action="\(PortalURL.basket)" method="post">\(kept)\
            \(HTML.hidden("add", listing.number.urlText))<div>\(options)\(irecs)</div>
            \(state.alert("amount"))<div class="row"><input name="amount" value="\(amount)" \
            inputmode="decimal" aria-label="\(tr("Quantity, MWh"))" required\(focus)> MWh
            <button class="button">\(label)</button></div></form>
            """
    }

    func checkout(
        _ state: FormState, billing: String, buyerIn country: CountryCode, tradeAccount: String = ""
    ) -> PortalPage {
        var form: ProcedureForm = ProcedureForm(.request, at: .basket, state)
        form.defaults[.billing] = billing
        form.defaults[.tradeAccount] = tradeAccount
        let sections: [HTML] = items.map { item in
            let terms: SaleTerms = item.purchase.terms
            guard !item.isConfirmed else {
                return (item.purchase.period.map { .paragraph($0.html) } ?? .empty) + terms.html
            }
            let hint: HTML = tr(
                "In {currency}. You may propose your own price.", ["currency": terms.currency.code])
            let fields: [HTML.FormField] = item.editableFields.map { field in
                let model: HTML.FormField = form.field(field)
                return .init(
                    "\(item.id)-\(field)", model.label, model.control,
                    value: item.texts[field] ?? "",
                    hint: field == .price ? hint : .empty, isRequired: field != .price)
            }
            let title: HTML = .cell(
                "<b>\(terms.title(of: terms.lines[0]))</b>",
                detail: HTML(terms.lines[0].origin.summary))
            return "<div>\(title)</div>\(state.alert(item.id))\(state.html(fields))"
        }
        let main: HTML = form.html(
            tr("Send the request"), isPrimary: true, "\(sections)", form.required(.billing),
            items.contains(where: \.purchase.terms.hasIRECs)
                ? form.optional(.tradeAccount) : .empty, form.optional(.orderNumber, .note), promise
        )
        let isAbroad: Bool = !ClaimScope.market(of: "\(country)").isSuperset(
            of: items.flatMap(\.purchase.terms.lines).flatMap(\.origin.countries).map(\.description)
        )
        let abroad: HTML = tr(
            """
            This energy is generated outside your own market ({country}). Most reporting \
            standards count it only for electricity that you use where it is generated.
            """,
            ["country": country])
        return PortalPage(
            Phrase("Request to buy"), menu: .market, hasProblems: state.hasProblems,
            body: state.alert("basket") + (isAbroad ? .notice(abroad, .waiting) : .empty)
                + .split("<section>\(main)</section>", aside: .card(tr("Your basket"), summary)))
    }
}
