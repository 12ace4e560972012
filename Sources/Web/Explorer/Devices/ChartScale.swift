import Localization
import Markup

/// How high a chart of energy reaches, in Wh: to its highest bar, and to the ceilings that stand
/// near it. A ceiling far above would press the bars flat.
struct ChartScale {
    let top: UInt64
    /// Whether a ceiling is too far above the bars to be drawn.
    let leavesOut: Bool
    /// The dashed line's part of the key, where there is one.
    let key: [(style: String, name: HTML)]

    init(energies: [UInt64], ceilings: [UInt64], expected: [UInt64] = []) {
        let highest = energies.max() ?? 0
        let reach = highest == 0 || highest > .max / 2 ? .max : 2 * highest
        let marks = ceilings.filter { $0 <= reach } + expected.map { min($0, reach) }
        top = max(1, highest, marks.max() ?? 0)
        leavesOut = ceilings.contains { $0 > reach }
        key = ceilings.contains { $0 <= reach } ? [("limit", tr("Ceiling"))] : []
    }

    func shows(_ ceiling: UInt64) -> Bool { ceiling <= top }

    /// What a caption adds where a dashed line is missing.
    var remark: HTML {
        leavesOut
            ? tr("A ceiling of more than twice the highest bar is only in the table.") : .empty
    }

    // MARK: Geometry

    /// Where the plot lies in its picture, which is 640 by 274.
    static let left: UInt64 = 30
    static let width: UInt64 = 600
    static let bottom: UInt64 = 240
    private static let height: UInt64 = 200

    func length(_ wattHours: UInt64) -> UInt64 {
        UInt64(clamping: UInt128(wattHours) * UInt128(ChartScale.height) / UInt128(top))
    }

    func y(_ wattHours: UInt64) -> UInt64 { ChartScale.bottom - length(wattHours) }

    /// Both axes with the top of the scale, large ones in whole kWh, and what is drawn at them.
    ///
    /// - Parameter name: tells the chart from others on its page.
    func picture(_ name: String, title: HTML, description: HTML, _ content: HTML) -> HTML {
        """
        <svg class="chart" viewBox="0 0 640 274" role="img" \
        aria-labelledby="\(name)-title \(name)-desc">
        <title id="\(name)-title">\(title)</title>
        <desc id="\(name)-desc">\(description)</desc>
        <path class="axis" d="M30 240H630M30 40V240" fill="none"/>
        <text class="soft" x="30" y="30">\(top < 10_000 ? Words.energy(top) : Words.about(top))\
        </text>
        <text class="soft" x="24" y="246" text-anchor="end">0</text>
        \(content)</svg>
        """
    }
}
