import Ledger
package import Localization
import Primitives
import Wire

/// How people fill a field in: an option of a verb, a field of a form.
package struct Input<Record>: Sendable {
    package let field: FieldDescription
    package let hint: Phrase
    package let isRequired: Bool
    /// The expected value, for the command line's error message.
    package let wanted: String
    /// The message beside a form's field whose text is invalid.
    package let problem: Phrase
    /// Sets the field to a text, or without one to its default; false where that cannot be done.
    package let fill: @Sendable (inout Record, String?) -> Bool

    /// The hint for the command line.
    package var help: String { hint.description }
}

/// A ``Kind`` that people can type.
struct TypedKind<Value>: Sendable {
    let kind: Kind<Value>
    let wanted: String
    let problem: Phrase
    let read: @Sendable (String) -> Value?
}

extension TypedKind<UInt64> {
    static let account = Self(
        kind: .account, wanted: FilterDomain.account.wanted,
        problem: Phrase("Enter an account’s id, such as A17.")
    ) {
        AccountID(argument: $0)?.rawValue
    }
    static let device = Self(
        kind: .device, wanted: "a device's id, such as D5",
        problem: Phrase("Enter a device’s id, such as D5.")
    ) {
        DeviceID(argument: $0)?.rawValue
    }
    static let laterDevice = Self(
        kind: Kind.device.later, wanted: device.wanted, problem: device.problem, read: device.read)
    static let entry = Self(
        kind: .entry, wanted: "an entry's number, such as 12",
        problem: Phrase("Enter an entry’s number, such as 12.")
    ) {
        LogIndex(argument: $0)?.rawValue
    }
    static let offer = Self(
        kind: .offer, wanted: "an offer's number, such as 12",
        problem: Phrase("Enter an offer’s number, such as 12."), read: entry.read)
    static let number = Self(
        kind: .number, wanted: "a whole number", problem: Phrase("Enter a whole number.")
    ) { UInt64($0) }
    static let units = Self(
        kind: .units, wanted: "a number, such as 85 or 0.25",
        problem: Phrase("Enter a number, such as 85 or 0.25.")
    ) {
        UInt64(millionth: $0)
    }
    static let time = Self(
        kind: .time, wanted: "a day, such as 2027-01-31",
        problem: Phrase("Enter a day, such as 2027-01-31.")
    ) {
        Moment(argument: $0)?.timestamp.rawValue
    }
}

extension TypedKind<String> {
    static let text = Self(kind: .text, wanted: "a text", problem: Phrase("Enter a text.")) { $0 }
    static let textOrNone = Self(
        kind: .textOrNone, wanted: "a text", problem: Phrase("Enter a text.")
    ) { $0 }
}

extension TypedKind<ProtoRange> {
    static let drecs = Self(
        kind: .drecs, wanted: "one range, such as EAC104-2026-1..2",
        problem: Phrase("Enter one range, such as EAC104-2026-1..2.")
    ) {
        DRECRange($0).map { ProtoRange($0) }
    }
}

extension Field where Record: SendableMetatype {
    /// A field that people fill in.
    ///
    /// - Parameter fallback: what it is where they leave it out; nil where they may not.
    init<Value: Sendable>(
        _ name: String, _ label: StaticString, _ typed: TypedKind<Value>,
        at path: any WritableKeyPath<Record, Value> & Sendable, or fallback: Value? = nil,
        hint: Phrase
    ) {
        self.init(name, label, typed.kind) { $0[keyPath: path] }
        input = Input(
            field: description, hint: hint, isRequired: fallback == nil, wanted: typed.wanted,
            problem: typed.problem
        ) { record, text in
            guard let value = text == nil ? fallback : text.flatMap(typed.read) else {
                return false
            }
            record[keyPath: path] = value
            return true
        }
    }
}
