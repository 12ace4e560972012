package import Primitives

/// An argument of a ``Phrase``. Names of cases are frozen, since phrases are stored.
package enum PhraseValue: Hashable, Sendable, Codable {
    /// An id, a unit or a year.
    case text(String)
    /// Text that a user wrote; pages isolate its direction.
    case user(String)
    /// Digits with an optional sign and decimal point: `-1234.5`.
    case number(String)
    /// The UTC day of a Unix time.
    case day(seconds: UInt64)
    /// The UTC month of a Unix time.
    case month(seconds: UInt64)
    case time(seconds: UInt64)
    /// An ISO 3166-1 alpha-3 code.
    case country(String)
    case phrase(Phrase)
    /// `a, b and c`
    case list([PhraseValue])
    case sentences([Phrase])
    /// English text of another program, and its substitute in other languages.
    case english(String, otherwise: Phrase?)

    package func text(in language: Language) -> String {
        switch self {
        case .text(let text): text
        // A line break would let its author forge a line of a terminal or a mail.
        case .user(let text):
            text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).joined(
                separator: " ")
        case .number(let digits): language.number(decimal: digits)
        case .day(let seconds): language.day(CivilDay(Timestamp(seconds)))
        case .month(let seconds): language.month(CivilMonth(Timestamp(seconds)))
        case .time(let seconds): language.time(Timestamp(seconds))
        case .country(let code): language.country(code)
        case .phrase(let phrase): phrase.text(in: language)
        case .list(let items): language.list(items.map { $0.text(in: language) })
        case .sentences(let phrases):
            phrases.map { $0.text(in: language) }.filter { !$0.isEmpty }.joined(separator: " ")
        case .english(let text, let other):
            [.english, .plain].contains(language) ? text : other?.text(in: language) ?? ""
        }
    }
}

/// A value that a sentence on a page can contain: a ``PhraseArgument``, or markup.
package protocol SentenceArgument {}

/// A value that a ``Phrase`` can contain.
package protocol PhraseArgument: SentenceArgument {
    var phraseValue: PhraseValue { get }
}

extension PhraseArgument where Self: BinaryInteger {
    package var phraseValue: PhraseValue { .number(String(self)) }
}

extension Int: PhraseArgument {}
extension Int64: PhraseArgument {}
extension UInt32: PhraseArgument {}
extension UInt64: PhraseArgument {}

extension PhraseValue: PhraseArgument {
    package var phraseValue: PhraseValue { self }
}

extension String: PhraseArgument {
    package var phraseValue: PhraseValue { .text(self) }
}

extension Phrase: PhraseArgument {
    package var phraseValue: PhraseValue { .phrase(self) }
}

extension Timestamp: PhraseArgument {
    package var phraseValue: PhraseValue { .time(seconds: rawValue) }
}

extension CivilDay: PhraseArgument {
    package var phraseValue: PhraseValue { .day(seconds: start.rawValue) }
}

extension CivilMonth: PhraseArgument {
    package var phraseValue: PhraseValue { .month(seconds: start.rawValue) }
}

extension CountryCode: PhraseArgument {
    package var phraseValue: PhraseValue { .country(description) }
}
