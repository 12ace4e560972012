import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// A project and its series, with the conservation of energy of each.
struct ProjectPage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let id = try asked.identified("a project’s id, such as P101") {
            if case .project(let id) = $0 { id } else { nil }
        }
        guard let record = try await gateway.project(id) else {
            return Notices.notFound("Project \(id)")
        }
        var names = AccountNames(gateway)
        let owner = try await names.link(AccountID(record.value.owner))
        let issued = record.series.reduce(UInt64(0)) { $0 &+ $1.energy.certifiedWattHours }
        let used = record.series.reduce(UInt64(0)) { $0 &+ $1.energy.redeemed }
        let left = record.series.reduce(UInt64(0)) { $0 &+ $1.energy.unused }
        return Page(
            title: "Project \(id)", heading: "Project \(id.description)",
            body: """
                <p class="lead">Solar energy of \(owner) in \
                \(CountryNames.name(of: record.value.country)), certified together.</p>
                <div class="grid">
                \(HTML.number("\(HTML(Words.about(issued)))", "certified"))\
                \(HTML.number("\(grouped: left) <small>kWh</small>", "not used yet"))\
                \(HTML.number("\(grouped: used) <small>kWh</small>", "used"))</div>
                <div class="grid"><section class="w7"><h2>By year</h2>
                \(seriesTable(record))</section>
                <section class="w5"><h2>Where its devices are</h2>
                \(WorldMap.figure([.init(country: record.value.country, words: "")]))</section>
                </div>
                \(HTML.folded(
                    "No watt-hour is lost, and none is counted twice",
                    conservation(record) + file(record).line("Its series as CSV")
                        + HTML.facts([
                            ("Kind", HTML(record.value.kind.label)),
                            ("Created by", HTML.link(entry: LogIndex(record.value.entry))),
                        ])))
                """,
            json: "/v1/projects/\(id)", path: "/projects/\(id)", commands: ["drec show \(id)"])
    }

    /// Columns without a number in any year are left out.
    private func seriesTable(_ record: ProjectRecord) -> HTML {
        let totals: [(name: HTML, count: (EnergyTotals) -> UInt64)] = [
            ("Not used", { $0.unused }), ("Of which for sale", { $0.offered }),
            ("Used", { $0.redeemed }), ("Retired", { $0.retired }),
            ("Frozen", { $0.frozen }), ("Withdrawn", { $0.withdrawn }),
        ]
        let shown = totals.filter { total in record.series.contains { total.count($0.energy) > 0 } }
        return HTML.table(
            "Certificates by year of generation, in kWh",
            [.text("Year")] + shown.map { .number($0.name) } + [.text("Numbers")],
            record.series.map { series in
                [HTML(String(series.id.vintage))]
                    + shown.map { HTML(Digits.grouped($0.count(series.energy))) }
                    + [series.minted.map { HTML.link($0) } ?? "None yet"]
            })
    }

    /// The fields of its series that are numbers.
    private func file(_ record: ProjectRecord) -> CSVFile {
        let fields = SeriesRecord.fields
        return CSVFile(
            name: "\(record.id)-series",
            columns: fields.type.fields.map(\.name).filter { $0 != "id" && $0 != "owner" },
            rows: record.series.map { series in
                fields.values(of: series).compactMap { value in
                    switch value {
                    case .small(let number): String(number)
                    case .wattHours(let number), .kilowattHours(let number): String(number)
                    default: nil
                    }
                }
            })
    }

    private func conservation(_ record: ProjectRecord) -> HTML {
        let lines = record.series.map { series -> HTML in
            let value = series.value
            let (terms, holds) = series.conservation
            let parts = terms.map { "\(grouped: $0.kilowattHours) \($0.name)" as HTML }
            let verdict: HTML = holds ? .badge("Holds", .good) : .badge("Broken", .bad)
            return """
                <li>\(series.id.description): issued \(grouped: value.issuedWattHours) Wh = \
                1000 × (\(parts.joined(by: " + "))) + \(grouped: series.openWattHours) Wh open \
                \(verdict)</li>

                """
        }
        return """
            <ul>
            \(lines)</ul>

            """
    }
}
