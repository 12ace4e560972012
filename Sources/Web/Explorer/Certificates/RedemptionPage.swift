import Claims
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Merkle
import Primitives
import Verifier
import Wire

/// A redemption statement, to show and to print on one sheet.
///
/// Verifiers compare a saved copy with its proof, so text that no proof has belongs on
/// ``RedemptionHistory``.
struct RedemptionPage: Sendable {
    /// Devices that are described one by one.
    static let shownDevices = 3

    /// A row of the ranges takes as much of a sheet as a line of text.
    private static let lettersOfLine = 60

    let gateway: any LedgerGateway
    let site: PublicSite

    func page(_ asked: PageRequest) async throws -> Page {
        let entry = try asked.entry(Phrase("Enter a statement’s number, such as 12."))
        let title = Phrase("Redemption statement {number}", ["number": entry.description])
        guard var record = try await gateway.statement(entry) else {
            return Notices.notFound(
                title, hint: .paragraph(tr("See <a>all statements</a>.", link: "/redemptions")))
        }
        let ranges = record.ranges
        let generation = try await gateway.generation(of: ranges)
        let countries = try await gateway.countries(of: ranges)
        let proofs: StatementProofs? = await .init(of: record, gateway)
        let account: AccountID = .init(record.value.account)
        var name: String = try await gateway.account(account)?.value.legalName ?? ""
        if let proofs {
            name = proofs.proved?.further.name ?? ""
            let agent: String = name.isEmpty ? account.description : name
            record.agent = name == record.value.beneficiary ? nil : agent
        }
        let path = "/redemptions/\(entry.rawValue)"
        let address = site.address(askedAt: asked.host)
        let derived =
            generation.isEstimated || proofs?.hasPayments == true
            ? tr("They include energy derived from payments.")
            : generation.isComplete
                ? .empty : tr("This page could not check whether all of their energy was measured.")
        let note = HTML.note(
            RedemptionPage.finality, derived,
            address == nil ? .empty : tr("Anybody can check that, at the address above."))
        let hasSerials: Bool = proofs?.proved?.statement.depth.hasHistory ?? true
        let redeemed: RedeemedRanges = .init(
            record: record, certificates: hasSerials ? generation.certificates : [])
        let history: HTML = .link(path + "/history", tr("History, devices and ids for auditors"))
        return Page(
            title: title,
            body: """
                <article class="statement\(density(record, generation, name))">
                \(HTML.suspensions(record.parts(with: generation)))\
                \(HTML.warning(record.parts))\
                \(Self.restatements([record]))\(RedemptionPage.permalink(
                    address.map { $0.text + path }, whom(record, generation, countries)))\
                \(try await facts(record, generation, countries, name, proofs))\
                \(try await redeemed.table(gateway))
                \(note)\(proofs?.html ?? .empty)</article>
                \(downloads(record))<p class="note screen">\(history)</p>

                """,
            json: "/v1\(path)", path: path,
            commands: [
                "drec provenance '\(entry)' --proof statement.proof.json",
                "drec verify statement.proof.json --genesis genesis.json",
            ],
            // The proof is as of the node's last block. Without one the page is revalidated each
            // time, since its energy may be frozen later.
            lifetime: proofs == nil ? .numbered : .live, hasProof: proofs != nil)
    }

    // MARK: Parts

    static var finality: HTML {
        tr("These certificates are permanently redeemed: nobody can sell or redeem them again.")
    }

    /// The page's script shows it.
    static var printButton: HTML {
        HTML.printButton(tr("Print, or save as PDF"))
    }

    /// On paper, how small a statement is: one with long texts or many ranges is on one sheet too.
    private func density(
        _ record: RedemptionRecord, _ generation: GenerationSummary, _ name: String
    ) -> HTML {
        let (value, ranges) = (record.value, record.ranges)
        let extraLines =
            3 * record.parts.faults.amounts.count + generation.certificates.count
            + 3 * record.restatements.count
        // What stands in the sentence as well counts twice.
        let texts =
            [name, name, value.beneficiary, value.purpose]
            + (value.beneficiary == name ? [] : [value.beneficiary])
        let letters =
            texts.reduce(0) { $0 + TextWidth.of($1) } / TextWidth.letter
            + RedemptionPage.lettersOfLine * (ranges.count - 1 + extraLines)
        switch letters {
        case ...450: return .empty
        case ...1_100: return " dense"
        default: return " densest"
        }
    }

