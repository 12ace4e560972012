import Client
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// One reservation: its terms, deliveries, answers and devices.
struct ReservationView {
    let model: ReservationModel
    let mayTrade: Bool
    var form = FormState()

    var reservation: V1.Reservation { model.reservation }
    var value: ProtoReservationValue { ProtoReservationValue(reservation) }

    static var unknown: PortalPage {
        .problem(Phrase("No such reservation"), tr("It is not on the ledger."), .notFound)
    }

    var page: PortalPage {
        let buyer = HTML.party(reservation.buyer, model.names.legalNames[reservation.buyer])
        let redeem = HTML.linkButton(
            .certificates, tr("Redeem or transfer"), isPrimary: true)
        let forms = !mayTrade ? .empty : model.isBuyer ? buyersForms : ownersForms
        let top = forms.isEmpty ? terms + deliveries : .split(terms + deliveries, aside: forms)
        let waiting: HTML = model.waiting.map { .notice(HTML($0), .waiting) } ?? .empty
        return PortalPage(
            reservation.title, menu: .reservations,
            subtitle: .link("/accounts/\(reservation.buyer)", buyer) + " · "
                + reservation.period.html,
            actions: model.isBuyer && reservation.completedKilowattHours > 0 ? redeem : .empty,
            hasProblems: form.hasProblems,
            body: "\(form.notice)\(waiting)\(figures)\(top)\(answers)\(devices)")
    }

    private var figures: HTML {
        .stats([
            .stat(tr("Target"), .target(reservation.targetKilowattHours)),
            .stat(tr("Delivered"), "\(grouped: reservation.completedKilowattHours) kWh"),
            .stat(
                tr("Devices committed"),
                tr(
                    "{part} of {total}",
                    ["part": reservation.givenDevices, "total": reservation.askedDevices])),
        ])
    }

    private var price: HTML {
        guard let sale = model.sale else { return .reservationHasNoPrice }
        return tr(
            "It belongs to <a>sale {number}</a>, which has the price and is answered there.",
            ["number": sale.urlText], link: .sale(sale))
    }

    private var terms: HTML {
        let target = reservation.targetKilowattHours
        let delivered = reservation.completedKilowattHours
        let progress = HTML.meter([(delivered, .sun), (target - min(target, delivered), .neutral)])
        return .card(
            tr("Terms"), note: HTML(value.state(at: model.now)),
            actions: ReservationStatus(reservation, at: model.now).badge,
            """
            \(target > 0 && delivered > 0 ? progress : .empty)
            <p>\(Phrase(sentences: value.terms.conditions))</p><p>\(price)</p>
            """)
    }

    private var deliveries: HTML {
        guard !model.months.isEmpty else { return .empty }
        func row(_ name: HTML, _ energy: UInt64, _ late: UInt64) -> [HTML] {
            [name, "\(decimal: energy.thousandth)", "\(decimal: late.thousandth)"]
        }
        let energy = model.months.reduce(0) { $0 + $1.wattHours }
        var body = HTML.table(
            tr("Deliveries"), [.text(tr("Month")), .number("kWh"), .number(tr("Of which late"))],
            model.months.map {
                row(HTML(value: $0.month.phraseValue), $0.wattHours, $0.lateWattHours)
            },
            total: row(tr("Total"), energy, model.months.reduce(0) { $0 + $1.lateWattHours }),
            showsCaption: false)
        let rest = energy - min(energy, reservation.completedKilowattHours * WattHours.perDREC)
        if rest > 0 {
            let note = tr(
                """
                {amount} Wh of these do not add up to a whole certificate: each country and year \
                is counted separately.
                """, ["amount": rest])
            body += .note(note)
        }
        let export = ListResource.reservedMonths(of: reservation.entry).spreadsheet.path
        return .card(
            tr("Deliveries"),
            note: tr("By month of generation. Late energy was delivered after the period."),
            actions: .linkButton(export, tr("Export CSV"), icon: .download), body)
    }

    private var answers: HTML {
        guard !model.answers.isEmpty else { return .empty }
        let rows = model.answers.items.compactMap { entry -> [HTML]? in
            guard let answer = entry.reservationAnswer else { return nil }
            let devices = DeviceRanges(kept: answer.devices)
            let status: HTML =
                answer.declined
                ? .status(
                    tr(
                        "{count} device declined", plural: "{count} devices declined",
                        count: devices.count), .neutral)
                : .status(
                    tr(
                        "{count} device committed", plural: "{count} devices committed",
                        count: devices.count), .good)
            return [
                HTML(user: model.names[entry.account]), status, .devices(devices), .day(entry.time),
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Owner")), .text(tr("Answer")), .text(tr("Devices")), .text(tr("Date")),
        ]
        return .card(
            tr("Answers"), model.answers.table(tr("Answers"), columns, rows, empty: .empty))
    }

    private var devices: HTML {
        guard !model.devices.isEmpty else { return .empty }
        let declined = model.answers.items.compactMap(\.reservationAnswer).filter(\.declined).map {
            DeviceRanges(kept: $0.devices)
        }
        let rows = model.devices.items.map { item -> [HTML] in
            let id = HTML(item.device.description)
            let name = model.isBuyer ? model.names[item.owner] : model.deviceNames[item.device]
            let path: PortalURL =
                model.isBuyer
                ? PortalURL(publicPage: "/devices/\(item.device)") : .device(item.device)
            return [
                name.map { .link(path, HTML(user: $0)) + .small(id) } ?? .link(path, id),
                status(of: item, isDeclined: declined.contains { $0.contains(item.device) }),
                HTML(item.kind.phrase),
                HTML(value: item.country.phraseValue),
                "\(decimal: item.capacityWatts.thousandth) kW",
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Device")), .text(tr("Status")), .text(tr("Device type")),
            .text(tr("Country")), model.devices.column(.number(tr("Capacity")), by: .amount),
        ]
        let title = tr("Requested devices")
        return .card(
            title, actions: model.devices.exportButton,
            model.devices.table(title, columns, rows, empty: .empty))
    }

    private func status(of device: V1.ReservedDevice, isDeclined: Bool) -> HTML {
        if device.given { return .status(tr("Committed", context: "device"), .good, icon: .check) }
        if device.suspended == true { return .status(tr("Suspended"), .bad) }
        if device.promised { return .status(tr("Promised to another buyer or pool"), .neutral) }
        // An answer on another page may have declined it.
        return isDeclined
            ? .status(tr("Declined", context: "device"), .neutral)
            : .status(tr("Not committed"), model.answers.isComplete ? .waiting : .neutral)
    }
}
