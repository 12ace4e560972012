import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// An account's reservations, and the form for a new one.
struct ReservationsView {
    let model: ReservationsModel
    /// Nil if the user may not trade.
    let request: ReservationForm?
    let ownsDevices: Bool
    var form = FormState()

    var page: PortalPage {
        let isFiltered = form.values.filled("status") != nil
        var body = form.notice + form.alert("devices")
        if ownsDevices || !model.received.isEmpty {
            body += card(tr("Requests for your devices"), model.received)
        }
        if !model.made.isEmpty || isFiltered || request == nil {
            body += card(tr("Your reservations"), model.made)
        }
        return PortalPage(
            Phrase("Reservations"), menu: .reservations,
            subtitle: tr("Energy that is promised to a buyer before it is generated."),
            hasProblems: form.hasProblems, body: body + newReservation)
    }

    private func card(_ title: HTML, _ list: PagedList<V1.Reservation>) -> HTML {
        let statuses =
            [("", Phrase("Any status").localized)]
            + ReservationStatus.allCases.map { ($0.rawValue, $0.phrase.localized) }
        let filters = form.values.filling([.init("status", tr("Status"), .choice(statuses))], [:])
        let columns: [HTML.Column] = [
            .text(tr("Buyer")), .text(tr("Status")),
            list.column(.number(tr("Target")), by: .target),
            list.column(.number(tr("Delivered")), by: .amount), .number(tr("Devices committed")),
            list.column(.text(tr("Period")), by: .date),
        ]
        return .card(
            title, actions: list.filterBar(.reservations, filters),
            list.table(title, columns, list.items.map(row), empty: tr("No reservations found.")))
    }

    private func row(_ item: V1.Reservation) -> [HTML] {
        [
            .link(item.path, HTML(user: model.buyers[item.buyer])) + .small(HTML(item.title)),
            ReservationStatus(item, at: model.now).badge, .target(item.targetKilowattHours),
            "\(grouped: item.completedKilowattHours) kWh",
            tr("{part} of {total}", ["part": item.givenDevices, "total": item.askedDevices]),
            item.period.html,
        ]
    }

    private var newReservation: HTML {
        guard let fields = request?.html(form) else { return .empty }
        let isInUse =
            form.hasProblems || ReservationForm.names.all.contains { form.values.filled($0) != nil }
        // Owners mostly answer requests, and rarely make one.
        return .card(
            tr("Reserve future energy"),
            note: tr(
                "If the owners accept, their devices’ certificates are issued to you."
            ),
            ownsDevices ? .folded(tr("Make a reservation"), isOpen: isInUse, fields) : fields)
    }
}
