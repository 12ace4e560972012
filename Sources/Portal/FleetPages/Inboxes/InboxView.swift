import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// An inbox's page: the parts that all sources have, and its own.
struct InboxView {
    let shared: ConnectionView
    let kind: Inbox.Kind
    let address: String
    /// The accounts whose payments have no device.
    let unknown: SiteListing?
    let payments: Int

    private var connection: Connection { shared.connection }

    var page: PortalPage {
        let findings: HTML? = Attention.findings(of: connection, shared.counts).map {
            .card(tr("Needs attention"), .tasks([$0.html(for: nil)]))
        }
        let lists: HTML =
            kind == .counters
            ? shared.tasks + shared.sites + unlinkedSeries : (findings ?? .empty) + unknownDevices
        let isRunning: Bool = connection.state == .active && connection.nextRun <= shared.now + 1
        let mayRecord: Bool =
            shared.mayChange && connection.state == .active && shared.counts.total > 0
        return PortalPage(
            Phrase(value: .user(connection.name)), menu: .sources,
            subtitle: .sentences([HTML(kind.title), connection.badge(shared.counts)]),
            actions: mayRecord && !isRunning
                ? .form(connection.path, tr("Record now"), isPrimary: false, .hidden("do", "fetch"))
                : isRunning ? .linkButton(connection.path, tr("Refresh")) : .empty,
            hasProblems: shared.form.hasProblems,
            body: [shared.form.notice, state, stats, lists, settings].joined(by: .empty))
    }

    private var state: HTML {
        if let problem = connection.problem {
            return .notice(
                .sentences([
                    HTML(problem),
                    tr("The inbox takes no data until an administrator replaces its secret."),
                ]), .bad)
        }
        if let text = connection.rejection, let time = connection.rejectionTime,
            time + Timestamp.secondsPerDay > shared.now
        {
            let heading: HTML = tr(
                "Some data was refused ({time}):", ["time": HTML.minute(Timestamp(time))])
            return .notice(.sentences([heading, .diagnostic(HTML(text))]), .waiting)
        }
        return shared.counts.total == 0
            ? .notice(
                tr("No data has arrived yet. <a>Check again</a>", link: connection.path), .neutral)
            : .empty
    }

    private var stats: HTML {
        guard let contact = connection.lastSuccess else { return .empty }
        let isPaid: Bool = kind == .payments
        return .stats([
            .stat(
                isPaid ? tr("Payments") : tr("Series received"),
                "\(grouped: UInt64(isPaid ? payments : shared.counts.total))"),
            .stat(
                isPaid ? tr("Devices") : tr("Linked counters"),
                "\(grouped: UInt64(shared.counts.linked))"),
            .stat(
                tr("Last contact"), .day(Timestamp(contact)),
                note: HTML(String(Timestamp(contact).description.dropFirst(11).prefix(5)))),
        ])
    }

    /// Most series are not energy, so unlinked ones are no open task.
    private var unlinkedSeries: HTML {
        guard shared.mayChange, shared.counts.unlinked > 0 else { return .empty }
        return .card(
            tr(
                "{count} series is not linked", plural: "{count} series are not linked",
                count: shared.counts.unlinked),
            note: tr("Until you link a series to a device, only its latest value is kept."),
            .row(
                .linkButton(
                    .sourceLinks(connection.id), tr("Link counters"),
                    isPrimary: shared.counts.unlinked == shared.counts.total)))
    }

    private var unknownDevices: HTML {
        guard let unknown, shared.counts.unlinked > 0 else { return .empty }
        let rows: [[HTML]] = unknown.sites.map { site in
            let missing: HTML = site.due == nil ? tr("No device has this name.") : tr("Catching up")
            return [
                site.title.isEmpty ? "–" : HTML(user: site.title),
                site.problem.map { HTML($0) } ?? missing,
            ]
        }
        let title: HTML = tr("Payments without a device")
        return .card(
            title,
            note: tr(
                "They count if you register the device within {days} days.",
                ["days": Inbox.unlinkedDays]),
            actions: unknown.search,
            .table(title, [.text(tr("Device")), .text(tr("Reason"))], rows, showsCaption: false)
                + unknown.pager)
    }

    private var droppedSamples: HTML {
        let field: HTML.FormField = .init(
            "reports", tr("Answer with error 400 if samples are dropped"), .check,
            value: connection.inbox?.reportsDroppedSamples == true ? "yes" : "no",
            hint: tr(
                """
                A script can then notice the loss. Leave it off for loggers such as Grott, \
                which stop after an error.
                """), isRequired: false)
        return .folded(
            tr("Dropped samples"),
            .form(connection.path, tr("Save"), .hidden("do", "dropped") + shared.form.html([field]))
        )
    }

    private var settings: HTML {
        guard shared.mayChange else { return .empty }
        let path: PortalURL = connection.path
        let days: HTML = .folded(
            tr("Days per payment"), isOpen: shared.form.problems["days"] != nil,
            .form(
                path, tr("Save"),
                .hidden("do", "days")
                    + shared.form.html([NewInboxView.daysField(connection.inbox?.days)])))
        let ignored: HTML.FormField = NewInboxView.purposesField(
            connection.inbox?.ignoredPurposes ?? "")
        let purposes: HTML = .folded(
            ignored.label, isOpen: shared.form.problems[ignored.name] != nil,
            .form(path, tr("Save"), .hidden("do", "purposes") + shared.form.html([ignored])))
        let buttons: [HTML] = [
            .button(tr("Replace the secret"), path, ["do": "secret"]),
            kind == .counters && shared.counts.unlinked > 0
                ? .button(tr("Forget unlinked series"), path, ["do": "forget"]) : .empty,
            .button(tr("Delete this source"), path, ["do": "delete"], isGrave: true),
        ]
        let senders: HTML = .folded(
            tr("Set up a sender"),
            SenderSettings(kind: kind, address: address, secret: "SECRET").programs)
        return .card(
            tr("Settings"),
            senders + (kind == .payments ? days + purposes : droppedSamples)
                + .row(buttons.joined(by: .empty)))
    }
}
