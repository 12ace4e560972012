package import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import Primitives
import Wire

extension DecisionView.Item {
    /// A device as its owner describes it, with the energy of its latest months.
    ///
    /// - Parameter highlighted: the time that the decision is about; other months are pale.
    package init(
        _ device: V1.Device, months: [V1.DeviceMonth],
        highlighting highlighted: Range<UInt64>? = nil
    ) {
        let capacity: HTML = "\(decimal: device.capacityWatts.thousandth) kW"
        self.init(
            device.kind == .notStated
                ? HTML(device.id.description) : "\(device.id.description) · \(device.kind.phrase)",
            detail: "\(capacity) · \(Language.current.country(device.country.description))")
        if let recall = device.pausedByRecall {
            findings.append(
                tr(
                    "<a>Recall {number}</a> pauses this device.", ["number": recall.urlText],
                    link: .recall(recall)))
        }
        let notStated: HTML = tr("Not stated")
        let meter: HTML =
            device.meterKey != nil
            ? (device.coverage?.meterChecked == nil
                ? tr("Meter key not checked") : tr("Meter signs its readings"))
            : device.meterHash == nil ? notStated : tr("A serial number is registered")
        let position: [HTML] = [device.latitudeHundredths, device.longitudeHundredths].map {
            "\($0 < 0 ? "−" : "")\(decimal: UInt64(abs($0)).decimal(places: 2))°"
        }
        facts = [
            (tr("Capacity"), capacity),
            (
                tr("Panels’ peak power"),
                HTML(ProtoDeviceDetails.phrase(panelWatts: device.panelWatts))
            ),
            (tr("Commissioned"), .date(device.commissioned)),
            (tr("Registered"), .date(device.registered)),
            (tr("Approved from"), device.coverage.map { .date($0.firstDay) } ?? .empty),
            (tr("Latitude and longitude"), position.joined(by: "; ")),
            (tr("Off-taker"), HTML(device.offTaker.phrase)),
            (tr("Grid"), HTML(device.gridConnection.phrase)), (tr("Meter"), meter),
            (tr("Its readings come from"), HTML(device.dataSource.phrase)),
            (tr("Public record"), .link("/devices/\(device.id)", HTML(device.id.description))),
        ]
        chart = Self.chart(of: months.sorted { $0.month < $1.month }.suffix(12), highlighted)
    }

    private static func chart(of months: ArraySlice<V1.DeviceMonth>, _ highlighted: Range<UInt64>?)
        -> HTML
    {
        guard !months.isEmpty else { return .note(tr("It has no readings yet.")) }
        let bars: [BarChart.Bar] = months.map { month in
            let title: Phrase = Phrase(
                "{month}: {amount} kWh",
                ["month": month.month, "amount": PhraseValue.number(month.wattHours.thousandth)])
            var bar: BarChart.Bar = BarChart.Bar(
                Language.current.shortMonthName(month.month.month), month.wattHours,
                title: title.localized)
            // The expectation is for a whole month, and the readings may cover a part of it.
            let days: UInt64 = UInt64(month.dayWattHours.count { $0 > 0 })
            bar.target = month.expectedToWattHours.map { $0 * days / UInt64(month.month.dayCount) }
            let time: Range<UInt64> = month.month.start.rawValue..<month.month.end.rawValue
            bar.isPartial = highlighted?.overlaps(time) == false
            return bar
        }
        let caption: Phrase = Phrase(
            "kWh by month, from {month} on. The lines mark the most that was expected.",
            ["month": months[months.startIndex].month])
        return .note(HTML(caption)) + BarChart(bars, places: 3, summary: caption.localized).html
    }
}
