import Client
import FormData
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Lists the periods in which the ledger differs from a source, overstated energy first.
struct FindingsPage: SourcePage {
    let visit: Visit
    let connections: ConnectionService

    static func columns(_ time: HTML) -> [HTML.Column] {
        [
            .text(tr("Device")), .text(time), .number(tr("Recorded, kWh")),
            .number(tr("Source, kWh")),
        ]
    }

    func page(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        try await withConnection(id) { connection in
            let totals: FindingTotals = try await store.findingTotals(of: connection.id)
            guard let latest = totals.latest else { return .redirect(connection.path) }
            let stats: HTML = .stats([
                .stat(
                    tr("Overstated"), "\(decimal: (totals.overstated ?? 0).thousandth)", unit: "kWh"
                ),
                .stat(
                    tr("Not recorded"), "\(decimal: (totals.missing ?? 0).thousandth)",
                    unit: "kWh"),
            ])
            let acknowledge: HTML = .form(
                connection.path, tr("Acknowledge all"), isPrimary: false,
                .hidden("do", "acknowledge") + .hidden("through", "\(latest)"))
            let list: HTML = .card(
                tr("Readings"),
                note: tr(
                    """
                    Refusals are tried again daily for {days} days, unless you acknowledge them. \
                    If overstated energy was sold, tell the buyer.
                    """, ["days": Finding.retryDays]),
                try await table(of: connection, total: totals.count, values))
            return .page(
                PortalPage(
                    Phrase("Differences from the ledger"), menu: .sources,
                    subtitle: .link(connection.path, HTML(user: connection.name)),
                    actions: visitor.mayChangeSources ? acknowledge : .empty, body: stats + list))
        }
    }

    private func table(of connection: Connection, total: Int, _ values: FormValues) async throws
        -> HTML
    {
        let location: SortedListing<SiteListing.Order> = SiteListing.location(
            .sourceFindings(connection.id), values)
        let findings: [Finding] = try await store.findings(
            of: connection.id, offset: location.offset, limit: location.pageSize)
        let names: LinkedNames = try await names(of: findings.map(\.device))
        let rows: [[HTML]] = findings.map { finding in
            [
                names.link(to: finding.device),
                .cell(.minute(finding.window.start), detail: .minute(finding.window.end)),
                finding.recorded.map { "\(decimal: $0.thousandth)" } ?? "–",
                "\(decimal: finding.wattHours.thousandth)", HTML(finding.problem.phrase),
            ]
        }
        return .table(
            tr("Readings"), Self.columns(tr("Period")) + [.text(tr("Reason"))], rows,
            showsCaption: false) + location.pager(total: total)
    }
}
