package import Verifier

/// A piece of HTML that is well escaped by construction.
///
/// Markup comes from literals in the program's sources only: the literal type is `StaticString`, so
/// no run-time text can become markup. Every `String` that is interpolated is escaped, in the same
/// way for text and for attribute values in double quotes; text that people wrote is interpolated
/// as `\(user: …)`, which isolates its direction as well. Kept as UTF-8, which is what is sent.
package struct HTML: Sendable, Equatable, ExpressibleByStringInterpolation {
    package private(set) var bytes: [UInt8]

    package static let empty = HTML(bytes: [])

    private init(bytes: [UInt8]) { self.bytes = bytes }

    package init(stringLiteral value: StaticString) {
        bytes = value.withUTF8Buffer { Array($0) }
    }

    package init(stringInterpolation: StringInterpolation) { bytes = stringInterpolation.bytes }

    /// Text, escaped.
    package init(_ text: String) {
        bytes = []
        Escaping.append(text, to: &bytes)
    }

    /// Text that somebody outside wrote: escaped, and its direction isolated from the rest.
    package init(user text: String) { self = "<bdi>\(text)</bdi>" }

    /// A proof file as an element, which no browser runs or shows.
    package init(_ proof: EmbeddedProof) { bytes = proof.element }

    package var isEmpty: Bool { bytes.isEmpty }

    package static func + (left: HTML, right: HTML) -> HTML {
        HTML(bytes: left.bytes + right.bytes)
    }
    package static func += (left: inout HTML, right: HTML) { left.bytes += right.bytes }

    /// Takes each piece as what it is: a literal as markup, anything else as text.
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate(set) var bytes: [UInt8] = []

        package init(literalCapacity: Int, interpolationCount: Int) {
            bytes.reserveCapacity(literalCapacity + interpolationCount * 16)
        }

        package mutating func appendLiteral(_ literal: StaticString) {
            literal.withUTF8Buffer { bytes.append(contentsOf: $0) }
        }

        package mutating func appendInterpolation(_ html: HTML) { bytes += html.bytes }

        package mutating func appendInterpolation(_ list: [HTML]) {
            for html in list { bytes += html.bytes }
        }

        package mutating func appendInterpolation(_ text: String) {
            Escaping.append(text, to: &bytes)
        }

        /// Markup, or what stands between tags and is no markup, of the program's own.
        package mutating func appendInterpolation(verbatim text: StaticString) {
            appendLiteral(text)
        }

        package mutating func appendInterpolation(user text: String) {
            bytes += HTML(user: text).bytes
        }

        /// Digits as they are, for addresses and coordinates.
        package mutating func appendInterpolation(_ number: some BinaryInteger) {
            bytes += Array(String(number).utf8)
        }
    }
}

extension [HTML] {
    /// The pieces one after the other, with another one in between.
    package func joined(by separator: HTML) -> HTML {
        var result = HTML.empty
        for (index, piece) in enumerated() {
            if index > 0 { result += separator }
            result += piece
        }
        return result
    }
}
