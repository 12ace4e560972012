import Localization
import Primitives

// Plain strings for the pages that do not take phrases yet.

extension DescribedAction {
    package var past: String { String(sentence.description.dropFirst("{who} ".count)) }
}

extension [Standing.Part] {
    package func faultSummary(digits: (UInt64) -> String) -> String? { faultSummary()?.localized }
    package func warning(digits: (UInt64) -> String) -> String? { warning()?.localized }
}

extension [Phrase] {
    package func joined(separator: String) -> String {
        map(\.localized).joined(separator: separator)
    }
}

extension DeviceWish {
    package var problems: [String: String] { mistakes.mapValues(\.localized) }
}

extension DeviceSelection.Nearest {
    package var words: String { phrase.localized }
}
