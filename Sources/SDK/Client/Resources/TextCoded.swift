package import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// A value that JSON has as a string, such as `A17`.
package protocol TextCoded: Codable, URLValue {
    init?(jsonText: String)
    var jsonText: String { get }
}

extension TextCoded {
    package var jsonText: String { "\(self)" }
    package var urlText: String { jsonText }

    package init(from decoder: any Decoder) throws { self = try Self.parse(decoder) }
    package func encode(to encoder: any Encoder) throws { try jsonText.encode(to: encoder) }

    fileprivate static func parse(_ decoder: any Decoder) throws -> Self {
        guard let value = Self(jsonText: try String(from: decoder)) else {
            throw UnexpectedJSON(expected: "\(Self.self)")
        }
        return value
    }
}

/// Takes precedence over the standard library, which would code the raw value.
extension TextCoded where Self: Numbered {
    package init(from decoder: any Decoder) throws { self = try Self.parse(decoder) }
    package func encode(to encoder: any Encoder) throws { try jsonText.encode(to: encoder) }

    fileprivate init?(_ text: String, prefix: Character) {
        guard text.first == prefix, let number = UInt64(decimal: text.dropFirst()) else {
            return nil
        }
        self.init(number)
    }
}

extension LogIndex: Codable {}
extension Height: Codable {}

extension AccountID: TextCoded {
    package init?(jsonText: String) { self.init(jsonText, prefix: "A") }
}

extension DeviceID: TextCoded {
    package init?(jsonText: String) { self.init(jsonText, prefix: "D") }
}

extension PoolID: TextCoded {
    package init?(jsonText: String) { self.init(jsonText, prefix: "P") }
}

extension SeriesID: TextCoded {
    package init?(jsonText: String) { self.init(jsonText) }
}

extension DRECRange: TextCoded {
    package init?(jsonText: String) { self.init(jsonText) }
}

extension CountryCode: TextCoded {
    package init?(jsonText: String) { self.init(jsonText) }
}

extension Digest: TextCoded {
    package init?(jsonText: String) { self.init(hex: jsonText) }
}

extension PublicKey: TextCoded {
    package init?(jsonText: String) { self.init(hex: jsonText) }
}

extension ProtoDeviceRange: TextCoded {
    package init?(jsonText: String) { self.init(jsonText[...]) }
    package var jsonText: String { text }
}

extension Timestamp: TextCoded {
    package init?(jsonText: String) {
        guard let moment = Moment(argument: jsonText) else { return nil }
        self = moment.timestamp
    }

    /// Queries take seconds since 1970.
    package var urlText: String { String(rawValue) }
}

extension CivilMonth: TextCoded {
    package init?(jsonText: String) {
        guard let start = Timestamp(jsonText: jsonText + "-01") else { return nil }
        self.init(start)
    }

    package var jsonText: String { text }
}

extension KeyRoles: Decodable {
    /// The role with this name.
    package init?(word: String) {
        guard let bit = KeyRoles.all.names.firstIndex(of: word) else { return nil }
        self.init(rawValue: 1 << UInt32(bit))
    }

    /// Ignores roles of later versions.
    package init(from decoder: any Decoder) throws {
        self.init(try [String](from: decoder).compactMap(KeyRoles.init(word:)))
    }
}

extension V1 {
    /// An amount of units of account, such as `173.4`.
    package struct Units: TextCoded, Hashable, Comparable, CustomStringConvertible, Sendable {
        /// In millionths.
        package let micro: UInt64

        package init(micro: UInt64) { self.micro = micro }

        package init?(jsonText: String) {
            guard let micro = UInt64(millionth: jsonText) else { return nil }
            self.micro = micro
        }

        package var description: String { micro.millionth }

        package static func < (left: Units, right: Units) -> Bool { left.micro < right.micro }
    }

    /// A time with milliseconds, such as `2026-01-01T00:00:00.250Z`.
    package struct PreciseTime: TextCoded, Hashable, CustomStringConvertible, Sendable {
        /// Rounded down to the second.
        package let timestamp: Timestamp
        package let description: String

        package init?(jsonText: String) {
            let seconds = jsonText.prefix { $0 != "." && $0 != "Z" }
            guard let timestamp = Timestamp(jsonText: seconds + "Z") else { return nil }
            self.timestamp = timestamp
            description = jsonText
        }
    }
}
