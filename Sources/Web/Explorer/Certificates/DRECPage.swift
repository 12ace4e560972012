import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Where some D-RECs came from, who owned them, and whether they are spent.
struct DRECPage: Sendable {
    private static let maximumRows = 200

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let range = try asked.identified(
            Phrase("Enter an id of D-RECs, such as DREC101-2021-42..99.")
        ) {
            if case .drecs(let range) = $0 { range } else { nil }
        }
        guard let record = try await gateway.provenance(of: range) else {
            return try await notFound(range)
        }
        var names = AccountNames(gateway)
        let project = try await gateway.project(range.series.project)
        let origin = Story.origin(of: record, country: project?.value.country)
        let isOne = range.count == 1
        let verdict = try await StandingBanner(record, names: &names)
        let evidence = try await EvidenceCards(
            record, grade: project?.value.effectiveGrade ?? .declared, gateway)
        let presented = try await evidence.project()
        let heading: HTML? = heading(of: record, presented)
        let life = try await Timeline([record], recalls: recalls(of: record)).list(names: &names)
        let findings: HTML = try await BadNews(gateway: gateway).findings(
            about: record.devices, &names)
        let inspection: HTML = try await InspectionCard(
            coverage: gateway.inspections(covering: [range]), record: record
        ).html(&names)
        let claims: ClaimTable = .init(
            readings: record.sources.map(\.read), network: gateway.network.hash,
            countries: [project?.value.country ?? ""])
        return Page(
            title: Phrase(verbatim: range.description), heading: heading,
            body: """
                \(label(of: record, project, showsID: heading != nil))\
                \(HTML.suspensions(record.standing.parts))<p class="lead">\(origin)</p>
                \(verdict.html(checking: range.description))\(truncation(of: record))\
                \(findings)\
                \(evidence.ladder)\
                \(HTML.split(try await evidence.vouchers(&names), aside: inspection))\
                <div class="grid">
                <section class="w7"><h2>\(isOne ? tr("Its history") : tr("Their history"))</h2>
                \(life.isEmpty ? noHistory : life)\
                </section>
                <section class="w5">
                <h2>\(isOne ? tr("About this certificate") : tr("About these certificates"))</h2>
                \(try await about(record, project, presented: presented, &names))\
                <details><summary>\(tr("Proof file, hashes and JSON"))</summary>
                \(try await facts(record, &names))</details></section></div>
                \(claims.html(all: "/v1/drecs/\(range)/provenance"))\
                <details><summary>\(tr("Where each watt-hour came from and went"))</summary>
                \(try await lineage(record, &names))
                \(sources(record))\(try await steps(record, &names))</details>
                """,
            json: "/v1/drecs/\(range)/provenance", path: "/drecs/\(range)",
            commands: [
                "drec provenance \(range)", "drec provenance \(range) --proof \(range).proof.json",
                "drec verify \(range).proof.json --genesis genesis.json",
            ])
    }

    private func notFound(_ range: DRECRange) async throws -> Page {
        let hint: HTML = tr(
            "That range goes beyond the certificates issued for that year. See {project}.",
            ["project": HTML.link(range.series.project)])
        let hasPool: Bool = try await gateway.project(range.series.project) != nil
        return Notices.notFound(
            Phrase(verbatim: range.description), hint: hasPool ? .paragraph(hint) : .empty)
    }

    /// Without a project, or if the energy is in question, the certificates' id is the heading.
    private func heading(of record: ProvenanceRecord, _ project: HTML) -> HTML? {
        guard !project.isEmpty, !record.standing.parts.worst.isFault else { return nil }
        let energy: String = Words.energy(record.range.count * WattHours.perDREC)
        return tr(
            "{energy} of solar energy from {project}", ["energy": energy, "project": project])
    }

    /// A grade never changes, so that of faulty D-RECs is shown as past.
    private func label(of record: ProvenanceRecord, _ project: PoolRecord?, showsID: Bool)
        -> HTML
    {
        let grade: ProtoGrade = project?.value.effectiveGrade ?? .declared
        let badge: HTML =
            record.standing.parts.worst.isFault
            ? .status(tr("Grade at issue: {grade}", ["grade": HTML(grade.phrase)]), .neutral)
            : .status(HTML(grade.phrase), grade == .declared ? .neutral : .good)
        return .row(showsID ? "<span>\(record.range.description)</span> \(badge)" : badge)
    }

    /// The first recalls that freeze them.
    private func recalls(of record: ProvenanceRecord) async throws -> [RecallRecord] {
        let lots: [LotRecord] = record.lots.filter {
            $0.standing.parts.contains(where: \.isRecalled)
        }
        var recalls: [RecallRecord] = []
        for entry in Set(lots.compactMap(\.recall)).sorted().prefix(Timeline.maximumEvents) {
            if let recall: RecallRecord = try await gateway.item(entry.rawValue) {
                recalls.append(recall)
            }
        }
        return recalls
    }

    private var noHistory: HTML {
        .paragraph(tr("This node knows neither its devices nor its history."))
    }

    /// The facts that buyers look for.
    private func about(
        _ record: ProvenanceRecord, _ project: PoolRecord?, presented: HTML,
        _ names: inout AccountNames
    ) async throws -> HTML {
        let range = record.range
        let (devices, isCut) = (record.devices, !record.isOriginComplete)
        var device = Words.devices(devices.count, isLowerBound: isCut)
        if let only = devices.first, devices.count == 1, !isCut,
            let known = try await gateway.device(only)
        {
            let details = known.value.details
            let year = String(CivilDay(Timestamp(details.commissioned)).year)
            device = tr(
                "{device}, since {year} ({id})",
                ["device": details.summary, "year": year, "id": HTML.link(only)])
        }
        let owner = try await names.owner(of: record.lots)
        let isOfficial = record.verified?.certificates.isEmpty == false
        let numbers = DRECPage.registry(record)
        let programmes = !numbers.isEmpty ? try await gateway.programmes() : []
        let registry = programmes.first { $0.number == project?.value.programme }?.value.registry
        let pairs: [(name: HTML, value: HTML)] = [
            (
                tr("Energy"),
                tr("{energy}, solar", ["energy": Words.energy(range.count * WattHours.perDREC)])
            ),
            (
                tr("Country of generation"),
                HTML(project.map { Words.country($0.value.country) } ?? "")
            ),
            (tr("Year"), HTML(String(range.series.vintage))),
            (tr("Project"), presented), (tr("Device"), devices.isEmpty ? .empty : device),
            (tr("Pool"), HTML.link(range.series.project)), (tr("Holder"), owner),
            (tr("Grade"), project.map { HTML($0.value.effectiveGrade.phrase) } ?? .empty),
            (tr("Evidence"), try await DRECPage.evidence(record, &names)),
            (tr("Notes"), HTML.lines(HTML.notes(record.standing.parts))),
            (tr("Registry certificate"), isOfficial ? DRECPage.officialName(of: range) : .empty),
            (tr("Registry"), numbers.isEmpty ? .empty : "\(user: registry ?? "") \(numbers)"),
        ]
        let rows = pairs.filter { !$0.value.isEmpty }.map { pair -> HTML in
            "<div><dt>\(pair.name)</dt><dd>\(pair.value)</dd></div>\n"
        }
        return "<dl class=\"facts about\">\n\(rows)</dl>\n"
    }

    /// The attestors, if the energy needs any.
    static func evidence(
        _ record: ProvenanceRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        guard let verified = record.verified, verified.isAttested else { return .empty }
        let parts = record.standing.parts
        switch parts.worst {
        case .withdrawn: return HTML.badge(parts)
        case .frozen where parts.areRecalled: return HTML.badge(parts)
        case .frozen:
            let causes = FreezeRecord.Cause.allCases.filter {
                record.freezes.map(\.cause).contains($0)
            }
            let reasons = causes.map { cause in
                switch cause {
                case .revoked: tr("An attestation of its readings was revoked.")
                case .corrected: tr("Its readings were corrected.")
                }
            }.joined(by: " ")
            let unknown = tr("An attestation was revoked, or the readings were corrected.")
            return "\(HTML.badge(parts)) \(causes.isEmpty ? unknown : reasons)"
        case .doubted:
            let reason: HTML =
                parts.faults.contains(where: \.isFromSuspendedSource)
                ? tr("Its device or producer is suspended.")
                : parts.contains(where: \.hasUnprovenDoubt)
                    ? tr("A recall names it, or its reviewer is banned.")
                    : tr("An attestor was banned, or the energy was counted before.")
            return .sentences([.badge(parts), reason])
        case .redeemed, .retired, .requested, .offered, .available: break
        }
        let attestors = verified.verifications.flatMap(\.value.attestations)
            .filter { $0.revokedAt == 0 }.map(\.account)
        var links: [HTML] = []
        for account in Set(attestors).sorted() {
            links.append(try await names.link(AccountID(account)))
        }
        let badge = HTML.badge(tr("Verified"), .good)
        return links.isEmpty
            ? badge
            : tr(
                "{verified} by {attestors}",
                ["verified": badge, "attestors": links.joined(by: ", ")])
    }

    /// The name of the registry certificates that the range is, or is a part of.
    private static func officialName(of range: DRECRange) -> HTML {
        let name = range.series.name(of: range.touchedEACs)
        return range.shortName == name ? HTML(name) : tr("part of {name}", ["name": name])
    }

    /// The registry's serial numbers, retirements and cancellations.
    static func registry(_ record: ProvenanceRecord) -> HTML {
        let (certificates, range) = (record.verified?.certificates ?? [], record.range)
        let cancelled = record.cancellations.map { one -> HTML in
            tr(
                "{numbers} cancelled on {day}",
                ["numbers": Words.serials(one.numbers), "day": HTML.date(one.time)])
        }
        let runs = certificates.map { certificate -> HTML in
            guard let numbers = certificate.numbers(within: range) else { return tr("requested") }
            let serials = Words.serials(numbers)
            guard let retired = certificate.retired else { return serials }
            return tr(
                "{numbers}, retired there as {id}",
                ["numbers": serials, "id": HTML(user: retired.id)])
        }
        let rest = certificates.count < VerifiedEnergy.limit ? [] : [tr("and perhaps more")]
        return (runs + cancelled + rest).joined(by: "; ")
    }

    private func facts(
        _ record: ProvenanceRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        let range = record.range
        var held: [HTML] = []
        for lot in record.lots.prefix(20) {
            held.append(
                """
                \(HTML.link(lot.range)) \(HTML.badge(lot.standing.parts)) \
                \(try await names.link(lot.owner))
                """)
        }
        if record.lots.count > 20 { held.append(Words.more(record.lots.count - 20)) }
        return HTML.facts([
            (tr("Proof"), HTML.proof(of: range.description, at: "/v1/drecs/\(range)/proof")),
            (tr("Held in"), HTML.lines(held)),
            (
                tr("Position in the pool’s output"),
                tr(
                    "{first} to {last} Wh",
                    ["first": range.energy.lowerBound, "last": range.energy.upperBound])
            ),
        ])
    }

    private func lineage(
        _ record: ProvenanceRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        let picture = try await LineageDiagram.figure(
            of: [record],
            title: tr("Where {range} came from and went", ["range": record.range.description]),
            names: &names)
        return picture.isEmpty ? noHistory : picture
    }

    private func sources(_ record: ProvenanceRecord) -> HTML {
        let rows = record.sources.prefix(DRECPage.maximumRows).map { source -> [HTML] in
            [
                HTML.link(source.device), HTML(Digits.grouped(source.share.rawValue)),
                HTML(Digits.grouped(source.read.energy.rawValue)), HTML.time(source.read.start),
                HTML.time(source.read.end),
                HTML.link(entry: source.entry, row: source.row),
            ]
        }
        let table = HTML.table(
            tr("Meter readings behind this energy, in order"),
            [
                .text(tr("Device")), .number(tr("Share (Wh)")), .number(tr("Reading (Wh)")),
                .text(tr("From")),
                .text(tr("Until")), .text(tr("Entry")),
            ], rows)
        let file = CSVFile(
            name: "\(record.range)-sources",
            columns: ["device", "shareWattHours", "readWattHours", "start", "end", "entry", "row"],
            rows: record.sources.map { source in
                [
                    source.device.description, String(source.share.rawValue),
                    String(source.read.energy.rawValue), source.read.start.description,
                    source.read.end.description, String(source.entry.rawValue),
                    String(source.row),
                ]
            })
        return table + rest(record.sources.count, record)
            + file.line(tr("Sources as CSV"))
    }

    private func steps(
        _ record: ProvenanceRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        var rows: [[HTML]] = []
        for step in record.steps.prefix(DRECPage.maximumRows) {
            var from: HTML = "–"
            if let account = step.from { from = try await names.link(account) }
            rows.append([
                HTML(record.label(of: step)), HTML.time(step.time), HTML.link(step.range), from,
                try await names.link(step.to), HTML.link(entry: step.entry),
                HTML(step.channel.label),
            ])
        }
        let table = HTML.table(
            tr("History, oldest first"),
            [
                .text(tr("Step")), .text(tr("When")), .text(tr("D-RECs")), .text(tr("Sender")),
                .text(tr("Recipient")),
                .text(tr("Entry")), .text(tr("Submitted with")),
            ], rows)
        let file = CSVFile(
            name: "\(record.range)-steps",
            columns: ["kind", "time", "drecs", "from", "to", "entry", "channel"],
            rows: record.steps.map { step in
                [
                    "\(step.kind)", step.time.description, step.range.description,
                    step.from?.description ?? "", step.to.description,
                    String(step.entry.rawValue), "\(step.channel)",
                ]
            })
        return table + rest(record.steps.count, record) + file.line(tr("Steps as CSV"))
    }

    private func truncation(of record: ProvenanceRecord) -> HTML {
        var reasons: [HTML] = []
        if record.truncation.contains(.sources) {
            reasons.append(tr("There are more sources than fit in one response."))
        }
        if record.truncation.contains(.steps) {
            reasons.append(tr("There are more steps than fit in one response."))
        }
        if record.verified?.isTruncated == true {
            reasons.append(tr("There are more freezes or cancellations than fit in one response."))
        }
        if !reasons.isEmpty { reasons.append(tr("Ask for a smaller range to see the rest.")) }
        if record.truncation.contains(.history) {
            reasons.append(
                tr(
                    """
                    A part of the history is older than the blocks that this node holds. Members \
                    that hold all of them have the rest; owner and status are those of the whole \
                    ledger.
                    """
                ))
        }
        return reasons.isEmpty
            ? .empty : .paragraph(tr("<b>This list is not complete.</b>"), .sentences(reasons))
    }

    private func rest(_ count: Int, _ record: ProvenanceRecord) -> HTML {
        guard count > DRECPage.maximumRows else { return .empty }
        return .paragraph(
            tr(
                "These are the first {shown} of {total} rows; <a>the JSON</a> has all of them.",
                ["shown": DRECPage.maximumRows, "total": count],
                link: "/v1/drecs/\(record.range)/provenance"))
    }
}
