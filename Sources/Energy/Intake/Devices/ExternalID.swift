import Foundation
package import Localization

/// The submitter's own name of a device: 1 to 64 of `[A-Za-z0-9_-. ]` and the letters of scripts
/// other than Latin, no blank at either end, and no point at the start.
///
/// Equal without regard to case, because it is unique per owner without regard to case (L1).
package struct ExternalID: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// As written in the file.
    package let text: String
    /// In lower case: what is compared, hashed and kept as a key.
    package let folded: String
    /// The client that the row names, in a file for several. Two clients can use the same id.
    package var client = ""

    /// Longest id, in characters.
    package static let maximumLength = 64

    /// Nil when the text is not of the form.
    package init?(_ text: some StringProtocol) {
        let bytes = Array(text.utf8)
        let isPlain = bytes.allSatisfy(ExternalID.isPermitted)
        // The same letters must give the same hash, however a keyboard composes them.
        let text = isPlain ? String(text) : text.precomposedStringWithCanonicalMapping
        guard
            (1...ExternalID.maximumLength).contains(
                isPlain ? bytes.count : text.unicodeScalars.count),
            isPlain || text.unicodeScalars.allSatisfy(ExternalID.isPermitted),
            bytes.first != UInt8(ascii: " "), bytes.first != UInt8(ascii: "."),
            bytes.last != UInt8(ascii: " ")
        else { return nil }
        self.text = text
        let isLowerCase: Bool =
            isPlain && !bytes.contains { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) }
        folded = isLowerCase ? text : text.lowercased()
    }

    /// As people write names: without accents, quotes and brackets, so that `Süd` is `Sud` in each
    /// file.
    package init?(written text: String) {
        // Most are, and files have a million rows.
        if let plain = ExternalID(text) {
            self = plain
            return
        }
        let letters = text.decomposedStringWithCanonicalMapping.unicodeScalars
        var isLatin = true
        let plain = letters.map { letter -> String in
            // In other scripts a mark is a part of the letter.
            if letter.properties.generalCategory == .nonspacingMark {
                return isLatin ? "" : String(letter)
            }
            isLatin = letter.value < ExternalID.firstOtherScript
            return ExternalID.plain[letter] ?? String(letter)
        }
        self.init(plain.joined())
    }

    /// A site of consumption, whose name never reaches the ledger and so may have any form.
    init(site name: String) {
        let isPlain = name.utf8.allSatisfy { $0 < 0x80 }
        let key = (isPlain ? name : name.precomposedStringWithCompatibilityMapping).lowercased()
        // "Acme Ltd." is "Acme Ltd".
        (text, folded) = (name, key.hasSuffix(".") ? String(key.dropLast()) : key)
    }

    /// Letters that are no plain ones with an accent.
    private static let plain: [Unicode.Scalar: String] = [
        "ß": "ss", "ø": "o", "Ø": "O", "đ": "d", "Đ": "D", "ł": "l", "Ł": "L", "ı": "i", "æ": "ae",
        "Æ": "AE", "œ": "oe", "Œ": "OE", "’": "", "'": "", "\"": "",
        "(": "", ")": "", "#": "", "\u{A0}": " ", "\u{2013}": "-",
    ]

    package var description: String { text }

    package static func == (left: ExternalID, right: ExternalID) -> Bool {
        left.folded == right.folded && left.client == right.client
    }

    package static func < (left: ExternalID, right: ExternalID) -> Bool {
        (left.folded, left.client) < (right.folded, right.client)
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(folded)
        if !client.isEmpty { hasher.combine(client) }
    }

    /// Greek follows the Latin letters and their accents.
    private static let firstOtherScript: UInt32 = 0x370

    private static func isPermitted(_ scalar: Unicode.Scalar) -> Bool {
        if scalar.isASCII { return isPermitted(UInt8(ascii: scalar)) }
        // Accented and full-width Latin letters are written plainly instead.
        guard scalar.value >= firstOtherScript, !(0x1E00...0x1EFF).contains(scalar.value),
            !(0xFF00...0xFFEF).contains(scalar.value),
            !scalar.properties.isDefaultIgnorableCodePoint
        else { return false }
        return switch scalar.properties.generalCategory {
        case .uppercaseLetter, .lowercaseLetter, .otherLetter, .modifierLetter, .nonspacingMark,
            .spacingMark, .decimalNumber:
            true
        default: false
        }
    }

    private static func isPermitted(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "A"..."Z", "a"..."z", "0"..."9", "_", "-", ".", " ": true
        default: false
        }
    }
}

extension ExternalID: PhraseArgument {
    package var phraseValue: PhraseValue { .user(text) }

    /// The message about a text that is not a valid id.
    package static func problem(with text: String) -> Phrase {
        Phrase(
            "“{text}” is not 1 to 64 letters, digits, points, _, - or blanks", ["text": text.cell])
    }
}
