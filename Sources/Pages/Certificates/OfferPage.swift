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
        let parts = offer.parts
        let obstacles = HTML.notes(parts).map { "<p class=\"notice bad\">\($0).</p>\n" as HTML }
        let isOpen = parts.faults.isEmpty && obstacles.isEmpty
        let buy: HTML =
            (isOpen ? portal : nil).map {
                """
                <p><a class="button" href="\($0)/my/market/\(number)">Buy in your account</a></p>

                """
            } ?? .empty
        let known = try await gateway.provenance(of: range)
        let what = try await self.goods(range, known, &names)
        let claims = ClaimTable(
            readings: known?.sources.map(\.read) ?? [], network: gateway.network.hash)
        let all = try await HTML.facts(of: offer, names: &names)
        return Page(
            title: "Offer \(number)",
            heading: """
                \(grouped: offer.kilowattHours) kWh from \(CountryNames.name(of: country))\
                \(isOpen ? " for sale" : ", not for sale now")
                """,
            body: """
                <p class="lead">\(try await names.link(AccountID(offer.value.seller))) \
                \(isOpen ? "sells" : "offered") \(goods), \
                until \(HTML.date(Timestamp(terms.until))).</p>
                \(HTML.warning(parts))\(obstacles)\
                \(buy)\
                \(HTML.section(isOpen ? "What is sold" : "What was offered", HTML.facts(what)))
                \(claims.html(all: "/v1/drecs/\(range)/provenance"))\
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
        _ range: DRECRange, _ known: ProvenanceRecord?, _ names: inout AccountNames
    ) async throws -> [(name: HTML, value: HTML)] {
        let project = try await gateway.project(range.series.project)
        let programme = try await gateway.programmes().first {
            $0.number == project?.value.programme
        }
        let generation = try await gateway.generation(of: [range])
        var plant = HTML(Digits.count(UInt64(generation.devices.count), "device", "devices"))
        if let only = generation.devices.first, generation.devices.count == 1,
            let device = try await gateway.device(only)?.value.details
        {
            plant = "\(Words.power(device.capacityWatts)) \(device.kind.label.lowercased())"
        }
        let method: HTML =
            generation.isEstimated
            ? "Includes solar energy derived from payments"
            : generation.isComplete && generation.period != nil ? "Metered solar energy" : .empty
        var evidence = HTML.empty
        if let known { evidence = try await DRECPage.evidence(known, &names) }
        let readings = (known?.verified?.verifications ?? []).map { verification in
            HTML.link(
                "/verifications/\(verification.entry.rawValue)",
                HTML(verification.entry.description))
        }
        return [
            ("Programme", HTML(user: programme?.value.title ?? "")),
            ("Its registry", HTML(user: programme?.value.registry ?? "")),
            ("Method", method), ("Year", HTML(String(range.series.vintage))),
            ("Region", HTML(user: project?.value.region ?? "")),
            ("Plant", generation.devices.isEmpty ? .empty : plant),
            ("Evidence", evidence),
            ("Notes", HTML.lines(HTML.notes(Standing(of: range, facts: generation.history).parts))),
            ("Readings, with their hash", readings.joined(by: ", ")),
            ("Issued there", known.map(DRECPage.registry) ?? .empty),
        ]
    }
}
