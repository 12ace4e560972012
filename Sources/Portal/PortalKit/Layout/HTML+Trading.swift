package import Client
import LedgerSchema
import Localization
package import Markup
package import Primitives

/// Parts that the pages about certificates share.
extension HTML {
    /// A badge after a space; empty if no part has a fault.
    package static func faults(_ parts: [Standing.Part]) -> HTML {
        parts.faultSummary().map { " " + status(HTML($0), .bad) } ?? .empty
    }

    /// The faults with their amounts and reasons; empty if no part has one.
    package static func warning(_ parts: [Standing.Part]) -> HTML {
        parts.warning().map { notice(HTML($0), .bad) } ?? .empty
    }

    /// `Kenya, 2026`
    package static func origin(of series: SeriesID, _ project: V1.Project?) -> HTML {
        guard let project else { return "\(series.vintage)" }
        let grade: HTML = project.grade.map { .small(HTML($0.phrase)) } ?? .empty
        return "\(HTML(value: project.country.phraseValue)), \(series.vintage)\(grade)"
    }

    package static func edm(_ micro: UInt64) -> HTML { "\(decimal: micro.millionth) EDM" }

    /// `Blue Lake Foods (A6)`, or only the id of an account without a name.
    package static func party(_ id: AccountID, _ name: String?) -> HTML {
        name.map { "\(user: $0) (\(id.description))" } ?? HTML(id.description)
    }

    /// Ids or ranges; a long list is folded.
    package static func identifiers(_ texts: [String]) -> HTML {
        let all = HTML(texts.joined(separator: ", "))
        guard texts.count > 3 else { return all }
        return folded(tr("{count} range", plural: "{count} ranges", count: texts.count), all)
    }
}
