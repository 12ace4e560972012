import Foundation
import Localization
import Primitives

/// The part of a language that the verifier's script needs; `words.js` reads it.
struct ScriptCatalogue: Encodable {
    private let groupMark: String
    private let decimalMark: String
    private var countries: [String: String] = [:]
    /// The plural forms of each English pattern.
    private var translations: [String: [String]] = [:]

    init(_ language: Language, patterns: [String]) {
        groupMark = language.groupMark
        decimalMark = String(language.decimalMark)
        for code in Country.all.map(\.code.description) { countries[code] = language.country(code) }
        for pattern in patterns {
            let forms = language.translations(of: pattern)
            if !forms.isEmpty { translations[pattern] = forms }
        }
    }

    /// The patterns in a script, as `translations.py` finds them: literals, joined by `+` if long.
    static func patterns(in script: [UInt8]) -> [String] {
        let call = /\b(?:tr|Phrase)\(\s*("[^"]*"(?:\s*\+\s*"[^"]*")*)/
            .wordBoundaryKind(.simple).matchingSemantics(.unicodeScalar)
        return String(decoding: script, as: UTF8.self).matches(of: call).map { match in
            String(match.1.replacing(/"\s*\+\s*"/, with: "").dropFirst().dropLast())
        }
    }

    /// A data block, which browsers do not run. No translation can close it.
    var element: [UInt8] {
        let encoder = JSONEncoder()
        // The page's entity tag must be the same on every node.
        encoder.outputFormatting = .sortedKeys
        guard let json = try? encoder.encode(self) else {
            preconditionFailure("strings can always be encoded")
        }
        let content = Array(json).replacing("<".utf8, with: #"\u003c"#.utf8)
        return Array(#"<script type="application/json" id="catalogue">"#.utf8) + content
            + Array("</script>\n".utf8)
    }
}
