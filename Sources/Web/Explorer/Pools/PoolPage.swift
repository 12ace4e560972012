import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// A project and its series, with the conservation of energy of each.
struct PoolPage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let id = try asked.identified(Phrase("Enter a pool’s id, such as P101.")) {
            if case .project(let id) = $0 { id } else { nil }
        }
        let title = Phrase("Pool {id}", ["id": id.description])
        guard let record = try await gateway.project(id) else {
            return Notices.notFound(title)
        }
        var names = AccountNames(gateway)
        let owner = try await names.link(AccountID(record.value.owner))
        let issued = record.series.reduce(UInt64(0)) { $0 &+ $1.energy.certifiedWattHours }
        let used = record.series.reduce(UInt64(0)) { $0 &+ $1.energy.redeemed }
        let left = record.series.reduce(UInt64(0)) { $0 &+ $1.energy.unused }
        let lead = tr(
            "Solar energy of {owner} ({country}), certified together.",
            ["owner": owner, "country": Words.country(record.value.country)])
        let figures = [
            HTML.stat(tr("Certified"), HTML(Words.about(issued))),
            HTML.stat(tr("Not redeemed"), "\(grouped: left)", unit: "kWh"),
            HTML.stat(tr("Redeemed"), "\(grouped: used)", unit: "kWh"),
        ]
        return Page(
            title: title,
            body: """
                \(HTML.lead(lead, HTML(record.value.effectiveGrade.explanation)))\
                \(HTML.stats(figures))\
                <div class="grid"><section class="w7"><h2>\(tr("By year"))</h2>
                \(seriesTable(record))</section>
                <section class="w5"><h2>\(tr("Where its devices are"))</h2>
                \(WorldMap.figure([.init(country: record.value.country, words: "")]))</section>
                </div>
                \(HTML.folded(
                    tr("No watt-hour is lost, and none is counted twice"),
                    conservation(record) + file(record).line(tr("Its series as CSV"))
                        + HTML.facts([
                            (tr("Kind"), HTML(record.value.kind.label)),
                            (tr("Created by"), HTML.link(entry: LogIndex(record.value.entry))),
                        ])))
                """,
            json: "/v1/projects/\(id)", path: "/projects/\(id)", commands: ["drec show \(id)"])
    }

    /// Columns without a number in any year are left out.
    private func seriesTable(_ record: PoolRecord) -> HTML {
        let totals: [(name: HTML, count: (EnergyTotals) -> UInt64)] = [
            (tr("Not redeemed"), { $0.unused }), (tr("Of which offered"), { $0.offered }),
            (tr("Redeemed"), { $0.redeemed }), (tr("Written off"), { $0.retired }),
            (tr("Recalled or frozen"), { $0.frozen }),
            (tr("Withdrawn as a correction"), { $0.withdrawn }),
        ]
        let shown = totals.filter { total in record.series.contains { total.count($0.energy) > 0 } }
        return HTML.table(
            tr("Certificates by year of generation, in kWh"),
            [.text(tr("Year"))] + shown.map { .number($0.name) } + [.text(tr("Serial numbers"))],
            record.series.map { series in
                [HTML(String(series.id.vintage))]
                    + shown.map { HTML(Digits.grouped($0.count(series.energy))) }
                    + [series.minted.map { HTML.link($0) } ?? tr("None yet")]
            })
    }

    /// The fields of its series that are numbers.
    private func file(_ record: PoolRecord) -> CSVFile {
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

    private func conservation(_ record: PoolRecord) -> HTML {
        let lines = record.series.map { series -> HTML in
            let value = series.value
            let (terms, holds) = series.conservation
            let parts = terms.map {
                "\(grouped: $0.kilowattHours) [\($0.label)]" as HTML
            }
            let verdict: HTML =
                holds ? .badge(tr("Adds up"), .good) : .badge(tr("Does not add up"), .bad)
            let sum = tr(
                "issued {issued} Wh = 1000 × ({terms}) + {open} Wh open",
                [
                    "issued": value.issuedWattHours, "terms": parts.joined(by: " + "),
                    "open": series.openWattHours,
                ])
            return "<li>\(series.id.description): \(sum) \(verdict)</li>\n"
        }
        return """
            <ul>
            \(lines)</ul>

            """
    }
}
