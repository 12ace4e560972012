import Client
import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// Shows held readings against the expected generation, with the decisions that the user can make.
struct ReviewView {
    let model: ReviewModel
    var form: FormState = FormState()
    /// The screen's, for a reviewer.
    var reports: [DeviceID: ScreenReport] = [:]

    private var review: V1.Review { model.review }

    var page: PortalPage {
        let name: PhraseValue = .user(model.ownerName)
        let question: Phrase =
            model.role == .reviewer && review.status == .held
            ? Phrase(
                "Release {count} reading of {name}?", plural: "Release {count} readings of {name}?",
                count: review.readsCount, ["name": name])
            : Phrase("Readings of {name}", ["name": name])
        var view: DecisionView = DecisionView(question, menu: .reviews)
        view.subtitle = model.summary?.period ?? .empty
        view.notice = form.notice
        view.figures = [
            .stat(tr("Energy"), energy, unit: "kWh"),
            .stat(tr("Readings"), HTML(value: review.readsCount.phraseValue)),
            .stat(tr("Devices"), model.summary.map { "\($0.deviceCount)" } ?? "–"),
            .stat(tr("Submitted"), .date(review.submitted)),
        ]
        view.evidence =
            (model.chart.map { chart($0.device, $0.month) } ?? .empty) + history + readings
        view.decision = (
            tr("Decision"), .empty, .paragraph(review.badge) + .paragraph(state) + buttons
        )
        return view.page
    }

    private var energy: HTML { model.summary.map { "\(decimal: $0.wattHours.thousandth)" } ?? "–" }

    /// The earlier months show whether the energy has jumped.
    private var history: HTML {
        guard let (device, months) = model.history else { return .empty }
        let month: CivilMonth? = model.chart?.month.month
        var item: DecisionView.Item = DecisionView.Item(
            device, months: months, highlighting: month.map { $0.start.rawValue..<$0.end.rawValue })
        if model.role == .reviewer { item.add(reports[device.id]) }
        let findings: [HTML] = item.findings.map { .notice($0, .waiting) }
        return .card(
            name(device.id), actions: item.verdict, "\(findings)" + item.chart + .facts(item.facts))
    }

    func confirmation(releases: Bool, _ values: FormValues) -> PortalAnswer {
        let amount: KeyValuePairs<String, any SentenceArgument> = [
            "energy": energy, "name": HTML(user: model.ownerName),
        ]
        let effect: HTML =
            releases
            ? tr("You release {energy} kWh of {name}, which become certificates.", amount)
            : tr(
                "{energy} kWh of {name} no longer count, and corrected readings can be sent.",
                amount)
        let reason: HTML =
            values.filled("note").map { tr("Your reason: “{note}”", ["note": HTML(user: $0)]) }
            ?? .empty
        let refusal: HTML = model.role == .owner ? tr("Withdraw readings") : tr("Reject readings")
        return ConfirmationPage.page(
            .sentences([effect, tr("This cannot be undone."), reason]), values, to: review.path,
            releases ? tr("Release readings") : refusal, place: .reviews, back: review.path,
            isGrave: !releases)
    }

    private var state: HTML {
        switch review.status {
        case .held: tr("The readings are on hold: no certificates have been issued for them yet.")
        case .released where review.awaitsIssue:
            tr("The readings were released. Their owner can issue the certificates now.")
        case .released: tr("The readings were released and have become certificates.")
        default:
            tr(
                """
                The readings no longer count, so corrected ones can be sent. If earlier days of \
                that month were wrong too, upload the whole month as a correction. Otherwise the \
                month stays too high, and the corrected readings are held again.
                """
            )
        }
    }

