import Catalogue
import Client
import HTTPTypes
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// One offer, for its seller and for buyers.
extension MarketPage {
    func page(of id: String, _ values: FormValues, problems: [String: String] = [:]) async throws
        -> PortalAnswer
    {
        guard let entry = UInt64(decimal: id),
            let offer = try await routes.client.jsonIfPresent("/v1/offers/\(entry)")
        else {
            return .problem("This offer has ended", "<p>It was sold or withdrawn.</p>", .notFound)
        }
        let left = offer.number("units") ?? 0
        let units = min(left, max(1, UInt64(decimal: values["units"]) ?? left))
        let quote = try await routes.client.json("/v1/offers/\(entry)/quote?units=\(units)")
        let isOwn = offer.text("seller") == "\(visitor.account)"
        let isOver = MarketPage.isOver(offer)
        let parts = offer.standingParts
        let isSuspended = parts.contains { $0.notes.contains(.holderSuspended) }
        let suspension: HTML =
            isSuspended ? "<p class=\"notice bad\">The seller is suspended.</p>\n" : .empty
        let isOpen = !isOver && !isSuspended && parts.faults.isEmpty
        let seller = try await routes.client.name(of: offer.text("seller"))
        let band = try await routes.client.priceBand(ofOffer: offer) ?? ""
        return .page(
            PortalPage(
                title: "Offer \(entry)", heading: "Offer \(entry)",
                body: """
                    <section class="narrow"><p class="lead">\(grouped: left) × \
                    \(MarketPage.energy(offer)) of solar energy by \(user: seller), made in \
                    \(try await origin(of: offer)), for \(decimal: offer.text("price")) EDM
                    each. The offer \(isOver ? "ran out" : "ends") on \
                    \(HTML.date(MarketPage.end(of: offer))). \(user: band)</p>
                    \(HTML.warning(parts))\(suspension)<p>\(HTML.link(
                        "/offers/\(entry)", "Its plant, and who vouches for it"))</p>
                    \(!isOwn && isTrader && isOpen
                        ? try await purchase(entry, units, left, quote) : .empty)\
                    </section>
                    \(isOwn ? sellersForms(entry, values, problems, parts) : .empty)
                    """, status: problems.isEmpty ? .ok : .unprocessableContent,
                place: MarketPage.place))
    }

    private func purchase(
        _ entry: UInt64, _ units: UInt64, _ left: UInt64, _ quote: CanonicalJSON
    ) async throws -> HTML {
        let total = quote.text("total")
        let has = try await routes.client.json("/v1/accounts/\(visitor.account)/balance")
            .text("amount")
        let isEnough = UInt64(millionth: has) ?? 0 >= UInt64(millionth: total) ?? .max
        let deed: HTML =
            isEnough
            ? HTML.form(
                "\(MarketPage.place)/\(entry)", "Buy \(grouped: units) now",
                PortalRoutes.number + HTML.hidden("units", "\(units)")
                    + HTML.hidden("total", total) + HTML.hidden("do", "buy"))
            : """
            <p class="notice bad">You have \(decimal: has) EDM: that is not enough. Buy fewer,
            or ask the initiative for EDM.</p>

            """
        return """
            \(HTML.form(
                "\(MarketPage.place)/\(entry)", "Show the price", isQuestion: true,
                HTML.fields([
                    HTML.FormField(
                        "units", "How many", .input("number"), value: "\(units)",
                        hint: "There are \(grouped: left).")
                ])))
            <p class="lead">\(grouped: units) cost \(decimal: total) EDM, of which \
            \(quote.text("buyerFee")) are a fee.</p>
            \(deed)
            """
    }

    private func sellersForms(
        _ entry: UInt64, _ values: FormValues, _ problems: [String: String],
        _ parts: [Standing.Part]
    ) -> HTML {
        guard isTrader else { return .empty }
        let place = "\(MarketPage.place)/\(entry)"
        func form(_ deed: String, _ button: HTML, _ fields: [HTML.FormField]) -> HTML {
            let hidden = HTML.hidden("do", deed) + HTML.hidden("offer", "\(entry)")
            let shown = values.html(Array(fields.dropFirst()), problems)
            return HTML.form(place, button, PortalRoutes.number + hidden + shown)
        }
        let longer: HTML =
            parts.faults.isEmpty || problems["until"] != nil
            ? form("extend", "Extend it", MarketActions.extend.formFields)
            : "<p>It cannot be extended while its energy cannot be sold.</p>\n"
        return """
            <section class="narrow"><h2>Offer it for longer</h2>
            \(longer)</section>
            <section class="narrow"><h2>Offer fewer</h2>
            \(form("reduce", "Take these back", MarketActions.reduce.formFields))</section>
            <section class="narrow"><h2>Take all of them back</h2>
            \(HTML.button("End this offer", place, ["do": "withdraw"], isGrave: true))</section>

            """
    }

    /// A form's problems stay on the offer's page, and so does a refusal, beside `field`.
    private func tried(
        _ id: String, _ values: FormValues, _ problems: [String: String], field: String,
        _ body: () async throws -> HTML
    ) async throws -> PortalAnswer {
        guard problems.isEmpty else { return try await page(of: id, values, problems: problems) }
        do {
            let notice = try await routes.once(values) { .done(try await body()) }
            return try await page(notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, values, problems: [field: reason.localized])
        }
    }

    private func extend(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        let (action, problems) = try await MarketActions.extend.read(values, routes.client)
        return try await tried(id, values, problems, field: "until") {
            try await routes.client.requireUsable(offer: action.offer)
            try await signed(.extendOffer(action))
            return "The offer now ends on \(HTML.date(Timestamp(action.until)))."
        }
    }

    private func reduce(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        let (action, problems) = try await MarketActions.reduce.read(values, routes.client)
        return try await tried(id, values, problems, field: "units") {
            try await signed(.reduceOffer(action))
            return "You took \(grouped: action.units) back from the offer."
        }
    }

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id) else { return .redirect(MarketPage.place) }
        if values["do"] == "extend" { return try await extend(id, values) }
        if values["do"] == "reduce" { return try await reduce(id, values) }
        return try await tried(values) {
            guard values["do"] == "buy" else {
                try await signed(.withdrawOffer(.with { $0.offer = entry }))
                return "The offer has ended."
            }
            try await routes.client.requireUsable(offer: entry)
            let receipt = try await signed(
                .buy(
                    .with {
                        $0.offer = entry
                        $0.units = UInt64(decimal: values["units"]) ?? 0
                        // What was shown, and no more.
                        $0.atMost = UInt64(millionth: values["total"]) ?? 0
                    }))
            let range = receipt.event("sold")?.text("range") ?? ""
            let name = DRECRange(range)?.shortName ?? range
            return "They are yours: \(HTML.link("/drecs/\(range)", HTML(name)))."
        }
    }
}
