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

    var card: HTML {
        let all: [(sale: ShareStatement, share: ProducerShare)] = statements.flatMap { sale in
            sale.shares.map { (sale, $0) }
        }.sorted { $0.1.day < $1.1.day }
        guard !all.isEmpty else { return .empty }
        let title: HTML = tr("Shares of sales across clients")
        let columns: [HTML.Column] = [
            .text(tr("Date")), .text(tr("Producer")), .text(tr("Seller")), .number("kWh"),
            .number(tr("Invoiced")), .number(tr("Received")),
        ]
        return .card(
            title,
            note: tr(
                "Before tax. The seller receives the money, and pays its clients outside drec."),
            actions: .linkButton(
                .earnings.with("format", "shares"), tr("Export CSV"), icon: .download),
            .table(title, columns, all.suffix(Self.shown).reversed().map(row), showsCaption: false)
                + (all.count > Self.shown
                    ? .note(tr("The export also has the earlier ones.")) : .empty))
    }

    private func row(_ statement: ShareStatement, _ share: ProducerShare) -> [HTML] {
        let energy: Int128 = share.amounts.wattHours
        return [
            .date(share.day.start), name(statement.producer),
            .cell(
                name(statement.seller),
                detail: tr("Sale {number}", ["number": statement.sale.urlText])),
            (energy < 0 ? "−" : "") + "\(decimal: UInt64(clamping: energy.magnitude).thousandth)",
            .money(Money(share.amounts.invoiced, statement.currency)),
            .money(Money(share.amounts.received, statement.currency)),
        ]
    }

    private func name(_ id: AccountID) -> HTML { HTML(user: names[id, default: "\(id)"]) }
}
