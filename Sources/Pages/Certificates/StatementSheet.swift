import Catalogue
import Gateway
import Ledger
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
                wanted: "a list of up to \(StatementSheet.limit) redemptions’ entry numbers")
        }
        var records: [RedemptionRecord] = []
        for number in numbers {
            guard let record = try await gateway.redemption(LogIndex(number)) else {
                return Notices.notFound("A redemption at entry #\(number)")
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
        let words: HTML = """
            <p class="whom">\(Words.energy(sum &* WattHours.perDREC)) of solar energy</p>
            <p class="lead">(\(Words.megawattHours(sum))) have been redeemed on the network \
            \(user: gateway.network.name) by \(try await redeemers(records)), on behalf of the \
            beneficiaries below.</p>

            """
        return Page(
            title: "Statements of use", heading: "Statements of use",
            body: """
                <article class="statement\(records.count > 12 ? " densest" : " dense")">
                \(HTML.warning(records.flatMap(\.parts)))\
                \(RedemptionPage.permalink(address, words))\(try await table(records, generations))
                <p class="note">These certificates are permanently used: nobody can sell or claim \
                them
                again.\(derived(records, generations)) Each statement has a page of its own, with \
                its proof.</p></article>
                <p class="screen downloads"><button type="button" data-print hidden>Print, or save
                as PDF</button></p>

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
        -> String
    {
        var entries: [Bool?: [String]] = [:]
        for (record, generation) in zip(records, generations) {
            let found: Bool? = generation.isEstimated ? true : generation.isComplete ? false : nil
            entries[found, default: []].append(record.entry.description)
        }
        let derived = entries[true].map { " Energy derived from payments is in \(Words.list($0))." }
        let open = entries[Bool?.none].map {
            " This sheet could not check whether all energy of \(Words.list($0)) was measured."
        }
        return (derived ?? "") + (open ?? "")
    }

    private func table(
        _ records: [RedemptionRecord], _ generations: [GenerationSummary]
    ) async throws -> HTML {
        var origins: [HTML] = []
        for (record, generation) in zip(records, generations) {
            let countries = try await gateway.countries(of: record.ranges)
            let remark =
                record.scope(of: generation, in: countries).mismatch.map { ". \($0)" } ?? ""
            origins.append(HTML(Words.list(countries.map { CountryNames.label(of: $0) }) + remark))
        }
        return HTML.table(
            "Beneficiary and purpose",
            [
                .text("Used by"), .number("kWh"), .text("Made in"), .text("Used in"),
                .text("For"), .text("Purpose"), .text("No."),
            ],
            zip(records, origins).map { record, origin in
                let value = record.value
                return [
                    "\(user: value.beneficiary) \(HTML.faultBadge(record.parts))",
                    HTML(Digits.grouped(record.count)), origin,
                    HTML(CountryNames.label(of: value.location)),
                    HTML(record.days),
                    HTML(user: value.purpose),
                    HTML.link(
                        "/redemptions/\(record.entry.rawValue)", HTML(record.entry.description)),
                ]
            })
    }
}
