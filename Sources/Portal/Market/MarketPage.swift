import Catalogue
import Client
import Ledger
import Localization
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// What is for sale, what the account sells, and readings that must be attested first.
struct MarketPage: VisitorPage {
    static let place = "/my/market"
    /// Ranges that the form suggests; any other can be typed.
    private static let suggestions = 400

    let routes: PortalRoutes
    let visitor: Visitor

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let balance = try await routes.client.json("/v1/accounts/\(visitor.account)/balance")
        let offers = try await routes.client.all("/v1/offers", limit: 200)
        let own = offers.filter { $0.text("seller") == "\(visitor.account)" }
        let running = offers.filter {
            $0.text("seller") != "\(visitor.account)" && !MarketPage.isOver($0)
        }
        let others = running.filter { $0.standingParts.faults.isEmpty }
        let blocked = running.filter { !$0.standingParts.faults.isEmpty }
        let evidence = try await routes.client.all(
            "/v1/verifications?account=\(visitor.account)", limit: 20)
        return .page(
            title: "Market", place: MarketPage.place, problems: problems,
            body: """
                \(notice)<p class="lead">You have \(decimal: balance.text("amount")) EDM to pay
                with, the market’s own currency, issued by the initiative.</p>
                <p><a href="\(OfficialPage.place)">Official certificates</a>: use those that you
                have, and ask registries for more.</p>
                \(HTML.section(
                    "For sale",
                    others.isEmpty
                        ? "<p>Nobody else offers any now.</p>\n" : try await table(others)))\
                \(blocked.isEmpty
                    ? .empty : HTML.section("Not for sale now", try await table(blocked)))\
                \(own.isEmpty ? .empty : HTML.section("Your offers", try await table(own)))\
                \(evidence.isEmpty
                    ? .empty : HTML.section("Your verified readings", list(evidence)))\
                \(isTrader
                    ? form(values, problems, try await offerable())
                        + paymentForm(values, problems) : .empty)
                """)
    }

    private func table(_ offers: [CanonicalJSON]) async throws -> HTML {
        var rows: [[HTML]] = []
        for offer in offers {
            let id = offer.text("entry")
            rows.append([
                HTML.link("\(MarketPage.place)/\(id)", HTML(MarketPage.name(of: offer)))
                    + HTML.faults(offer.standingParts),
                HTML(try await origin(of: offer)),
                "\(decimal: offer.text("units")) × \(MarketPage.energy(offer))",
                "\(decimal: offer.text("price")) EDM",
                HTML(user: try await routes.client.name(of: offer.text("seller"))),
                MarketPage.isOver(offer) ? "ran out" : HTML.date(MarketPage.end(of: offer)),
            ])
        }
        return HTML.table(
            "Newest first",
            [
                .text("Certificates"), .text("Made in"), .text("Amount"), .number("Price each"),
                .text("Seller"), .text("Until"),
            ], rows)
    }

    /// As a registry counts them, where one has issued them.
    private static func name(of offer: CanonicalJSON) -> String {
        let range = offer.text("range")
        return offer.text("unit") == "EAC" ? DRECRange(range)?.shortName ?? range : range
    }

    static func end(of offer: CanonicalJSON) -> Timestamp { offer.time("until") }

    static func isOver(_ offer: CanonicalJSON) -> Bool { end(of: offer).rawValue < Entrance.now }

    /// `United States, 2026`
    func origin(of offer: CanonicalJSON) async throws -> String {
        guard let series = DRECRange(offer.text("range"))?.series,
            let country = try await routes.origins.country(of: series.project)
        else { return "" }
        return "\(country.name), \(series.vintage)"
    }

    static func energy(_ offer: CanonicalJSON) -> String {
        offer.text("unit") == "EAC" ? "1 MWh" : "1 kWh"
    }

    private func list(_ evidence: [CanonicalJSON]) -> HTML {
        let words = [
            "open": "waiting for attestors", "issued": "issued", "frozen": "frozen",
            "corrected": "replaced",
        ]
        let rows = evidence.map { item -> [HTML] in
            let mayIssue =
                ["open", "frozen"].contains(item.text("status")) && item.hasTwoAttestors
            let button = HTML.button(
                "Make certificates", MarketPage.place,
                ["evidence": item.text("entry"), "do": "issue"], isMain: true)
            return [
                HTML.link(
                    "\(AttestationsPage.place)/\(item.text("entry"))",
                    HTML(item.day("submitted"))),
                "\(grouped: item.wattHours / WattHours.perDREC)",
                "\(item.standingAttestors.count)",
                mayIssue ? button : HTML(words[item.text("status")] ?? item.text("status")),
            ]
        }
        return HTML.table(
            "Newest first",
            [.text("Sent"), .number("kWh"), .number("Vouch for it"), .text("State")], rows)
    }

    /// EDM that one account sends another: what the initiative does before anybody can buy.
    private func paymentForm(_ values: FormValues, _ problems: [String: String]) -> HTML {
        let fields = values.filling(MarketActions.transfer.formFields, problems)
        let form = HTML.form(
            MarketPage.place, "Send them",
            PortalRoutes.number + HTML.hidden("do", "pay") + HTML.fields(fields, of: "pay"))
        let folded = HTML.folded("Send EDM to somebody", isOpen: values["do"] == "pay", form)
        return "<section>\(folded)</section>\n"
    }

    /// What the account could offer, as the form takes it.
    private func offerable() async throws -> [String] {
        var found: [String] = []
        // Many lots are of few projects.
        var isAttested: [ProjectID: Bool] = [:]
        for kind in [HoldingKind.official, .plain] {
            let parts = try await routes.client.parts(of: visitor.account, kind)
            for range in parts.filter({ $0.verdict == .available }).map(\.range).merged {
                let project = range.series.project
                if isAttested[project] == nil {
                    let kind = try await routes.client.json("/v1/projects/\(project)").text("kind")
                    isAttested[project] = kind == "attested"
                }
                // Energy that no registry has issued is sold by the kWh, as D-RECs.
                let name = kind == .plain ? range.description : range.shortName
                if isAttested[project] == true { found.append(name) }
            }
        }
        return Array(found.prefix(MarketPage.suggestions))
    }

    private func form(
        _ values: FormValues, _ problems: [String: String], _ offerable: [String]
    ) -> HTML {
        var fields = values.filling(MarketActions.offer.formFields, problems)
        fields[0].suggestions = offerable
        if fields[0].value.isEmpty { fields[0].value = offerable.first ?? "" }
        return """
            <section>\(HTML.folded(
                "Sell verified certificates",
                isOpen: values["do"] == "sell" || values.filled("range") != nil,
                """
                <p class="note">Only energy that others vouch for is sold here: that of plants in a
                registry’s programme. The initiative knows how a plant takes part. Other
                certificates go to their buyer <a href="/my/certificates">by a transfer</a>.</p>
                \(HTML.form(
                    MarketPage.place, "Offer them",
                    PortalRoutes.number + HTML.hidden("do", "sell")
                        + HTML.fields(fields)))
                """))</section>

            """
    }

    // MARK: Doing

    func change(_ values: FormValues) async throws -> PortalAnswer {
        switch values["do"] {
        case "issue": return try await issue(values)
        case "sell": return try await sell(values)
        case "pay": return try await pay(values)
        default: return .redirect(MarketPage.place)
        }
    }

    private func issue(_ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: values["evidence"]) else {
            return .redirect(MarketPage.place)
        }
        return try await tried {
            _ = try await VerifiedReads(LogIndex(entry), routes.client)
                .issue(signer, channel: .web)
            return "Their certificates are issued."
        }
    }

    private func pay(_ values: FormValues) async throws -> PortalAnswer {
        let (payment, problems) = try await MarketActions.transfer.read(values, routes.client)
        guard problems.isEmpty else { return try await page(values, problems: problems) }
        guard ConfirmationPage.isConfirmed(values) else {
            let name = try await routes.client.name(of: "\(AccountID(payment.to))")
            return ConfirmationPage.page(
                "<strong>\(decimal: payment.micro.millionth) EDM</strong> go to \(user: name).",
                values, to: MarketPage.place, "Yes, send them", place: MarketPage.place,
                back: values.address(MarketPage.place, ["do", "to", "amount"]))
        }
        return try await tried(values) {
            try await signed(.transferUnits(payment))
            return "The payment was sent."
        }
    }

    private func sell(_ values: FormValues) async throws -> PortalAnswer {
        var (offer, problems) = try await MarketActions.offer.read(values, routes.client)
        if !(Entrance.now...Entrance.now + LedgerLimits.offerSeconds).contains(offer.until) {
            problems["until"] = "A day within a year from now, please."
        }
        guard problems.isEmpty, let range = DRECRange(offer.range) else {
            return try await page(values, problems: problems)
        }
        let preview: OfferPreview
        do {
            try await routes.client.requireUsable([range])
            preview = try await OfferPreview(
                offer, of: range, typed: values["range"], routes.client)
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["range": reason.localized])
        }
        guard ConfirmationPage.isConfirmed(values) else {
            return ConfirmationPage.page(
                total(of: range, offer, preview), values,
                to: MarketPage.place,
                "Yes, offer them", place: MarketPage.place,
                back: values.address(MarketPage.place, ["do", "range", "price", "until"]))
        }
        return try await tried(values) {
            try await signed(.offer(offer))
            return "\(range.shortName): now for sale."
        }
    }

    /// What all of it costs: official certificates are sold by the MWh, others by the kWh.
    private func total(of range: DRECRange, _ offer: ProtoOffer, _ preview: OfferPreview) -> HTML {
        let all: HTML = preview.total.map { "\(decimal: $0.millionth) EDM" } ?? "more than there is"
        return """
            You offer <strong>\(grouped: range.count) kWh</strong> (\(range.shortName)) until \
            \(HTML.date(Timestamp(offer.until))) for \
            \(decimal: offer.price.millionth) EDM a \(preview.isByMegawattHour ? "MWh" : "kWh"): \
            <strong>\(all)</strong> for all of it. \(user: preview.band?.localized ?? "")
            """
    }

    /// Does something once, and says on the page what came of it.
    func tried(
        _ values: FormValues = FormValues(), _ body: () async throws -> HTML
    ) async throws -> PortalAnswer {
        do {
            let notice = try await routes.once(values) { .done(try await body()) }
            return try await page(notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(values, notice: PortalPage.refusal(reason.localized))
        }
    }
}
