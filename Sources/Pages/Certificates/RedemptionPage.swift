import Catalogue
import Gateway
import Ledger
import Markup
import Merkle
import Primitives
import Verifier
import Wire

/// A redemption statement, to show and to print on one sheet.
struct RedemptionPage: Sendable {
    /// Ranges whose sources the statement looks up; beyond, it leaves the devices out.
    private static let maximumRanges = 16

    /// Reads that one page looks through for energy that is derived from payments.
    static let reads = 200_000

    /// Devices that are described one by one.
    private static let shownDevices = 3

    /// A row of the ranges takes as much of a sheet as a line of text.
    private static let lettersOfLine = 60

    let gateway: any LedgerGateway
    let site: PublicSite

    func page(_ asked: PageRequest) async throws -> Page {
        let entry = try asked.entry("a redemption’s entry number")
        guard let record = try await gateway.redemption(entry) else {
            return Notices.notFound(
                "A redemption at entry \(entry)",
                hint: "<p>All of them are <a href=\"/redemptions\">listed here</a>.</p>\n")
        }
        var names = AccountNames(gateway)
        let ranges = record.value.ranges.compactMap { DRECRange($0) }
        let origins = try await origins(of: ranges)
        let countries = try await gateway.countries(of: ranges)
        let proof = await proof(entry)
        let path = "/redemptions/\(entry.rawValue)"
        let address = site.address(askedAt: asked.host)
        let derived =
            switch try await gateway.hasDerivedEnergy(in: ranges, limit: RedemptionPage.reads) {
            case .some(true): " They include energy derived from payments."
            case .some(false): ""
            case .none: " This page could not check whether all of their energy was measured."
            }
        return Page(
            title: "Statement of use \(entry)", heading: "Statement of use \(entry.description)",
            body: """
                <article class="statement\(try await density(record, ranges, &names))">
                \(RedemptionPage.permalink(
                    address.map { $0.text + path }, whom(record, countries)))\
                \(try await facts(record, origins, countries, &names))\(rangeTable(ranges))
                <p class="note">These certificates are permanently used: nobody can sell or claim \
                them
                again.\(derived)\
                \(address == nil ? "" : " Anybody can check that, at the address above.")</p>
                \(proof)</article>
                \(downloads(entry, ranges))
                \(try await history(of: origins, entry, &names))
                """,
            json: "/v1\(path)", path: path,
            commands: [
                "drec provenance '\(entry)' --proof statement.proof.json",
                "drec verify statement.proof.json --genesis genesis.json",
            ],
            // The proof is as of the node's last block.
            lifetime: proof.isEmpty ? .numbered : .live)
    }

    /// The statement's own proof, for whoever saves the page; nothing where there is none now.
    private func proof(_ entry: LogIndex) async -> HTML {
        guard
            let file = try? await gateway.proof(of: .redemption(entry), goingOnFrom: nil),
            let proof = EmbeddedProof(file)
        else { return .empty }
        return """
            <p class="note screen">This page contains its proof. Once saved, it can be checked \
            offline: drop it on a <a href="\(VerificationPage.path)">verification page</a>, or \
            give \
            it to <code>drec verify</code>.</p>
            \(HTML(proof))

            """
    }

    /// Where the ranges came from; nothing for more of them than can be had at a fair price.
    private func origins(of ranges: [DRECRange]) async throws -> [ProvenanceRecord] {
        guard ranges.count <= RedemptionPage.maximumRanges else { return [] }
        var origins: [ProvenanceRecord] = []
        for range in ranges {
            guard let record = try await gateway.provenance(of: range) else { continue }
            origins.append(record)
        }
        return origins
    }

    // MARK: Parts

    /// On paper, how small a statement is: one with long texts or many ranges is on one sheet too.
    private func density(
        _ record: RedemptionRecord, _ ranges: [DRECRange], _ names: inout AccountNames
    ) async throws -> HTML {
        let value = record.value
        let name = try await names.name(AccountID(value.account))
        // What stands in the sentence as well counts twice.
        let texts =
            [name, name, value.beneficiary, value.purpose]
            + (value.beneficiary == name ? [] : [value.beneficiary])
        let letters =
            texts.reduce(0) { $0 + TextWidth.of($1) } / TextWidth.letter
            + RedemptionPage.lettersOfLine * (ranges.count - 1)
        switch letters {
        case ...450: return .empty
        case ...1_100: return " dense"
        default: return " densest"
        }
    }

    /// Who used how much of what, as the largest words of the sheet.
    private func whom(_ record: RedemptionRecord, _ countries: [String]) -> HTML {
        let places = Words.list(countries.map { CountryNames.name(of: $0) })
        return """
            <p class="whom">\(user: record.value.beneficiary)</p>
            <p class="lead">has used <strong>\(Words.energy(record.count &* WattHours.perDREC)) of \
            solar energy</strong>\(places.isEmpty ? "" : " from \(places)") for its electricity \
            \(record.during).</p>

            """
    }

