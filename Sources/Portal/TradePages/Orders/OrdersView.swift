import Client
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// All standing orders of an account. Each needs a key, which limits their number.
struct OrdersModel: Sendable {
    let orders: [StandingOrder]
    let names: AccountNames
}

/// An account's standing orders, and the forms for a new one.
struct OrdersView {
    let model: OrdersModel
    let mayChange: Bool
    var form = FormState()

    var page: PortalPage {
        let readOnly = HTML.notice(
            tr("Only an administrator, or a delegate who may trade, can create and end orders."),
            .neutral)
        return PortalPage(
            Phrase("Monthly orders"), menu: .certificates,
            subtitle: tr("An order runs on the fifth of each month, until you end it."),
            hasProblems: form.hasProblems,
            body: form.notice + list + (mayChange ? OrderForm.html(form) : readOnly))
    }

    private var list: HTML {
        guard !model.orders.isEmpty else { return .empty }
        let rows = model.orders.map { order -> [HTML] in
            [
                summary(order.terms), .day(Timestamp(order.next)), result(order.result),
                .button(
                    tr("End this order"), .orders, ["end": order.publicKey.hex],
                    isGrave: true),
            ]
        }
        var columns: [HTML.Column] = [
            .text(tr("Order")), .text(tr("Next run")), .text(tr("Last run")),
        ]
        if mayChange { columns.append(.text(tr("Action"))) }
        return .card(
            tr("Your orders"), .table(tr("Your orders"), columns, rows, showsCaption: false))
    }

    private func summary(_ terms: OrderTerms) -> HTML {
        switch terms {
        case .approve(let line): return HTML(line.sentence)
        case .move(let order):
            return order.summary(model.names) + .small(order.limits.joined(by: " · "))
        case .request(let reservation, let programme, let frequency):
            return tr(
                "Request certificates of programme {programme} for <a>reservation {number}</a>.",
                ["programme": String(programme), "number": String(reservation)],
                link: .reservation(LogIndex(reservation))) + .small(HTML(frequency.schedule))
        }
    }

    private func result(_ result: OrderResult?) -> HTML {
        guard let result else { return tr("None yet") }
        let status: HTML =
            switch result.status {
            case .done: .status(tr("Done"), .good, icon: .check)
            case .refused: .status(tr("Not done"), .bad, icon: .cross)
            case .retrying: .status(tr("Delayed"), .waiting, icon: .clock)
            }
        return status + .small(HTML(result.phrase))
    }
}

extension MonthlyOrder {
    func summary(_ names: AccountNames) -> HTML {
        switch destination {
        case .redeem(let claim):
            return tr(
                "Each month, redeem {percent}% of the certificates for {name}.",
                ["percent": percent, "name": HTML(user: claim.beneficiary)])
        case .transfer(let recipient):
            var name = HTML(user: recipient.text)
            if case .account(let id) = recipient { name = .party(id, names.legalNames[id]) }
            return tr(
                "Each month, transfer {percent}% of the certificates to {name}.",
                ["percent": percent, "name": name])
        }
    }

    var limits: [HTML] {
        [
            maximum.map { tr("At most {amount} kWh", ["amount": $0]) },
            origin.country.map { HTML(value: $0.phraseValue) },
            origin.kind.map { HTML($0.phrase) }, origin.offTaker.map { HTML($0.phrase) },
            origin.minGrade.map { HTML($0.asMinimum) },
        ].compactMap(\.self)
    }
}
