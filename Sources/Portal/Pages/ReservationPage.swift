import Catalogue
import Client
import HTTPTypes
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// One reservation: its terms and deliveries, and what its buyer or an owner can do.
struct ReservationPage: VisitorPage {
    /// Devices whose names are looked up, each by a request of its own.
    private static let namedDevices = 20

    let routes: PortalRoutes
    let visitor: Visitor

    private var now: Timestamp { Timestamp(Entrance.now) }

    func page(of id: String, notice: HTML = .empty) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let item = try await routes.client.jsonIfPresent("/v1/reservations/\(entry)")
        else {
            return .problem("No such reservation", "<p>It is not on the ledger.</p>", .notFound)
        }
        let buyer = item.text("buyer")
        let name = try await routes.client.name(of: buyer)
        let months = try await routes.client.all("/v1/reservations/\(entry)/months")
        let value = ProtoReservationValue(item)
        let (target, came) = (value.terms.target, value.completed)
        let progress: HTML =
            target == 0 ? .empty : "<progress max=\"\(target)\" value=\"\(came)\"></progress>\n"
        let energy = months.reduce(0) { $0 + $1.wattHours }
        let open = energy - min(energy, came * WattHours.perDREC)
        let rest: HTML = """
            <p class="note">\(grouped: open) Wh of these do not add up to a whole certificate: \
            each country and year is counted separately.</p>

            """
        let deliveries = HTML.table(
            "By the month of generation. Late: delivered after the period",
            [.text("Month"), .number("kWh"), .number("Of which late")],
            months.map { month in
                [
                    HTML(month.text("month")),
                    "\(decimal: month.wattHours.thousandth)",
                    "\(decimal: (month.number("lateWattHours") ?? 0).thousandth)",
                ]
            })
        return .page(
            title: "Reservation \(entry)", place: "/my/reservations",
            body: """
                \(notice)<section><p class="lead">\(user: name) wants \
                \(target == 0 ? "all energy" : "\(grouped: target) kWh") of \
                \(count: item.number("askedDevices") ?? 0, "device", "devices"), generated \
                from <time>\(item.day("start"))</time> to \
                <time>\(ReservationsPage.last(item))</time>.</p>
                \(progress)<p>\(grouped: came) kWh have been delivered, \
                \(count: value.given, "device was", "devices were") given. \
                <strong>\(value.state(at: now))</strong></p>
                <p>\(value.terms.conditions.joined(separator: " "))</p>
                \(months.isEmpty ? .empty : deliveries)\(open > 0 ? rest : .empty)\
                <p><a href="/v1/reservations/\(entry)/months?format=spreadsheet" download>\
                These months as CSV</a> ·
                <a href="/v1/reservations/\(entry)/devices?format=spreadsheet" download>\
                Its devices as CSV</a></p></section>
                \(buyer == "\(visitor.account)"
                    ? try await owners(entry) + changes(entry, value)
                    : try await answers(entry, isOpen: value.takesAnswers(at: now)))
                """)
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
            let devices = DeviceRanges(action.text("devices"))
            let count = devices?.count ?? 0
            rows.append([
                HTML(user: try await routes.client.name(of: answer.text("account"))),
                action["declined"] == true
                    ? "no" : "yes, \(count: count, "device", "devices")",
                ReservationPage.some(devices),
                HTML(answer.day("time")),
            ])
        }
        guard !rows.isEmpty else { return .empty }
        return HTML.section(
            "Owners’ answers",
            HTML.table(
                "Newest first",
                [.text("Owner"), .text("Answer"), .text("Devices"), .text("Day")], rows))
    }

    /// The first of up to 2 000 ranges.
    private static func some(_ devices: DeviceRanges?) -> HTML {
        let runs = devices?.text.split { $0 == "," || $0 == " " } ?? []
        return HTML(runs.prefix(10).joined(separator: ", ") + (runs.count > 10 ? " …" : ""))
    }

    /// What the account can say to it, for its own devices.
    private func answers(_ entry: UInt64, isOpen: Bool) async throws -> HTML {
        let devices = try await signer.client.all(
            ListResource.reservedDevices(of: LogIndex(entry), owner: signer.account).path)
        guard !devices.isEmpty else { return .empty }
        let open = devices.filter { $0["given"] != true }
        let declined = try await said(to: entry).filter { $0["action"]?["declined"] == true }
            .compactMap { DeviceRanges($0["action"]?.text("devices") ?? "") }
        func state(_ device: CanonicalJSON) -> HTML {
            if device["given"] == true { return "given" }
            if device["promised"] == true { return "promised to another buyer or project" }
            guard let id = DeviceID(argument: device.text("device")) else { return .empty }
            return declined.contains { $0.contains(id) }
                ? "declined" : isOpen ? "not yet" : "not given"
        }
        let names = try await names(of: devices)
        let rows = devices.prefix(100).map { device -> [HTML] in
            let id = device.text("device")
            let name: HTML = names[id].map { " \(user: $0)" } ?? .empty
            return [
                HTML.link("/my/devices/\(id)", HTML(id)) + name, state(device),
                HTML(ProtoDeviceKind(word: device.text("kind"))?.label ?? ""),
                HTML(device.countryName),
                "\(decimal: (device.number("capacityWatts") ?? 0).thousandth) kW",
            ]
        }
        let free = DeviceRanges(open.filter { $0["promised"] != true }, named: "device")
        let give = form(entry, "give", "Give them", "Devices to give", free.text)
        let rest = DeviceRanges(open, named: "device").text
        let decline = form(entry, "decline", "Decline them", "Devices to decline", rest)
        let buttons = (free.count > 0 ? give : .empty) + HTML.folded("Decline", decline)
        return """
            <section><h2>Your devices that are asked for</h2>
            \(open.isEmpty || !isTrader || !isOpen ? .empty : buttons)\
            \(HTML.table(
                "\(devices.count) in all",
                [.text("Device"), .text("State"), .text("Kind"), .text("Country"), .number("Size")],
                rows))\
            </section>

            """
    }

    /// What the account calls the first of its devices, by their numbers.
    private func names(of devices: [CanonicalJSON]) async throws -> [String: String] {
        let known = try await routes.store.deviceNames(of: visitor.account)
        guard !known.isEmpty else { return [:] }
        var names: [String: String] = [:]
        for id in devices.prefix(ReservationPage.namedDevices).map({ $0.text("device") }) {
            let device = try await routes.client.json("/v1/devices/\(id)")
            names[id] = known[device.text("externalIdHash")]
        }
        return names
    }

    private func form(
        _ entry: UInt64, _ deed: String, _ button: HTML, _ label: HTML, _ devices: String = ""
    ) -> HTML {
        let field = HTML.FormField(
            "devices", label, value: devices, hint: "By their numbers, such as D5..9, D12.")
        return HTML.form(
            "/my/reservations/\(entry)", button,
            HTML.hidden("do", deed) + HTML.fields([field], of: deed))
    }

    private func changes(_ entry: UInt64, _ value: ProtoReservationValue) -> HTML {
        if value.isMet {
            return """
                <p><a class="button" href="/my/certificates">Use or transfer it</a></p>

                """
        }
        guard isTrader, !value.isOver(at: now), now.rawValue < value.terms.end else {
            return .empty
        }
        let add = form(entry, "add", "Ask for them too", "More devices")
        let devices: HTML = """
            <p>It asks for \(value.devices.text).</p>
            \(value.terms.allOrNone ? .empty : add)\
            \(form(entry, "release", "Release them", "Devices that you no longer want"))
            """
        return """
            <section>\(HTML.folded("Add or release devices", devices))
            <details><summary>End it now</summary>
            <p>Energy generated so far is still delivered, but nothing after that.</p>
            \(HTML.button("End it", "/my/reservations/\(entry)", ["do": "end"]))</details></section>

            """
    }

    // MARK: Doing

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = LogIndex(argument: id) else { return .redirect("/my/reservations") }
        do {
            let devices = DeviceRanges(values["devices"])
            guard devices != nil || values.filled("devices") == nil else {
                throw ClientFailure.refused("Name devices by their numbers, such as D5..9, D12.")
            }
            if values["do"] == "give", !ConfirmationPage.isConfirmed(values) {
                return try await lastLook(entry, devices, values)
            }
            let done = try await sign(values["do"], entry, devices)
            return try await page(of: id, notice: .done(done))
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, notice: PortalPage.refusal(reason.localized))
        }
    }

    private func lastLook(_ entry: LogIndex, _ chosen: DeviceRanges?, _ values: FormValues)
        async throws -> PortalAnswer
    {
        let devices = try await ReservationAnswers(signer, channel: .web).checked(
            entry, chosen, declined: false)
        let item = try await routes.client.json("/v1/reservations/\(entry.rawValue)")
        let buyer = try await routes.client.name(of: item.text("buyer"))
        let target = item.number("targetKilowattHours") ?? 0
        let path = "/my/reservations/\(entry.rawValue)"
        return ConfirmationPage.page(
            """
            The energy of <strong>\(count: devices.count, "device", "devices")</strong> \
            (\(ReservationPage.some(devices))) from \
            \(item.day("start")) to \(ReservationsPage.last(item)) goes to \
            \(user: buyer), \(target == 0 ? "all of it" : "at most \(grouped: target) kWh"). You
            cannot take that back. \(ProtoReserve.certifiedEnergyStays)
            """, values, to: path, "Yes, give them", place: "/my/reservations", back: path)
    }

    /// What was done, in words.
    private func sign(_ deed: String, _ entry: LogIndex, _ devices: DeviceRanges?) async throws
        -> HTML
    {
        var change = ProtoChangeReservation.with { $0.reservation = entry.rawValue }
        switch deed {
        case "add": change.add = devices?.messages ?? []
        case "release": change.release = devices?.messages ?? []
        case "end": change.end = 1
        default:
            let isGift = deed == "give"
            let count = try await ReservationAnswers(signer, channel: .web).answer(
                entry, devices, declined: !isGift)
            return "You have \(isGift ? "given" : "declined") \(count: count, "device", "devices")."
        }
        try await signed(.changeReservation(change))
        return deed == "end" ? "It ends now." : "Its devices are changed."
    }
}
