import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives

/// The history, the devices and the readings behind a statement.
struct RedemptionHistory: Sendable {
    /// Ranges whose history is drawn; beyond, their own pages have it.
    private static let maximumRanges: Int = 16

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let entry: LogIndex = try asked.entry(Phrase("Enter a statement’s number, such as 12."))
        let title: Phrase = Phrase("History of statement {number}", ["number": entry.description])
        guard let record = try await gateway.statement(entry) else {
            return Notices.notFound(
                title, hint: .paragraph(tr("See <a>all statements</a>.", link: "/redemptions")))
        }
        let path: String = "/redemptions/\(entry.rawValue)"
        let generation: GenerationSummary = try await gateway.generation(of: record.ranges)
        let back: HTML = .link(
            path, tr("Redemption statement {number}", ["number": entry.description]))
        return Page(
            title: title,
            body: """
                \(HTML.suspensions(record.parts(with: generation)))\(HTML.warning(record.parts))\
                \(HTML.paragraph(back))\(try await history(of: record.ranges, entry))\
                \(allDevices(generation))\(try await claimIDs(record))
                """,
            path: path + "/history", lifetime: .numbered)
    }

    private func history(of ranges: [DRECRange], _ entry: LogIndex) async throws -> HTML {
        guard ranges.count <= Self.maximumRanges else {
            return .paragraph(tr("Each range in the statement links to its history."))
        }
        var origins: [ProvenanceRecord] = []
        for range in ranges {
            if let record = try await gateway.provenance(of: range) { origins.append(record) }
        }
        var names: AccountNames = .init(gateway)
        let timeline: HTML = try await Timeline(origins).list(names: &names)
        guard !timeline.isEmpty else { return .empty }
        let picture: HTML = try await LineageDiagram.figure(
            of: origins,
            title: tr(
                "Where the energy of statement {number} came from and went",
                ["number": entry.description]), names: &names)
        return HTML.section(tr("History"), timeline)
            + card(tr("Where each watt-hour came from and went"), picture)
    }

    /// The devices that do not fit on the sheet.
    private func allDevices(_ generation: GenerationSummary) -> HTML {
        let rest: DeviceRanges = .init(generation.devices.dropFirst(RedemptionPage.shownDevices))
        guard rest.runs.count > RedemptionPage.shownRuns else { return .empty }
        let all: DeviceRanges = .init(generation.devices)
        return card(tr("All {total} devices", ["total": all.count]), .paragraph(HTML(all.text)))
    }

    private func claimIDs(_ record: RedemptionRecord) async throws -> HTML {
        guard !record.readings.isEmpty, let first = record.ranges.first else { return .empty }
        let table: ClaimTable = .init(
            readings: record.readings, network: gateway.network.hash,
            countries: try await gateway.countries(of: record.ranges))
        return card(tr("Ids for auditors"), table.list(all: "/v1/drecs/\(first)/provenance"))
    }

    private func card(_ summary: HTML, _ content: HTML) -> HTML {
        "<details class=\"card\"><summary>\(summary)</summary>\n\(content)</details>\n"
    }
}
