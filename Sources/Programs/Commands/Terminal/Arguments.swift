import ArgumentParser
import Client
import Foundation
import Ledger
import LedgerSchema
import Primitives
import SwiftProtobuf

// Ids, times and keys as arguments. An invalid value ends the command with the option's name and
// exit code 64, before any request to a node.

extension Moment: ExpressibleByArgument {}
extension AccountID: ExpressibleByArgument {}
extension DeviceID: ExpressibleByArgument {}
extension LogIndex: ExpressibleByArgument {}

extension PoolID: ExpressibleByArgument {
    init?(argument: String) {
        guard case .project(let id) = Identifier(argument) else { return nil }
        self = id
    }
}

extension CountryCode: ExpressibleByArgument {
    init?(argument: String) {
        // A cell may say "Kenya (+254)", but in an option any digit is a typo.
        guard !argument.contains(where: \.isNumber) else { return nil }
        guard let code = CountryCode(argument) ?? Country.named(argument)?.code else { return nil }
        self = code
    }
}

extension CivilMonth: ExpressibleByArgument {
    init?(argument: String) { self.init(jsonText: argument) }
}

extension Digest: ExpressibleByArgument {
    init?(argument: String) { self.init(hex: argument) }
}

/// A public key as 64 hexadecimal digits, or the key file that it belongs to.
struct PublicKeyArgument: ExpressibleByArgument {
    let text: String

    init(argument: String) { text = argument }

    /// - Parameter option: named where the key cannot be read.
    func key(_ option: String) throws -> PublicKey {
        try PublicKey(hex: text) ?? AccountKeys.load(text, option: option).publicKey
    }

    func bytes(_ option: String) throws -> Data { Data(try key(option).bytes) }

    /// Whether the user has the private key.
    var isFile: Bool { PublicKey(hex: text) == nil }
}

extension DeviceRanges {
    /// `D5..9,D12`, as an option has it.
    static func argument(_ text: String, _ option: String) throws -> DeviceRanges {
        guard let ranges = DeviceRanges(text) else {
            throw ValidationError("\(option): \(text) is not like D5..9,D12")
        }
        return ranges
    }
}

extension Country {
    /// A country by its code or name, as an option has it.
    static func argument(_ text: String, _ option: String) throws -> CountryCode {
        guard let country = Country.named(text) else {
            throw ValidationError("\(option): there is no country \(text)")
        }
        return country.code
    }
}

/// One of a format's named cases, in lower case with hyphens, `on-site-generator`, or as the public
/// endpoint writes it, `onSiteGenerator`.
enum Choice {
    /// - Throws: a usage error that names the option and the choices.
    static func named<Value: SwiftProtobuf.Enum & CaseIterable>(
        _ text: String, _ option: String, leavingOut left: Set<String> = []
    ) throws -> Value {
        let choices = Value.allCases.filter { value in
            value.rawValue != 0 && !left.contains(name(of: value))
        }
        return try named(text, option, among: choices)
    }

    /// - Throws: a usage error that names the option and the choices.
    static func named<Value>(
        _ text: String, _ option: String, among choices: [Value]
    ) throws -> Value {
        guard let value = first(text, among: choices) else {
            let names = choices.map { name(of: $0) }.joined(separator: ", ")
            throw ValidationError("\(option): \(text) must be one of \(names)")
        }
        return value
    }

    static func first<Value>(_ text: String, among choices: [Value]) -> Value? {
        let word: String = text.lowercased().filter { $0 != "-" && $0 != " " }
        return choices.first { "\($0)".lowercased().filter { $0 != "-" } == word }
    }

    private static func name(of value: Any) -> String { hyphenated("\(value)") }

    /// `offTaker` as `off-taker`.
    static func hyphenated(_ name: String) -> String {
        name.reduce(into: "") { text, letter in
            text += letter.isUppercase ? "-" + letter.lowercased() : String(letter)
        }
    }
}

extension ArgumentHelp {
    static var yields: ArgumentHelp {
        """
        CSV of countries' yields, like Genesis/yields.csv. Other countries have the packaged \
        yields, or with --trial 2000 kWh per kWp a year.
        """
    }

    /// Help for the time at which a change by the initiative takes effect.
    static var effective: ArgumentHelp {
        """
        Date or time in UTC, 2027-01-01 or 2027-01-01T12:00:00Z; as soon as the network permits \
        if omitted.
        """
    }
}
