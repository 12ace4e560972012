package import Primitives

extension CanonicalJSON: Decodable {
    package init(from decoder: any Decoder) throws {
        guard let decoder = decoder as? ResponseDecoder else {
            throw UnexpectedJSON(expected: "a node's response")
        }
        self = decoder.json
    }

    /// - Throws: ``UnexpectedJSON`` if a required member is missing or has another type.
    package func decoded<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
        try ResponseDecoder(json: self).value()
    }
}

/// JSON that does not match the type that it is decoded as.
package struct UnexpectedJSON: Error, CustomStringConvertible {
    /// The names of the members that lead to the value.
    package fileprivate(set) var path: [String] = []
    let expected: String

    package var description: String { "/\(path.joined(separator: "/")): expected \(expected)" }
}

/// Decodes parsed JSON. Unlike Foundation's decoder it can return a value's JSON untouched, and
/// it reads the API's large integers, which are strings of digits.
private struct ResponseDecoder: Decoder, SingleValueDecodingContainer {
    let json: CanonicalJSON
    /// Errors collect their path while they propagate, so success does not pay for it.
    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Members<Key>(members: try required(json.object, "an object")))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
        Elements(elements: try required(json.array, "an array"))
    }

    func singleValueContainer() -> any SingleValueDecodingContainer { self }

    func decodeNil() -> Bool { if case .null = json { true } else { false } }

    func decode(_ type: Bool.Type) throws -> Bool {
        guard case .boolean(let value) = json else { throw UnexpectedJSON(expected: "a boolean") }
        return value
    }

    func decode(_ type: String.Type) throws -> String { try required(json.string, "a string") }
    func decode(_ type: Double.Type) throws -> Double { Double(try decode(Int64.self)) }
    func decode(_ type: Float.Type) throws -> Float { Float(try decode(Int64.self)) }

    func decode<Value: Decodable & FixedWidthInteger>(_ type: Value.Type) throws -> Value {
        let value = json.integer.flatMap { Value(exactly: $0) }
        return try required(value ?? json.unsigned.flatMap { Value(exactly: $0) }, "an integer")
    }

    func decode<Value: Decodable>(_ type: Value.Type) throws -> Value { try value() }

    /// Reads long arrays of numbers directly, without a container for each element.
    func value<Value: Decodable>() throws -> Value {
        guard case .array(let elements) = json else { return try Value(from: self) }
        let numbers: Any? =
            switch ObjectIdentifier(Value.self) {
            case ObjectIdentifier([UInt64].self): try integers(elements, as: UInt64.self)
            case ObjectIdentifier([Int64].self): try integers(elements, as: Int64.self)
            case ObjectIdentifier([Int].self): try integers(elements, as: Int.self)
            default: nil
            }
        if let numbers, let value = numbers as? Value { return value }
        return try Value(from: self)
    }

    private func integers<Number: Decodable & FixedWidthInteger>(
        _ elements: [CanonicalJSON], as type: Number.Type
    ) throws -> [Number] {
        try elements.map { try ResponseDecoder(json: $0).decode(type) }
    }

    private func required<Value>(_ value: Value?, _ expected: String) throws -> Value {
        guard let value else { throw UnexpectedJSON(expected: expected) }
        return value
    }
}

private struct Members<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let members: [String: CanonicalJSON]
    var codingPath: [any CodingKey] { [] }
    var allKeys: [Key] { members.keys.compactMap { Key(stringValue: $0) } }

    private subscript(key: Key) -> ResponseDecoder {
        ResponseDecoder(json: members[key.stringValue] ?? .null)
    }

    func contains(_ key: Key) -> Bool { members[key.stringValue] != nil }
    func decodeNil(forKey key: Key) -> Bool { self[key].decodeNil() }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        do {
            return try self[key].value()
        } catch var error as UnexpectedJSON {
            error.path.insert(key.stringValue, at: 0)
            throw error
        }
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type, forKey key: Key
    ) throws -> KeyedDecodingContainer<Nested> {
        try self[key].container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
        try self[key].unkeyedContainer()
    }

    func superDecoder() -> any Decoder { ResponseDecoder(json: .object(members)) }
    func superDecoder(forKey key: Key) -> any Decoder { self[key] }
}

private struct Elements: UnkeyedDecodingContainer {
    let elements: [CanonicalJSON]
    var currentIndex = 0
    var codingPath: [any CodingKey] { [] }
    var count: Int? { elements.count }
    var isAtEnd: Bool { currentIndex == elements.count }

    private mutating func next() throws -> ResponseDecoder {
        guard !isAtEnd else { throw UnexpectedJSON(expected: "a longer array") }
        currentIndex += 1
        return ResponseDecoder(json: elements[currentIndex - 1])
    }

    mutating func decodeNil() throws -> Bool {
        let isNull = try next().decodeNil()
        if !isNull { currentIndex -= 1 }
        return isNull
    }

    mutating func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
        try next().value()
    }

    mutating func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type
    ) throws -> KeyedDecodingContainer<Nested> {
        try next().container(keyedBy: type)
    }

    mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
        try next().unkeyedContainer()
    }

    mutating func superDecoder() throws -> any Decoder { try next() }
}
