/// A part of a sentence's pattern, such as `Open the <a>page</a> of {name}.`
package enum PatternPart: Hashable, Sendable {
    /// The only markup that a pattern can have, so a translation cannot add any of its own.
    package enum Tag: String, CaseIterable, Sendable {
        case link = "<a>"
        case linkEnd = "</a>"
        case bold = "<b>"
        case boldEnd = "</b>"
    }

    case text(String)
    case placeholder(String)
    case tag(Tag)

    package static func parse(_ pattern: String) -> [PatternPart] {
        let bytes = Array(pattern.utf8)
        var parts: [PatternPart] = []
        var (start, index) = (0, 0)
        func endText() {
            guard start < index else { return }
            parts.append(.text(String(decoding: bytes[start..<index], as: UTF8.self)))
        }
        while index < bytes.count {
            guard bytes[index] == brace || bytes[index] == angle,
                let (part, length) = special(bytes[index...])
            else {
                index += 1
                continue
            }
            endText()
            parts.append(part)
            index += length
            start = index
        }
        endText()
        return parts
    }

    private static let brace = UInt8(ascii: "{")
    private static let angle = UInt8(ascii: "<")

    /// The placeholder or tag at the start of some bytes, and its length.
    private static func special(_ bytes: ArraySlice<UInt8>) -> (PatternPart, Int)? {
        guard bytes.first == brace else {
            let tag = Tag.allCases.first { bytes.starts(with: $0.rawValue.utf8) }
            return tag.map { (.tag($0), $0.rawValue.utf8.count) }
        }
        let name = bytes.dropFirst().prefix { byte in
            let letter = byte | 0x20
            return letter >= UInt8(ascii: "a") && letter <= UInt8(ascii: "z")
                || byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
        }
        guard !name.isEmpty, bytes[name.endIndex...].first == UInt8(ascii: "}") else { return nil }
        return (.placeholder(String(decoding: name, as: UTF8.self)), name.count + 2)
    }
}
