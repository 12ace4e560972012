import LedgerSchema
import Primitives
import SwiftProtobuf

/// What an id or another parameter looks like; the same words stand in every refusal.
struct TextForm<Value>: Sendable {
    /// What would be right, with its article.
    let wanted: String
    /// As the description has it where it is a path's id.
    var shape: Shape?
    /// Nil for text of another form.
    let read: @Sendable (String) -> Value?
}

extension TextForm<AccountID> {
    static let account = Self(wanted: FilterDomain.account.wanted, shape: .account) {
        if case .account(let id) = Identifier($0) { id } else { nil }
    }
}

extension TextForm<DeviceID> {
    static let device = Self(wanted: "a device's id, such as D5", shape: .device) {
        if case .device(let id) = Identifier($0) { id } else { nil }
    }
}

extension TextForm<PoolID> {
    static let project = Self(wanted: "a project's id, such as P101", shape: .project) {
        if case .project(let id) = Identifier($0) { id } else { nil }
    }
}

extension TextForm<DRECRange> {
    static let drecs = Self(
        wanted: "D-RECs, such as DREC101-2021-42 or DREC101-2021-42..99", shape: .range
    ) { DRECRange($0) }
}

extension TextForm<LogIndex> {
    /// `1234`, or `#1234` as people write it.
    static let entry = Self(wanted: "a log entry's index, such as 1234", shape: .entry) { text in
        UInt64(decimal: text.hasPrefix("#") ? text.dropFirst() : text[...]).map { LogIndex($0) }
    }
}

extension TextForm<Digest> {
    static let hash = Self(wanted: "64 hexadecimal digits", shape: .hash) { Digest(hex: $0) }
}

extension TextForm<PublicKey> {
    static let key = Self(wanted: TextForm<Digest>.hash.wanted, shape: .hash) { PublicKey(hex: $0) }
}

extension TextForm<UInt64> {
    static let number = Self(wanted: "a whole number") { UInt64(decimal: $0) }
}

extension TextForm<CivilMonth> {
    static let month = Self(wanted: "a month, such as 2021-11") { text in
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, let year = UInt64(decimal: parts[0]),
            (1_970...9_999).contains(year), parts[1].utf8.count == 2,
            let month = UInt64(decimal: parts[1].hasPrefix("0") ? parts[1].dropFirst() : parts[1]),
            (1...12).contains(month)
        else { return nil }
        return CivilMonth(ordinal: UInt32(12 * year + month - 1))
    }
}

extension TextForm where Value: Labelled {
    static var choice: Self {
        Self(wanted: FilterDomain.choice(Value.self).wanted) { text in
            Value.allCases.first { $0.rawValue != 0 && Choice($0).name == text }
        }
    }
}

extension TextForm<Bool> {
    static let flag = Self(wanted: "true or false") { Bool($0) }
}

extension TextForm<Int> {
    static func within(_ range: ClosedRange<Int>) -> Self {
        Self(wanted: "a number from \(range.lowerBound) to \(range.upperBound)") { text in
            UInt64(decimal: text).flatMap { Int(exactly: $0) }.flatMap {
                range.contains($0) ? $0 : nil
            }
        }
    }
}

extension TextForm where Value: RawRepresentable<String> & CaseIterable & SendableMetatype {
    static var word: Self {
        Self(wanted: "one of " + Value.allCases.map(\.rawValue).joined(separator: ", ")) {
            Value(rawValue: $0)
        }
    }
}
