/// A whole sentence or label with its arguments, which is put into a language only when shown.
///
/// The English pattern is the key of its translations. It must be one literal, so that
/// `translations.py` finds it. A phrase can be stored; if its pattern is reworded later, the stored
/// one is shown in English.
package struct Phrase: Hashable, Sendable, Codable, CustomStringConvertible {
    private let pattern: String
    private var plural: String?
    private var context: String?
    package private(set) var arguments: [String: PhraseValue] = [:]

    /// - Parameter context: separates equal English words that translate differently.
    package init(
        _ pattern: StaticString, context: StaticString? = nil,
        _ arguments: KeyValuePairs<String, any PhraseArgument> = [:]
    ) {
        self.pattern = pattern.description
        self.context = context?.description
        for (name, argument) in arguments { self.arguments[name] = argument.phraseValue }
    }

    /// A sentence whose form depends on a number, which is also its argument `{count}`.
    package init(
        _ singular: StaticString, plural: StaticString, count: some BinaryInteger,
        _ arguments: KeyValuePairs<String, any PhraseArgument> = [:]
    ) {
        self.init(singular, arguments)
        self.plural = plural.description
        self.arguments["count"] = .number(String(count))
    }

    /// A label from a data file. It stays in English unless the program has a translation.
    package init(described label: String) { pattern = label }

    /// Text without a translation: a name, an id, or a message of another program.
    package init(verbatim text: String) { self.init(value: .text(text)) }

    /// A message that another program wrote in English. Other languages show the substitute.
    package init(english text: String, or substitute: Phrase?) {
        self.init(value: .english(text, otherwise: substitute))
    }

    /// A single value, such as a day or a list.
    package init(value: PhraseValue) {
        pattern = "{value}"
        arguments = ["value": value]
    }

    /// Whole sentences, one after the other.
    package init(sentences: [Phrase]) { self.init(value: .sentences(sentences)) }

    /// The text in the language of the current request.
    package var localized: String { text(in: .current) }

    /// The text for terminals, logs and programs.
    package var description: String { text(in: .plain) }

    package func text(in language: Language) -> String {
        var sentence: String = ""
        for part in parts(in: language) {
            switch part {
            case .text(let text):
                let next: String = FullStop.merged(text, after: sentence.utf8)
                sentence += next
            case .placeholder(let name):
                sentence += arguments[name]?.text(in: language) ?? "{\(name)}"
            case .tag: break
            }
        }
        return sentence
    }

    /// The translated pattern, or the English one if there is no translation.
    package func parts(in language: Language) -> [PatternPart] {
        var count: UInt64 = 1
        if plural != nil, case .number(let digits) = arguments["count"] {
            count = UInt64(digits) ?? .max
        }
        let english = count == 1 ? pattern : plural ?? pattern
        if language == .pseudo { return PatternPart.parse(PseudoTranslation.pattern(english)) }
        let forms = language.translations(of: pattern, context: context)
        let form = plural == nil ? 0 : language.pluralForm(count)
        return PatternPart.parse(forms.indices.contains(form) ? forms[form] : english)
    }
}
