import Foundation

/// The text of an HTML page that a user sees or hears.
package struct PageText {
    /// Units, formats and names that are the same in every language.
    private static let universal: Set<Substring> = [
        "Wh", "kWh", "MWh", "GWh", "kW", "MW", "kWp", "Wp", "kB", "ms", "drec",
    ]
    private static let spokenAttributes = [
        "aria-label", "alt", "title", "placeholder", "data-label",
    ]

    /// The text between the tags, with single spaces.
    package private(set) var text = ""
    /// Text and labels, without those of users (`bdi`), `code`, and elements in another `lang`.
    private var own = ""

    package init(_ bytes: [UInt8]) {
        var skipped: Substring?
        for chunk in String(decoding: bytes, as: UTF8.self).components(separatedBy: "<") {
            let end = chunk.unicodeScalars.firstIndex(of: ">")
            let tag = chunk[..<(end ?? chunk.startIndex)]
            let content = end.map { chunk[chunk.unicodeScalars.index(after: $0)...] } ?? chunk[...]
            let name = tag.prefix { !$0.isWhitespace }
            if let open = skipped {
                if name == "/" + open { skipped = nil }
            } else if ["script", "style", "bdi", "code", "pre"].contains(name)
                || name != "html" && (tag.contains(" lang=") || tag.contains("translate=\"no\""))
            {
                skipped = name
            }
            guard skipped != "script", skipped != "style" else { continue }
            let isInline = ["a", "bdi", "strong", "time", "code"].contains(name.drop { $0 == "/" })
            text += (isInline ? "" : " ") + content
            if skipped == nil { own += " \(PageText.labels(in: tag)) \(content)" }
        }
        text = PageText.unescaped(text).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// The English words and unfilled placeholders of a page in the pseudo-language.
    ///
    /// - Parameter data: users' texts that appear where HTML allows no `bdi`, such as the title.
    package func untranslated(except data: [String] = []) -> [String] {
        let rest = data.reduce(PageText.unescaped(own)) {
            $0.replacingOccurrences(of: $1, with: " ")
        }
        return rest.split { !$0.isLetter && !$0.isNumber && !"{}".contains($0) }.filter { word in
            word.count > 1 && word.allSatisfy { $0.isASCII && !$0.isNumber }
                && word.contains(where: \.isLowercase) && !PageText.universal.contains(word)
        }.map(String.init)
    }

    private static func labels(in tag: Substring) -> String {
        let parts = tag.split(separator: "\"", omittingEmptySubsequences: false)
        return zip(parts, parts.dropFirst())
            .filter { name, _ in spokenAttributes.contains { name.hasSuffix($0 + "=") } }
            .map(\.1).joined(separator: " ")
    }

    private static func unescaped(_ text: String) -> String {
        [
            ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&nbsp;", " "),
            ("&amp;", "&"),
        ]
        .reduce(text) { $0.replacingOccurrences(of: $1.0, with: $1.1) }
    }
}
