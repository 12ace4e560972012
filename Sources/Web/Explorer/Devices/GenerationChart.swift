import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives

/// A device's daily generation against its day ceiling, as SVG with a table of the same numbers.
struct GenerationChart {
    /// Ascending.
    private let months: [DeviceMonthRecord]
    private let device: DeviceID
    private let scale: ChartScale
    private let dayCount: UInt64

    /// Nil when there are no months.
    init?(_ months: [DeviceMonthRecord], of device: DeviceID) {
        self.months = months.sorted { $0.month < $1.month }
        self.device = device
        dayCount = months.reduce(0) { $0 + UInt64($1.month.dayCount) }
        scale = ChartScale(energies: months.flatMap(\.days), ceilings: months.map(\.dayLimit))
        guard dayCount > 0 else { return nil }
    }

    var figure: HTML {
        let energy = months.reduce(UInt64(0)) { $0 &+ $1.days.reduce(0, &+) }
        let span = Words.span(of: months.map(\.month))
        let description = tr(
            """
            Bars for the energy of each day, {months}, {energy} in all, and a dashed line for the \
            daily ceiling. The table below has the numbers.
            """,
            ["months": span, "energy": Words.energy(energy)])
        let caption = tr("Energy of each UTC day; dashed: the daily ceiling.")
        let picture = scale.picture(
            "chart", title: tr("Daily generation of {device}", ["device": device.description]),
            description: description,
            ticks + bars + limits)
        return """
            <figure>\(picture)
            \(HTML.key([("bar", tr("Generated"))] + scale.key))
            <figcaption>\(HTML.sentences([caption, scale.remark]))</figcaption></figure>
            \(HTML.folded(tr("Show as a table"), dayTable))\
            \(HTML.download("/v1/devices/\(device)/months", tr("All days of all months as CSV")))

            """
    }

    // MARK: Geometry

    private func x(_ day: UInt64) -> UInt64 {
        ChartScale.left + day * ChartScale.width / dayCount
    }

    // MARK: Parts

    private var ticks: HTML {
        var result = HTML.empty
        var day: UInt64 = 0
        for month in months {
            result += "<path class=\"axis\" d=\"M\(x(day)) 240v6\"/>\n"
            if months.count <= 6 {
                result += """
                    <text class="soft" x="\(x(day) + 4)" y="266">\
                    \(Language.current.month(month.month))</text>

                    """
            }
            day += UInt64(month.month.dayCount)
        }
        return result
    }

    private var bars: HTML {
        let width = max(1, ChartScale.width / dayCount)
        let bar = width > 3 ? width - 1 : width
        var result = HTML.empty
        var start: UInt64 = 0
        for month in months {
            for (index, energy) in month.days.enumerated() where energy > 0 {
                result += """
                    <rect class="bar" x="\(x(start + UInt64(index)))" y="\(scale.y(energy))" \
                    width="\(bar)" height="\(max(1, scale.length(energy)))"/>

                    """
            }
            start += UInt64(month.month.dayCount)
        }
        return result
    }

    private var limits: HTML {
        var result = HTML.empty
        var start: UInt64 = 0
        for month in months {
            let end = start + UInt64(month.month.dayCount)
            if scale.shows(month.dayLimit) {
                result += """
                    <path class="limit" d="M\(x(start)) \(scale.y(month.dayLimit))H\(x(end))"/>

                    """
            }
            start = end
        }
        return result
    }

    private var dayTable: HTML {
        var rows: [[HTML]] = []
        for month in months {
            for (index, energy) in month.days.enumerated() where energy > 0 {
                let day = CivilDay(
                    year: month.month.year, month: month.month.month, day: index + 1)
                guard let day else { continue }
                rows.append([
                    HTML.day(day.start), HTML(Digits.grouped(energy)),
                    HTML(Digits.grouped(month.dayLimit)),
                ])
            }
        }
        return HTML.table(
            tr("Days with generation"),
            [.text(tr("Day (UTC)")), .number(tr("Energy (Wh)")), .number(tr("Ceiling (Wh)"))], rows)
    }
}
