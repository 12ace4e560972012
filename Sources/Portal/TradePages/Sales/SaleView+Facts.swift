import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The cards beside the story: the account, the certificates and the other party.
extension SaleView {
    var facts: HTML {
        let privacy: HTML = .small(
            tr(
                """
                The ledger shows both companies and the certificates. Prices and messages are \
                private.
                """
            ))
        return "<div class=\"stack\">\(account)\(certificates)\(party)\(privacy)</div>"
    }

    private var account: HTML {
        let books: SaleAccount = deal.account
        guard !books.entries.isEmpty else { return .empty }
        func amount(_ money: Money, sign: Int128 = 1) -> HTML {
            "\(decimal: Money(sign * money.minor, money.currency).decimal)"
        }
        let balance: Int128 = books.balance.minor
        let label: HTML =
            balance == 0
            ? tr("Balance")
            : (balance > 0) == model.isSeller
                ? tr("Balance, owed to you")
                : model.isSeller
                    ? tr("Balance, owed to the buyer") : tr("Balance, owed to the seller")
        let rows: [(name: HTML, value: HTML)] = [
            (tr("Invoiced"), amount(books.sum(of: .invoice))),
            (tr("Credited"), amount(books.sum(of: .credit, .cancellation), sign: -1)),
            (tr("Received"), amount(books.sum(of: .deposit, .payment), sign: -1)),
            (tr("Refunded"), amount(books.sum(of: .refund))),
        ]
        return .card(
            tr("Account"), actions: .small(HTML(books.currency.code)),
            .amounts(rows, total: (label, amount(books.balance, sign: balance.signum()))))
    }

    private var certificates: HTML {
        guard let terms = deal.counterOffer ?? deal.terms else { return .empty }
        let sources: [HTML] = model.offTakers.map {
            tr("{name}: {amount} kWh", ["name": $0.name, "amount": $0.kilowattHours])
        }
        var facts: [(HTML, HTML)] = [
            (tr("Serial numbers"), .identifiers(model.ranges.map(\.description))),
            (tr("Off-taker"), .lines(sources)),
            (tr("Registry’s numbers"), .lines(model.irecs.map { HTML($0.redemptionSentence) })),
        ]
        if let forward = model.forward {
            let period: Period = Period(
                start: forward.reservation.start, end: forward.reservation.end)
            let delivered: UInt64 = model.deliveries.reduce(0) { $0 + $1.wattHours }
            facts += [
                (
                    tr("Reservation"),
                    .link(
                        .reservation(forward.reservation.entry),
                        tr("{start} to {end}", ["start": period.firstDay, "end": period.lastDay]))
                ),
                (
                    tr("Devices committed"),
                    "\(forward.committed) / \(forward.reservation.askedDevices)"
                ),
                (tr("Delivered so far (kWh)"), "\(decimal: delivered.thousandth)"),
            ]
        }
        return .card(
            tr("{count} certificate", plural: "{count} certificates", count: terms.kilowattHours),
            Self.stack(terms.html, facts))
    }

    private var party: HTML {
        guard let other = model.parties[model.isSeller ? deal.buyer : deal.seller] else {
            return .empty
        }
        let verified: HTML =
            other.review == nil ? .empty : " " + .status(tr("Company papers checked"), .good)
        let facts: [(HTML, HTML)] = [
            model.isSeller
                ? (tr("Billing details"), .prose(deal.request.sale.billing))
                : (tr("Address"), .prose(deal.invoices.last?.document.sale.address)),
            (
                model.isSeller ? tr("Order number") : tr("Your order number"),
                .prose(deal.request.sale.order)
            ),
        ]
        return .card(
            model.isSeller ? tr("Buyer") : tr("Seller"),
            Self.stack("<div>\(HTML.account(other.id, model.names))\(verified)</div>", facts))
    }

    private static func stack(_ first: HTML, _ facts: [(HTML, HTML)]) -> HTML {
        let lines: [HTML] = facts.filter { !$1.isEmpty }.map {
            "<div><small>\($0)</small><div>\($1)</div></div>"
        }
        return "<div class=\"stack\">\(first)\(lines)</div>"
    }
}
