import Client
import Connectors
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// An account's sources, and the vendors that it can connect.
struct SourcesView {
    let rows: [(connection: Connection, counts: SiteCounts)]
    let catalogue: ConnectorCatalogue
    let mayAdd: Bool
    var notice: HTML = .empty

    var page: PortalPage {
        PortalPage(
            Phrase("Sources"), menu: .sources,
            subtitle: tr("Connect your monitoring once, and get certificates every day."),
            body: notice + list
                + (mayAdd
                    ? vendors + NewInboxView.choices
                    : .note(tr("An administrator can add sources."))))
    }

    private var list: HTML {
        guard !rows.isEmpty else { return .empty }
        let cells: [[HTML]] = rows.map { connection, counts in
            [
                .cell(
                    .link(connection.path, HTML(user: connection.name)),
                    detail: connection.inboxKind.map { HTML($0.title) } ?? catalogue[
                        connection.kind]?.label ?? .empty),
                connection.badge(counts), "\(grouped: UInt64(counts.linked))",
                connection.lastSuccess.map { .minute(Timestamp($0)) } ?? "–",
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Name")), .text(tr("Status")), .number(tr("Linked sites")),
            .number(tr("Last contact")),
        ]
        let title: HTML = tr("Your sources")
        return .card(title, .table(title, columns, cells, showsCaption: false))
    }

    private var vendors: HTML {
        let items: [HTML] = catalogue.connectors.map { connector in
            .task(
                .plug, .neutral, connector.label, .empty,
                action: .linkButton(
                    .sources.with([("vendor", connector.name)]), tr("Connect")))
        }
        let hasUntried: Bool = catalogue.connectors.contains { !$0.isTried }
        return .card(
            tr("Connect a vendor’s cloud"), note: hasUntried ? Connector.untriedNote : .empty,
            .tasks(items))
    }
}

extension Connector {
    static var untriedNote: HTML {
        tr(
            """
            An untried connector was written from documentation, and has not met the vendor’s real \
            service. Compare your first month with the vendor’s own report.
            """)
    }

    var label: HTML {
        .sentences([HTML(user: title), isTried ? .empty : .status(tr("Untried"), .waiting)])
    }
}

extension Connection {
    func badge(_ counts: SiteCounts) -> HTML {
        if state == .stopped { return .status(tr("Stopped"), .bad) }
        if state == .paused || counts.proposed > 0 {
            return .status(tr("Awaiting your confirmation"), .waiting)
        }
        if failures + counts.failing + counts.silent + counts.findings > 0 {
            return .status(tr("Needs attention"), .waiting)
        }
        return counts.linked > 0
            ? .status(tr("Active"), .good) : .status(tr("Nothing linked yet"), .neutral)
    }
}
