package import Localization
import Markup

/// A share in percent, rounded to the nearest.
package struct Percentage: PhraseArgument {
    let value: UInt64

    /// Nil if the whole is 0.
    package init?(_ part: UInt64, of whole: UInt64) {
        guard whole > 0 else { return nil }
        value = UInt64(clamping: (UInt128(part) * 100 + UInt128(whole / 2)) / UInt128(whole))
    }

    package var phrase: Phrase { Phrase("{number}%", ["number": value]) }
    package var phraseValue: PhraseValue { .phrase(phrase) }
    var html: HTML { HTML(phrase) }
}
