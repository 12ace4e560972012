import Client
import Connectors
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// A source's state, its open tasks and its linked sites.
struct ConnectionView {
    let connection: Connection
    /// Nil if the operator has removed it.
    let connector: Connector?
    let counts: SiteCounts
    let listing: SiteListing
    /// Examples of the changes that have paused it.
    let changes: [SettledDay]
    let names: LinkedNames
    let backlog: Backlog?
    let mayChange: Bool
    let form: FormState
    let now: UInt64

    private var path: PortalURL { connection.path }
    private var isRunning: Bool { connection.state == .active && connection.nextRun <= now }

    var page: PortalPage {
        let fetch: HTML = .form(path, tr("Fetch now"), isPrimary: false, .hidden("do", "fetch"))
        let isStopped: Bool = connection.state == .stopped
        let parts: [HTML] = [
            form.notice, problem, isStopped ? settings : .empty, decision, stats, tasks, sites,
            isStopped ? .empty : settings,
        ]
        return PortalPage(
            Phrase(value: .user(connection.name)), menu: .sources,
            subtitle: .sentences([connector?.label ?? .empty, connection.badge(counts)]),
            actions: isRunning
                ? .linkButton(path, tr("Refresh"))
                : mayChange && connection.state == .active ? fetch : .empty,
            hasProblems: form.hasProblems, body: parts.joined(by: .empty))
    }

    private var problem: HTML {
        guard let problem = connection.problem ?? connection.listingProblem else { return .empty }
        let advice: HTML =
            switch connection.state {
            case .active: tr("The portal keeps trying.")
            case .stopped: tr("Nothing is fetched until an administrator enters credentials again.")
            case .paused: tr("Nothing is recorded until an administrator decides.")
            }
        return .notice(
            .sentences([HTML(problem), advice]), connection.state == .stopped ? .bad : .waiting)
    }

    private var decision: HTML {
        guard connection.state == .paused else { return .empty }
        let rows: [[HTML]] = changes.map {
            [
                names.link(to: $0.window.device), .day($0.day.date.start),
                "\(decimal: $0.handled.thousandth)", "\(decimal: $0.window.wattHours.thousandth)",
            ]
        }
        let buttons: HTML = .row(
            .form(path, tr("Replace the readings"), .hidden("do", "replace"))
                + .form(
                    path, tr("Keep the recorded values"), isPrimary: false, .hidden("do", "keep")))
        let title: HTML = tr("Examples of the changes")
        return .card(
            title, note: tr("Check them in the vendor’s own portal first."),
            .table(title, FindingsPage.columns(tr("Day")), rows, showsCaption: false)
                + (mayChange ? buttons : .empty))
    }

    private var stats: HTML {
        let next: HTML =
            connection.state != .active
            ? "–" : isRunning ? tr("Fetching") : .day(Timestamp(connection.nextRun))
        let clock: (UInt64) -> HTML = {
            HTML(String(Timestamp($0).description.dropFirst(11).prefix(5)))
        }
        let waits: Bool = connection.state == .active && !isRunning
        return .stats([
            .stat(tr("Linked sites"), "\(grouped: UInt64(counts.linked))"),
            .stat(
                tr("Last contact"), connection.lastSuccess.map { .day(Timestamp($0)) } ?? "–",
                note: connection.lastSuccess.map(clock) ?? .empty),
            .stat(tr("Next fetch"), next, note: waits ? clock(connection.nextRun) : .empty),
        ]) + (connection.state == .active ? backlog?.notice ?? .empty : .empty)
    }

    var tasks: HTML {
        let items: [Attention?] = [
            .findings(of: connection, counts), mayChange ? .proposals(of: connection, counts) : nil,
            mayChange && counts.unlinked > 0 && connection.inbox == nil
                ? Attention(
                    .plug, .neutral,
                    Phrase(
                        "{count} site is not linked", plural: "{count} sites are not linked",
                        count: counts.unlinked),
                    Phrase("Only sites that you link to a device are recorded."),
                    Phrase("Link sites"), to: .sourceLinks(connection.id)) : nil,
        ]
        let shown: [HTML] = items.compactMap { $0?.html(for: nil) }
        return shown.isEmpty ? .empty : .card(tr("Needs attention"), .tasks(shown))
    }

    var sites: HTML {
        guard counts.linked > 0 else { return .empty }
        let rows: [[HTML]] = listing.sites.map { site in
            let settled: HTML =
                site.cursor > site.firstDay
                ? .day(LocalDay(number: site.cursor - 1).date.start) : "–"
            let unlink: HTML = .button(tr("Unlink"), path, ["do": "unlink", "site": "\(site.id)"])
            return [
                site.cell, names.link(to: site.device), status(of: site),
                .cell(settled, detail: HTML(user: site.zoneName)),
            ] + (mayChange ? [unlink] : [])
        }
        let columns: [HTML] =
            [tr("Site"), tr("Device"), tr("Status"), tr("Settled through")]
            + (mayChange ? [tr("Action")] : [])
        return .card(
            tr("Linked sites"),
            note: tr(
                "A day is recorded three days after its end, once the site has reported again."),
            actions: listing.search,
            .table(tr("Linked sites"), columns.map { .text($0) }, rows, showsCaption: false)
                + listing.pager)
    }

    private func status(of site: Site) -> HTML {
        if let problem = site.problem {
            return .cell(.status(tr("Needs attention"), .bad), detail: HTML(problem))
        }
        if site.isSilent { return .status(tr("Silent", context: "device"), .waiting) }
        return site.due ?? .max <= now
            ? .status(tr("Catching up"), .neutral) : .status(tr("Up to date"), .good)
    }

    private var settings: HTML {
        guard mayChange else { return .empty }
        let credentials: HTML =
            connector.map {
                .folded(
                    tr("Enter credentials again"),
                    isOpen: connection.state == .stopped || form.hasProblems,
                    .form(
                        path, tr("Connect"),
                        .hidden("do", "credentials")
                            + CredentialsForm(connector: $0, form: form).fields(
                                host: connection.host)))
            } ?? .empty
        return .card(
            tr("Settings"),
            credentials + .button(tr("Delete this source"), path, ["do": "delete"], isGrave: true))
    }
}

extension Backlog {
    var notice: HTML {
        guard let seconds else {
            return .notice(
                tr(
                    """
                    The vendor’s quota keeps up with fewer than {limit} sites, so this source will \
                    fall further behind. Ask the vendor for more, or use several logins.
                    """, ["limit": siteCapacity]), .bad)
        }
        guard requests > 0 else { return .empty }
        let minutes: UInt64 = seconds / 60 + 1
        let hours: UInt64 = (seconds + 1_800) / 3_600
        let time: Phrase =
            if minutes < 120 {
                Phrase("{count} minute", plural: "{count} minutes", count: minutes)
            } else if hours < 48 {
                Phrase("{count} hour", plural: "{count} hours", count: hours)
            } else {
                Phrase("{count} day", plural: "{count} days", count: (hours + 12) / 24)
            }
        return .notice(
            tr("Within the vendor’s quota, catching up takes about {time}.", ["time": time]),
            .neutral)
    }
}
