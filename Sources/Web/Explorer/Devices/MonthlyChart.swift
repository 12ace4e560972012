import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives

/// A device's months: what it generated, the most that the rules allow, what was issued of it and
/// what is redeemed, as SVG with a table of the same numbers.
struct MonthlyChart {
    /// Months of a chart; the table of the JSON has all of them.
    static let maximumMonths = 60

    /// One month's numbers, all in Wh.
    private struct Row {
        let month: CivilMonth
        let generated: UInt64
        let limit: UInt64
        let expected: ClosedRange<UInt64>?
        let issued: UInt64
        let redeemed: UInt64
        let retired: UInt64

        /// As the table and the file have them.
        var numbers: [UInt64] { [generated, limit, issued, redeemed, retired] }
    }

    private let rows: [Row]
    private let device: DeviceID
    private let isComplete: Bool
    private let scale: ChartScale

    /// Nil when there are no months.
    init?(_ months: [DeviceMonthRecord], _ issuance: IssuanceRecord, of device: DeviceID) {
        guard !months.isEmpty else { return nil }
        var known: [CivilMonth: IssuanceRecord.Month] = [:]
        for month in issuance.months { known[month.month] = month }
        rows = months.sorted { $0.month < $1.month }.map { month in
            let found = known[month.month] ?? IssuanceRecord.Month(month: month.month)
            return Row(
                month: month.month, generated: month.days.reduce(0, &+), limit: month.monthLimit,
                expected: month.expected, issued: found.issued - found.recalled,
                redeemed: found.redeemed,
                retired: found.retired)
        }
        self.device = device
        isComplete = issuance.isComplete
        scale = ChartScale(
            energies: rows.flatMap { [$0.generated, $0.issued] }, ceilings: rows.map(\.limit),
            expected: rows.compactMap(\.expected?.upperBound))
    }

    var figure: HTML {
        let generated = rows.reduce(UInt64(0)) { $0 &+ $1.generated }
        let issued = rows.reduce(UInt64(0)) { $0 &+ $1.issued }
        let redeemed = rows.reduce(UInt64(0)) { $0 &+ $1.redeemed }
        let description = tr(
            """
            {months}: {generated} generated, {issued} issued, {redeemed} redeemed. Dashed lines \
            are the monthly ceilings. The table below has the numbers.
            """,
            [
                "months": Words.span(of: rows.map(\.month)), "generated": Words.energy(generated),
                "issued": Words.energy(issued), "redeemed": Words.energy(redeemed),
            ])
        let caption = tr(
            """
            Energy of each UTC month; dashed: the monthly ceiling. Issued and redeemed count in \
            the month in which their reading starts.
            """
        )
        var key: [(style: String, name: HTML)] = [
            ("bar", tr("Generated")), ("owned", tr("Issued")), ("redeemed", tr("Redeemed")),
        ]
        key += scale.key
        if hasExpectations { key.append(("expected", tr("Expected"))) }
        let picture = scale.picture(
            "months", title: tr("Months of {device}", ["device": device.description]),
            description: description,
            ticks + bars)
        return """
            <figure>\(picture)
            \(HTML.key(key))
            <figcaption>\(HTML.sentences([caption, scale.remark, cut]))</figcaption>
            </figure>
            \(HTML.folded(tr("Show as a table"), table))\
            \(file.line(tr("These months as CSV")))

            """
    }

    private var hasExpectations: Bool { rows.contains { $0.expected != nil } }

    private var cut: HTML {
        isComplete
            ? .empty
            : tr(
                """
                <b>Older redemptions are only partly counted here:</b> the energy is in too \
                many lots.
                """
            )
    }

    // MARK: Geometry

    /// The ordinals of the months on the axis, those without readings included.
    private var span: ClosedRange<UInt32> {
        (rows.first?.month.ordinal ?? 0)...(rows.last?.month.ordinal ?? 0)
    }

    private func x(_ month: CivilMonth) -> UInt64 {
        let index = UInt64(month.ordinal - span.lowerBound)
        return ChartScale.left + index * ChartScale.width / UInt64(span.count)
    }

    // MARK: Parts

    private var ticks: HTML {
        var result = HTML.empty
        let group = max(1, Int(ChartScale.width) / span.count)
        // A phone’s larger letters need as much.
        let every = max(1, (130 + group - 1) / group)
        for (index, ordinal) in span.enumerated() {
            let month = CivilMonth(ordinal: ordinal)
            result += "<path class=\"axis\" d=\"M\(x(month)) 240v6\"/>\n"
            guard index.isMultiple(of: every) else { continue }
            result += """
                <text class="soft" x="\(x(month) + 3)" y="266">\(Words.shortMonth(month))</text>

                """
        }
        return result
    }

    private var bars: HTML {
        var result = HTML.empty
        for row in rows {
            let start = x(row.month)
            let group = x(row.month.next) - start
            let width = max(1, min(40, group * 8 / 10 / 3))
            if let expected = row.expected, scale.shows(expected.lowerBound) {
                let (from, to) = (
                    scale.length(expected.lowerBound),
                    scale.length(min(expected.upperBound, scale.top))
                )
                result += """
                    <rect class="expected" x="\(start)" y="\(ChartScale.bottom - to)" \
                    width="\(group)" height="\(max(1, to - from))"/>

                    """
            }
            let parts: [(style: HTML, energy: UInt64)] = [
                ("bar", row.generated), ("owned", row.issued), ("redeemed", row.redeemed),
            ]
            for (place, part) in parts.enumerated() where part.energy > 0 {
                let height = max(1, scale.length(part.energy))
                result += """
                    <rect class="\(part.style)" x="\(start + 2 + UInt64(place) * width)" \
                    y="\(ChartScale.bottom - height)" width="\(width)" height="\(height)"/>

                    """
            }
            guard scale.shows(row.limit) else { continue }
            result += """
                <path class="limit" d="M\(start) \(scale.y(row.limit))h\(group)"/>

                """
        }
        return result
    }

    private var file: CSVFile {
        CSVFile(
            name: "\(device)-months",
            columns: [
                "month", "generatedWattHours", "ceilingWattHours", "issuedWattHours",
                "redeemedWattHours", "retiredWattHours",
            ],
            rows: rows.map { row in
                [row.month.text] + row.numbers.map { String($0) }
            })
    }

    private var table: HTML {
        HTML.table(
            tr("By month, in Wh"),
            [
                .text(tr("Month")), .number(tr("Generated")), .number(tr("Ceiling")),
                .number(tr("Issued")),
                .number(tr("Redeemed")), .number(tr("Written off")),
            ],
            rows.reversed().map { row in
                [HTML(Language.current.month(row.month))]
                    + row.numbers.map { HTML(Digits.grouped($0)) }
            })
    }
}
