import Localization
import Primitives

/// Amber bars over a scale, as inline SVG whose labels keep their size at any width.
package struct BarChart: Sendable {
    /// One period of the chart.
    package struct Bar: Sendable {
        /// The label below the axis; may be empty.
        package let label: String
        package let value: UInt64
        /// The tooltip.
        package let title: String
        /// Drawn as a short line across the bar.
        package var target: UInt64?
        /// A point of a blue line through all bars.
        package var comparison: UInt64?
        /// The label above the bar.
        package var note = ""
        /// Whether the period is unfinished, which makes the bar pale.
        package var isPartial = false

        package init(_ label: String, _ value: UInt64, title: String) {
            self.label = label
            self.value = value
            self.title = title
        }
    }

    /// In tenths of a percent of the height.
    private static let (top, baseline): (UInt64, UInt64) = (70, 910)
    private static let intervals: UInt64 = 4

    private let bars: [Bar]
    private let places: Int
    private let summary: String
    private let step: UInt64

    /// - Parameters:
    ///   - places: the scale shows values divided by 10^places, such as 3 for Wh as kWh.
    ///   - summary: the text alternative.
    package init(_ bars: [Bar], places: Int = 0, summary: String) {
        self.bars = bars
        self.places = places
        self.summary = summary
        let most = bars.map { max($0.value, $0.target ?? 0, $0.comparison ?? 0) }.max() ?? 0
        let powers = sequence(first: UInt64(1)) { $0 * 10 }.prefix(18)
        let steps = powers.flatMap { [$0, $0 * 2, $0 * 5 / 2, $0 * 5] }
        step = steps.first { $0 * BarChart.intervals >= most } ?? .max / BarChart.intervals
    }

    package var html: HTML {
        let scale = (0...BarChart.intervals).map { index -> HTML in
            let y = percent(level(index * step))
            return """
                <line class="rule" x2="100%" y1="\(y)" y2="\(y)"/><text x="-8" y="\(y)" dy="4" \
                text-anchor="end">\(decimal: (index * step).decimal(places: places))</text>

                """
        }
        return """
            <svg class="bars" role="img" aria-label="\(summary)">
            \(scale)<g text-anchor="middle">\(bars.indices.map(shape))\(labels)</g>
            \(bars.indices.dropFirst().map(trace))</svg>

            """
    }

    private func shape(at index: Int) -> HTML {
        let bar = bars[index]
        var html: HTML = """
            <rect class="sun\(bar.isPartial ? " partial" : "")" x="\(x(index, 20))" \
            width="\(x(0, 60))" y="\(percent(level(bar.value)))" \
            height="\(percent(BarChart.baseline - level(bar.value)))" rx="3">\
            <title>\(bar.title)</title></rect>

            """
        if let target = bar.target {
            html += """
                <rect x="\(x(index, 12))" width="\(x(0, 76))" y="\(percent(level(target)))" \
                height="2" rx="1"/>
                """
        }
        guard !bar.note.isEmpty else { return html }
        return html + """
            <text class="wide" x="\(x(index, 50))" dy="-5" \
            y="\(percent(level(max(bar.value, bar.target ?? 0))))">\(bar.note)</text>
            """
    }

    /// Phones have room for every second label.
    private var labels: [HTML] {
        bars.indices.filter { !bars[$0].label.isEmpty }.enumerated().map { count, index in
            let style: HTML = count.isMultiple(of: 2) ? .empty : " class=\"wide\""
            return "<text\(style) x=\"\(x(index, 50))\" y=\"99%\">\(bars[index].label)</text>\n"
        }
    }

    private func trace(to index: Int) -> HTML {
        guard let from = bars[index - 1].comparison, let to = bars[index].comparison else {
            return .empty
        }
        return """
            <line class="trace blue" x1="\(x(index - 1, 50))" y1="\(percent(level(from)))" \
            x2="\(x(index, 50))" y2="\(percent(level(to)))"/>
            """
    }

    /// - Parameter offset: within the bar's slot, in percent.
    private func x(_ index: Int, _ offset: Int) -> String {
        percent(UInt64((index * 100 + offset) * 10 / bars.count))
    }

    private func level(_ value: UInt64) -> UInt64 {
        let share = Double(value) / Double(step * BarChart.intervals)
        return BarChart.baseline - UInt64(share * Double(BarChart.baseline - BarChart.top))
    }
}

private func percent(_ tenths: UInt64) -> String { tenths.decimal(places: 1) + "%" }

extension HTML {
    /// One bar divided among parts. The figures must stand beside it.
    package static func meter(_ parts: [(value: UInt64, tone: Tone)]) -> HTML {
        let total = max(parts.reduce(0) { $0 + Double($1.value) }, 1)
        var start: UInt64 = 0
        let shapes = parts.map { part -> HTML in
            let width = UInt64((Double(part.value) / total * 1_000).rounded())
            defer { start += width }
            return """
                <rect class="\(part.tone.html)" x="\(percent(start))" width="\(percent(width))" \
                height="100%"/>
                """
        }
        return "<svg class=\"meter\" aria-hidden=\"true\">\(shapes)</svg>\n"
    }

    /// A label with its sample for a chart's legend. Without a tone it has the text's colour.
    package static func swatch(
        _ label: HTML, _ tone: Tone?, isLine: Bool = false, isPartial: Bool = false
    ) -> HTML {
        let size: HTML = isLine ? "y=\"4\" height=\"2\"" : "height=\"10\" rx=\"2\""
        return """
            <span><svg class="swatch \(tone?.html ?? .empty)\(isPartial ? " partial" : "")" \
            viewBox="0 0 10 10" aria-hidden="true"><rect width="10" \(size)/></svg>\(label)</span>
            """
    }

    package static func chartLegend(_ swatches: [HTML]) -> HTML {
        "<p class=\"row keys\">\(swatches.joined(by: " "))</p>\n"
    }
}
