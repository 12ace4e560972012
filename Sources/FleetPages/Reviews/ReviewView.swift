import Client
import Custody
import Ledger
import Localization
import Markup
import PortalKit
import Primitives
import Recording
import Wire

/// Shows held readings against the expected generation, with the decisions that the user can make.
struct ReviewView {
    let model: ReviewModel
    var notice = HTML.empty

    private var review: V1.Review { model.review }

    var page: PortalPage {
        let amounts = HTML.amounts(
            [
                (tr("Submitted"), .date(review.submitted)),
                (tr("Readings"), HTML(value: review.readsCount.phraseValue)),
            ],
            total: model.summary.map { (tr("Energy"), "\(decimal: $0.wattHours.thousandth) kWh") })
        let decision = HTML.card(
            tr("Decision"), actions: review.badge, amounts + .paragraph(state) + buttons)
        let top =
            model.chart.map { HTML.split(chart($0.device, $0.month), aside: decision) } ?? decision
        return PortalPage(
            Phrase("Readings of {name}", ["name": PhraseValue.user(model.ownerName)]),
            menu: .reviews,
            subtitle: model.summary?.period ?? .empty, body: notice + top + readings)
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
                + .row(
                    HTML.form(review.path, tr("Release readings"), .hidden("do", "release"))
                        + HTML.form(
                            review.path, tr("Reject readings"), isGrave: true, .hidden("do", "free")
                        ))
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
