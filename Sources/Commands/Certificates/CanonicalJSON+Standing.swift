import Catalogue
import Client
import Localization
import Primitives

extension CanonicalJSON {
    /// The end of an item's line in a list: its faults, and whatever else stops a sale. Empty for
    /// an ordinary item.
    var standingRemark: String {
        let parts = standingParts
        let notes = parts.noted.map(\.note).filter { $0 != .registryNumber }.map(\.label)
        let words = [parts.faultSummary()?.description].compactMap(\.self) + notes
        return words.isEmpty ? "" : "  [\(words.joined(separator: "; "))]"
    }

    /// The standing in full: the faults with their reasons, then a line for each part.
    var standingLines: [String] {
        let parts = standingParts
        let lines = parts.map { part in
            let use = part.use == part.verdict || part.use == .available ? [] : [part.use.rawValue]
            let words = [part.verdict.rawValue] + use + part.notes.map(\.label)
            return "  \(part.range)  \(words.joined(separator: ", "))"
        }
        return [parts.warning()?.description].compactMap(\.self) + lines
    }
}
