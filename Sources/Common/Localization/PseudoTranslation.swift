/// Makes the texts of ``Language/pseudo`` from the English ones.
enum PseudoTranslation {
    private static let letters: [Character: Character] = Dictionary(
        uniqueKeysWithValues: zip(
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ",
            "áƀçðéƒĝĥîĵķļɱñöþǫŕšţûṽŵẋýžÅƁÇÐÉƑĜĤÎĴĶĻṀÑÖÞǪŔŠŢÛṼŴẊÝŽ"))

    static func accented(_ text: String) -> String { String(text.map { letters[$0] ?? $0 }) }

    /// The same for a pattern, whose placeholders and tags must stay as they are.
    static func pattern(_ english: String) -> String {
        PatternPart.parse(english).map { part in
            switch part {
            case .text(let text): accented(text)
            case .placeholder(let name): "{\(name)}"
            case .tag(let tag): tag.rawValue
            }
        }.joined()
    }
}
