import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Fills the basket, and turns it into requests.
struct BasketPage: VisitorPage {
    let visit: Visit

    private func items() async throws -> [BasketItem] {
        try await store.basket(of: visitor.account)
    }

    private func replace(_ old: [String], with new: [BasketItem] = []) async throws {
        try await store.replace(inBasketOf: visitor.account, old, with: new)
    }

    func page(_ form: FormState) async throws -> PortalAnswer {
        try require(.trading)
        let items: [BasketItem] = try await items()
        guard !items.isEmpty else { return .redirect(.market) }
        let buyer: V1.Account = try await client.get(.account(visitor.account))
        let billing: String = try await business.sales.lastBilling()
        return .page(
            BasketView(items: items).checkout(
                form, billing: billing,
                buyerIn: buyer.country, tradeAccount: buyer.declared.tradeAccount))
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        try require(.trading)
        guard values["do"] != Procedure.request.rawValue else { return try await checkOut(values) }
        let query: MarketQuery = (try? MarketQuery(parsing: values.list)) ?? MarketQuery()
        let market: PortalURL = PortalURL(known: MarketSearch.url(PortalURL.market.text, query))
        if let id = values.filled("remove") {
            try await replace([id])
            return .redirect(market)
        }
        var form: FormState = FormState(values: values)
        if let amount = values.number("amount", places: 3, &form.problems) {
            form.problems["amount"] = try await problem { try await add(amount, values) }
        }
        guard !form.hasProblems else { return try await MarketPage(visit: visit).page(form) }
        return .redirect(market.at("basket"))
    }

    private func problem(_ work: () async throws -> Void) async throws -> String? {
        do {
            try await work()
            return nil
        } catch let invalid as InvalidRequest {
            return invalid.phrase.localized
        } catch ClientFailure.refused(let reason) {
            return reason.localized
        }
    }

    /// Future energy starts as the first 365 free days; the checkout has the dates.
    private func add(_ kilowattHours: UInt64, _ values: FormValues) async throws {
        var texts: [RequestField: String] = [
            .page: values["add"], .kilowattHours: "\(kilowattHours)",
        ]
        for name in OriginFilter.names { texts[RequestField(originName: name)] = values.list(name) }
        texts[.irec] = values.filled(BasketView.irecName)
        if values["when"] == "forward" {
            var start: UInt64 = context.clock.seconds + Timestamp.secondsPerDay
            if let page = LogIndex(argument: values["add"]),
                let free = try await pages.node.ledger.page(page)?.devices.freeFrom
            {
                start = max(start, free.rawValue + Timestamp.secondsPerDay - 1)
            }
            texts[.firstDay] = Timestamp(start).fieldText
            texts[.lastDay] = Timestamp(start + 364 * Timestamp.secondsPerDay).fieldText
        }
        let purchase: Purchase = try await business.sales.purchase { texts[$0] }
        if purchase.period == nil { _ = try await business.sales.split(purchase) }
        let all: [BasketItem] = try await items()
        let same: [BasketItem] = all.filter {
            $0.isFor(purchase.terms.lines[0].page, forward: purchase.period != nil)
                && $0.purchase.terms.hasIRECs == purchase.terms.hasIRECs
        }
        guard all.count - same.count < SaleTerms.lineLimit else {
            throw ClientFailure.refused(Phrase("The basket is full. Send these requests first."))
        }
        try await replace(same.map(\.id), with: [BasketItem(purchase: purchase)])
    }

    private func checkOut(_ values: FormValues) async throws -> PortalAnswer {
        var form: FormState = FormState(values: values)
        if values["billing"].isEmpty {
            form.problems["billing"] = Phrase("Please fill this in.").localized
        }
        values.checkLengths(
            ["billing": 5_000, "note": 5_000, "orderNumber": Sales.numberLength], &form.problems)
        // A colleague may have added items since the form was shown.
        let open: [BasketItem] = try await items().filter {
            !$0.isConfirmed && !values.all("\($0.id)-price").isEmpty
        }
        var purchases: [Purchase] = []
        for item in open {
            var texts: [RequestField: String] = item.texts
            for field in item.editableFields { texts[field] = values.filled("\(item.id)-\(field)") }
            form.problems[item.id] = try await problem {
                purchases.append(try await business.sales.purchase { texts[$0] })
            }
        }
        if let code = values.filled("tradeAccount"), !form.hasProblems {
            form.problems["tradeAccount"] = try await problem {
                _ = try await business.perform(.declare, { $0 == .tradeAccount ? code : nil })
            }
        }
        guard !form.hasProblems else { return try await page(form) }
        var sent: [LogIndex] = []
        form.problems["basket"] = try await problem {
            try await confirm(purchases, replacing: open)
            for item in try await items() where item.isConfirmed {
                sent.append(try await send(item, values))
            }
        }
        guard !form.hasProblems else { return try await page(form) }
        guard let first = sent.first else { return .redirect(.sales) }
        return redirect(
            to: sent.count == 1 ? .sale(first) : .sales,
            saying: .done(
                tr(
                    "{count} request is sent.", plural: "{count} requests are sent.",
                    count: sent.count)))
    }

