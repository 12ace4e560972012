/// The name and type of a column. Numbers in its metadata are those of `parquet.thrift`.
package struct ParquetColumn: Sendable {
    /// The types of the subset.
    package enum Kind: Sendable {
        case number, text
        /// Milliseconds since 1970, UTC.
        case time
    }

    package let name: String
    let kind: Kind
    let isOptional: Bool

    package init(_ name: String, _ kind: Kind, isOptional: Bool = false) {
        (self.name, self.kind, self.isOptional) = (name, kind, isOptional)
    }

    /// BYTE_ARRAY or INT64.
    var physicalType: Thrift { .int32(kind == .text ? 6 : 2) }

    var schemaElement: Thrift {
        let empty: Thrift = .record([:])
        // Older readers know only the converted types UTF8 and TIMESTAMP_MILLIS.
        let (converted, logical): (Thrift?, Thrift?) =
            switch kind {
            case .number: (nil, nil)
            case .text: (.int32(0), .record([1: empty]))
            case .time:
                (.int32(9), .record([8: .record([1: .flag(true), 2: .record([1: empty])])]))
            }
        return .record([
            1: physicalType, 3: .int32(isOptional ? 1 : 0), 4: .text(name), 6: converted,
            10: logical,
        ])
    }
}
