import Catalogue
import Client
import HTTPTypes
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// Energy that is promised before it is generated: what an account has asked others for, and what
/// others ask of its devices.
struct ReservationsPage: Sendable {
    private let routes: PortalRoutes
    private let visitor: Visitor

    init(_ routes: PortalRoutes, _ visitor: Visitor) {
        self.routes = routes
        self.visitor = visitor
    }

    private var isTrader: Bool { visitor.roles.contains(.trading) }

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let own = try await routes.client.all(
            "/v1/reservations?buyer=\(visitor.account)", limit: 100)
        let asked = try await routes.client.all(
            "/v1/reservations?owner=\(visitor.account)", limit: 100)
        return .page(
            PortalPage(
                title: "Reservations", heading: "Reservations",
                body: """
                    \(notice)\(problems[""].map { PortalPage.refusal($0) } ?? .empty)\
                    \(asked.isEmpty
                        ? visitor.ownKind.mayOwnDevices
                            ? "<p>No buyer asks for your devices’ energy now.</p>\n" : .empty
                        : HTML.section("What buyers ask of your devices", table(asked)))\
                    \(own.isEmpty ? .empty : HTML.section("What you have asked for", table(own)))\
                    \(isTrader ? form(values, problems) : .empty)
                    """, status: problems.isEmpty ? .ok : .unprocessableContent,
                place: "/my/reservations"))
    }

    private func table(_ items: [CanonicalJSON]) -> HTML {
        HTML.table(
            "Newest first",
            [
                .text("Reservation"), .number("Wanted kWh"), .number("Came so far"), .text("From"),
                .text("Until"), .text("Devices given"),
            ],
            items.map { item in
                let id = item.text("entry")
                return [
                    HTML.link("/my/reservations/\(id)", HTML(id)),
                    "\(grouped: item.number("targetKilowattHours") ?? 0)",
                    "\(grouped: item.number("completedKilowattHours") ?? 0)",
                    HTML(String(item.text("start").prefix(10))), HTML(ReservationsPage.last(item)),
                    HTML("\(item.text("givenDevices")) of \(item.text("askedDevices"))"),
                ]
            })
    }

    /// The last day, not the moment after it.
    private static func last(_ item: CanonicalJSON) -> String {
        guard let end = Moment(argument: item.text("end"))?.timestamp.rawValue, end > 0 else {
            return ""
        }
        return String(Timestamp(end - 1).description.prefix(10))
    }

    private func form(_ values: FormValues, _ problems: [String: String]) -> HTML {
        let form: HTML = """
            <p class="note">Say which solar energy you want. Its owners decide; what they then
            generate becomes yours by itself.</p>
            \(HTML.form(
                "/my/reservations/review", "Find devices", isQuestion: true,
                PortalRoutes.number
                    + HTML.fields(values.filling(ReservationWish.fields, problems))))
            """
        // Who generates mostly answers buyers, and asks for nothing himself.
        guard visitor.ownKind.mayOwnDevices else {
            return HTML.section("Secure certificates before they exist", form)
        }
        return HTML.folded(
            "Secure others’ certificates before they exist",
            isOpen: !problems.isEmpty || values.filled("amount") != nil, form)
    }

    // MARK: Asking

    func review(_ values: FormValues) async throws -> PortalAnswer {
        let wish = try await ReservationWish(values, routes.client)
        guard wish.terms != nil else { return try await page(values, problems: wish.problems) }
        let again = values.address("/my/reservations", ReservationWish.names)
        let fields = ReservationWish.names.map { HTML.hidden($0, values[$0]) }
        return .page(
            PortalPage(
                title: "Is that right?", heading: "Is that right?",
                body: """
                    <section class="narrow"><p class="lead">\(wish.sentence)</p>
                    \(HTML.form(
                        "/my/reservations", "Yes, ask for it",
                        PortalRoutes.number(in: values) + fields.joined(by: .empty)))
                    <p><a href="\(again)">No, change it</a></p></section>

                    """, place: "/my/reservations"))
    }

    func ask(_ values: FormValues) async throws -> PortalAnswer {
        let wish = try await ReservationWish(values, routes.client)
        guard let terms = wish.terms else { return try await page(values, problems: wish.problems) }
        do {
            let notice = try await routes.once(values) {
                let receipt = try await routes.jobs.signer(visitor.account, visitor.key)
                    .submit(.reserve(terms), channel: .web)
                return """
                    <p class="notice" role="status">The owners are asked: \
                    \(HTML.link(
                        "/my/reservations/\(receipt.index.rawValue)",
                        "reservation \(receipt.index.rawValue)")).</p>

                    """
            }
            return try await page(notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["from": reason])
        }
    }

    // MARK: One reservation

    func page(of id: String, notice: HTML = .empty) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let bytes = try await routes.client.find("/v1/reservations/\(entry)")
        else {
            return .page(
                .problem("No such reservation", "<p>It is not on the ledger.</p>", .notFound))
        }
        let item = try NodeClient.json(bytes, "reservation")
        let buyer = item.text("buyer")
        let name = try await routes.client.name(of: buyer)
        let months = try await routes.client.all("/v1/reservations/\(entry)/months")
        let (target, came) = (
            item.number("targetKilowattHours") ?? 0, item.number("completedKilowattHours") ?? 0
        )
        let progress: HTML =
            target == 0 ? .empty : "<progress max=\"\(target)\" value=\"\(came)\"></progress>\n"
        let count = item.number("givenDevices") ?? 0
        let given: HTML =
            count == 0
            ? "No device has been given yet: the owners decide."
            : "\(count: count, "device was", "devices were") given."
        let deliveries = HTML.table(
            "By the month of generation", [.text("Month"), .number("kWh")],
            months.map { month in
                [
                    HTML(month.text("month")),
                    "\(decimal: (month.number("wattHours") ?? 0).thousandth)",
                ]
            })
        return .page(
            PortalPage(
                title: "Reservation \(entry)", heading: "Reservation \(entry)",
                body: """
                    \(notice)<section><p class="lead">\(user: name) wants \
                    \(target == 0 ? "all energy" : "\(grouped: target) kWh") of \
                    \(count: item.number("askedDevices") ?? 0, "device", "devices"), generated \
                    from \(String(item.text("start").prefix(10))) to \
                    \(ReservationsPage.last(item)).</p>
                    \(progress)<p>\(grouped: came) kWh have come. \(given)</p>
                    \(months.isEmpty ? .empty : deliveries)\
                    <p><a href="/v1/reservations/\(entry)/months?format=spreadsheet" download>\
                    These months as CSV</a></p></section>
                    \(buyer == "\(visitor.account)"
                        ? try await owners(entry) + end(entry, isMet: target > 0 && came >= target)
                        : try await answers(entry))
                    """, place: "/my/reservations"))
    }

    /// Answers that the account gave or got, the latest first.
    private func said(to entry: UInt64) async throws -> [CanonicalJSON] {
        let path = "/v1/transactions?account=\(visitor.account)&action=answerReservation"
        return try await routes.client.all(path, limit: 200)
            .filter { $0["action"]?.number("reservation") == entry }
    }

    /// What the buyer hears from whom.
    private func owners(_ entry: UInt64) async throws -> HTML {
        var rows: [[HTML]] = []
        for answer in try await said(to: entry) {
            let action = answer["action"] ?? .null
            let count = DeviceRanges(action.text("devices"))?.count ?? 0
            rows.append([
                HTML(user: try await routes.client.name(of: answer.text("account"))),
                action["declined"] == true
                    ? "no" : "yes, \(count: count, "device", "devices")",
                HTML(String(answer.text("time").prefix(10))),
            ])
        }
        guard !rows.isEmpty else { return .empty }
        return HTML.section(
            "What the owners say",
            HTML.table("The latest first", [.text("Owner"), .text("Answer"), .text("Day")], rows))
    }

    /// What the account can say to it, for its own devices.
    private func answers(_ entry: UInt64) async throws -> HTML {
        let devices = try await ReservationAnswers(
            routes.jobs.signer(visitor.account, visitor.key), channel: .web
        ).asked(by: LogIndex(entry))
        guard !devices.isEmpty else { return .empty }
        let open = devices.filter { $0["given"] != true }
        let declined = try await said(to: entry).filter { $0["action"]?["declined"] == true }
            .compactMap { DeviceRanges($0["action"]?.text("devices") ?? "") }
        func state(_ device: CanonicalJSON) -> HTML {
            if device["given"] == true { return "given" }
            guard let id = DeviceID(argument: device.text("device")) else { return .empty }
            return declined.contains { $0.contains(id) } ? "declined" : "not yet"
        }
        let rows = devices.prefix(100).map { device -> [HTML] in
            let id = device.text("device")
            return [
                HTML.link("/my/devices/\(id)", HTML(id)),
                HTML(ProtoDeviceKind(word: device.text("kind"))?.label ?? ""),
                HTML(Country.named(device.text("country"))?.name ?? ""),
                state(device),
            ]
        }
        let path = "/my/reservations/\(entry)"
        let buttons: HTML = """
            \(HTML.button("Give them", path, ["do": "give"], isMain: true))\
            \(HTML.button("Decline", path, ["do": "decline"]))\
            <p class="note">What they generate in that time then goes to the buyer, until the target
            is met. The rest stays yours.</p>

            """
        return """
            <section><h2>Your devices that are asked for</h2>
            \(HTML.table(
                "\(devices.count) in all",
                [.text("Device"), .text("Kind"), .text("Country"), .text("State")], rows))\
            \(open.isEmpty || !isTrader ? .empty : buttons)</section>

            """
    }

    private func end(_ entry: UInt64, isMet: Bool) -> HTML {
        if isMet {
            return """
                <p>Your target is met. <a class="button" href="/my/certificates">Use or
                transfer it</a></p>

                """
        }
        guard isTrader else { return .empty }
        return """
            <section><details><summary>End it now</summary>
            <p>What was generated until now is still due; nothing after it.</p>
            \(HTML.button("End it", "/my/reservations/\(entry)", ["do": "end"]))</details></section>

            """
    }

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id) else { return .redirect("/my/reservations") }
        let done: HTML
        do {
            done = try await answer(entry, values)
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, notice: PortalPage.refusal(reason))
        }
        return try await page(
            of: id, notice: "<p class=\"notice\" role=\"status\">\(done)</p>\n")
    }

    /// What was done, in words.
    private func answer(_ entry: UInt64, _ values: FormValues) async throws -> HTML {
        let signer = routes.jobs.signer(visitor.account, visitor.key)
        if values["do"] == "end" {
            _ = try await signer.submit(
                .changeReservation(
                    .with {
                        $0.reservation = entry
                        $0.end = 1
                    }), channel: .web)
            return "It ends now."
        }
        let isGift = values["do"] == "give"
        let count = try await ReservationAnswers(signer, channel: .web)
            .answer(LogIndex(entry), nil, declined: !isGift)
        return "You have \(isGift ? "given" : "declined") \(count: count, "device", "devices")."
    }
}
