package import Localization
package import SwiftProtobuf
import Wire

/// A kind of transaction: what it is called, its fields, and how people fill them in.
package struct Action<Value: Message>: Sendable {
    package let fields: Fields<Value>
    package let wrap: @Sendable (Value) -> AnyAction
    private let sentence: Phrase

    init(
        _ wrap: @escaping @Sendable (Value) -> AnyAction, _ label: Phrase, sentence: Phrase,
        @FieldsBuilder<Value> _ fields: () -> [Field<Value>]
    ) {
        self.fields = Fields(Value.schema, label: label, fields)
        self.wrap = wrap
        self.sentence = sentence
    }

    func of(_ value: Value) -> DescribedAction {
        DescribedAction(type: fields.type, sentence: sentence) { fields.values(of: value) }
    }
}

/// An action of any kind with its description.
package struct DescribedAction {
    package let type: RecordType
    /// `{who} bought certificates`; the page supplies the argument.
    package let sentence: Phrase
    package let values: () -> [FieldValue]
}

extension Message {
    /// Its name without that of its package.
    static var schema: String? { protoMessageName.split(separator: ".").last.map(String.init) }
}
