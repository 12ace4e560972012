import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Finds the page of any id that people may have at hand.
struct Search: Sendable {
    let gateway: any LedgerGateway

    /// The search box: small in the header, large in a page's body.
    static func form(isLarge: Bool) -> HTML {
        let style: HTML = isLarge ? " class=\"find\"" : .empty
        let id: HTML = isLarge ? .empty : " id=\"q\""
        return """
            <form\(style) action="/search" method="get" role="search">
            <input\(id) name="q" type="search" maxlength="200" autocomplete="off" spellcheck="false"
            aria-label="\(tr("Certificate number or company"))"
            placeholder="\(tr("Number or name"))">
            <button type="submit">\(isLarge ? tr("Check") : tr("Find"))</button>
            </form>

            """
    }

    func answer(_ asked: PageRequest) async throws -> Answer {
        guard let asked = asked.parameter("q") else { return .page(Notices.search) }
        if GranuleRecord.number(in: asked) != nil {
            return try await granule(asked)
        }
        let text = Search.certificates(asked) ?? asked
        var statement: LogIndex? = Search.statement(text)
        if let entry = statement, try await gateway.redemption(entry) == nil { statement = nil }
        if let found = try await serial(text, statement: statement) { return found }
        if let statement { return .redirect("/redemptions/\(statement.rawValue)") }
        let identifier = gateway.network.identifier
        // No id has blanks; a hash that was broken over two lines of a sheet has.
        guard let id = identifier(text) ?? identifier(text.filter { !$0.isWhitespace }) else {
            return try await names(text)
        }
        guard let path = try await path(of: id) else {
            return .page(Notices.notFound(Phrase(value: .user(text)), hint: hint(for: id)))
        }
        return .redirect(path)
    }

    /// Leads to the D-RECs of its EAC, as far as they are minted.
    private func granule(_ id: String) async throws -> Answer {
        guard let eac = try await gateway.eac(withGranule: id) else {
            return .page(Notices.notFound(Phrase(value: .user(id))))
        }
        let project = try await gateway.project(eac.series.project)
        let minted = project?.series.first { $0.id == eac.series }?.minted?.intersection(eac)
        return .redirect(minted.map { "/drecs/\($0)" } ?? "/projects/\(eac.series.project)")
    }

    /// Certificates as people write them down, `drec 101 2025 1 – 300`, as ids have them.
    private static func certificates(_ text: String) -> String? {
        let pattern = /\s*(drec|ett|eac)[\s\-–—]*(\d+)[\s\-–—]+(\d{4})[\s\-–—]+(\d+)(.*)/
            .ignoresCase()
        guard let found = text.wholeMatch(of: pattern) else { return nil }
        let one = "\(found.1.uppercased())\(found.2)-\(found.3)-\(found.4)"
        if found.5.allSatisfy(\.isWhitespace) { return one }
        guard let last = found.5.wholeMatch(of: /(?:\s*(?:\.\.\.?|-|–|—|to)\s*|\s+)(\d+)\s*/)
        else { return nil }
        return "\(one)..\(last.1)"
    }

    /// The number of a statement, alone or as people write it: `statement 49`.
    private static func statement(_ text: String) -> LogIndex? {
        let words = text.lowercased().filter(\.isLetter)
        let titles = [
            Phrase("statement {number}", ["number": ""]),
            Phrase("Redemption statement {number}", ["number": ""]),
        ]
        let names =
            ["statementno", "statementofuse", "no", "nr"]
            + Language.all.flatMap { language in
                titles.map { $0.text(in: language).lowercased().filter(\.isLetter) }
            }
        guard names.contains(words) || (words.isEmpty && !text.contains("#")) else { return nil }
        // A range has two numbers.
        guard text.split(whereSeparator: { !$0.isNumber }).count == 1 else { return nil }
        return UInt64(decimal: text.filter(\.isNumber)).map { LogIndex($0) }
    }

