extension V1 {
    /// A member that may be null. Declared as optional, it is nil only if the node omits it.
    package struct Nullable<Value: Response>: Response {
        package let value: Value?

        package init(from decoder: any Decoder) throws { value = try Value?(from: decoder) }
    }
}

extension KeyedDecodingContainer {
    func decodeIfPresent<Value>(_ type: V1.Nullable<Value>.Type, forKey key: Key) throws -> V1
        .Nullable<Value>?
    {
        contains(key) ? try decode(type, forKey: key) : nil
    }
}
