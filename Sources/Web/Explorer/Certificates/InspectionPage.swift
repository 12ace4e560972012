import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The public record of an inspection: its bound, its visits, and its inspector's other draws.
struct InspectionPage: Sendable {
    private static let drawsShown: Int = 50

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let title: Phrase = Phrase("Inspection {number}", ["number": PhraseValue.user(asked.id)])
        guard let number = UInt64(decimal: asked.id),
            let record: InspectionRecord = try await gateway.item(number)
        else { return Notices.notFound(title) }
        var names: AccountNames = AccountNames(gateway)
        let inspector: AccountID = AccountID(record.value.inspector)
        let drawn: HTML = tr(
            "{inspector} drew a random sample on {day}.",
            [
                "inspector": try await names.link(inspector),
                "day": HTML.date(Timestamp(record.value.drawn)),
            ])
        let facts: HTML = try await HTML.facts(of: record, names: &names)
        let others: HTML = try await draws(of: inspector)
        return Page(
            title: title,
            body: HTML.lead(drawn, state(of: record)) + visits(of: record) + others
                + HTML.section(tr("Details"), facts),
            json: "/v1/inspections/\(number)", path: "/inspections/\(number)",
            commands: ["drec inspection list --inspector \(inspector)"])
    }

    private func state(of record: InspectionRecord) -> HTML {
        if record.isVoid {
            return tr("It does not count, because its inspector is banned or suspended.")
        }
        guard let bound = record.bound else {
            return record.status == .open
                ? tr("Its plan and its sample are secret until it is published.")
                : tr("It was not published within 180 days, and counts as abandoned.")
        }
        let energy: UInt64 = record.value.sample.frameWattHours
        return .sentences([
            "\(record.value.plan.phrase): \(Words.energy(energy)).",
            HTML(bound.sentence(frameWattHours: energy)),
        ])
    }

    private func visits(of record: InspectionRecord) -> HTML {
        guard record.status == .published else { return .empty }
        let findings: [UInt64: ProtoInspectionFinding] = Dictionary(
            record.value.findings.map { ($0.device, $0) }, uniquingKeysWith: { $1 })
        let rows: [[HTML]] = record.value.sample.devices.map { drawn in
            let finding: ProtoInspectionFinding? = findings[drawn.device]
            let outcome: ProtoVisitOutcome = finding?.outcome ?? .unspecified
            let supported: UInt64 =
                outcome == .confirmed ? drawn.wattHours : finding?.supportedWattHours ?? 0
            return [
                .link(DeviceID(drawn.device)), .badge(outcome), "\(Int(drawn.draws))",
                "\(decimal: drawn.wattHours.thousandth)", "\(decimal: supported.thousandth)",
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Device")), .text(tr("Outcome")), .number(tr("Draws")),
            .number(tr("Reported, kWh")), .number(tr("Supported, kWh")),
        ]
        let note: HTML = tr(
            """
            Each watt-hour had the same chance. A device that was not found, reached or visited \
            counts as wholly false.
            """
        )
        let check: HTML = tr(
            "The inspector stated this sample. To check it, run {command} on an archive.",
            ["command": HTML.code("drec verify")])
        return .section(
            tr("Visits"),
            .note(note, check) + .table(tr("Visits"), columns, rows, showsCaption: false))
    }

    /// An inspector who publishes only its good draws would show here.
    private func draws(of inspector: AccountID) async throws -> HTML {
        var query: ListQuery<InspectionRecord> = ListQuery()
        query[.inspector] = .number(inspector.rawValue)
        let page: ListPage<InspectionRecord, UInt64> = try await gateway.list(
            query, behind: nil, limit: Self.drawsShown)
        let rows: [[HTML]] = page.items.map { record in
            [
                .link("/inspections/\(record.entry.rawValue)", "\(Int(record.entry.rawValue))"),
                .date(Timestamp(record.value.drawn)), .badge(record.status),
                record.bound.map { HTML(value: $0.atMostPercent) + " %" } ?? "–",
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Inspection")), .text(tr("Drawn")), .text(tr("Status")),
            .number(tr("At most overstated")),
        ]
        let title: HTML = tr("This inspector’s draws")
        let more: HTML = .link("/v1/inspections?inspector=\(inspector)", tr("All as JSON"))
        return .section(
            title,
            .table(title, columns, rows, showsCaption: false)
                + (page.next == nil ? .empty : .paragraph(more)))
    }
}
