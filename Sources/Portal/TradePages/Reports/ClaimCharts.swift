import Claims
import Localization
import Markup
import Primitives
import Workflows

/// The charts of a claim.
enum ClaimCharts {
    /// Small charts side by side, with their legend.
    static func row(_ charts: [HTML]) -> HTML {
        guard charts.contains(where: { !$0.isEmpty }) else { return .empty }
        return "<div class=\"small-charts\">\(charts)</div>"
            + .chartLegend([
                .swatch(tr("Consumption (declared)"), nil, isLine: true),
                .swatch(tr("Certificates, by time of generation (proved)"), .spent),
            ])
    }

    static func months(of market: ClaimReport.Market, title: HTML) -> HTML {
        let names: [String] = market.months.map {
            Language.current.shortMonthName(Int($0.month?.suffix(2) ?? "") ?? 1)
        }
        return bars(
            market.months, \.eligible, title: title, names: names,
            labels: names.count <= 6 ? names : names.map { $0.prefix(1).uppercased() })
    }

    /// Shows matched energy, since one day's surplus does not cover the same hour of another.
    static func hoursOfDay(of market: ClaimReport.Market) -> HTML {
        bars(
            market.hoursOfDay, \.matched,
            title: tr("Matched by hour of the day, {zone}", ["zone": market.offset.zoneName]),
            names: (0..<24).map { "\($0):00" },
            labels: (0..<24).map { $0.isMultiple(of: 3) ? "\($0)" : "" })
    }

    private static func bars(
        _ slots: [ClaimReport.Slot], _ value: KeyPath<ClaimReport.Slot, Int>, title: HTML,
        names: [String], labels: [String]
    ) -> HTML {
        guard let peak = slots.map({ max($0.demand, $0[keyPath: value]) }).max(), peak > 0 else {
            return .empty
        }
        let bars: [BarChart.Bar] = slots.enumerated().map { index, slot in
            let text: Phrase = Phrase(
                "{time}: {matched} of {amount} kWh matched",
                [
                    "time": names[index], "matched": slot.matched.asKilowattHours,
                    "amount": slot.demand.asKilowattHours,
                ])
            var bar: BarChart.Bar = BarChart.Bar(
                labels[index], UInt64(slot[keyPath: value]), title: text.localized)
            if slot.demand > 0 { bar.target = UInt64(slot.demand) }
            return bar
        }
        let isLarge: Bool = peak >= 4_000_000
        let chart: BarChart = BarChart(
            bars, places: isLarge ? 6 : 3, summary: bars.map(\.title).joined(separator: "; "))
        return "<div><b>\(title)</b>\(HTML.small(isLarge ? "MWh" : "kWh"))\(chart.html)</div>"
    }

    /// A column for each day, and a row for each hour.
    static func hours(of market: ClaimReport.Market) -> HTML {
        let days: Int = (market.levels.utf8.count + 23) / 24
        let paths: [HTML] = zip(1..., [".28", ".52", ".76", "1"]).map {
            (level: Int, opacity: String) in
            let path: String = ReportTemplate.path(ofLevel: level, in: market.levels)
            return "<path opacity=\"\(opacity)\" d=\"\(path)\"/>"
        }
        let clock: [HTML] = (0..<4).map {
            "<text x=\"-6\" y=\"\($0 * 21)%\" dy=\"8\" text-anchor=\"end\">\($0 * 6):00</text>"
        }
        let months: [HTML] = (0..<days).compactMap { index in
            let day: CivilDay = CivilDay(
                (market.start + market.offset + index * Seconds.day).timestamp)
            guard day.day == 1 else { return nil }
            return """
                <text\(day.month.isMultiple(of: 2) ? " class=\"wide\"" : HTML.empty) y="98%" \
                x="\(UInt64(1_000 * index / days).decimal(places: 1))%">\
                \(Language.current.shortMonthName(day.month))</text>
                """
        }
        return """
            <p class="head"><span><b>\(market.title)</b>
            <small>\(market.offset.zoneName)</small></span>
            <span>\(tr("Hourly score")) <b>\(HTML.share(market.figures.hourlyShare))</b></span></p>
            <svg class="bars hours" role="img" aria-label="\(tr("Hour by hour"))">
            <rect width="100%" height="84%"/><svg height="84%" viewBox="0 -0.5 \(days) 24" \
            preserveAspectRatio="none" shape-rendering="crispEdges">\(paths)</svg>
            \(clock)\(months)</svg>
            """
    }
}
