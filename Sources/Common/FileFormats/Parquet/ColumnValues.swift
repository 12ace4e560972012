/// Some rows of one column.
package struct ColumnValues: Sendable {
    private var isPresent: [Bool] = []
    private var numbers: [Int64] = []
    /// Each text after its length.
    private var texts: [UInt8] = []

    package init(numbers: [Int64?]) {
        (isPresent, self.numbers) = (numbers.map { $0 != nil }, numbers.compactMap { $0 })
    }

    package init(texts: [String?]) {
        isPresent = texts.map { $0 != nil }
        for case let text? in texts {
            self.texts.append(littleEndian: UInt32(text.utf8.count))
            self.texts += text.utf8
        }
    }

    package var count: Int { isPresent.count }
    var textBytes: Int { texts.count }

    mutating func append(_ other: ColumnValues) {
        isPresent += other.isPresent
        numbers += other.numbers
        texts += other.texts
    }

    /// PLAIN or DELTA_BINARY_PACKED. A page of nulls is plain, since a delta needs a first value.
    var encoding: Int { numbers.isEmpty ? 0 : 5 }

    func page(isOptional: Bool) -> [UInt8] {
        var page: [UInt8] = []
        if isOptional {
            // The definition levels, as runs of equal values.
            var (runs, start): ([UInt8], Int) = ([], 0)
            while start < count {
                let end: Int = isPresent[start...].firstIndex(of: !isPresent[start]) ?? count
                runs.append(varint: UInt64(end - start) << 1)
                runs.append(isPresent[start] ? 1 : 0)
                start = end
            }
            page.append(littleEndian: UInt32(runs.count))
            page += runs
        }
        if numbers.isEmpty { page += texts } else { DeltaEncoding.append(numbers, to: &page) }
        return page
    }

    /// The number of nulls, and the greatest and least number.
    var statistics: Thrift {
        func plain(_ number: Int64?) -> Thrift? {
            number.map { .bytes(withUnsafeBytes(of: $0.littleEndian, Array.init)) }
        }
        return .record([
            3: .int64(isPresent.count { !$0 }), 5: plain(numbers.max()), 6: plain(numbers.min()),
        ])
    }
}
