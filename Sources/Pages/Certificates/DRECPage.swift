import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// Where some D-RECs came from, who owned them, and whether they are spent.
struct DRECPage: Sendable {
    private static let maximumRows = 200

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let range = try asked.identified("an id of D-RECs, such as DREC101-2021-42..99") {
            if case .drecs(let range) = $0 { range } else { nil }
        }
        guard let record = try await gateway.provenance(of: range) else {
            let project = try await gateway.project(range.series.project)
            return Notices.notFound(
                range.description,
                hint: project == nil
                    ? .empty
                    : """
                    <p>That range goes beyond the certificates issued for that year. See \
                    \(HTML.link(range.series.project)).</p>

                    """)
        }
        var names = AccountNames(gateway)
        let project = try await gateway.project(range.series.project)
        let origin = Story.origin(of: record, country: project?.value.country)
        let isOne = range.count == 1
        let verdict = try await Verdict(record, names: &names)
        let life = try await Timeline([record]).list(names: &names)
        return Page(
            title: range.description, heading: HTML(range.description),
            body: """
                <p class="lead">\(origin)</p>
                \(verdict.html(checking: range.description))\(truncation(of: record))\
                <div class="grid">
                <section class="w7"><h2>\(isOne ? "Its history" : "Their history")</h2>
                \(life.isEmpty ? "<p>This answer has neither devices nor steps.</p>\n" : life)\
                </section>
                <section class="w5">
                <h2>About \(isOne ? "this certificate" : "these certificates")</h2>
                \(try await about(record, project, &names))\
                <details><summary>Proof file, hashes and JSON</summary>
                \(try await facts(record, &names))</details></section></div>
                <details><summary>Where each watt-hour came from and went</summary>
                \(try await lineage(record, &names))
                \(sources(record))\(try await steps(record, &names))</details>
                """,
            json: "/v1/drecs/\(range)/provenance", path: "/drecs/\(range)",
            commands: [
                "drec provenance \(range)", "drec provenance \(range) --proof \(range).proof.json",
                "drec verify \(range).proof.json --genesis genesis.json",
            ])
    }

    /// What people ask of a certificate, in their words.
    private func about(
        _ record: ProvenanceRecord, _ project: ProjectRecord?, _ names: inout AccountNames
    ) async throws -> HTML {
        let range = record.range
        let (devices, isCut) = (record.devices, !record.isOriginComplete)
        var device = HTML(
            (isCut ? "at least " : "") + Digits.count(UInt64(devices.count), "device", "devices"))
        if let only = devices.first, devices.count == 1, !isCut,
            let known = try await gateway.device(only)
        {
            let details = known.value.details
            device = """
                \(Words.power(details.capacityWatts)) \(details.kind.label.lowercased()), since \
                \(String(CivilDay(Timestamp(details.commissioned)).year)) (\(HTML.link(only)))
                """
        }
        let owner = try await names.owner(of: record.lots)
        let isOfficial = record.verified?.certificates.isEmpty == false
        let numbers = DRECPage.registry(record)
        let programmes = !numbers.isEmpty ? try await gateway.programmes() : []
        let registry = programmes.first { $0.number == project?.value.programme }?.value.registry
        let pairs: [(name: HTML, value: HTML)] = [
            ("Energy", "\(Words.energy(range.count * WattHours.perDREC)), solar"),
            (
                "Made in",
                HTML(project.map { CountryNames.label(of: $0.value.country) } ?? "")
            ),
            ("Year", HTML(String(range.series.vintage))),
            ("Device", devices.isEmpty ? .empty : device),
            ("Project", HTML.link(range.series.project)), ("Owner", owner),
            ("Evidence", try await DRECPage.evidence(record, &names)),
            ("Notes", HTML.lines(HTML.notes(record.standing.parts))),
            ("Official name", isOfficial ? DRECPage.officialName(of: range) : .empty),
            ("Registry", numbers.isEmpty ? .empty : "\(user: registry ?? "") \(numbers)"),
        ]
        let rows = pairs.filter { !$0.value.isEmpty }.map { pair -> HTML in
            "<div><dt>\(pair.name)</dt><dd>\(pair.value)</dd></div>\n"
        }
        return "<dl class=\"facts about\">\n\(rows)</dl>\n"
    }

    /// Who vouches for it, where somebody must.
    static func evidence(
        _ record: ProvenanceRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        guard let verified = record.verified, verified.isAttested else { return .empty }
        let parts = record.standing.parts
        switch parts.worst {
        case .withdrawn: return HTML.badge(parts)
        case .frozen:
            let causes = FreezeRecord.Cause.allCases.filter {
                record.freezes.map(\.cause).contains($0)
            }
            let reasons = causes.map { $0.reason.beginningSentence + "." }.joined(separator: " ")
            let unknown = "An attestation was revoked, or the readings were corrected."
            return "\(HTML.badge(parts)) \(causes.isEmpty ? unknown : reasons)"
        case .doubted:
            return "\(HTML.badge(parts)) An attestor was banned, or the energy was claimed before."
        case .redeemed, .retired, .requested, .offered, .available: break
        }
        let attestors = verified.verifications.flatMap(\.value.attestations)
            .filter { $0.revokedAt == 0 }.map(\.account)
        var links: [HTML] = []
        for account in Set(attestors).sorted() {
            links.append(try await names.link(AccountID(account)))
        }
        let by: HTML = links.isEmpty ? .empty : " by \(links.joined(by: ", "))"
        return HTML.badge("Verified", .good) + by
    }

    /// Of whole official certificates their own, of less what it is a part of.
    private static func officialName(of range: DRECRange) -> HTML {
        let name = range.series.name(of: range.touchedEACs)
        return range.shortName == name ? HTML(name) : "part of \(name)"
    }

    /// What an official registry said of it.
    static func registry(_ record: ProvenanceRecord) -> HTML {
        let (certificates, range) = (record.verified?.certificates ?? [], record.range)
        let cancelled = record.cancellations.map { one -> HTML in
            "\(Words.serials(one.numbers)) cancelled on \(HTML.date(one.time))"
        }
        let runs = certificates.map { certificate -> HTML in
            guard let numbers = certificate.numbers(within: range) else { return "requested" }
            let retired = certificate.retired.map { ", retired there as \(user: $0.id)" as HTML }
            return "\(Words.serials(numbers))\(retired ?? .empty)"
        }
        let rest: HTML = certificates.count < VerifiedEnergy.limit ? .empty : "; and perhaps more"
        return (runs + cancelled).joined(by: "; ") + rest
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
        if record.lots.count > 20 { held.append("and \(record.lots.count - 20) more") }
        return HTML.facts([
            ("Proof", HTML.proof(of: range.description, at: "/v1/drecs/\(range)/proof")),
            ("Held in", HTML.lines(held)),
            (
                "Position in the project’s output",
                "\(grouped: range.energy.lowerBound) to \(grouped: range.energy.upperBound) Wh"
            ),
        ])
    }

    private func lineage(
        _ record: ProvenanceRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        let picture = try await LineageDiagram.figure(
            of: [record], title: record.range.description, names: &names)
        return picture.isEmpty ? "<p>This answer has neither devices nor steps.</p>\n" : picture
    }

    private func sources(_ record: ProvenanceRecord) -> HTML {
        let rows = record.sources.prefix(DRECPage.maximumRows).map { source -> [HTML] in
            [
                HTML.link(source.device), HTML(Digits.grouped(source.share.rawValue)),
                HTML(Digits.grouped(source.read.energy.rawValue)), HTML.time(source.read.start),
                HTML.time(source.read.end),
                "\(HTML.link(entry: source.entry)), row \(source.row)",
            ]
        }
        let table = HTML.table(
            "Meter reads behind this energy, in order",
            [
                .text("Device"), .number("Share (Wh)"), .number("Read (Wh)"), .text("From"),
                .text("Until"), .text("Entry"),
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
        return table + rest(record.sources.count, "sources", record)
            + file.line("Sources as CSV")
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
            "History, oldest first",
            [
                .text("Step"), .text("When"), .text("D-RECs"), .text("From"), .text("To"),
                .text("Entry"), .text("Submitted with"),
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
        return table + rest(record.steps.count, "steps", record) + file.line("Steps as CSV")
    }

    private func truncation(of record: ProvenanceRecord) -> HTML {
        let cut = record.truncation.subtracting(.history)
        var notes = HTML.empty
        if !cut.isEmpty {
            let lists = cut.names.joined(separator: " and ")
            notes += """
                <p><strong>This list is not complete:</strong> there are more \(lists) than fit in \
                one response. Ask for a smaller range to see the rest.</p>

                """
        }
        if record.verified?.isTruncated == true {
            notes += """
                <p><strong>This list is not complete:</strong> there are more freezes or \
                cancellations than fit in one response. Ask for a smaller range.</p>

                """
        }
        if record.truncation.contains(.history) {
            notes += """
                <p><strong>This list is not complete:</strong> a part of the history is older than
                the blocks that this node holds. Members that hold all of them have the rest;
                owner and status are those of the whole ledger.</p>

                """
        }
        return notes
    }

    private func rest(_ count: Int, _ noun: String, _ record: ProvenanceRecord) -> HTML {
        guard count > DRECPage.maximumRows else { return .empty }
        return """
            <p>These are the first \(DRECPage.maximumRows) of \(count) \(noun);
            <a href="/v1/drecs/\(record.range.description)/provenance">the JSON</a> has them.</p>

            """
    }
}
