/// A JSON value of the kinds that the network's documents use: no fractions, no duplicate keys.
///
/// Its canonical text is RFC 8785 (JCS): keys sorted by UTF-16 code units, shortest escapes, no
/// blanks; with integers only, the number format of JCS is plain decimal.
package enum CanonicalJSON: Hashable, Sendable {
    case null
    case boolean(Bool)
    case integer(Int64)
    case string(String)
    case array([CanonicalJSON])
    case object([String: CanonicalJSON])

    /// The largest integer that every JSON reader keeps exactly: 2⁵³ − 1.
    package static let largestInteger: Int64 = 9_007_199_254_740_991
}

extension CanonicalJSON: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral,
    ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral, ExpressibleByBooleanLiteral
{
    package init(stringLiteral value: String) { self = .string(value) }
    package init(integerLiteral value: Int64) { self = .integer(value) }
    package init(booleanLiteral value: Bool) { self = .boolean(value) }
    package init(arrayLiteral elements: CanonicalJSON...) { self = .array(elements) }
    package init(dictionaryLiteral elements: (String, CanonicalJSON)...) {
        self = .object(Dictionary(elements, uniquingKeysWith: { _, last in last }))
    }

    package var string: String? { if case .string(let value) = self { value } else { nil } }
    package var integer: Int64? { if case .integer(let value) = self { value } else { nil } }
    package var array: [CanonicalJSON]? { if case .array(let value) = self { value } else { nil } }
    package var object: [String: CanonicalJSON]? {
        if case .object(let value) = self { value } else { nil }
    }

    /// An unsigned number: a plain integer, or a decimal string where it could exceed 2⁵³ − 1.
    package var unsigned: UInt64? {
        switch self {
        case .integer(let value): UInt64(exactly: value)
        case .string(let text): UInt64(decimal: text)
        default: nil
        }
    }

    /// A number as an integer where every reader keeps it exactly, else as a decimal string.
    package static func unsigned(_ value: UInt64) -> CanonicalJSON {
        if let small = Int64(exactly: value), small <= largestInteger {
            return .integer(small)
        }
        return .string(String(value))
    }
}
