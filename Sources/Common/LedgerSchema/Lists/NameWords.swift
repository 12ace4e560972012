import Foundation

/// How names are found: by the beginnings of their words, in any case and without accents.
package enum NameWords {
    /// Most words of a name, and letters of a word, that are looked at.
    private static let wordLimit = 12
    private static let letterLimit = 24

    /// `Café Südsee AG` → ag, cafe, sudsee; ascending.
    ///
    /// Unicode never changes how characters that it has come apart, so that all versions of this
    /// program find the same words.
    package static func words(of text: String, limit: Int = wordLimit) -> [String] {
        var words: Set<String> = []
        var word = String.UnicodeScalarView()
        func end() {
            guard !word.isEmpty, words.count < limit else { return word.removeAll() }
            words.insert(String(word).lowercased())
            word.removeAll()
        }
        for scalar in text.decomposedStringWithCompatibilityMapping.unicodeScalars {
            switch scalar.properties.generalCategory {
            case .nonspacingMark, .format: continue
            case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter,
                .otherLetter, .spacingMark, .decimalNumber, .letterNumber, .otherNumber:
                if word.count < letterLimit { word.append(scalar) }
            default: end()
            }
        }
        end()
        return words.sorted()
    }

    /// Whether each word asked for is the beginning of one of a name.
    package static func fits(_ name: String, _ asked: [String]) -> Bool {
        let words = words(of: name)
        return !asked.isEmpty && asked.allSatisfy { ask in words.contains { $0.hasPrefix(ask) } }
    }
}

/// Who has a name that people ask for.
package struct NameMatches: Sendable {
    package var accounts: [AccountRecord] = []
    /// The first statement of each beneficiary.
    package var beneficiaries: [RedemptionRecord] = []

    package init() {}

    package var isEmpty: Bool { accounts.isEmpty && beneficiaries.isEmpty }
}