    private var buttons: HTML {
        switch (model.role, review.status) {
        case (.owner, _) where review.awaitsIssue:
            .button(tr("Issue certificates"), review.path, ["do": "mint"], isMain: true)
        case (.owner, .held):
            .note(
                tr(
                    """
                    If they are right, wait for a reviewer. If not, withdraw them and upload the \
                    right ones.
                    """
                ))
                + .form(review.path, tr("Withdraw readings"), isGrave: true, .hidden("do", "free"))
        case (.relatedReviewer, .held):
            .note(tr("You sponsor this account or act for it, so another reviewer decides."))
        case (.reviewer, .held):
            .note(
                tr(
                    """
                    Ask the owner, or check the meter. Your decision is public and cannot be \
                    undone.
                    """
                ))
                + DecisionView.form(
                    at: review.path,
                    model.asksReason
                        ? DecisionView.reason(
                            form, hint: tr("The owner reads it. Needed to reject."))
                        : .empty,
                    [
                        .init("release", tr("Release readings"), isPrimary: true),
                        .init("free", tr("Reject readings"), isGrave: true),
                    ])
        default: .empty
        }
    }

    private func name(_ device: DeviceID) -> HTML {
        HTML(user: model.deviceNames[device] ?? device.description)
    }

    private func chart(_ device: DeviceID, _ month: V1.DeviceMonth) -> HTML {
        let length = UInt64(month.month.dayCount)
        let held = model.readings.filter { $0.device == device }
        let bars = month.dayWattHours.enumerated().map { index, energy in
            let start = Timestamp(
                month.month.start.rawValue + UInt64(index) * Timestamp.secondsPerDay)
            let title = Phrase(
                "{day}: {amount} kWh",
                ["day": CivilDay(start), "amount": PhraseValue.number(energy.thousandth)])
            var bar = BarChart.Bar(
                index.isMultiple(of: 2) ? "\(index + 1)" : "", energy, title: title.localized)
            bar.target = month.expectedToWattHours.map { $0 / length }
            bar.comparison = month.expectedFromWattHours.map { $0 / length }
            bar.isPartial = !held.contains {
                $0.end > start && $0.start.rawValue < start.rawValue + Timestamp.secondsPerDay
            }
            return bar
        }
        let days = UInt64(month.dayWattHours.count { $0 > 0 })
        var text = tr(
            "{device} generated {amount} kWh on {count} day of {month}.",
            plural: "{device} generated {amount} kWh on {count} days of {month}.", count: days,
            [
                "device": HTML.link("/devices/\(device)", name(device)),
                "amount": month.wattHours / WattHours.perDREC, "month": month.month,
            ])
        if let low = month.expectedFromWattHours, let high = month.expectedToWattHours {
            let divisor = length * WattHours.perDREC
            text +=
                " "
                + tr(
                    """
                    By its size, location and history it is expected to generate about {low} to \
                    {high} kWh in that time.
                    """,
                    ["low": low * days / divisor, "high": high * days / divisor])
        }
        let title = Phrase("kWh per day in {month}", ["month": month.month])
        return .card(
            HTML(title),
            note: tr(
                "The days of the readings below are highlighted. The lines mark the expected range."
            ),
            BarChart(bars, places: 3, summary: title.localized).html + .paragraph(text))
    }

    private var readings: HTML {
        let rows = model.readings.map { reading -> [HTML] in
            let isCharted =
                reading.device == model.chart?.device
                && CivilMonth(reading.start) == model.chart?.month.month
            let url = review.path.with([("cursor", model.cursor), ("row", "\(reading.row)")])
            return [
                isCharted ? name(reading.device) : .link(url, name(reading.device)),
                .minute(reading.start), .minute(reading.end),
                "\(decimal: reading.wattHours.thousandth)",
            ]
        }
        let title = tr("{count} reading", plural: "{count} readings", count: review.readsCount)
        return .card(
            title,
            actions: .filterBar(
                review.path, [],
                export: ListResource.readings(recordedBy: review.entry).spreadsheet.path),
            .table(
                title,
                [.text(tr("Device")), .text(tr("From")), .text(tr("Until")), .number("kWh")], rows,
                showsCaption: false) + model.links.html)
    }
}
