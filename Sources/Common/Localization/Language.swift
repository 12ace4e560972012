import Foundation

/// A language of the pages, with its rules for plurals and numbers.
package struct Language: Sendable, Equatable {
    /// The languages that users can choose. Each but English has a PO file in `CTranslations`.
    package static let all: [Language] = [
        english,
        Language("fr", "Français", decimalMark: ",", groupMark: "\u{202F}") { $0 > 1 ? 1 : 0 },
        // Mexico and Central America write a decimal point.
        Language("es", "Español", decimalMark: ",", groupMark: "\u{202F}", marksVary: true),
    ]

    package static let english = Language("en", "English")
    /// English for terminals, logs and programs: ungrouped digits and ISO dates.
    package static let plain = Language("en-x-plain", "English", groupMark: "")
    /// English with every letter accented, in which untranslated text stands out.
    package static let pseudo = Language("en-XA", PseudoTranslation.accented("Pseudo"))

    /// The language of the request being served.
    @TaskLocal package static var current = english

    /// A BCP 47 tag.
    package let code: String
    /// The language's name for itself.
    package let name: String
    package let decimalMark: Character
    package let groupMark: String
    /// Whether the decimal mark differs between the language's countries.
    let marksVary: Bool
    /// The index of the plural form for a count, as in the PO file's `Plural-Forms`.
    let pluralForm: @Sendable (UInt64) -> Int

    private init(
        _ code: String, _ name: String, decimalMark: Character = ".", groupMark: String = ",",
        marksVary: Bool = false,
        pluralForm: @escaping @Sendable (UInt64) -> Int = { $0 == 1 ? 0 : 1 }
    ) {
        self.code = code
        self.name = name
        self.decimalMark = decimalMark
        self.groupMark = groupMark
        self.marksVary = marksVary
        self.pluralForm = pluralForm
    }

    /// The language of a tag such as `fr` or `fr-SN`; nil if there is no translation.
    package init?(code: some StringProtocol) {
        let tag = code.lowercased()
        let primary = tag.prefix { $0 != "-" }
        let exact = (Language.all + [.pseudo]).first { $0.code.lowercased() == tag }
        guard let match = exact ?? Language.all.first(where: { $0.code == primary }) else {
            return nil
        }
        self = match
    }

    var isEnglish: Bool { code == "en" || code.hasPrefix("en-") }

    package static func == (left: Language, right: Language) -> Bool { left.code == right.code }
}
