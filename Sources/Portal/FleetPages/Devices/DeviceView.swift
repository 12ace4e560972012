import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// A device's facts, warnings and forms.
struct DeviceView {
    let model: DeviceModel
    var values = FormValues()
    var problems: [String: String] = [:]
    var notice = HTML.empty

    private var device: V1.Device { model.device }

    var page: PortalPage {
        let number = device.id.description
        let isActive = device.status == .active
        let hasForms = isActive && device.suspension == nil && model.roles.contains(.devices)
        // Without the forms, their problems would go unseen.
        let refusals = hasForms ? [] : problems.values.sorted().map { HTML.notice(HTML($0), .bad) }
        let sections: [HTML] = [
            notice, "\(refusals)", suspension, waiting,
            isActive ? .empty : .notice(closure, .neutral),
            scheduled, "\(model.promises.map(promise))", weakMonths,
            model.months.isEmpty ? facts : .split(chart, aside: facts),
            hasForms ? DeviceForms(model: model, values: values, problems: problems).html : .empty,
            model.mayWithdraw ? withdrawal : .empty,
            model.mayErase ? DeviceErasureView(device: device.id).section : .empty,
        ]
        return PortalPage(
            Phrase(value: .user(model.name ?? number)), menu: .devices,
            subtitle: "\(user: model.accounts[device.owner]) · \(number)",
            actions: .linkButton("/devices/\(number)", tr("Public page and readings")),
            hasProblems: !problems.isEmpty, body: "\(sections)")
    }

    private var closure: HTML {
        guard let buyer = device.buyer else { return tr("This device is closed.") }
        if let successor = device.successor {
            let link: HTML = .link("/devices/\(successor)", HTML(successor.description))
            return tr("The device was sold, and continues as {id}.", ["id": link])
        }
        return tr(
            "Sold to {buyer}. Ask the buyer to take over {device}, under Devices.",
            ["buyer": HTML(user: model.accounts[buyer]), "device": device.id.description])
    }

    private var withdrawal: HTML {
        let form: ProcedureForm = .init(
            .withdrawReadings, at: .device(device.id),
            FormState(values: values, problems: problems), fixed: [.devices: device.id.description])
        let days: HTML = .fields([
            form.field(.from, isRequired: true, hint: .empty),
            form.field(.until, label: tr("First day to keep"), isRequired: true, hint: .empty),
        ])
        return .card(
            tr("Wrong readings"),
            note: tr("To replace them, <a>upload a correction</a> instead.", link: .readings),
            form.folded(tr("Withdraw readings"), tr("Withdraw readings…"), days))
    }

    private var suspension: HTML {
        guard let suspension = device.suspension else { return .empty }
        return .notice(
            tr(
                """
                Suspended since {day}: {reason}. It takes no readings or changes. An \
                administrator can appeal under Cases.
                """,
                ["day": CivilDay(suspension.time), "reason": suspension.reason.phrase]), .bad)
            + (model.roles.contains(.admin) ? .paragraph(.link(.cases, tr("Cases"))) : .empty)
    }

    private var waiting: HTML {
        let energy: WaitingEnergy? = WaitingEnergy(
            device.waitingWattHours ?? 0,
            coverage: device.coverage.map { ($0.firstDay, $0.capacityWatts) },
            isPaused: device.pausedByRecall != nil)
        guard let energy else { return .empty }
        let papers: HTML = .link(.papers, tr("Send papers to a reviewer"))
        return .notice(HTML(energy.sentence), .waiting)
            + (model.roles.contains(.devices) ? .paragraph(papers) : .empty)
    }

    private var facts: HTML {
        func degrees(_ hundredths: Int) -> HTML {
            let digits = UInt64(hundredths.magnitude).decimal(places: 2)
            return "\(decimal: hundredths < 0 ? "-" + digits : digits)°"
        }
        let rows: [(name: HTML, value: HTML)] = [
            (tr("Device type"), HTML(device.kind.phrase)),
            (tr("Off-taker"), HTML(device.offTaker.phrase)),
            (tr("Country"), HTML(value: device.country.phraseValue)),
            (tr("Latitude"), degrees(device.latitudeHundredths)),
            (tr("Longitude"), degrees(device.longitudeHundredths)),
            (tr("Capacity"), "\(decimal: device.capacityWatts.thousandth) kW"),
            (
                tr("Panels’ peak power"),
                HTML(ProtoDeviceDetails.phrase(panelWatts: device.panelWatts))
            ),
            (tr("Grid"), HTML(device.gridConnection.phrase)),
            (tr("Its readings come from"), HTML(device.dataSource.phrase)),
            (tr("Commissioning date"), .date(device.commissioned)),
            (energyLabel, "\(decimal: device.wattHours.thousandth) kWh"),
        ]
        return .card(tr("Details"), .amounts(rows))
    }