    /// What is said, beside the code that leads back to it.
    static func permalink(_ address: String?, _ words: HTML) -> HTML {
        guard let address, let code = QRCode(address) else { return words }
        return """
            <div class="permalink"><div>\(words)<p class="sub">Permanent link: \
            <a href="\(address)">\(address)</a></p></div>\(code.svg)</div>

            """
    }

    private func downloads(_ entry: LogIndex, _ ranges: [DRECRange]) -> HTML {
        let number = entry.rawValue
        let log = LogEntryPath(index: number, part: .proof).path
        let file = CSVFile(
            name: "redemption-\(number)", columns: ["drecs", "kilowattHours", "vintage"],
            rows: ranges.map { range in
                [range.description, String(range.count), String(range.series.vintage)]
            })
        return """
            <p class="screen downloads">Download:
            <a href="/v1/redemptions/\(number)/proof" \
            download="redemption-\(number).proof.json">proof</a> ·
            <a href="/log/\(log)" download="entry-\(number).tlog-proof">tlog-proof</a> ·
            <a href="/v1/redemptions/\(number)" download="redemption-\(number).json">JSON</a> ·
            \(file.link("CSV"))
            <button type="button" data-print hidden>Print, or save as PDF</button></p>

            """
    }

    private func history(
        of origins: [ProvenanceRecord], _ entry: LogIndex, _ names: inout AccountNames
    ) async throws -> HTML {
        let timeline = try await Timeline(origins).list(names: &names)
        guard !timeline.isEmpty else { return .empty }
        let picture = try await LineageDiagram.figure(
            of: origins, title: "the energy of statement \(entry)", names: &names)
        return """
            <div class="screen">
            \(HTML.section("History", timeline))\
            <details class="card"><summary>Where each watt-hour came from and went</summary>
            \(picture)</details></div>

            """
    }

    /// What generated the energy, in the words of an auditor's form.
    private func devices(_ origins: [ProvenanceRecord]) async throws -> [HTML] {
        let all = Set(origins.flatMap(\.sources).map(\.device)).sorted()
        var lines: [HTML] = []
        for id in all.prefix(RedemptionPage.shownDevices) {
            guard let details = try await gateway.device(id)?.value.details else { continue }
            let user = details.offTaker.label.lowercased()
            lines.append(
                """
                \(details.kind.label) of \(Words.power(details.capacityWatts))\
                \(user.isEmpty ? "" : " (\(user))"), commissioned \
                \(Words.day(CivilDay(Timestamp(details.commissioned)))) (\(HTML.link(id)))
                """)
        }
        if all.count > lines.count {
            lines.append("and \(Digits.count(UInt64(all.count - lines.count), "more", "more"))")
        }
        return lines
    }

    private func facts(
        _ record: RedemptionRecord, _ origins: [ProvenanceRecord], _ countries: [String],
        _ names: inout AccountNames
    ) async throws -> HTML {
        let value = record.value
        let sources = origins.flatMap(\.sources)
        let isWhole = origins.allSatisfy { !$0.truncation.contains(.history) }
        var generated = HTML.empty
        if isWhole, let start = sources.map(\.read.start).min(),
            let end = sources.map(\.read.end).max()
        {
            generated = HTML(Words.days(from: start, to: end))
        }
        return HTML.facts([
            ("Technology", "Solar photovoltaic"),
            ("Generated by", HTML.lines(try await devices(origins))),
            ("Generated in", HTML(Words.list(countries.map { CountryNames.label(of: $0) }))),
            ("Generated", generated),
            ("Used in", HTML(CountryNames.label(of: value.location))),
            ("Period of use", HTML(record.days)),
            ("Purpose", HTML(user: value.purpose)),
            ("Redeemed by", try await names.link(AccountID(value.account))),
            ("Redeemed on", HTML.time(seconds: value.time)),
            (
                "Ledger",
                "\(user: gateway.network.name), \(HTML.link(entry: record.entry))"
            ),
            ("Its founding document", HTML.code(gateway.network.hash.hex)),
            (
                "Proof",
                HTML.proof(
                    of: record.entry.description,
                    at: "/v1/redemptions/\(record.entry.rawValue)/proof")
            ),
        ])
    }

    private func rangeTable(_ ranges: [DRECRange]) -> HTML {
        HTML.table(
            "D-RECs redeemed", [.text("D-RECs"), .number("kWh"), .number("Vintage")],
            ranges.map { range in
                [
                    HTML.link(range), HTML(Digits.grouped(range.count)),
                    HTML(String(range.series.vintage)),
                ]
            })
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
