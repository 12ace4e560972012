/// A value in Thrift's compact protocol, in which Parquet writes its headers and footer.
enum Thrift {
    case flag(Bool)
    case int32(Int)
    case int64(Int)
    case bytes([UInt8])
    case list([Thrift])
    /// Fields by ascending number, at most 15 apart.
    case record(KeyValuePairs<Int, Thrift?>)

    static func text(_ text: String) -> Thrift { .bytes(Array(text.utf8)) }

    var encoded: [UInt8] {
        var bytes: [UInt8] = []
        append(to: &bytes)
        return bytes
    }

    private var type: UInt8 {
        switch self {
        case .flag(let isSet): isSet ? 1 : 2
        case .int32: 5
        case .int64: 6
        case .bytes: 8
        case .list: 9
        case .record: 12
        }
    }

    private func append(to output: inout [UInt8]) {
        switch self {
        // A field's type carries its truth value.
        case .flag: break
        case .int32(let number), .int64(let number): output.append(zigzag: Int64(number))
        case .bytes(let bytes):
            output.append(varint: UInt64(bytes.count))
            output += bytes
        case .list(let items):
            output.append(UInt8(min(items.count, 15)) << 4 | (items.first ?? .record([:])).type)
            if items.count >= 15 { output.append(varint: UInt64(items.count)) }
            for item in items { item.append(to: &output) }
        case .record(let fields):
            var previous: Int = 0
            for case (let number, let value?) in fields {
                output.append(UInt8(number - previous) << 4 | value.type)
                value.append(to: &output)
                previous = number
            }
            output.append(0)
        }
    }
}
