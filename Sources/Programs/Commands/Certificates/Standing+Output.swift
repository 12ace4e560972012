import LedgerSchema
import Localization
import Primitives

extension [Standing.Part] {
    /// The end of an item's line in a list: its faults, and whatever else stops a sale. Empty for
    /// an ordinary item.
    var standingRemark: String {
        let notes = noted.map(\.note).filter { $0 != .registryNumber }.map(\.label)
        // A recall's note begins with the name of its fault.
        let faults: [String] = [faultSummary()?.description].compactMap(\.self)
            .filter { fault in !notes.contains { $0.hasPrefix(fault) } }
        let words = faults + notes
        return words.isEmpty ? "" : "  [\(words.joined(separator: "; "))]"
    }

    /// The standing in full: the faults with their reasons, then a line for each part.
    var standingLines: [String] {
        let lines = map { part in
            let use = part.use == part.verdict || part.use == .available ? [] : [part.use.rawValue]
            let words = [part.verdict.rawValue] + use + part.notes.map(\.label)
            return "  \(part.range)  \(words.joined(separator: ", "))"
        }
        return [warning()?.description].compactMap(\.self) + lines
    }
}
