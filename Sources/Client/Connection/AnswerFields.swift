import Foundation
package import Ledger
package import Primitives

// How the members of an answer are read.

extension CanonicalJSON {
    /// A member of an object.
    package subscript(name: String) -> CanonicalJSON? { object?[name] }

    /// A member as text; empty where it is missing or null.
    package func text(_ name: String) -> String { self[name]?.plainText ?? "" }

    package func number(_ name: String) -> UInt64? { self[name]?.unsigned }

    /// A member's number with its noun: `1 read`, `3 reads`.
    package func counted(_ name: String, _ one: String) -> String {
        (number(name) ?? 0).counted(one)
    }

    /// A member that is a time.
    func time(_ name: String) -> Timestamp? { Moment(argument: text(name))?.timestamp }

    /// A value without members of its own, as people write it.
    package var plainText: String {
        switch self {
        case .null: ""
        case .boolean(let value): value ? "yes" : "no"
        case .integer(let value): String(value)
        case .string(let text): text
        case .array(let items): items.map(\.plainText).joined(separator: ", ")
        case .object: canonicalText
        }
    }
}

extension KeyRoles {
    /// The role that people and answers call by this word.
    package init?(word: String) {
        guard let bit = KeyRoles.all.names.firstIndex(of: word) else { return nil }
        self.init(rawValue: 1 << UInt32(bit))
    }
}

extension [String: Any] {
    /// A member as text; empty where it is missing or null.
    package func text(_ name: String) -> String {
        switch self[name] {
        case let value as String: value.hasPrefix("#") ? String(value.dropFirst()) : value
        case nil, is NSNull: ""
        case let value?: "\(value)"
        }
    }
}
