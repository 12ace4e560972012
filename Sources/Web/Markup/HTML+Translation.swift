package import Localization

/// A translated sentence as HTML. Unlike those of a `Phrase`, its arguments may be HTML too.
///
/// - Parameter link: the target of the pattern's `<a>`.
package func tr(
    _ pattern: StaticString, context: StaticString? = nil,
    _ arguments: KeyValuePairs<String, any SentenceArgument> = [:], link: String? = nil
) -> HTML {
    HTML(Phrase(pattern, context: context), arguments, link: link)
}

/// A translated sentence whose form depends on a number, which is also its argument `{count}`.
package func tr(
    _ singular: StaticString, plural: StaticString, count: some BinaryInteger,
    _ arguments: KeyValuePairs<String, any SentenceArgument> = [:], link: String? = nil
) -> HTML {
    HTML(Phrase(singular, plural: plural, count: count), arguments, link: link)
}

extension HTML: SentenceArgument {
    /// A phrase in the current language. Its translation is escaped like any other text.
    ///
    /// - Parameter arguments: add to the phrase's own, or replace them.
    package init(
        _ phrase: Phrase, _ arguments: KeyValuePairs<String, any SentenceArgument> = [:],
        link: String? = nil
    ) {
        self = .empty
        for part in phrase.parts(in: .current) {
            switch part {
            case .text(let text): self += HTML(FullStop.merged(text, after: beforeEndTags))
            case .tag(.link): if let link { self += "<a href=\"\(link)\">" }
            case .tag(.linkEnd): if link != nil { self += "</a>" }
            case .tag(.bold): self += "<strong>"
            case .tag(.boldEnd): self += "</strong>"
            case .placeholder(let name):
                let given = arguments.first { $0.key == name }?.value
                if let html = given as? HTML {
                    self += html
                } else {
                    let value = (given as? any PhraseArgument)?.phraseValue
                    self += HTML(value: value ?? phrase.arguments[name] ?? .text("{\(name)}"))
                }
            }
        }
    }

    /// The bytes up to the last text, which a name's `</bdi>` and `</a>` follow.
    private var beforeEndTags: ArraySlice<UInt8> {
        var rest: ArraySlice<UInt8> = bytes[...]
        while rest.last == UInt8(ascii: ">"), let start = rest.lastIndex(of: UInt8(ascii: "<")),
            rest[start...].starts(with: "</".utf8)
        {
            rest = rest[..<start]
        }
        return rest
    }

    package init(value: PhraseValue) {
        switch value {
        case .user(let text): self.init(user: text)
        case .english: self.init(user: value.text(in: .current))
        case .phrase(let phrase): self.init(phrase)
        case .sentences(let phrases): self = phrases.map(ManualLink.sentence).joined(by: " ")
        case .list(let items): self = .enumeration(items.map { HTML(value: $0) })
        case .text, .number, .day, .month, .time, .country: self.init(value.text(in: .current))
        }
    }

    /// `a, b and c`
    package static func enumeration(_ items: [HTML]) -> HTML {
        guard let last = items.last, items.count > 1 else { return items.first ?? .empty }
        let others = Array(items.dropLast()).joined(by: ", ")
        return tr("{others} and {last}", ["others": others, "last": last])
    }
}

extension HTML.StringInterpolation {
    package mutating func appendInterpolation(_ phrase: Phrase) {
        appendInterpolation(HTML(phrase))
    }
}
