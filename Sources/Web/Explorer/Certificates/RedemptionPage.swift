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
struct RedemptionPage: Sendable {
    /// Ranges whose history is drawn below the statement; beyond, their own pages have it.
    private static let maximumRanges = 16

    /// Devices that are described one by one.
    static let shownDevices = 3

    /// Runs of further devices that fit on the sheet; beyond, they are listed below it.
    static let shownRuns = 24

    /// A row of the ranges takes as much of a sheet as a line of text.
    private static let lettersOfLine = 60

    let gateway: any LedgerGateway
    let site: PublicSite

    func page(_ asked: PageRequest) async throws -> Page {
        let entry = try asked.entry(Phrase("Enter a statement’s number, such as 12."))
        let title = Phrase("Redemption statement {number}", ["number": entry.description])
        guard let record = try await gateway.statement(entry) else {
            return Notices.notFound(
                title, hint: .paragraph(tr("See <a>all statements</a>.", link: "/redemptions")))
        }
        var names = AccountNames(gateway)
        let ranges = record.ranges
        let generation = try await gateway.generation(of: ranges)
        let countries = try await gateway.countries(of: ranges)
        let proof = await proof(entry)
        let path = "/redemptions/\(entry.rawValue)"
        let address = site.address(askedAt: asked.host)
        let derived =
            generation.isEstimated
            ? tr("They include energy derived from payments.")
            : generation.isComplete
                ? .empty : tr("This page could not check whether all of their energy was measured.")
        let note = HTML.note(
            RedemptionPage.finality, derived,
            address == nil ? .empty : tr("Anybody can check that, at the address above."))
        return Page(
            title: title,
            body: """
                <article class="statement\(try await density(record, generation, &names))">
                \(HTML.suspensions(record.parts(with: generation)))\
                \(HTML.warning(record.parts))\
                \(Self.restatements([record]))\(RedemptionPage.permalink(
                    address.map { $0.text + path }, whom(record, generation, countries)))\
                \(try await facts(record, generation, countries, &names))\
                \(try await rangeTable(record, generation))
                \(note)\(proof)</article>
                \(downloads(record))\(allDevices(generation))\(claimIDs(record, in: countries))
                \(try await history(of: ranges, entry, &names))
                """,
            json: "/v1\(path)", path: path,
            commands: [
                "drec provenance '\(entry)' --proof statement.proof.json",
                "drec verify statement.proof.json --genesis genesis.json",
            ],
            // The proof is as of the node's last block. Without one the page is revalidated each
            // time, since its energy may be frozen later.
            lifetime: proof.isEmpty ? .numbered : .live, hasProof: !proof.isEmpty)
    }

    /// The statement's own proof, for whoever saves the page; nothing where there is none now.
    private func proof(_ entry: LogIndex) async -> HTML {
        guard
            let file = try? await gateway.proof(of: .redemption(entry), goingOnFrom: nil),
            let proof = EmbeddedProof(file)
        else { return .empty }
        let note = tr(
            """
            This page contains its proof. Once saved, it can be checked offline: drop it on a \
            <a>verification page</a>, or give it to {command}.
            """,
            ["command": HTML.code("drec verify")], link: VerifierPage.path)
        return "<p class=\"note screen\">\(note)</p>\n\(HTML(proof))\n"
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
        _ record: RedemptionRecord, _ generation: GenerationSummary, _ names: inout AccountNames
    ) async throws -> HTML {
        let (value, ranges) = (record.value, record.ranges)
        let extraLines =
            3 * record.parts.faults.amounts.count + generation.certificates.count
            + 3 * record.restatements.count
            + min(DeviceRanges(generation.devices).runs.count, RedemptionPage.shownRuns) / 6
        let name = try await names.name(AccountID(value.account))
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

    private func history(
        of ranges: [DRECRange], _ entry: LogIndex, _ names: inout AccountNames
    ) async throws -> HTML {
        guard ranges.count <= RedemptionPage.maximumRanges else {
            return "<p class=\"note screen\">\(tr("Each range above links to its history."))</p>\n"
        }
        var origins: [ProvenanceRecord] = []
        for range in ranges {
            if let record = try await gateway.provenance(of: range) { origins.append(record) }
        }
        let timeline = try await Timeline(origins).list(names: &names)
        guard !timeline.isEmpty else { return .empty }
        let picture = try await LineageDiagram.figure(
            of: origins,
            title: tr(
                "Where the energy of statement {number} came from and went",
                ["number": entry.description]), names: &names)
        return """
            <div class="screen">
            \(HTML.section(tr("History"), timeline))\
            <details class="card">\
            <summary>\(tr("Where each watt-hour came from and went"))</summary>
            \(picture)</details></div>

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