    private var energyLabel: HTML {
        device.dataSource == .paymentEvent ? tr("Derived from payments") : tr("Generated")
    }

    /// The twelve months up to its latest reading.
    private var chart: HTML {
        guard let last = model.months.first?.month else { return .empty }
        let bars = (last.ordinal - 11...last.ordinal).map { ordinal in
            let month = CivilMonth(ordinal: ordinal)
            let energy = model.months.first { $0.month == month }?.wattHours ?? 0
            let title = Phrase(
                "{month}: {amount} kWh",
                ["month": month, "amount": PhraseValue.number(energy.thousandth)])
            return BarChart.Bar(
                Language.current.shortMonthName(month.month), energy, title: title.localized)
        }
        let summary = bars.filter { $0.value > 0 }.map(\.title).joined(separator: "; ")
        return .card(
            energyLabel, note: tr("kWh per month, up to {month}", ["month": last]),
            BarChart(bars, places: 3, summary: summary.isEmpty ? bars[11].title : summary).html)
    }

    private var scheduled: HTML {
        guard let next = model.scheduled else { return .empty }
        // The device's own midnight can lie in the UTC day before.
        let following: CivilDay = .init(
            Timestamp(next.effective.rawValue + Timestamp.secondsPerDay))
        let midnight: UInt64 = device.details?.solarStart(of: following.start.rawValue) ?? .max
        let isEve: Bool = midnight <= next.effective.rawValue + 4 * 3_600
        let text = tr(
            "A change takes effect on {day}. The capacity will then be {capacity} kW.",
            [
                "day": isEve ? following : CivilDay(next.effective),
                "capacity": PhraseValue.number(next.capacityWatts.thousandth),
            ])
        return .notice(text, .neutral)
    }

    /// Explains why its certificates may not go to its owner.
    private func promise(_ promise: V1.DevicePromise) -> HTML {
        let last = Timestamp(max(1, promise.end.rawValue) - 1)
        let text = tr(
            "Its energy from {start} to {end} is <a>reserved</a> for {buyer}.",
            [
                "start": CivilDay(promise.start), "end": CivilDay(last),
                "buyer": HTML(user: model.accounts[promise.buyer]),
            ],
            link: .reservation(promise.reservation))
        return .notice(text, .neutral)
    }

    /// Complete months below the expectation: panels may be dirty or shaded, or readings missing.
    private var weakMonths: HTML {
        let lines = model.months.compactMap { month -> HTML? in
            guard month.month < CivilMonth(model.now), let least = month.expectedFromWattHours,
                month.wattHours < least, !month.isOnlyTouched
            else { return nil }
            return tr(
                "{month}: {amount} kWh, expected at least {least} kWh",
                [
                    "month": month.month, "amount": month.wattHours / WattHours.perDREC,
                    "least": least / WattHours.perDREC,
                ])
        }
        guard device.dataSource != .paymentEvent, !lines.isEmpty else { return .empty }
        let summary = tr(
            "Less than expected in {count} month", plural: "Less than expected in {count} months",
            count: lines.count)
        return """
            <details class="notice waiting"><summary>\(summary)</summary>\(HTML.lines(lines))
            <p>\(tr("Are all readings here? If so, check the panels."))</p></details>

            """
    }
}

extension V1.DeviceMonth {
    /// Whether it has only the hours by which a neighbouring month's local day crosses into it.
    fileprivate var isOnlyTouched: Bool {
        let days: [Int] = dayWattHours.indices.filter { dayWattHours[$0] > 0 }
        return days == [0] || days == [Int(month.dayCount) - 1]
    }
}
