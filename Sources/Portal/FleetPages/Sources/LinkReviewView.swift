import Client
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// The preview of proposed links, and the form that confirms them.
struct LinkReviewView {
    let connection: Connection
    let listing: SiteListing
    let count: Int
    let fingerprint: String
    let days: [Int64: [LocalDay: UInt64]]
    let capacities: [DeviceID: UInt64]
    /// The devices with several sites.
    let shared: Set<UInt64>
    let names: LinkedNames
    let backlog: Backlog?
    let isFetching: Bool
    let asksAboutBatteries: Bool
    let form: FormState

    private var path: PortalURL { .sourceReview(connection.id) }

    var page: PortalPage {
        let columns: [HTML.Column] = [
            .text(tr("Site")), .text(tr("Device")), .text(tr("First day")),
            .number(tr("Last week, kWh")), .number(tr("kWh per kWp and day")), .text(tr("Status")),
            .text(tr("Action")),
        ]
        let title: HTML = tr("{count} site", plural: "{count} sites", count: count)
        let table: HTML = .card(
            title,
            note: connection.inbox != nil
                ? tr(
                    """
                    Compare each counter’s kWh with its inverter’s display. Daily values appear \
                    after a day.
                    """
                )
                : count > SiteLinker.previewLimit
                    ? tr(
                        "To save the vendor’s quota, only the first {limit} sites are previewed.",
                        ["limit": SiteLinker.previewLimit]) : .empty, actions: listing.search,
            .table(title, columns, listing.sites.map(row), showsCaption: false) + listing.pager)
        let problem: HTML = connection.problem.map { .notice(HTML($0), .waiting) } ?? .empty
        var page: PortalPage = PortalPage(
            ConfirmationPage.title, menu: .sources,
            subtitle: .link(connection.path, HTML(user: connection.name)),
            actions: CredentialsForm.steps(2), hasProblems: form.hasProblems,
            body: problem + sumWarning + table + confirmation)
        // Reloading clears the tick, so it is slow once there is something to read.
        if isFetching, !form.hasProblems, listing.sites.contains(where: { $0.due != nil }) {
            page.refresh = days.isEmpty ? 3 : 15
        }
        return page
    }

    /// A logger often sends one inverter's energy under several names.
    private var sumWarning: HTML {
        guard connection.inbox != nil, !shared.isEmpty else { return .empty }
        return .notice(
            tr(
                """
                Several counters of one device are added up. Two counters of one inverter, such \
                as its total and one of its strings, count the same energy twice: remove one.
                """), .waiting)
    }

    private func row(_ site: Site) -> [HTML] {
        let capacity: UInt64 = site.device.flatMap { capacities[$0.id] } ?? 0
        let isShared: Bool = shared.contains(site.device?.number ?? 0)
        let values: [UInt64] = Array(days[site.id, default: [:]].values)
        let total: UInt64 = values.reduce(0, +)
        let watts: UInt64 = (isShared ? site.capacityWatts : nil) ?? capacity
        let yield: UInt64? =
            values.isEmpty || watts == 0 ? nil : total * 1_000 / watts / UInt64(values.count)
        let listed: UInt64 = isShared ? capacity : site.capacityWatts ?? capacity
        let status: HTML =
            if let problem = site.problem {
                .cell(.status(tr("Needs attention"), .bad), detail: HTML(problem))
            } else if let yield, !GenerationEvidence.plausibleYields.contains(yield) {
                .status(tr("Unusual for its size"), .bad)
            } else if min(listed, capacity) * 4 < max(listed, capacity) * 3 {
                .status(tr("Capacities differ"), .waiting)
            } else if isShared, connection.inbox != nil {
                .status(tr("Added to another counter"), .waiting)
            } else if yield != nil {
                .status(tr("Plausible"), .good)
            } else {
                .status(site.due == nil ? tr("No values") : tr("Fetching"), .neutral)
            }
        return [
            site.cell,
            .cell(names.link(to: site.device), detail: "\(decimal: capacity.thousandth) kW"),
            .cell(
                .day(LocalDay(number: site.firstDay).date.start),
                detail: HTML(user: site.zoneName)),
            values.isEmpty
                ? "–"
                : .cell(
                    "\(decimal: total.thousandth)",
                    detail: tr("{count} day", plural: "{count} days", count: values.count)),
            yield.map { "\(decimal: (($0 + 5) / 10 * 10).thousandth)" } ?? "–", status,
            .button(tr("Remove"), path, ["do": "discard", "site": "\(site.id)"]),
        ]
    }

    private var confirmation: HTML {
        let promise: HTML.FormField = .init(
            "unclaimed",
            tr(
                """
                The time zones are right, and the energy from these first days on is not certified \
                anywhere else. It comes from the panels, and includes no battery’s discharge.
                """), .check)
        var fields: [HTML.FormField] = [promise]
        if asksAboutBatteries {
            fields.append(BatteryQuestion.field(isInbox: connection.inbox != nil))
        }
        return .card(
            tr("Start recording"),
            note: tr("A source records whole days, which an hourly reservation does not take."),
            actions: .button(tr("Discard these links"), path, ["do": "discard"]),
            (backlog?.notice ?? .empty)
                + .form(
                    path, tr("Start recording"),
                    .hidden("do", "confirm") + .hidden("links", fingerprint) + form.html(fields))
        )
    }
}
