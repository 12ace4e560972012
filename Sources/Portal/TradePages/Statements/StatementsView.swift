import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// An account's redemption statements, to print singly or together.
struct StatementsView {
    let model: StatementsModel
    var form = FormState()

    var page: PortalPage {
        PortalPage(
            Phrase("Redemption statements"), menu: .statements,
            subtitle: tr(
                "Valid redemptions in total: {amount} kWh", ["amount": model.totals.held(.redeemed)]
            ),
            actions: .linkButton(.certificates, tr("Redeem certificates"), isPrimary: true),
            body: form.notice
                + .card(
                    tr("Statements"), note: model.redemptions.newestFirst, actions: filters, list))
    }

    private var filters: HTML {
        let years = model.totals.vintages.reversed().map {
            (String($0.vintage), String($0.vintage))
        }
        let fields: [HTML.FormField] = [
            .init("beneficiary", tr("Beneficiary, exact name")),
            .init(
                "vintage", tr("Year generated"),
                .choice([("", Phrase("All years").localized)] + years)),
        ]
        return model.redemptions.filterBar(.statements, form.values.filling(fields, [:]))
    }

    private var list: HTML {
        let list = model.redemptions
        let table = list.table(
            tr("Statements"),
            [
                list.column(.text(tr("Beneficiary")), by: .name),
                list.column(.number("kWh"), by: .amount), .text(tr("Purpose")),
                list.column(.text(tr("Period of consumption")), by: .date),
                .text(tr("On one sheet")),
            ],
            model.redemptions.items.map(row),
            empty: tr("No statements found. Each redemption gets one."))
        guard !model.redemptions.items.isEmpty else { return table }
        return """
            \(table)<form id="sheet" class="pager" action="\(PortalURL.statementSheet)" \
            method="get">
            <button class="button">\(tr("Print the selected ones together"))</button></form>

            """
    }

    private func row(_ redemption: V1.Redemption) -> [HTML] {
        let entry = String(redemption.entry.rawValue)
        return [
            .link("/redemptions/\(entry)", HTML(user: redemption.beneficiary))
                + .faults(redemption.parts)
                + .small(HTML(value: redemption.location.phraseValue)),
            "\(grouped: redemption.kilowattHours)", HTML.purpose(redemption.purpose),
            Period(start: redemption.periodStart, end: redemption.periodEnd).html,
            """
            <input type="checkbox" form="sheet" name="of" value="\(entry)" \
            aria-label="\(tr("Statement {number}", ["number": entry]))">
            """,
        ]
    }
}
