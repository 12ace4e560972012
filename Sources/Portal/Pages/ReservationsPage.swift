import Catalogue
import Client
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// Energy that is promised before it is generated: what an account has asked others for, and what
/// others ask of its devices.
struct ReservationsPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let own = try await routes.client.all(
            "/v1/reservations?buyer=\(visitor.account)", limit: 100)
        let asked = try await routes.client.all(
            "/v1/reservations?owner=\(visitor.account)", limit: 100)
        return .page(
            title: "Reservations", place: "/my/reservations", problems: problems,
            body: """
                \(notice)\(problems[""].map { PortalPage.refusal($0) } ?? .empty)\
                \(asked.isEmpty
                    ? visitor.ownKind.mayOwnDevices
                        ? "<p>No buyer is currently asking for your devices’ energy.</p>\n" : .empty
                    : HTML.section("What buyers ask of your devices", table(asked)))\
                \(own.isEmpty ? .empty : HTML.section("What you have asked for", table(own)))\
                \(isTrader ? try await form(values, problems) : .empty)
                """)
    }

    /// Requests that wait for the account's answer, and its own that are met or have lapsed.
    func news() async throws -> [HTML] {
        let (client, now) = (routes.client, Timestamp(Entrance.now))
        func link(_ item: CanonicalJSON, _ words: HTML) -> HTML {
            HTML.link("/my/reservations/\(item.text("entry"))", words)
        }
        var news: [HTML] = []
        for item in try await client.all("/v1/reservations?buyer=\(visitor.account)", limit: 3) {
            let value = ProtoReservationValue(item)
            guard value.isOver(at: now), now.rawValue <= value.terms.end + value.terms.lateSeconds
            else { continue }
            news.append("\(link(item, "Your reservation")): \(value.state(at: now))")
        }
        let open = try await client.all("/v1/reservations?owner=\(visitor.account)", limit: 50)
            .filter { ProtoReservationValue($0).takesAnswers(at: now) }
        guard !open.isEmpty else { return news }
        let answers = try await client.all(
            "/v1/transactions?account=\(visitor.account)&action=answerReservation", limit: 200)
        for item in open {
            let entry = item.number("entry") ?? 0
            let own = answers.first { $0["action"]?.number("reservation") == entry }
            if let own, try await !asksForMore(item, since: own.number("entry") ?? 0) { continue }
            news.append("\(link(item, "A buyer asks for your devices’ energy")).")
        }
        return news
    }

    /// Whether its buyer has added devices of the account after an entry.
    private func asksForMore(_ item: CanonicalJSON, since answer: UInt64) async throws -> Bool {
        guard item["givenDevices"] != item["askedDevices"], let entry = item.number("entry")
        else { return false }
        let path = "/v1/transactions?account=\(item.text("buyer"))&action=changeReservation"
        let added = try await routes.client.all(path, limit: 50)
            .filter { $0["action"]?.number("reservation") == entry }
            .filter { $0.number("entry") ?? 0 > answer }
            .compactMap { DeviceRanges($0["action"]?.text("add") ?? "") }
        guard added.contains(where: { $0.count > 0 }) else { return false }
        let own = try await ReservationAnswers(signer, channel: .web).asked(by: LogIndex(entry))
        return own.map(\.device).contains { device in
            added.contains { $0.contains(device) }
        }
    }

    private func table(_ items: [CanonicalJSON]) -> HTML {
        HTML.table(
            "Newest first",
            [
                .text("Reservation"), .number("Wanted kWh"), .number("Delivered so far"),
                .text("From"),
                .text("Until"), .text("Devices given"),
            ],
            items.map { item in
                let (id, target) = (item.text("entry"), item.number("targetKilowattHours") ?? 0)
                return [
                    HTML.link("/my/reservations/\(id)", HTML(id)),
                    target == 0 ? "all" : "\(grouped: target)",
                    "\(grouped: item.number("completedKilowattHours") ?? 0)",
                    HTML(item.day("start")), HTML(ReservationsPage.last(item)),
                    HTML("\(item.text("givenDevices")) of \(item.text("askedDevices"))"),
                ]
            })
    }

    /// The last day, not the moment after it.
    static func last(_ item: CanonicalJSON) -> String {
        guard let end = Moment(argument: item.text("end"))?.timestamp.rawValue, end > 0 else {
            return ""
        }
        return String(Timestamp(end - 1).description.prefix(10))
    }

    private func issuance() async throws -> IssuanceChoice {
        try await IssuanceChoice(
            isAllowed: OrdersPage(routes: routes, visitor: visitor).mayAdd, routes.client)
    }

    private func form(_ values: FormValues, _ problems: [String: String]) async throws -> HTML {
        let fields = try await ReservationWish.fields + issuance().fields
        let form: HTML = """
            <p class="note">Say which solar energy you want. Its owners decide; what they then
            generate becomes yours automatically.</p>
            \(HTML.form(
                "/my/reservations/review", "Find devices", isQuestion: true,
                PortalRoutes.number + values.html(fields, problems)))
            """
        // Who generates mostly answers buyers, and asks for nothing himself.
        guard visitor.ownKind.mayOwnDevices else {
            return HTML.section("Secure certificates before they exist", form)
        }
        return HTML.folded(
            "Secure others’ certificates before they exist",
            isOpen: !problems.isEmpty
                || ReservationWish.names.contains { values.filled($0) != nil }, form)
    }

    // MARK: Asking

    func review(_ values: FormValues) async throws -> PortalAnswer {
        let wish = try await ReservationWish(values, of: visitor.account, routes.client)
        var problems = wish.problems
        let requests = try await issuance().chosen(in: values, &problems)
        guard let terms = wish.terms, problems.isEmpty else {
            return try await page(values, problems: problems)
        }
        let names = ReservationWish.names + IssuanceChoice.names
        let again = values.address("/my/reservations", names)
        let fields = names.map { HTML.hidden($0, values[$0]) }
        let order: HTML? = requests.map {
            """
            <p>\($0.frequency.words), the whole MWh that are due are requested as \
            \(user: $0.programme.text("code")) certificates. They are locked until the registry \
            answers.</p>
            """
        }
        return ConfirmationPage.review(
            """
            <p class="lead">\(wish.sentence)</p>
            <p>\(terms.conditions.joined(separator: " "))</p>\(order ?? .empty)
            """, values, sending: fields, to: "/my/reservations", "Yes, ask for it",
            place: "/my/reservations", back: again)
    }

    func ask(_ values: FormValues) async throws -> PortalAnswer {
        let wish = try await ReservationWish(values, of: visitor.account, routes.client)
        var problems = wish.problems
        let requests = try await issuance().chosen(in: values, &problems)
        guard let terms = wish.terms, problems.isEmpty else {
            return try await page(values, problems: problems)
        }
        do {
            let notice = try await routes.once(values) {
                let receipt = try await signed(.reserve(terms))
                let entry = receipt.index.rawValue
                let link = HTML.link("/my/reservations/\(entry)", "reservation \(entry)")
                guard let requests, let programme = requests.programme.number("number") else {
                    return .done("The owners are asked: \(link).")
                }
                let order = RequestOrder(
                    reservation: entry, programme: programme, frequency: requests.frequency)
                return .done("The owners are asked: \(link). \(try await create(order))")
            }
            return try await page(notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["from": reason.localized])
        }
    }

    /// The reservation stands whatever becomes of its order, so a failure is only reported.
    private func create(_ order: RequestOrder) async throws -> HTML {
        do {
            _ = try await routes.entrance.makeOrder(
                order.terms, for: visitor.account, login: visitor.login, by: ownSigner)
            return "An <a href=\"/my/orders\">order</a> requests its certificates."
        } catch let failure as ClientFailure {
            return """
                But the <a href="/my/orders">order</a> for its certificates failed: \
                \(user: "\(failure)")
                """
        }
    }
}
