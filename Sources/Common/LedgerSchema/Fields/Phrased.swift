package import Localization

/// A value with a translatable name.
package protocol Phrased {
    var phrase: Phrase { get }
}

extension Phrased {
    /// The name in the current language.
    package var label: String { phrase.localized }
}

extension Phrase {
    /// The label in the declaration of a ``Field`` or ``Filter``, where `translations.py` finds it.
    init(label: StaticString) { self.init(label) }
}
