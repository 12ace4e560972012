import Catalogue
import Client
import Custody
import Ledger
import Localization
import Markup
import PortalKit
import Primitives
import Workflows

/// The papers and recalls that await a reviewer, above the held readings.
struct QueueView {
    let queue: ReviewQueue

    var card: HTML {
        let title: HTML = tr("Devices and recalls")
        let columns: [HTML.Column] = [
            .text(tr("Decision")), .text(tr("Owner")), .number("kW"), .number("kWh"),
            .text(tr("Submitted")),
        ]
        let table: HTML = .table(
            title, columns, queue.recalls.map(row) + queue.papers.map(row), showsCaption: false,
            empty: tr("Nothing is pending."))
        let more: HTML = tr(
            "{count} later request follows.", plural: "{count} later requests follow.",
            count: queue.morePapers)
        return .card(
            title, note: tr("Oldest first"),
            actions: .linkButton(.papers, tr("All papers")) + .linkButton(.recalls, tr("Recalls")),
            table + (queue.morePapers > 0 ? .note(more) : .empty))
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
            "Approve {count} device", plural: "Approve {count} devices", count: papers.devices.count
        )
        return [
            .cell(
                .link(.paper(header.number), papers.document.problem.map { HTML($0) } ?? label),
                detail: HTML(user: papers.document.fields["subject"] ?? "")),
            HTML(user: queue.names[header.author]), "\(decimal: papers.watts.thousandth)",
            "\(decimal: papers.waitingWattHours.thousandth)", .date(header.time),
        ]
    }
}
