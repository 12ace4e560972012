import Claims
import Localization
import Markup
import Workflows

extension ClaimPolicy {
    /// The built-in policies' names, each with its label.
    static let builtInLabels: [(String, Phrase)] = [
        ("annual", Phrase("Annual: same market and period")),
        ("re100", Phrase("RE100: also at most 15 years old")),
        ("hourly", Phrase("Hourly: also on the grid")),
    ]

    /// A buyer's own policy keeps the name that the buyer gave it.
    var label: HTML {
        guard isBuiltIn, let (_, phrase) = Self.builtInLabels.first(where: { $0.0 == name }) else {
            return HTML(user: name)
        }
        return HTML(phrase)
    }
}
