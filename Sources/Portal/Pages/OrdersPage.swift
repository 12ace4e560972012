import Client
import Foundation
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// What is done each month by itself: using certificates for whoever has the devices, or passing
/// them on.
struct OrdersPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    private static let deeds = [
        ("use", "use them in public"), ("transfer", "transfer them to somebody"),
    ]
    private static let shares = [("100", "all"), ("75", "75 %"), ("50", "half"), ("25", "25 %")]
    /// Administrators do, and those whom the account lets trade for it.
    var mayAdd: Bool {
        visitor.roles.contains(visitor.account == visitor.own ? .admin : .trading)
    }

    /// What came of the latest ones.
    func news(refused: Bool) async throws -> [HTML] {
        try await routes.store.orders(of: visitor.account)
            .filter { !$0.note.isEmpty && $0.wasRefused == refused }
            .map { order in
                let name = order.frequency.beginningSentence
                return "<a href=\"/my/orders\">\(name) order</a>, \(user: order.note)."
            }
    }

    private static let names = [
        "deed", "share", "most", "made", "madeFor", "madeBy", "beneficiary", "location", "purpose",
        "to",
    ]

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let orders = try await routes.store.orders(of: visitor.account)
        var items: [HTML] = []
        for order in orders {
            let summary: HTML
            if let request = RequestOrder(order.values) {
                summary = request.summary
            } else {
                summary =
                    "Each month, " + (try await OrderWords(order.values, routes.client).summary)
            }
            items.append(
                HTML.item(
                    order.wasRefused ? .cross : .document, tone: order.wasRefused ? "bad" : .empty,
                    summary,
                    ["Next: \(HTML.day(Timestamp(order.next)))", HTML(order.note)],
                    HTML.button("End it", "/my/orders", ["end": order.publicKey.hex])))
        }
        let list = HTML.feed(items)
        return .page(
            title: "Monthly orders", place: "/my/certificates", problems: problems,
            body: """
                \(notice)\(orders.isEmpty ? .empty : HTML.section("Yours", list))\
                \(mayAdd ? form(values, problems) : OrdersPage.others)
                """)
    }

    private static let others: HTML = """
        <p>An administrator of the account can create them, as can a delegate who may use its \
        certificates: an
        order has a key of its own.</p>

        """

    private static let fields: [HTML.FormField] = [
        HTML.FormField("deed", "What to do with the certificates", .choice(deeds)),
        HTML.FormField("share", "How many", .choice(shares)),
        HTML.FormField(
            "most", "At most, kWh", .input("number"), hint: "For a fixed amount, choose all above.",
            isRequired: false),
        HTML.FormField(
            "beneficiary", "To use them: for whom",
            hint: "Permanently public. For a private home, write something like: a home in Kisumu.",
            isRequired: false),
        HTML.FormField(
            "location", "Country where they are used", hint: "Its code or name.",
            isRequired: false),
        HTML.FormField(
            "purpose", "What for", hint: "Such as: our own electricity.", isRequired: false),
        HTML.FormField(
            "to", "To transfer them: who gets them", hint: "A name, or a number such as A17.",
            isRequired: false),
    ]

    private func form(_ values: FormValues, _ problems: [String: String]) -> HTML {
        let origin = values.filling(CertificatesPage.origin(of: Country.all), problems)
        return """
            <section><h2>New monthly order</h2>
            <p class="note">On the fifth, with what the account holds then. It runs until you end
            it.</p>
            \(HTML.form(
                "/my/orders/review", "Preview the order", isQuestion: true,
                PortalRoutes.number + values.html(OrdersPage.fields, problems)
                    + HTML.folded(
                        "Only from certain places",
                        isOpen: origin.contains { !$0.value.isEmpty }, HTML.fields(origin))))\
            </section>

            """
    }

    /// What it means today, before it is done for good each month.
    func review(_ values: FormValues) async throws -> PortalAnswer {
        guard mayAdd else { return try await page() }
        let (terms, problems) = try await terms(of: values)
        guard problems.isEmpty else { return try await page(values, problems: problems) }
        let now = try await OrderAmount(terms, of: visitor.account, routes.client).kilowattHours
        let isLater = try await !routes.store.orders(of: visitor.account).isEmpty
        let isUse = terms["deed"] == "use"
        let use = HTML.facts([
            ("Used in", HTML(Country.named(values["location"])?.name ?? "")),
            ("Purpose", HTML(user: values["purpose"])),
        ])
        let remarks = [
            isLater ? "Older orders go first: this one gets what they leave." : nil,
            isUse ? "Everybody can read the beneficiary, the country and the purpose." : nil,
        ].compactMap(\.self)
        let fields = OrdersPage.names.map { HTML.hidden($0, terms[$0] ?? "") }
        return ConfirmationPage.review(
            """
            <p class="lead">On the fifth of each month:
            \(try await OrderWords(terms, routes.client).summary).</p>
            \(isUse ? use : .empty)\
            <p>Today that would be <strong>\(grouped: now) kWh</strong>. Each run is permanent; \
            you can end the order at any time. \(remarks.joined(separator: " "))</p>
            """, values, sending: fields, to: "/my/orders", "Yes, do it each month",
            place: "/my/certificates", back: values.address("/my/orders", OrdersPage.names))
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard mayAdd else { return try await page() }
        if let key = PublicKey(hex: values["end"]) { return try await end(key) }
        let (terms, problems) = try await terms(of: values)
        guard problems.isEmpty else { return try await page(values, problems: problems) }
        let notice = try await routes.once(values) {
            let waits = try await routes.entrance.makeOrder(
                terms, for: visitor.account, login: visitor.login, by: ownSigner)
            let when: HTML =
                waits ? ", once the network has confirmed the order’s key" : " from now on"
            return .done("It runs each month\(when).")
        }
        return try await page(notice: notice)
    }

    private func end(_ key: PublicKey) async throws -> PortalAnswer {
        let orders = try await routes.store.orders(of: visitor.account)
        guard orders.contains(where: { $0.publicKey == key }) else { return try await page() }
        // Who works for the account has made it with a key of theirs: without its seed that can do
        // nothing any more.
        let holder = try await routes.client.validKey(key.hex)?.text("account")
        if holder == "\(visitor.own)" {
            _ = try await ownSigner.submit(
                .changeKeys(.with { $0.remove = [Data(key.bytes)] }), channel: .web)
        } else if let holder, visitor.account != visitor.own {
            return try await page(
                notice: PortalPage.refusal("\(holder) created it and can end it."))
        }
        try await routes.store.forget(key)
        return try await page(notice: .done("It has ended."))
    }

    /// As they are kept, whoever gets certificates by the account’s number; and what is wrong.
    private func terms(
        of values: FormValues
    ) async throws -> (terms: [String: String], problems: [String: String]) {
        var terms: [String: String] = [:]
        for name in OrdersPage.names { terms[name] = values.filled(name) }
        var problems: [String: String] = [:]
        if let most = terms["most"], UInt64(decimal: most) ?? 0 == 0 {
            problems["most"] = "A whole number of kWh, please."
        }
        if values["deed"] == "use" {
            _ = CertificateDeed.checkUse(values, &problems)
            if terms["to"] != nil {
                problems["to"] = "Leave this empty to use them, or choose to transfer them above."
            }
        } else if let to = try await values.account("to", routes.client, &problems) {
            terms["to"] = "\(to)"
            if to == visitor.account { problems["to"] = "That is this account itself." }
        }
        return (terms, problems)
    }
}

extension Entrance {
    /// Makes a trading key for an order, and keeps it closed by the node's own.
    ///
    /// - Returns: whether the ledger has yet to confirm the key.
    func makeOrder(
        _ terms: [String: String], for account: AccountID, login: String, by signer: Signer
    ) async throws -> Bool {
        let key = try KeyFile.random()
        let own = PersonKey(
            publicKey: key.publicKey, account: account,
            seed: Seal.close(key.seed, nodeKey, at: StandingOrder.place(key.publicKey)))
        let frequency = RequestOrder(terms)?.frequency ?? .monthly
        try await store.add(terms, own, login: login, next: frequency.time(after: Entrance.now))
        return try await grantKept(key, .trading, by: signer) != nil
    }
}
