/// The months in English, German, French, Spanish, Portuguese, Italian and Dutch.
enum MonthName {
    private static let names: [[Substring]] = [
        "january januari janner janvier enero janeiro gennaio",
        "february februari fevrier febrero fevereiro febbraio",
        "march maerz mrz mars marzo marco maart mrt", "aprile avril abril",
        "mayo maio maggio mei", "june juin junio junho giugno", "july juillet julio julho luglio",
        "augustus aout agosto", "september septembre septiembre setiembre setembro settembre",
        "october oktober octobre octubre outubro ottobre", "november novembre noviembre novembro",
        "december dezember decembre diciembre dezembro dicembre",
    ].map { (line: String) in line.split(separator: " ") }

    /// From 1, for a name or its first three or more letters.
    static func number(of word: some StringProtocol) -> Int? {
        guard (3...12).contains(word.utf8.count), word.allSatisfy(\.isLetter) else { return nil }
        let plain: String = String(word).withoutAccents
        let found: [Int] = names.indices.filter { names[$0].contains { $0.hasPrefix(plain) } }
        return found.count == 1 ? found[0] + 1 : nil
    }
}
