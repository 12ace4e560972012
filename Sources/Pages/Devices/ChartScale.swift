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
        key = ceilings.contains { $0 <= reach } ? [("limit", "Ceiling")] : []
    }

    func shows(_ ceiling: UInt64) -> Bool { ceiling <= top }

    /// What a caption adds where a dashed line is missing.
    var remark: HTML {
        leavesOut ? " A ceiling of more than twice the highest bar is only in the table." : .empty
    }
}
