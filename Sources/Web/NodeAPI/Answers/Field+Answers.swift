import LedgerSchema
import Primitives

extension Field {
    /// A field that no page shows, and so has no label.
    init<Value>(
        _ name: String, _ kind: Kind<Value>, _ about: String = "",
        _ value: @escaping @Sendable (Record) -> Value
    ) {
        self.init(name, "", kind, about: about, value)
    }
}

extension Kind {
    /// A record that is only a part of others.
    static func object(@FieldsBuilder<Value> _ fields: () -> [Field<Value>]) -> Kind {
        .record(Fields(nil, fields))
    }
}

extension Kind<UInt64> {
    static let milliseconds = Self(.time) {
        .code(CanonicalJSON.time(milliseconds: $0).string ?? "")
    }
}
