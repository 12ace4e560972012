import Client
import Intake
import Localization
import Markup
import PortalImports
import Primitives

/// The column that is taken as generation, with the checks that the file allowed.
struct GenerationView {
    let found: ReadingsFindings

    private var evidence: GenerationEvidence { found.evidence }

    var html: HTML {
        let isFixed = found.isDerived || found.outline.columns.contains(where: \.isFixed)
        let other =
            isFixed ? .empty : tr("Not the right column? <a>Choose another</a>.", link: "#columns")
        let points = [sun, yield, counter].compactMap(\.self)
        let checks: HTML = points.isEmpty ? .empty : "<div class=\"cols\">\(points)</div>\n"
        let notes: HTML =
            found.notes.isEmpty ? .empty : "<p>\(Phrase(sentences: found.notes))</p>\n"
        return """
            <section><div class="row">\(Icon.sun.badge(Tone.waiting.html))
            <div class="grow"><h2>\(heading)</h2>\(HTML.small(other))</div></div>
            \(notes)\(checks)\(chart)</section>

            """
    }

    private var heading: HTML {
        guard !found.isDerived else { return tr("The energy is derived from payments") }
        let names = found.outline.columns.enumerated().filter { $1.role == .generation }.map {
            $1.name.isEmpty ? String($0 + 1) : $1.name
        }
        return found.isWide
            ? tr(
                "We're using {count} column as solar generation",
                plural: "We're using {count} columns as solar generation", count: names.count)
            : tr(
                "We're using “{column}” as solar generation",
                ["column": HTML(user: names.joined(separator: " + "))])
    }

    private var dayInWords: Phrase? {
        guard let night = evidence.nightPercent, let peak = evidence.peakHour else { return nil }
        return Phrase(
            "{percent}% at night, highest around {time} solar time.",
            ["percent": night, "time": Self.clock(peak)])
    }

    private var sun: HTML? {
        dayInWords.map { day in
            evidence.followsSun
                ? point(true, tr("It follows the sun"), HTML(day))
                : point(
                    false, tr("It does not follow the sun"),
                    HTML(day) + " "
                        + tr("Check the <a>time zone and the column</a>.", link: "#columns"))
        }
    }

    private var yield: HTML? {
        evidence.dailyYield.map { wattHours in
            point(
                evidence.fitsDevices,
                evidence.fitsDevices
                    ? tr("The devices can generate this much")
                    : tr("It is unusual for the devices"),
                tr(
                    "{energy} kWh per kW a day. Most devices give 2 to 6.",
                    ["energy": PhraseValue.number(((wattHours + 50) / 100).decimal(places: 1))]))
        }
    }

    private var counter: HTML? {
        evidence.counterDeviation.map { thousandths in
            point(
                evidence.addsUp, evidence.addsUp ? tr("It adds up") : tr("It does not add up"),
                tr(
                    "It differs from the lifetime counter by {percent}%.",
                    ["percent": PhraseValue.number(thousandths.decimal(places: 1))]))
        }
    }

    private func point(_ holds: Bool, _ title: HTML, _ detail: HTML) -> HTML {
        let sign = holds ? Icon.check.badge(Tone.good.html) : Icon.warning.badge(Tone.waiting.html)
        return "<p class=\"point\">\(sign)<span><b>\(title)</b>\(HTML.small(detail))</span></p>\n"
    }

    private var chart: HTML {
        guard let day = evidence.typicalDay, let summary = dayInWords else { return .empty }
        let bars = day.enumerated().map { hour, energy in
            var bar = BarChart.Bar(
                hour.isMultiple(of: 3) ? Self.clock(hour) : "", energy,
                title: "\(Self.clock(hour)) · \(Digits.grouped(decimal: energy.thousandth)) kWh")
            bar.comparison = evidence.typicalConsumption?[hour]
            return bar
        }
        var legend = [HTML.swatch(tr("Generation"), .sun)]
        if evidence.typicalConsumption != nil {
            legend.append(.swatch(tr("Consumption"), .blue, isLine: true))
        }
        legend.append("<span>\(tr("kWh per hour, average device"))</span>")
        return """
            <div class="head"><b>\(tr("A typical day"))</b>\(HTML.chartLegend(legend))</div>
            \(BarChart(bars, places: 3, summary: summary.localized).html)
            """
    }

    private static func clock(_ hour: Int) -> String { "\(hour < 10 ? "0" : "")\(hour):00" }
}
