import CCountries
import Foundation

/// A country of ISO 3166-1: what people call it, and where it lies.
///
/// Names and extents are Natural Earth's, in the public domain; `make-countries.py` makes the
/// table.
package struct Country: Sendable {
    package let code: CountryCode
    /// The one that people know first comes first.
    package let names: [String]
    /// Alpha-2.
    private let short: String
    /// Whole degrees around it: west, south, east, north.
    private let extent: [Int]

    package var name: String { names.first ?? "\(code)" }

    /// All countries, by their codes.
    package static let all: [Country] = String(
        cString: drec_countries()
    ).split(separator: "\n").compactMap { line in
        let parts = line.split(separator: " ", maxSplits: 6)
        guard parts.count == 7, let code = CountryCode(parts[0]) else { return nil }
        return Country(
            code: code, names: parts[6].split(separator: "|").map { String($0) },
            short: String(parts[1]), extent: parts[2...5].compactMap { Int($0) })
    }

    private static let byKey: [String: Country] = {
        var table: [String: Country] = ["uk": all.first { "\($0.code)" == "GBR" }].compactMapValues
        {
            $0
        }
        for country in all {
            for word in ["\(country.code)", country.short] + country.names {
                table[key(word)] = country
            }
        }
        return table
    }()

    /// What other languages call them, from CLDR; `make-foreign-names.py` makes the table.
    private static let byForeignKey: [String: Country] = {
        let countries = Dictionary(uniqueKeysWithValues: all.map { ("\($0.code)", $0) })
        var table: [String: Country] = [:]
        for line in String(cString: drec_foreign_country_names()).split(separator: "\n") {
            for name in line.dropFirst(4).split(separator: "|") {
                table[key(String(name))] = countries[String(line.prefix(3))]
            }
        }
        return table
    }()

    /// The country of a code or of a name, in any case and with or without accents.
    package static func named(_ text: String) -> Country? {
        let key = key(text)
        // Names are matched by their letters, so the typo P1R would be Puerto Rico.
        if key.count == 2, hasDigitAmongLetters(text) { return nil }
        return byKey[key] ?? byForeignKey[key]
    }

    /// A number that stands apart at either end, as in "KE (+254)", does not count.
    private static func hasDigitAmongLetters(_ text: String) -> Bool {
        let words: [Substring] = text.split { !$0.isLetter && !$0.isNumber }
        guard let first = words.firstIndex(where: { $0.contains(where: \.isLetter) }),
            let last = words.lastIndex(where: { $0.contains(where: \.isLetter) })
        else { return false }
        return words[first...last].joined().contains(where: \.isNumber)
    }

    /// Countries whose name begins as a text that is none: `GER` may be Germany.
    package static func suggestions(for text: String) -> [Country] {
        let begin = key(text)
        guard begin.count >= 2 else { return [] }
        return all.filter { $0.names.contains { key($0).hasPrefix(begin) } }
    }

    /// Whether a place, in hundredths of a degree, can be in the country; true where its extent is
    /// unknown.
    package func contains(latitude: Int, longitude: Int) -> Bool {
        guard extent.count == 4 else { return true }
        // Positions may be told to half a degree, and coasts have islands.
        let edges = extent.map { $0 * 100 }
        return (edges[1] - 100...edges[3] + 100).contains(latitude)
            && (edges[0] - 100...edges[2] + 100).contains(longitude)
    }

    private static func key(_ text: String) -> String {
        text.folding(options: [.diacriticInsensitive, .caseInsensitive], locale: nil)
            .filter { $0.isLetter }
    }
}