    /// The claim, in the largest words of the sheet.
    private func whom(
        _ record: RedemptionRecord, _ generation: GenerationSummary, _ countries: [String]
    ) -> HTML {
        let beneficiary: HTML = "<span class=\"whom\">\(record.claim)</span>"
        let energy = Words.energy(record.count &* WattHours.perDREC)
        let scope = record.scope(of: generation, in: countries)
        let origin = Words.countries(countries)
        let isContribution = ClaimFile.isContribution(record.value.purpose)
        if scope.mismatch == nil, record.parts.faults.isEmpty, !isContribution {
            return .lead(
                tr(
                    """
                    {beneficiary} has redeemed <b>{energy} of solar energy</b> ({countries}) for \
                    its electricity {during}.
                    """,
                    [
                        "beneficiary": beneficiary, "energy": energy, "countries": origin,
                        "during": record.during,
                    ]))
        }
        let years = Language.current.list(scope.years.map { String($0) })
        let claim = tr(
            """
            {beneficiary} has redeemed <b>{energy} of solar energy</b> generated in {years} \
            ({countries}).
            """,
            ["beneficiary": beneficiary, "energy": energy, "years": years, "countries": origin])
        if isContribution {
            let contribution = tr(
                "This contribution of {amount} kWh counts for impact, and covers no consumption.",
                ["amount": record.count])
            return .lead(claim, contribution)
        }
        return .lead(claim, scope.mismatch.map { HTML($0) } ?? .empty)
    }

    /// What is said, beside the code that leads back to it.
    static func permalink(_ address: String?, _ words: HTML) -> HTML {
        guard let address, let code = QRCode(address) else { return words }
        let link = tr(
            "Permanent link: {url}",
            ["url": "<a href=\"\(address)\" translate=\"no\">\(address)</a>" as HTML])
        return """
            <div class="permalink"><div>\(words)<p class="sub">\(link)</p></div>\(code.svg)</div>

            """
    }

    private func downloads(_ record: RedemptionRecord) -> HTML {
        let number = record.entry.rawValue
        let log = LogEntryPath(index: number, part: .proof).path
        let file = CSVFile(
            name: "redemption-\(number)",
            columns: ["drecs", "kilowattHours", "vintage", "standing"],
            rows: record.ranges.map { range in
                [
                    range.description, String(range.count), String(range.series.vintage),
                    record.standing(of: range).worst.rawValue,
                ]
            })
        return """
            <p class="screen downloads">\(tr("Download:"))
            <a href="/v1/redemptions/\(number)/proof" \
            download="redemption-\(number).proof.json">\(tr("proof"))</a> ·
            <a href="/log/\(log)" download="entry-\(number).tlog-proof">\
            \(tr("proof of the ledger entry"))</a> ·
            <a href="/v1/redemptions/\(number)" download="redemption-\(number).json">JSON</a> ·
            \(file.link("CSV"))
            \(RedemptionPage.printButton)</p>

            """
    }
}

extension RedemptionRecord {
    func scope(of generation: GenerationSummary, in countries: [String]) -> ClaimScope {
        ClaimScope(
            of: ranges, generatedIn: countries, usedIn: value.location,
            from: Timestamp(value.periodStart), to: Timestamp(value.periodEnd),
            laterYears: generation.laterYears)
    }
}

extension LedgerGateway {
    /// Where some energy was generated.
    func countries(of ranges: [DRECRange]) async throws -> [String] {
        var countries: Set<String> = []
        for id in Set(ranges.map(\.series.project)) {
            guard let project = try await project(id) else { continue }
            countries.insert(project.value.country)
        }
        return countries.sorted()
    }
}
