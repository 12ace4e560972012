import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// Shows what a new order would do today.
struct OrderReviewView {
    let order: MonthlyOrder
    let names: AccountNames
    let kilowattHours: UInt64
    let hasOlderOrders: Bool
    let values: FormValues

    var answer: PortalAnswer {
        var facts: [(name: HTML, value: HTML)] = [(tr("Limits"), order.limits.joined(by: " · "))]
        var remarks = [
            tr("Today that would be <b>{amount} kWh</b>.", ["amount": kilowattHours]),
            tr("Each run is permanent. You can end the order at any time."),
        ]
        if hasOlderOrders {
            remarks.append(tr("Older orders go first: this one gets what they leave."))
        }
        var recipient = ""
        switch order.destination {
        case .transfer(let resolved): recipient = resolved.text
        case .redeem(let claim):
            facts += [
                (tr("Country of consumption"), HTML(value: claim.location.phraseValue)),
                (tr("Purpose"), HTML(user: claim.purpose)),
            ]
            if !order.takesAnyYear {
                remarks.append(tr("It takes only energy of the electricity’s own year."))
            }
            remarks.append(tr("Everybody can read the beneficiary, the country and the purpose."))
        }
        let fields = ["deed"] + OrderForm.names.all
        return ConfirmationPage.review(
            """
            <p class="lead">\(order.summary(names))</p>\(HTML.facts(facts))
            <p>\(remarks.joined(by: " "))</p>
            """, values, sending: fields.map { .hidden($0, $0 == "to" ? recipient : values[$0]) },
            to: .orders, tr("Yes, do it each month"), place: .certificates,
            back: values.address(.orders, fields))
    }
}
