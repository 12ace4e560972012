import Client
import FormData
import Ledger
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Workflows

/// Handles the creation and the end of monthly orders.
struct OrdersPage: VisitorPage {
    let visit: Visit

    func page(_ form: FormState = FormState()) async throws -> PortalAnswer {
        let orders = try await store.orders(of: visitor.account)
        let names = try await client.names(of: orders.compactMap(\.terms.recipient))
        let model = OrdersModel(orders: orders, names: names)
        return .page(OrdersView(model: model, mayChange: visitor.mayChangeOrders, form: form).page)
    }

    func review(_ values: FormValues) async throws -> PortalAnswer {
        try await withOrder(values) { order in
            try await OrderReviewView(
                order: order,
                names: client.names(of: [OrderTerms.move(order)].compactMap(\.recipient)),
                kilowattHours: order.amount(
                    of: trading.lots(for: order, in: CivilMonth(trading.now))),
                hasOlderOrders: !store.orders(of: visitor.account).isEmpty, values: values
            ).answer
        }
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        if let key = PublicKey(hex: values["end"]) { return try await end(key) }
        return try await withOrder(values) { order in
            try await page(
                submit(values, OrderForm.names) {
                    let isPending: Bool = try await Orders(context).add(
                        .move(order), for: visitor.account, by: ownSigner,
                        as: operation("order", values, roles: .admin))
                    return isPending
                        ? tr("It runs each month, once the network has confirmed the order’s key.")
                        : tr("It runs each month from now on.")
                })
        }
    }

    private func withOrder(
        _ values: FormValues, _ respond: (MonthlyOrder) async throws -> PortalAnswer
    ) async throws -> PortalAnswer {
        guard visitor.mayChangeOrders else { return try await page() }
        do {
            return try await respond(trading.checked(OrderForm.order(values)))
        } catch let invalid as InvalidRequest {
            return try await page(OrderForm.names.state(values, invalid))
        }
    }

    private func end(_ key: PublicKey) async throws -> PortalAnswer {
        let orders = try await store.orders(of: visitor.account)
        guard visitor.mayChangeOrders, let order = orders.first(where: { $0.publicKey == key })
        else { return try await page() }
        let result = try await submit(FormValues()) {
            try await Orders(context).end(order, by: ownSigner)
            return tr("The order has ended.")
        }
        return try await page(result)
    }
}

extension Visitor {
    /// An order has a key of its own, so the account's own traders cannot create one.
    var mayChangeOrders: Bool { roles.contains(account == own ? .admin : .trading) }
}
