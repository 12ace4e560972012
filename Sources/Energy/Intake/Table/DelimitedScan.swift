import Localization

/// One attempt to read one record out of bytes.
///
/// Works on bytes because CSV does: a combining accent after a comma makes another `Character` of
/// it, and U+2028 is a newline to `Character` and not to CSV.
struct DelimitedScan {
    enum Outcome {
        case complete
        case broken(Phrase)
    }

    private struct Field {
        var bytes: Range<Int>
        var isQuoted = false
        /// Quotation marks are doubled in the bytes.
        var isEscaped = false
    }

    private static let quote = UInt8(ascii: "\"")
    private static let lineFeed = UInt8(ascii: "\n")
    private static let carriageReturn = UInt8(ascii: "\r")

    private let bytes: [UInt8]
    private let start: Int
    private let separator: UInt8
    private let isEnd: Bool
    private var fields: [Field] = []
    /// After ``record()``: the first byte behind the record.
    private(set) var position: Int
    /// Line breaks passed, those inside quotation marks included.
    private(set) var lineBreaks = 0

    init(_ bytes: [UInt8], from start: Int, separator: UInt8, isEnd: Bool) {
        self.bytes = bytes
        self.start = start
        self.separator = separator
        self.isEnd = isEnd
        position = start
        fields.reserveCapacity(8)
    }

    /// Reads to the end of the record; nil when more bytes are needed to tell.
    mutating func record() -> Outcome? {
        let limit = start + DelimitedRecords.maximumRecordBytes
        let outcome = scan(to: min(bytes.count, limit))
        if outcome == nil, bytes.count >= limit {
            return .broken(
                Phrase("longer than {limit} bytes", ["limit": DelimitedRecords.maximumRecordBytes]))
        }
        return outcome
    }

    private mutating func scan(to end: Int) -> Outcome? {
        // The end of the file ends a record only where the limit did not cut it off.
        let isEnd = isEnd && end == bytes.count
        while true {
            let field: Field
            if position < end, bytes[position] == DelimitedScan.quote {
                guard let quoted = quotedField(to: end) else {
                    return isEnd ? .broken(Phrase("a quotation mark is never closed")) : nil
                }
                field = quoted
            } else {
                let first = position
                // A quotation mark in the middle of a field is an inch, or a word in quotes.
                while position < end, !isSpecial(bytes[position]) { position += 1 }
                field = Field(bytes: first..<position)
            }
            fields.append(field)
            guard fields.count <= DelimitedRecords.maximumColumns else {
                return .broken(
                    Phrase("more than {limit} columns", ["limit": DelimitedRecords.maximumColumns]))
            }
            guard position < end else { return isEnd ? .complete : nil }
            switch bytes[position] {
            case separator:
                position += 1
            case DelimitedScan.lineFeed:
                return endRecord(after: 1)
            case DelimitedScan.carriageReturn:
                guard position + 1 < end else { return isEnd ? endRecord(after: 1) : nil }
                return endRecord(after: bytes[position + 1] == DelimitedScan.lineFeed ? 2 : 1)
            default:
                return .broken(Phrase("text after a closing quotation mark"))
            }
        }
    }

    /// Nil when the bytes end before the field does. A mark that ends the bytes may be half of a
    /// doubled one, unless they end for good.
    private mutating func quotedField(to end: Int) -> Field? {
        position += 1
        var field = Field(bytes: position..<position, isQuoted: true)
        while position < end {
            let byte = bytes[position]
            if byte == DelimitedScan.lineFeed { lineBreaks += 1 }
            position += 1
            guard byte == DelimitedScan.quote else { continue }
            guard position < end || (isEnd && end == bytes.count) else { return nil }
            if position < end, bytes[position] == DelimitedScan.quote {
                field.isEscaped = true
                position += 1
            } else {
                field.bytes = field.bytes.lowerBound..<position - 1
                return field
            }
        }
        return nil
    }

    private mutating func endRecord(after count: Int) -> Outcome {
        position += count
        lineBreaks += 1
        return .complete
    }

    private func isSpecial(_ byte: UInt8) -> Bool {
        byte == separator || byte == DelimitedScan.lineFeed
            || byte == DelimitedScan.carriageReturn
    }

    /// A line with nothing, or only blanks, on it.
    var isBlank: Bool {
        fields.count == 1 && !fields[0].isQuoted
            && bytes[fields[0].bytes].allSatisfy {
                $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t")
            }
    }

    /// The record that was read.
    func record(line: Int) -> TableRecord {
        TableRecord(line: line, fields: fields.map(text(of:)))
    }

    /// A field that is not UTF-8 is Windows-1252, which Excel writes where nobody asks it for more.
    private func text(of field: Field) -> String {
        guard field.isEscaped else { return DelimitedScan.text(bytes[field.bytes]) }
        var plain: [UInt8] = []
        var skipsNext = false
        for byte in bytes[field.bytes] {
            if skipsNext {
                skipsNext = false
                continue
            }
            plain.append(byte)
            skipsNext = byte == DelimitedScan.quote
        }
        return DelimitedScan.text(plain[...])
    }

    private static func text(_ bytes: ArraySlice<UInt8>) -> String {
        let plain: ArraySlice<UInt8> = withoutFormula(bytes)
        return String(validating: plain, as: UTF8.self) ?? TextEncoding.windows1252(plain)
    }

    /// Exports write `="007"` to keep a spreadsheet from reformatting the cell.
    private static func withoutFormula(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        guard bytes.first == UInt8(ascii: "="), bytes.count >= 3, bytes.last == quote,
            bytes.dropFirst().first == quote
        else { return bytes }
        let inner: ArraySlice<UInt8> = bytes.dropFirst(2).dropLast()
        return inner.contains(quote) ? bytes : inner
    }
}
