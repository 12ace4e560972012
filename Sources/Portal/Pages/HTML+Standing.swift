import Catalogue
import Markup
import Primitives

extension HTML {
    /// A badge for a row of a table, after a blank; nothing if no part has a fault.
    static func faults(_ parts: [Standing.Part]) -> HTML {
        guard let summary = parts.faultSummary(digits: { Digits.grouped($0) }) else {
            return .empty
        }
        return " <span class=\"badge bad\">\(summary)</span>"
    }

    /// The faults with their amounts and reasons; nothing if no part has one.
    static func warning(_ parts: [Standing.Part]) -> HTML {
        guard let warning = parts.warning(digits: { Digits.grouped($0) }) else { return .empty }
        return "<p class=\"notice bad\">\(warning)</p>\n"
    }
}
