import Localization
import SwiftProtobuf

/// A kind of event: what it is called, its fields, and who hears of it.
struct Event<Value: Message>: Sendable {
    private let name: EventName
    private let kind: @Sendable (Value) -> EventKind
    private let fields: Fields<Value>
    private var histories: @Sendable (Value) -> [UInt64] = { _ in [] }

    init(
        _ name: EventName, _ label: Phrase, _ kind: EventKind,
        @FieldsBuilder<Value> _ fields: () -> [Field<Value>]
    ) {
        self.init(name, label, kind: { _ in kind }, fields)
    }

    init(
        _ name: EventName, _ label: Phrase, kind: @escaping @Sendable (Value) -> EventKind,
        @FieldsBuilder<Value> _ fields: () -> [Field<Value>]
    ) {
        self.name = name
        self.kind = kind
        self.fields = Fields(Value.schema, label: label, fields)
    }

    /// Puts its entry into the histories of other accounts than the one that acted. Stores index
    /// this, so a change needs a migration.
    func inHistories(of accounts: @escaping @Sendable (Value) -> [UInt64]) -> Event {
        var event = self
        event.histories = accounts
        return event
    }

    func of(_ value: Value) -> DescribedEvent {
        DescribedEvent(
            name: name, kind: kind(value), type: fields.type, histories: histories(value)
        ) { [fields] in
            fields.values(of: value)
        }
    }
}

/// An event of any kind with its description.
package struct DescribedEvent {
    package let name: EventName
    package let kind: EventKind
    package let type: RecordType
    /// Numbers of accounts.
    package let histories: [UInt64]
    package let values: () -> [FieldValue]
}
