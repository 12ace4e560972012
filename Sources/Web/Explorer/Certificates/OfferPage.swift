import Gateway
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// What is for sale: of which programme and from where it is, and who attested it.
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
        let code: String = try await gateway.project(range.series.project)?.value.country ?? ""
        let country: String = Words.country(code)
        let seller = try await names.link(AccountID(offer.value.seller))
        let declaration: HTML = try await declaration(behind: offer, &names)
        let portal = site.isInPortal ? "" : site.portal
        let parts = offer.parts
        let obstacles = HTML.notes(parts).map { "<p class=\"notice bad\">\($0).</p>\n" as HTML }
        let isOpen = parts.areSellable
        let buy: HTML =
            (isOpen ? portal : nil).map {
                .paragraph(
                    .linkButton(
                        "\($0)/my/market/\(number)", tr("Buy in your account"), isPrimary: true))
            } ?? .empty
        let known = try await gateway.provenance(of: range)
        let what = try await self.goods(range, known, &names)
        let heading = isOpen ? tr("What is sold") : tr("What was offered")
        let claims = ClaimTable(
            readings: known?.sources.map(\.read) ?? [], network: gateway.network.hash,
            countries: [code])
        let all = try await HTML.facts(of: offer, names: &names)
        let converted = offer.convertedPrice.map { HTML($0.sentence) } ?? .empty
        return Page(
            title: Phrase("Offer {number}", ["number": String(number)]),
            heading: isOpen
                ? tr(
                    "{amount} kWh for sale ({country})",
                    ["amount": offer.kilowattHours, "country": country])
                : tr(
                    "{amount} kWh, not for sale now ({country})",
                    ["amount": offer.kilowattHours, "country": country]),
            body: """
                \(HTML.lead(sentence(offer, by: seller, isOpen: isOpen), converted))\
                \(HTML.warning(parts))\(obstacles)\(declaration)\
                \(buy)\
                \(HTML.section(heading, HTML.facts(what)))
                \(claims.html(all: "/v1/drecs/\(range)/provenance"))\
                \(HTML.folded(tr("The offer in the ledger"), all))
                """,
            json: "/v1\(path)", path: path,
            commands: ["drec offer list"])
    }

    private func declaration(behind offer: OfferRecord, _ names: inout AccountNames) async throws
        -> HTML
    {
        guard let pool = try await gateway.project(PoolID(offer.value.terms.range.project)),
            let owner: AccountRecord = try await gateway.item(pool.value.owner),
            let seller: AccountRecord = try await gateway.item(offer.value.seller)
        else { return .empty }
        var reviewer: String?
        if let review = seller.oversight.review {
            reviewer = try await names.name(AccountID(review.reviewer))
        }
        return .paragraph(
            tr("Seller: {check}.", ["check": Phrase.companyCheck(by: reviewer)]),
            HTML((owner.oversight.declaration ?? .init()).sentences))
    }

    private func sentence(_ offer: OfferRecord, by seller: HTML, isOpen: Bool) -> HTML {
        let (units, terms) = (offer.value.units, offer.value.terms)
        let (price, day) = (Words.money(terms.price), HTML.date(Timestamp(terms.until)))
        let goods =
            offer.value.whole
            ? tr(
                "{count} registry certificate for {price} each",
                plural: "{count} registry certificates for {price} each", count: units,
                ["price": price])
            : tr("{amount} kWh for {price} a kWh", ["amount": units, "price": price])
        return isOpen
            ? tr(
                "{seller} sells {goods}, until {day}.",
                ["seller": seller, "goods": goods, "day": day])
            : tr(
                "{seller} offered {goods}, until {day}.",
                ["seller": seller, "goods": goods, "day": day])
    }

    /// An offer that nobody can take any more leaves its entry, and what became of it.
    private func over(_ id: String) async throws -> Page {
        guard let number = UInt64(decimal: id),
            let entry = try await gateway.transaction(at: LogIndex(number)),
            case .offer = entry.body.action
        else { return Notices.notFound(Phrase("Offer {number}", ["number": PhraseValue.user(id)])) }
        return Page(
            title: Phrase("Offer {number}", ["number": String(number)]),
            heading: tr("This offer has ended"),
            body: """
                <p class="lead">\(tr("It has sold out, expired or been withdrawn."))</p>
                <p><a href="/entries/\(number)">\(tr("What was offered"))</a> ·
                <a href="/offers">\(tr("What is for sale now"))</a></p>

                """, path: "/offers/\(number)", status: .notFound)
    }

    /// The facts that a buyer checks before paying.
    private func goods(
        _ range: DRECRange, _ known: ProvenanceRecord?, _ names: inout AccountNames
    ) async throws -> [(name: HTML, value: HTML)] {
        let project = try await gateway.project(range.series.project)
        let programme = try await gateway.programmes().first {
            $0.number == project?.value.programme
        }
        let generation = try await gateway.generation(of: [range])
        var devices = Words.devices(generation.devices.count)
        if let only = generation.devices.first, generation.devices.count == 1,
            let device = try await gateway.device(only)?.value.details
        {
            devices = device.summary
        }
        let method: HTML =
            generation.isEstimated
            ? tr("Includes solar energy derived from payments")
            : generation.isComplete && generation.period != nil
                ? tr("Metered solar energy") : .empty
        var evidence = HTML.empty
        if let known { evidence = try await DRECPage.evidence(known, &names) }
        let readings = (known?.verified?.verifications ?? []).map { verification in
            HTML.link(
                "/verifications/\(verification.entry.rawValue)",
                HTML(verification.entry.description))
        }
        return [
            (tr("Programme"), HTML(user: programme?.value.title ?? "")),
            (tr("Its registry"), HTML(user: programme?.value.registry ?? "")),
            (tr("Method"), method), (tr("Year"), HTML(String(range.series.vintage))),
            (tr("Region"), HTML(user: project?.value.region ?? "")),
            (tr("Device"), generation.devices.isEmpty ? .empty : devices),
            (tr("Evidence"), evidence),
            (
                tr("Notes"),
                HTML.lines(HTML.notes(Standing(of: range, facts: generation.history).parts))
            ),
            (tr("Readings, with their hash"), readings.joined(by: ", ")),
            (tr("Issued there"), known.map(DRECPage.registry) ?? .empty),
        ]
    }
}
