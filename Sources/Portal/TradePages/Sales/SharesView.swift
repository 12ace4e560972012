import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The producers' shares of sales across clients.
struct SharesView {
    private static let shown: Int = 200

    let statements: [ShareStatement]
    let names: [AccountID: String]
    /// The account whose earnings these are.
    let account: AccountID?

    var card: HTML {
        let all: [ShareStatement] = statements.filter { !$0.shares.isEmpty }.sorted {
            ($0.sale, $0.producer) < ($1.sale, $1.producer)
        }
        guard !all.isEmpty else { return .empty }
        let title: HTML = tr("Shares of sales across clients")
        let columns: [HTML.Column] = [
            .text(tr("Last change")), .text(tr("Producer")), .text(tr("Seller")), .number("kWh"),
            .number(tr("Invoiced")), .number(tr("Paid to the seller")),
        ]
        return totals
            + .card(
                title,
                note: tr(
                    "Before tax. The seller receives the money, and pays its clients outside drec."
                ),
                actions: .linkButton(
                    .earnings.with("format", "shares"), tr("Export CSV"), icon: .download),
                .table(
                    title, columns, all.suffix(Self.shown).reversed().map(row), showsCaption: false)
                    + (all.count > Self.shown
                        ? .note(tr("The export also has the earlier ones.")) : .empty))
    }

    private var totals: HTML {
        let ofClients: [ShareStatement] = statements.filter { $0.producer != $0.seller }
        let figures: [HTML] =
            sums(tr("Owed to your clients"), of: ofClients.filter { $0.seller == account })
            + sums(tr("Owed to you by the seller"), of: ofClients.filter { $0.producer == account })
        return figures.isEmpty ? .empty : .stats(figures)
    }

    /// One figure for each currency.
    private func sums(_ label: HTML, of statements: [ShareStatement]) -> [HTML] {
        let groups: [Currency: [ShareStatement]] = .init(grouping: statements, by: \.currency)
        let note: HTML = tr("From buyers’ payments so far. Payouts to clients are not deducted.")
        return groups.sorted { $0.key.code < $1.key.code }.map { currency, statements in
            let received: Int128 = statements.reduce(0) { $0 + $1.total.received }
            return .stat(label, .money(Money(received, currency)), note: note)
        }
    }

    private func row(_ statement: ShareStatement) -> [HTML] {
        let total: ProducerShare.Amounts = statement.total
        let energy: Int128 = total.wattHours
        let day: CivilDay? = statement.shares.map(\.day).max()
        return [
            day.map { .date($0.start) } ?? .empty, name(statement.producer),
            .cell(
                name(statement.seller),
                detail: tr("Sale {number}", ["number": statement.sale.urlText])),
            (energy < 0 ? "−" : "") + "\(decimal: UInt64(clamping: energy.magnitude).thousandth)",
            .money(Money(total.invoiced, statement.currency)),
            .money(Money(total.received, statement.currency)),
        ]
    }

    private func name(_ id: AccountID) -> HTML { HTML(user: names[id, default: "\(id)"]) }
}
