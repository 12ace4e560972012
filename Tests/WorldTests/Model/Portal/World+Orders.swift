import Foundation

/// Standing orders redeem or transfer a share of an account's D-RECs on the fifth of each month.
extension World {
    func placeOrder(redeeming: Bool) throws -> Bool {
        guard let portal else { return false }
        let account = redeeming && oneIn(2) ? Cast.buyer : Cast.owner
        let recipient = redeeming ? nil : Cast.buyer
        // Two orders of one kind could not be told apart by their effects.
        guard
            !portal.orders.contains(where: { $0.account == account && $0.recipient == recipient }),
            let percent = pick([25, 50, 50, 75, 100]), let browser = try browser(of: account)
        else { return false }
        var values = [
            "deed": "use", "beneficiary": "Canteen", "location": "USA", "purpose": "Food",
            "anyYear": "yes",
        ]
        if let recipient { values = ["deed": "transfer", "to": recipient] }
        values["share"] = "\(percent)"
        let page = try browser.post("/my/orders", values)
        note("order \(percent) % for \(recipient ?? "redemption")", as: account, page)
        try check(after: Outcome())
        let known = portal.orders.map(\.key)
        guard let key = page.values(of: "end").first(where: { !known.contains($0) }) else {
            require(
                suspended.contains { $0 == account || $0 == recipient }, .recovery,
                "an order cannot be placed", page.text)
            return false
        }
        portal.orders.append(
            Order(account: account, recipient: recipient, percent: percent, key: key))
        return true
    }

    func endOrder() throws -> Bool { try pick(portal?.orders ?? []).map(end) ?? false }

    func end(_ order: Order) throws -> Bool {
        guard let portal, let browser = try browser(of: order.account) else { return false }
        let page = try browser.post("/my/orders", ["end": order.key])
        note("end an order", as: order.account, page)
        try check(after: Outcome())
        guard page.text.contains("The order has ended") else { return false }
        portal.orders.removeAll { $0.key == order.key }
        return true
    }

    /// Checks that routines moved the shares of the orders that were due, and no other D-RECs.
    func checkOrders(_ due: [Order], since before: Observation) {
        var explained: [Span] = []
        for account in Set(due.map(\.account)).sorted() {
            let available = before.available(to: account)
            var left = available.kilowattHours
            for order in due where order.account == account {
                let moved = available.subtracting(available.subtracting(destination(of: order)))
                let isBlocked = suspended.contains { $0 == account || $0 == order.recipient }
                let share = isBlocked ? 0 : min(available.kilowattHours * order.percent / 100, left)
                require(
                    moved.kilowattHours == share, .unattended, "an order moved another share",
                    "\(moved.kilowattHours) kWh, not \(order.percent) % of \(available)")
                left -= share
                explained += moved
                if order.recipient == nil { noteRedemption(byOrder: moved, before) }
            }
        }
        for lot in before.lots {
            let changed = [lot.range].subtracting(seen.holdings(of: lot.owner, lot.status))
            require(
                changed.subtracting(explained).isEmpty, .unattended,
                "D-RECs moved without an order that was due", "\(changed)")
        }
    }

    private func destination(of order: Order) -> [Span] {
        guard let recipient = order.recipient else {
            return seen.holdings(of: order.account, "redeemed")
        }
        return seen.holdings(of: recipient)
    }

    private func noteRedemption(byOrder spans: [Span], _ before: Observation) {
        claims += spans.map { Claim(span: $0, shares: before.shares(in: $0)) }
        redeemedByOrders += spans
    }
}
