package import SwiftProtobuf
import Wire

/// A kind of transaction: what it is called, its fields, and how people fill them in.
package struct Action<Value: Message>: Sendable {
    package let fields: Fields<Value>
    package let wrap: @Sendable (Value) -> AnyAction
    private let past: String

    /// - Parameter past: as a sentence about somebody has it: `bought certificates`.
    init(
        _ wrap: @escaping @Sendable (Value) -> AnyAction, _ label: String, past: String,
        @FieldsBuilder<Value> _ fields: () -> [Field<Value>]
    ) {
        self.fields = Fields(Value.schema, label, fields)
        self.wrap = wrap
        self.past = past
    }

    func of(_ value: Value) -> DescribedAction {
        DescribedAction(type: fields.type, past: past) { fields.values(of: value) }
    }
}

/// An action of any kind with its description.
package struct DescribedAction {
    package let type: RecordType
    package let past: String
    package let values: () -> [FieldValue]
}

extension Message {
    /// Its name without that of its package.
    static var schema: String? { protoMessageName.split(separator: ".").last.map(String.init) }
}
