import Foundation
import Ledger
import Localization
import Primitives
import Wire

/// One value that a proposal sets, beside the one that it replaces.
package struct ProposedValue: Sendable {
    package let field: FieldDescription
    /// Nil if the value only says what the proposal is about.
    package let old: FieldValue?
    package let new: FieldValue

    /// The action's own fields, and those of its parts that change.
    ///
    /// - Parameter before: the same action with the values that are in force, if there are any.
    package static func all(of action: AnyAction, replacing before: AnyAction?) -> [ProposedValue] {
        let described: DescribedAction = action.described
        return all(described.type, described.values(), before?.described.values(), isPart: false)
    }

    private static func all(
        _ type: RecordType, _ values: [FieldValue], _ before: [FieldValue]?, isPart: Bool
    ) -> [ProposedValue] {
        zip(type.fields, values).enumerated().flatMap { index, pair -> [ProposedValue] in
            let old: FieldValue? = before?[index]
            if case .record(let part, let values) = pair.1 {
                return all(part, values, old?.parts, isPart: true)
            }
            let text: String = pair.1.text(nil)
            if let old, old.text(nil) != text {
                return [ProposedValue(field: pair.0, old: old, new: pair.1)]
            }
            if case .flag(false) = pair.1, !isPart { return [] }
            guard !text.isEmpty, !isPart || old == nil else { return [] }
            return [ProposedValue(field: pair.0, old: nil, new: pair.1)]
        }
    }

    /// In the current language; empty for no value.
    package var newText: String { new.text(field.scale) }
    package var oldText: String? { old?.text(field.scale) }

    static let fields: Fields<ProposedValue> = Fields("ProposedValue") {
        Field("name", "Name", .text, about: "Of the action's field.") { $0.field.name }
        Field("label", "Setting", .text, about: "In English.") { $0.field.phrase.description }
        Field("old", "Until now", .optional(.text), about: "For people; null if unchanged.") {
            $0.oldText
        }
        Field("new", "Proposed", .text, about: "For people; empty for none.") { $0.newText }
    }
}

extension FieldValue {
    fileprivate var parts: [FieldValue]? {
        if case .record(_, let values) = self { values } else { nil }
    }

    /// Nothing is shortened, since members approve what they read.
    fileprivate func text(_ scale: Scale?) -> String {
        switch self {
        case .none, .absent: ""
        case .number(let number): scale?.text(number) ?? String(number)
        case .time(let time): time.rawValue == 0 ? "" : time.description
        case .account(let id): id.description
        case .device(let id): id.description
        case .project(let id): id.description
        case .series(let id): id.description
        case .drecs(let range): DRECRange(range)?.description ?? ""
        case .entry(let index), .redemption(let index), .reservation(let index),
            .verification(let index), .offer(let index):
            index.description
        case .block(let height): height.description
        case .transaction(let id): id.hex
        case .country(let text), .text(let text), .code(let text): text
        case .wattHours(let energy): Scale.wattHours.text(energy)
        case .kilowattHours(let count): "\(count) kWh"
        case .watts(let power): Scale.watts.text(power)
        case .units(let micro): "\(micro.millionth) EDM"
        case .small(let number): String(number)
        case .flag(let flag): (flag ? Phrase("Yes") : Phrase("No")).localized
        case .bytes(let bytes): Array(bytes).hex
        case .choice(let choice): choice.label
        case .roles(let bits): KeyRoles(rawValue: bits).names.joined(separator: ", ")
        case .record(_, let values): values.map { $0.text(scale) }.joined(separator: " ")
        case .list(let values): values.map { $0.text(scale) }.joined(separator: ", ")
        }
    }
}
