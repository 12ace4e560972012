import FleetPages
import Intake
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// A year's generation by month, against the expectation.
struct GenerationChart {
    /// From this many Wh in a month on, the scale shows MWh.
    private static let largeMonth: UInt64 = 10_000_000

    let totals: AccountTotals
    let now: Timestamp

    static func csv(_ totals: AccountTotals) -> [UInt8] {
        let rows = totals.months.map {
            [$0.month.text, String($0.wattHours), String($0.expectedWattHours)]
        }
        return DelimitedText.bytes(of: [["month", "wattHours", "expectedWattHours"]] + rows)
    }

    var card: HTML {
        let isLarge = totals.months.contains {
            max($0.wattHours, $0.expectedWattHours) >= Self.largeMonth
        }
        let bars = (0..<12).map { bar(CivilMonth(ordinal: totals.year * 12 + $0)) }
        let year = String(totals.year)
        let summary = describe(year, totals.generatedWattHours, totals.expectedWattHours)
        var legend: [HTML] = [.swatch(tr("Generated"), .sun)]
        if bars.contains(where: \.isPartial) {
            legend.append(.swatch(tr("Month to date"), .sun, isPartial: true))
        }
        legend.append(.swatch(tr("Expected on days with readings"), nil, isLine: true))
        return .card(
            tr("Generation against expectation"),
            note: tr(
                "{unit} per month in {year}. Expectation is based on capacity and local sunshine.",
                ["unit": isLarge ? "MWh" : "kWh", "year": year]),
            actions: otherYears
                + .link(.generationFile.with("year", "\(year)"), tr("Download CSV")),
            BarChart(bars, places: isLarge ? 6 : 3, summary: summary).html + .chartLegend(legend))
    }

    /// Links to the nearest earlier and later year with energy.
    private var otherYears: HTML {
        let latest = totals.devices.lastReadingDay.map { [UInt32(clamping: CivilDay($0).year)] }
        let years =
            totals.vintages.filter { $0.issuedWattHours > 0 }.map(\.vintage) + (latest ?? [])
        return [years.last { $0 < totals.year }, years.first { $0 > totals.year }]
            .compactMap {
                $0.map { HTML.link(.overview.with("year", "\($0)"), HTML(String($0))) + " " }
            }
            .joined(by: .empty)
    }

    private func bar(_ month: CivilMonth) -> BarChart.Bar {
        let sums = totals.months.first { $0.month == month } ?? GenerationMonth(month)
        var bar = BarChart.Bar(
            Language.current.shortMonthName(month.month), sums.wattHours,
            title: describe(month, sums.wattHours, sums.expectedWattHours))
        if let share = Percentage(sums.wattHours, of: sums.expectedWattHours) {
            bar.target = sums.expectedWattHours
            bar.note = share.phrase.localized
            bar.isPartial = month == CivilMonth(now)
        }
        return bar
    }

    private func describe(
        _ period: some PhraseArgument, _ generated: UInt64, _ expected: UInt64
    ) -> String {
        Phrase(
            "{period}: {generated} kWh generated, {expected} kWh expected",
            [
                "period": period, "generated": generated / WattHours.perDREC,
                "expected": expected / WattHours.perDREC,
            ]
        ).localized
    }
}
