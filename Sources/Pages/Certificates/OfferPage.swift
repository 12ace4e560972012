import Catalogue
import Gateway
import HTTPTypes
import Ledger
import Markup
import Primitives
import Wire

/// What is for sale: of which programme and from where it is, and who vouches for it.
struct OfferPage: Sendable {
    let gateway: any LedgerGateway
    let site: PublicSite

    func page(_ asked: PageRequest) async throws -> Page {
        guard let number = UInt64(decimal: asked.id),
            let offer: OfferRecord = try await gateway.item(number),
            let range = DRECRange(offer.value.terms.range)
        else { return try await over(asked.id) }
        var names = AccountNames(gateway)
        let path = "/offers/\(number)"
        let terms = offer.value.terms
        let price: HTML = "\(terms.price.millionth) EDM"
        let goods: HTML =
            offer.value.whole
            ? "\(count: offer.value.units, offer.unit.one, offer.unit.many) for \(price) each"
            : "\(grouped: offer.value.units) kWh for \(price) a kWh"
        let country = try await gateway.project(range.series.project)?.value.country ?? ""
        let portal = site.isInPortal ? "" : site.portal
        let buy: HTML =
            portal.map {
                """
                <p><a class="button" href="\($0)/my/market/\(number)">Buy in your account</a></p>

                """
            } ?? .empty
        let what = try await self.goods(range, &names)
        let all = try await HTML.facts(of: offer, names: &names)
        return Page(
            title: "Offer \(number)",
            heading: """
                \(grouped: offer.kilowattHours) kWh from \(CountryNames.name(of: country)) for sale
                """,
            body: """
                <p class="lead">\(try await names.link(AccountID(offer.value.seller))) sells \
                \(goods), until \(HTML.date(Timestamp(terms.until))).</p>
                \(buy)\(HTML.section("What is sold", HTML.facts(what)))
                \(HTML.folded("The offer in the ledger", all))
                """,
            json: "/v1\(path)", path: path,
            commands: ["drec market list"])
    }

    /// An offer that nobody can take any more leaves its entry, and what became of it.
    private func over(_ id: String) async throws -> Page {
        guard let number = UInt64(decimal: id),
            let entry = try await gateway.transaction(at: LogIndex(number)),
            case .offer = entry.body.action
        else { return Notices.notFound("Offer \(id)") }
        return Page(
            title: "Offer \(number)", heading: "This offer has ended",
            body: """
                <p class="lead">It has sold out, expired or been withdrawn.</p>
                <p><a href="/entries/\(number)">What was offered</a> ·
                <a href="/offers">What is for sale now</a></p>

                """, path: "/offers/\(number)", status: .notFound)
    }

    /// What a buyer asks of the energy before he pays.
    private func goods(
        _ range: DRECRange, _ names: inout AccountNames
    ) async throws -> [(name: HTML, value: HTML)] {
        let project = try await gateway.project(range.series.project)
        let programme = try await gateway.programmes().first {
            $0.number == project?.value.programme
        }
        // Its first certificate tells of its plant; the range may be wider than an answer.
        let first = DRECRange(series: range.series, first: range.first, last: range.first)
        let known = try await gateway.provenance(of: first ?? range)
        var plant: HTML = .empty
        if let source = known?.sources.first,
            let device = try await gateway.device(source.device)?.value.details
        {
            plant = "\(Words.power(device.capacityWatts)) \(device.kind.label.lowercased())"
        }
        let readings = (known?.verified?.verifications ?? []).map { verification in
            HTML.link(
                "/verifications/\(verification.entry.rawValue)",
                HTML(verification.entry.description))
        }
        return [
            ("Programme", HTML(user: programme?.value.title ?? "")),
            ("Its registry", HTML(user: programme?.value.registry ?? "")),
            ("Method", "Metered solar energy"), ("Year", HTML(String(range.series.vintage))),
            ("Region", HTML(user: project?.value.region ?? "")), ("Plant", plant),
            ("Evidence", try await DRECPage.evidence(known?.verified, &names)),
            ("Readings, with their hash", readings.joined(by: ", ")),
            ("Issued there", DRECPage.registry(known?.verified, of: range)),
        ]
    }
}
