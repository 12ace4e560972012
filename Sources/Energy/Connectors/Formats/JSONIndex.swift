/// Checks the syntax of a JSON text and notes where each value and member name is.
struct JSONIndex {
    struct Entry {
        let start: Int32
        var end: Int32 = 0
        /// The index of the first entry after this value and its contents.
        var next: Int32 = 0
    }

    static let depthLimit: Int = 32
    static let entryLimit: Int = 2_000_000
    /// Members are found by a linear search.
    static let memberLimit: Int = 10_000

    private let bytes: UnsafePointer<UInt8>
    private let count: Int
    private var position: Int = 0
    private var entries: [Entry] = []

    static func entries(of text: [UInt8]) throws -> [Entry] {
        try text.withUnsafeBufferPointer { buffer in
            guard let start: UnsafePointer<UInt8> = buffer.baseAddress, text.count < Int32.max
            else { throw DescriptionProblem("invalid JSON") }
            var index: JSONIndex = JSONIndex(bytes: start, count: text.count)
            if text.starts(with: [0xef, 0xbb, 0xbf]) { index.position = 3 }
            guard index.value(depth: 0), index.position == text.count else {
                let line: Int = 1 + text.prefix(index.position).count { $0 == 0x0a }
                throw DescriptionProblem("invalid JSON in line \(line)")
            }
            return index.entries
        }
    }

    private var byte: UInt8 { position < count ? bytes[position] : 0 }

    private mutating func skip(_ character: Unicode.Scalar) -> Bool {
        guard byte == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    private mutating func skipSpace() {
        while byte == 0x20 || byte == 0x0a || byte == 0x0d || byte == 0x09 { position += 1 }
    }

    private mutating func value(depth: Int) -> Bool {
        guard depth <= Self.depthLimit, entries.count < Self.entryLimit else { return false }
        skipSpace()
        let index: Int = entries.count
        entries.append(Entry(start: Int32(position)))
        let isValid: Bool =
            switch Unicode.Scalar(byte) {
            case "\"": string()
            case "{": contents(until: "}", depth: depth + 1)
            case "[": contents(until: "]", depth: depth + 1)
            case "t": word("true")
            case "f": word("false")
            case "n": word("null")
            default: number()
            }
        guard isValid else { return false }
        entries[index].end = Int32(position)
        entries[index].next = Int32(entries.count)
        skipSpace()
        return true
    }

    private mutating func contents(until end: Unicode.Scalar, depth: Int) -> Bool {
        position += 1
        skipSpace()
        if skip(end) { return true }
        var members: Int = 0
        repeat {
            if end == "}" {
                members += 1
                guard members <= Self.memberLimit else { return false }
                skipSpace()
                guard byte == UInt8(ascii: "\""), value(depth: depth), skip(":") else {
                    return false
                }
            }
            guard value(depth: depth) else { return false }
        } while skip(",")
        return skip(end)
    }

    /// Escapes are checked only when a string is read, which most are not.
    private mutating func string() -> Bool {
        let quote: UInt8 = UInt8(ascii: "\"")
        let backslash: UInt8 = UInt8(ascii: "\\")
        position += 1
        while byte >= 0x20, byte != quote { position += byte == backslash ? 2 : 1 }
        return skip("\"")
    }

    private mutating func word(_ text: String) -> Bool {
        text.unicodeScalars.allSatisfy { skip($0) }
    }

    private mutating func number() -> Bool {
        _ = skip("-")
        guard skip("0") || digits(), !skip(".") || digits() else { return false }
        guard skip("e") || skip("E") else { return true }
        _ = skip("+") || skip("-")
        return digits()
    }

    private mutating func digits() -> Bool {
        let start: Int = position
        while byte >= 0x30, byte <= 0x39 { position += 1 }
        return position > start
    }
}
