import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Each inspector's latest inspection that covers energy of some D-RECs, or that there is none.
struct InspectionCard {
    let coverage: InspectionCoverage
    let record: ProvenanceRecord

    func html(_ names: inout AccountNames) async throws -> HTML {
        guard !coverage.parts.isEmpty else {
            return .card(title, .paragraph(tr("No inspection covers this energy.")))
        }
        var inspectors: Set<UInt64> = []
        var cards: HTML = .empty
        for part in coverage.parts where inspectors.insert(part.inspection.value.inspector).inserted
        { cards += try await card(part, &names) }
        return cards
    }

    private var title: HTML { tr("Latest inspection") }

    private func card(_ part: InspectionCoverage.Part, _ names: inout AccountNames) async throws
        -> HTML
    {
        guard let bound = part.inspection.bound else { return .empty }
        let inspection: InspectionRecord = part.inspection
        let result: HTML = tr(
            "<b>At most {bound} % is overstated.</b>", ["bound": bound.atMostPercent])
        let terms: HTML = tr(
            "At 95 % confidence, if the inspectors missed nothing. The estimate is {estimate} %.",
            ["estimate": bound.estimatePercent])
        let counts: [(name: HTML, value: HTML)] = ProtoVisitOutcome.allCases.compactMap { outcome in
            inspection.drawsByOutcome[outcome].map {
                (HTML(outcome.phrase), tr("{count} draw", plural: "{count} draws", count: $0))
            }
        }
        let totals: [(name: HTML, value: HTML)] = [
            (tr("Random draws"), "\(Int(inspection.value.plan.draws))"),
            (tr("Inspector"), try await names.link(AccountID(inspection.value.inspector))),
        ]
        let findings: HTML = .link(
            "/inspections/\(inspection.entry.rawValue)",
            tr(
                "Read the findings of {day}",
                ["day": CivilDay(Timestamp(inspection.value.revealed))]))
        return .card(
            title, note: HTML(inspection.value.plan.phrase),
            .lead(result) + .note(terms)
                + .facts(counts + totals)
                + .paragraph(limits(of: part)) + .paragraph(findings))
    }

    private func limits(of part: InspectionCoverage.Part) -> HTML {
        let all: UInt64 = record.range.count * WattHours.perDREC
        let share: HTML = tr(
            "It covers {part} of the {total} here.",
            ["part": Words.energy(part.wattHours), "total": Words.energy(all)])
        let own: Set<UInt64> = Set(record.devices.map(\.rawValue))
            .intersection(part.inspection.value.sample.devices.map(\.device))
        let visits: [HTML] = part.inspection.value.findings.filter { own.contains($0.device) }
            .sorted { $0.outcome.rawValue > $1.outcome.rawValue }.prefix(3).map {
                tr(
                    "Visit of {device}: {outcome}.",
                    ["device": HTML.link(DeviceID($0.device)), "outcome": HTML($0.outcome.phrase)])
            }
        return .sentences(
            [
                tr("That holds for all of its energy together, not for each part."),
                part.wattHours < all ? share : .empty,
            ] + visits)
    }
}
