import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The papers and recalls that await a reviewer, above the held readings.
struct QueueView {
    let queue: ReviewQueue
    /// The devices with open findings of the screen.
    let flagged: Set<DeviceID>

    var card: HTML {
        let title: HTML = tr("Devices and recalls")
        let columns: [HTML.Column] = [
            .text(tr("Decision")), .text(tr("Owner")), .number("kW"), .number("kWh"),
            .text(tr("Submitted")),
        ]
        let papers: [ReviewQueue.Papers] = queue.papers.sorted { doubts($0) > doubts($1) }
        let table: HTML = .table(
            title, columns, queue.recalls.map(row) + papers.map(row), showsCaption: false,
            empty: tr("Nothing is pending."))
        let more: HTML = tr(
            "{count} later request follows.", plural: "{count} later requests follow.",
            count: queue.morePapers)
        return .card(
            title, note: tr("Those with findings first, and then the oldest"),
            actions: .linkButton(.papers, tr("All papers")) + .linkButton(.recalls, tr("Recalls"))
                + .linkButton(.screen, tr("Findings"))
                + .linkButton(.inspections, tr("Inspections")),
            findings + table + (queue.morePapers > 0 ? .note(more) : .empty))
    }

    private var findings: HTML {
        guard !flagged.isEmpty else { return .empty }
        let text: HTML = tr(
            "The automatic checks have findings about {count} device.",
            plural: "The automatic checks have findings about {count} devices.",
            count: flagged.count)
        return .notice(.link(.screen, text), .waiting)
    }

    private func doubts(_ papers: ReviewQueue.Papers) -> Int {
        flagged.count(where: papers.sums.devices.contains)
    }

    private func row(_ recall: RecallCase) -> [HTML] {
        [
            .link(.recall(recall.number), tr("Recall {number}", ["number": recall.number.urlText])),
            HTML(user: queue.names[recall.first.producer]), .empty,
            "\(grouped: recall.kilowattHours)",
            .date(recall.first.opened),
        ]
    }

    private func row(_ papers: ReviewQueue.Papers) -> [HTML] {
        let header: V1.DocumentHeader = papers.document.header
        let label: HTML = tr(
            "Approve {count} device", plural: "Approve {count} devices",
            count: papers.sums.devices.count
        )
        let doubtful: HTML = .status(
            tr("{number} with findings", ["number": doubts(papers)]), .waiting)
        return [
            .cell(
                .link(.paper(header.number), papers.document.problem.map { HTML($0) } ?? label)
                    + (doubts(papers) > 0 ? " " + doubtful : .empty),
                detail: HTML(user: papers.document.fields["subject"] ?? "")),
            HTML(user: queue.names[header.author]), "\(decimal: papers.sums.watts.thousandth)",
            "\(decimal: papers.sums.waitingWattHours.thousandth)", .date(header.time),
        ]
    }
}
