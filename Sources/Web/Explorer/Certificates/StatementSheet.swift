import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Several redemptions on one sheet: of a group's companies, or of a company's sites.
struct StatementSheet: Sendable {
    /// As many rows fit on a sheet of paper.
    private static let limit = 40

    let gateway: any LedgerGateway
    let site: PublicSite

    /// Whether an address names several: `12,15,19`.
    static func isAsked(_ id: String) -> Bool { id.contains(",") }

    func page(_ asked: PageRequest) async throws -> Page {
        let parts = asked.id.split(separator: ",", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt64(decimal: $0) }
        guard numbers.count == parts.count, Set(numbers).count == numbers.count,
            numbers.count <= StatementSheet.limit
        else {
            throw BadParameter(
                text: asked.id,
                advice: Phrase(
                    "Enter the numbers of up to {limit} different statements.",
                    ["limit": StatementSheet.limit]))
        }
        var records: [RedemptionRecord] = []
        for number in numbers {
            guard let record = try await gateway.redemption(LogIndex(number)) else {
                return Notices.notFound(
                    Phrase("Redemption statement {number}", ["number": "#\(number)"]))
            }
            records.append(record)
        }
        var generations: [GenerationSummary] = []
        for record in records {
            generations.append(try await gateway.generation(of: record.ranges))
        }
        let path = "/redemptions/\(numbers.map(String.init).joined(separator: ","))"
        let address = site.address(askedAt: asked.host).map { $0.text + path }
        let sum = records.reduce(0) { $0 + $1.count }
        let energy = tr(
            "{energy} of solar energy", ["energy": Words.energy(sum &* WattHours.perDREC)])
        let words = HTML.lead(
            tr(
                """
                {energy} ({megawattHours}) have been redeemed on the network {network} by \
                {accounts}, on behalf of the beneficiaries below.
                """,
                [
                    "energy": "<span class=\"whom\">\(energy)</span>" as HTML,
                    "megawattHours": Words.megawattHours(sum),
                    "network": HTML(user: gateway.network.name),
                    "accounts": try await redeemers(records),
                ]))
        let note = HTML.note(
            RedemptionPage.finality, derived(records, generations),
            tr("Each statement has a page of its own, with its proof."))
        return Page(
            title: Phrase("Redemption statements"),
            body: """
                <article class="statement\(records.count > 12 ? " densest" : " dense")">
                \(HTML.suspensions(zip(records, generations).flatMap { $0.parts(with: $1) }))\
                \(HTML.warning(records.flatMap(\.parts)))\(RedemptionPage.restatements(records))\
                \(RedemptionPage.permalink(address, words))\(try await table(records, generations))
                \(note)</article>
                <p class="screen downloads">\(RedemptionPage.printButton)</p>

                """, path: path, lifetime: .numbered)
    }

    private func redeemers(_ records: [RedemptionRecord]) async throws -> HTML {
        var names = AccountNames(gateway)
        var links: [HTML] = []
        for account in Set(records.map(\.value.account)).sorted() {
            links.append(try await names.link(AccountID(account)))
        }
        return links.joined(by: ", ")
    }

    /// Which of them have energy that was not measured.
    private func derived(_ records: [RedemptionRecord], _ generations: [GenerationSummary])
        -> HTML
    {
        var entries: [Bool?: [String]] = [:]
        for (record, generation) in zip(records, generations) {
            let found: Bool? = generation.isEstimated ? true : generation.isComplete ? false : nil
            entries[found, default: []].append(record.entry.description)
        }
        let derived = entries[true].map {
            tr(
                "Energy derived from payments is in {statements}.",
                ["statements": Language.current.list($0)])
        }
        let open = entries[Bool?.none].map {
            tr(
                "This sheet could not check whether all energy of {statements} was measured.",
                ["statements": Language.current.list($0)])
        }
        return .sentences([derived ?? .empty, open ?? .empty])
    }

    private func origin(_ countries: String, _ scope: ClaimScope) -> HTML {
        switch (scope.isOutsideMarket, scope.isOutsidePeriod) {
        case (true, true):
            tr("{countries}, outside the market and period of its use", ["countries": countries])
        case (true, false):
            tr("{countries}, outside the market of its use", ["countries": countries])
        case (false, true):
            tr("{countries}, outside the period of its use", ["countries": countries])
        case (false, false): HTML(countries)
        }
    }

    private func table(
        _ records: [RedemptionRecord], _ generations: [GenerationSummary]
    ) async throws -> HTML {
        var origins: [HTML] = []
        for (record, generation) in zip(records, generations) {
            let countries = try await gateway.countries(of: record.ranges)
            origins.append(
                origin(Words.countries(countries), record.scope(of: generation, in: countries)))
        }
        return HTML.table(
            tr("Beneficiary and purpose"),
            [
                .text(tr("Beneficiary")), .number("kWh"), .text(tr("Country of generation")),
                .text(tr("Country of consumption")),
                .text(tr("Period")), .text(tr("Purpose")), .text(tr("No.")),
            ],
            zip(records, origins).map { record, origin in
                let value = record.value
                return [
                    "\(record.claim) \(HTML.faultBadge(record.parts))",
                    HTML(Digits.grouped(record.count)), origin,
                    HTML(Words.country(value.location)),
                    HTML(record.days),
                    HTML.purpose(value.purpose),
                    HTML.link(
                        "/redemptions/\(record.entry.rawValue)", HTML(record.entry.description)),
                ]
            })
    }
}
