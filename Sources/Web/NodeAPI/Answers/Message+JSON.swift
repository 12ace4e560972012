import Foundation
import SwiftProtobuf

extension Message {
    /// Whether every enumeration in it has a number that Protobuf can hold.
    ///
    /// SwiftProtobuf takes any integer of 64 bits for an enumeration in JSON, counts 32 bits of it
    /// when it measures the message, and writes all of it: beyond the end of the buffer. So this
    /// must be asked before a message that came as JSON is encoded.
    var hasEnumsOf32Bits: Bool {
        var check: EnumCheck = EnumCheck()
        return (try? traverse(visitor: &check)) != nil
    }
}

/// Throws at the first enumeration beyond 32 bits. The ledger's formats have no maps.
private struct EnumCheck: Visitor {
    private struct Failure: Error {}

    func visitSingularEnumField<Value: Enum>(value: Value, fieldNumber: Int) throws {
        guard Int32(exactly: value.rawValue) != nil else { throw Failure() }
    }

    mutating func visitSingularMessageField<Value: Message>(value: Value, fieldNumber: Int) throws {
        try value.traverse(visitor: &self)
    }

    func visitSingularDoubleField(value: Double, fieldNumber: Int) {}
    func visitSingularInt64Field(value: Int64, fieldNumber: Int) {}
    func visitSingularUInt64Field(value: UInt64, fieldNumber: Int) {}
    func visitSingularBoolField(value: Bool, fieldNumber: Int) {}
    func visitSingularStringField(value: String, fieldNumber: Int) {}
    func visitSingularBytesField(value: Data, fieldNumber: Int) {}
    func visitUnknown(bytes: Data) {}

    func visitMapField<Key, Value: MapValueType>(
        fieldType: _ProtobufMap<Key, Value>.Type, value: _ProtobufMap<Key, Value>.BaseType,
        fieldNumber: Int
    ) throws { throw Failure() }

    func visitMapField<Key, Value>(
        fieldType: _ProtobufEnumMap<Key, Value>.Type, value: _ProtobufEnumMap<Key, Value>.BaseType,
        fieldNumber: Int
    ) throws where Value.RawValue == Int { throw Failure() }

    func visitMapField<Key, Value>(
        fieldType: _ProtobufMessageMap<Key, Value>.Type,
        value: _ProtobufMessageMap<Key, Value>.BaseType, fieldNumber: Int
    ) throws { throw Failure() }
}