    /// - Throws: a refusal that shows the requests first, if a purchase needs several.
    private func confirm(_ purchases: [Purchase], replacing open: [BasketItem]) async throws {
        var confirmed: [BasketItem] = []
        var divided: Purchase?
        for purchase in Self.bySeller(purchases) {
            let parts: [Purchase] = try await business.sales.split(purchase)
            if parts.count > 1 { divided = purchase }
            confirmed += parts.map { BasketItem(purchase: $0, isConfirmed: true) }
        }
        try await replace(open.map(\.id), with: confirmed)
        guard let divided else { return }
        guard divided.period == nil else {
            throw ClientFailure.refused(
                Phrase("Each facility and year needs a request of its own. Send these instead."))
        }
        throw ClientFailure.refused(
            Phrase(
                """
                This energy is in too many pieces for one sale. Send these smaller \
                requests instead.
                """))
    }

    /// Lets the portal request a reservation's I-RECs each month.
    private func addOrder(for reservation: LogIndex) async throws {
        guard visitor.mayChangeOrders, let programme = try await client.irecProgramme() else {
            return
        }
        let terms: OrderTerms = .request(
            reservation: reservation.rawValue, programme: programme.number, .monthly)
        let request: OperationRequest = operation(
            "order", key: "order for \(reservation)", roles: .admin)
        let own: PublicKey = try context.keys.key(of: request, ownSigner).publicKey
        let orders: [StandingOrder] = try await store.orders(of: visitor.account)
        guard !orders.contains(where: { $0.terms == terms && $0.publicKey != own }) else { return }
        do {
            _ = try await Orders(context).add(
                terms, for: visitor.account, by: ownSigner, as: request)
        } catch ClientFailure.refused {
            // The account has no room for another key. The sale's page says how to request by hand.
        }
    }

    /// Issued energy of one seller in one currency becomes one request.
    private static func bySeller(_ purchases: [Purchase]) -> [Purchase] {
        purchases.reduce(into: []) { all, next in
            let same: Int? = all.firstIndex {
                $0.seller == next.seller && $0.terms.currency == next.terms.currency
                    && $0.period == nil && next.period == nil
                    && $0.terms.hasIRECs == next.terms.hasIRECs
            }
            if let same { all[same].terms.lines += next.terms.lines } else { all.append(next) }
        }
    }

    /// An item leaves the basket only when its request is final.
    private func send(_ item: BasketItem, _ values: FormValues) async throws -> LogIndex {
        let details: PurchaseSteps.Details = (
            billing: values.exact("billing"), note: values.exact("note"),
            order: values["orderNumber"]
        )
        let request: OperationRequest = operation(
            "basket", key: "request \(item.id)", roles: .trading)
        let finished: FinishedOperation<Plan.Step> = try await signer.run(request, channel: .web) {
            try await PurchaseSteps(business: business, plan: $0).add(item.purchase, details)
        }
        let number: LogIndex = finished.number ?? LogIndex(0)
        if item.purchase.terms.hasIRECs,
            let entry = try await business.sales.deal(number).terms?.reservation
        {
            try await addOrder(for: entry)
        }
        try await replace([item.id])
        return number
    }
}

extension BasketItem {
    func isFor(_ page: LogIndex?, forward: Bool) -> Bool {
        !isConfirmed && purchase.terms.lines[0].page == page && (purchase.period != nil) == forward
    }

    var editableFields: [RequestField] {
        isConfirmed
            ? []
            : [.kilowattHours, .price] + (purchase.period == nil ? [] : [.firstDay, .lastDay])
    }

    /// The item as the fields of a request.
    var texts: [RequestField: String] {
        let line = purchase.terms.lines[0]
        let currency = purchase.terms.currency
        var texts: [RequestField: String] = [
            .kilowattHours: "\(line.kilowattHours)", .currency: currency.code,
        ]
        texts[.page] = line.page?.urlText
        texts[.irec] = line.hasIRECs ? "yes" : nil
        texts[.price] = line.price.map { LocalNumber.text(decimal: Money($0, currency).decimal) }
        texts[.firstDay] = purchase.period?.start.fieldText
        texts[.lastDay] = purchase.period?.lastDay.start.fieldText
        for (name, value) in line.origin.parameters {
            texts[RequestField(originName: name)] = value
        }
        return texts
    }
}

extension Timestamp {
    fileprivate var fieldText: String { String(description.prefix(10)) }
}
