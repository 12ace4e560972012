import Localization

/// One attempt to read one record out of bytes.
///
/// Works on bytes because CSV does: a combining accent after a comma makes another `Character` of
/// it, and U+2028 is a newline to `Character` and not to CSV.
struct DelimitedScan {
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
    private let separator: UInt8
    private let isEnd: Bool
    private var fields: [Field] = []
    /// After ``read()``: the first byte behind the record.
    private(set) var position: Int
    /// Line breaks passed, those inside quotation marks included.
    private(set) var lineBreaks = 0

    init(_ bytes: [UInt8], from start: Int, separator: UInt8, isEnd: Bool) {
        self.bytes = bytes
        self.separator = separator
        self.isEnd = isEnd
        position = start
        fields.reserveCapacity(8)
    }

    /// Reads to the end of the record; false when more bytes are needed to tell.
    mutating func read() throws(ValueProblem) -> Bool {
        let limit = position + DelimitedRecords.maximumRecordBytes
        if try scan(to: min(bytes.count, limit)) { return true }
        guard bytes.count >= limit else { return false }
        throw ValueProblem(
            Phrase("longer than {limit} bytes", ["limit": DelimitedRecords.maximumRecordBytes]))
    }

    private mutating func scan(to end: Int) throws(ValueProblem) -> Bool {
        // The end of the file ends a record only where the limit did not cut it off.
        let isEnd = isEnd && end == bytes.count
        while true {
            if position < end, bytes[position] == DelimitedScan.quote {
                guard let quoted = quotedField(to: end) else {
                    guard isEnd else { return false }
                    throw ValueProblem(Phrase("a quotation mark is never closed"))
                }
                fields.append(quoted)
            } else {
                let first = position
                // A quotation mark in the middle of a field is an inch, or a word in quotes.
                while position < end, !isSpecial(bytes[position]) { position += 1 }
                fields.append(Field(bytes: first..<position))
            }
            guard fields.count <= DelimitedRecords.maximumColumns else {
                throw ValueProblem(
                    Phrase("more than {limit} columns", ["limit": DelimitedRecords.maximumColumns]))
            }
            guard position < end else { return isEnd }
            let mark: UInt8 = bytes[position]
            position += 1
            if mark == separator { continue }
            guard isSpecial(mark) else {
                throw ValueProblem(Phrase("text after a closing quotation mark"))
            }
            lineBreaks += 1
            if mark == DelimitedScan.lineFeed { return true }
            guard position < end else { return isEnd }
            if bytes[position] == DelimitedScan.lineFeed { position += 1 }
            return true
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
        var plain: ArraySlice<UInt8> = bytes[field.bytes]
        if field.isEscaped {
            var isFirstOfPair: Bool = false
            plain = plain.filter { byte in
                isFirstOfPair = byte == Self.quote && !isFirstOfPair
                return !isFirstOfPair
            }
        }
        plain = Self.withoutFormula(plain)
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