    /// Who is called so, and where it is.
    private func names(_ text: String) async throws -> Answer {
        let matches = try await gateway.named(text, limit: Search.shown)
        let places = try await gateway.statistics().devicesByCountry.map(\.country.description)
        let countries = places.filter { Search.isCountry($0, named: text) }.sorted()
        var rows = matches.accounts.map { account -> HTML in
            Search.row(
                .people, "/accounts/\(account.id)", HTML(user: account.value.legalName),
                account.inWords)
        }
        for record in matches.beneficiaries {
            rows += try await claims(for: record.value.beneficiary)
        }
        var query: MarketQuery = MarketQuery()
        query.text = text
        let projects: MarketResults? =
            NameWords.words(of: text).isEmpty ? nil : try await gateway.market?.search(query)
        rows += (projects?.listings ?? []).filter { $0.offer == nil }.compactMap(\.page).map {
            Search.row(.sun, $0.path, HTML(user: $0.presentation.name), tr("Project page"))
        }
        rows += countries.map { code in
            Search.row(
                .device, "/devices?country=\(code)", HTML(Words.country(code)),
                tr("Devices there"))
        }
        guard !rows.isEmpty else { return .page(Notices.nothingFound(text)) }
        let isCut =
            max(matches.accounts.count, matches.beneficiaries.count) >= Search.shown
            || projects?.matches ?? 0 > query.limit
        let more = isCut ? HTML.note(tr("There may be more. Type more of the name.")) : .empty
        return Search.results(rows, for: text, more: more)
    }

    static func results(_ rows: [HTML], for text: String, more: HTML = .empty) -> Answer {
        .page(
            Page(
                title: Phrase("Search"),
                heading: tr("Results for “{text}”", ["text": HTML(user: text)]),
                body: "<section>\(HTML.feed(rows))\(more)</section>\n"))
    }

    /// A company's own claims, apart from those that other accounts made in its name.
    private func claims(for name: String) async throws -> [HTML] {
        var rows: [HTML] = []
        for claimant in Claimant.allCases {
            let query: ListQuery<RedemptionRecord> = ListQuery([
                .redemptionBeneficiary: .text(name),
                .redemptionClaimant: .number(UInt64(claimant.rawValue)),
            ])
            let found = try await gateway.list(query, behind: nil, limit: 1)
            guard !found.items.isEmpty || found.next != nil else { continue }
            let url: String = ListView.address(
                "/redemptions", [("beneficiary", name), ("claimant", "\(claimant)")])
            rows.append(
                Search.row(
                    .document, url, HTML(user: name),
                    "\(tr("Redemption statements")) · \(claimant.phrase)"))
        }
        return rows
    }

    /// Whether a text is a country's code or name, or starts its name; two letters are too few.
    private static func isCountry(_ code: String, named text: String) -> Bool {
        let words = NameWords.words(of: text)
        guard words.contains(where: { $0.count > 2 }) else { return false }
        return Country.named(text)?.code.description == code
            || [Language.current, .english].contains { NameWords.fits($0.country(code), words) }
    }

    /// Most accounts, and most beneficiaries, of an answer.
    private static let shown = 20

    static func row(_ icon: Icon, _ path: String, _ name: HTML, _ more: HTML) -> HTML {
        """
        <li>\(icon.badge())<span>\(HTML.link(path, name))<span class="sub">\(more)</span></span>
        </li>

        """
    }

    /// The address of the thing with an id, if it exists.
    private func path(of id: Identifier) async throws -> String? {
        switch id {
        case .account(let id): try await gateway.account(id).map { _ in "/accounts/\(id)" }
        case .device(let id): try await gateway.device(id).map { _ in "/devices/\(id)" }
        case .project(let id): try await gateway.project(id).map { _ in "/projects/\(id)" }
        case .drecs(let range):
            try await gateway.lots(holding: range).map { _ in "/drecs/\(range)" }
        case .logEntry(let index):
            try await gateway.transaction(at: index).map { _ in "/entries/\(index.rawValue)" }
        case .block(let height): try await gateway.block(height).map { _ in "/blocks/\(height)" }
        case .digest(let digest): try await path(of: digest)
        }
    }

    /// 64 digits may be a transaction, a block, a key, a claim id, or the hash of a device's own
    /// id.
    private func path(of digest: Digest) async throws -> String? {
        if try await gateway.transaction(digest) != nil { return "/transactions/\(digest)" }
        if let block = try await gateway.block(hash: digest) {
            return "/blocks/\(block.header.height)"
        }
        if let key = PublicKey(bytes: digest.bytes), let record = try await gateway.key(key) {
            return "/accounts/\(AccountID(record.value.account))"
        }
        if case let device?? = try await gateway.devices(externalIDs: [digest]).first {
            return "/devices/\(device.id)"
        }
        if await gateway.isPending(digest) { return "/transactions/\(digest)" }
        return try await gateway.reading(claim: digest).map {
            "/verifications/\($0.entry.rawValue)"
        }
    }

    private func hint(for id: Identifier) -> HTML {
        switch id {
        case .drecs: HTML.paragraph(tr("A part of the range, or all of it, was never issued."))
        case .digest:
            .paragraph(
                tr(
                    """
                    A transaction that was sent just now may not have reached this node. Reading \
                    ids are found only for readings that were submitted to attestors.
                    """
                ))
        default: .empty
        }
    }
}
