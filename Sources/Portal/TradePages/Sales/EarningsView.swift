import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// A seller's invoiced, received and overdue amounts.
struct EarningsView {
    let earnings: Earnings
    var account: AccountID?

    var page: PortalPage {
        let rows: [Earnings.Row] = earnings.rows
        let sums: [(name: HTML, amount: KeyPath<Earnings.Row, Money>)] = [
            (tr("Invoiced"), \.invoiced), (tr("Received"), \.received), (tr("Overdue"), \.overdue),
        ]
        let totals: [HTML] = Dictionary(grouping: rows, by: \.invoiced.currency).sorted {
            $0.key.code < $1.key.code
        }.map { currency, rows in
            .stats(
                sums.map { name, amount in
                    .stat(
                        name,
                        .money(Money(rows.map { $0[keyPath: amount].minor }.reduce(0, +), currency))
                    )
                })
        }
        let cells: [[HTML]] = rows.map { row in
            let start: [HTML] = [
                HTML(value: row.month.phraseValue), HTML(user: row.project),
                (row.wattHours < 0 ? "−" : "")
                    + "\(decimal: UInt64(clamping: row.wattHours.magnitude).thousandth)",
            ]
            return start + sums.map { .money(row[keyPath: $0.amount]) }
        }
        let table: HTML = .table(
            tr("Earnings"),
            [.text(tr("Month")), .text(tr("Project")), .number("kWh")]
                + sums.map { .number($0.name) },
            cells, showsCaption: false, empty: tr("Nothing yet"))
        let gap: HTML = tr(
            "Documents of {count} sale are unavailable, so these sums may be too low.",
            plural: "Documents of {count} sales are unavailable, so these sums may be too low.",
            count: earnings.incomplete)
        let hasOnlyShares: Bool = rows.isEmpty && !earnings.statements.isEmpty
        return PortalPage(
            Phrase("Earnings"), menu: .earnings,
            subtitle: tr("Before tax, by the month of each entry. Currencies are not converted."),
            actions: hasOnlyShares
                ? .empty
                : .linkButton(
                    .earnings.with("format", "csv"), tr("Export CSV"), icon: .download),
            body: (earnings.incomplete > 0 ? .notice(gap, .waiting) : .empty)
                + (hasOnlyShares
                    ? .empty : "\(totals)<section>\(table)</section>")
                + SharesView(
                    statements: earnings.statements, names: earnings.names, account: account
                ).card)
    }
}
