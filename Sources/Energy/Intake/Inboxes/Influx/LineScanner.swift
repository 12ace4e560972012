/// Splits InfluxDB's line protocol into points.
struct LineScanner {
    struct Point {
        /// The measurement and its sorted tags. Escapes stay, so that names remain distinct.
        let key: String
        /// The numeric fields.
        let fields: [(name: String, number: DecimalText)]
        let time: Int64?
    }

    enum Problem: String, Error {
        case measurement = "missing measurement"
        case tag = "invalid tag"
        case field = "missing or invalid field"
        case quote = "unbalanced quotes"
        case number = "invalid number"
        case time = "bad timestamp"
    }

    private static let flags: Set<String> = [
        "t", "T", "true", "True", "TRUE", "f", "F", "false", "False", "FALSE",
    ]
    private static let newline: UInt8 = 10

    private let bytes: [UInt8]
    private var index: Int = 0
    /// The number of the last point's line. Line breaks inside strings do not count.
    private(set) var line: Int = 1

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Nil at the end. After a problem, scanning continues with the next line.
    mutating func next() -> Result<Point, Problem>? {
        while index < bytes.count {
            skipBlanks()
            if skip("#") { skipLine() }
            guard isAtLineEnd else {
                defer { skipLine() }
                do { return .success(try point()) } catch { return .failure(error) }
            }
            if skip("\n") { line += 1 }
        }
        return nil
    }

    private mutating func point() throws(Problem) -> Point {
        let measurement: String = text(token())
        guard !measurement.isEmpty else { throw .measurement }
        var tags: [String] = []
        while skip(",") {
            let start: Int = index
            guard !token(isName: true).isEmpty, skip("="), !token().isEmpty else { throw .tag }
            tags.append(text(bytes[start..<index]))
        }
        skipBlanks()
        var fields: [(String, DecimalText)] = []
        repeat {
            let name: ArraySlice<UInt8> = token(isName: true)
            guard !name.isEmpty, name.first != UInt8(ascii: "\t"), skip("=") else { throw .field }
            if let number: DecimalText = try value() { fields.append((text(name), number)) }
        } while skip(",")
        skipBlanks()
        let time: String = text(token())
        skipBlanks()
        guard isAtLineEnd, time.isEmpty || Int64(time) != nil else { throw .time }
        let key: String = ([measurement] + tags.sorted()).joined(separator: ",")
        return Point(key: key, fields: fields, time: Int64(time))
    }

    /// Nil for a string or a truth value.
    private mutating func value() throws(Problem) -> DecimalText? {
        guard skip("\"") else {
            let written: ArraySlice<UInt8> = token()
            if let number = DecimalText(lineProtocol: written) { return number }
            guard Self.flags.contains(text(written)) else { throw .number }
            return nil
        }
        // Clients send line breaks in strings unescaped, and InfluxDB accepts them.
        let start: Int = index
        while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
            index += bytes[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        if skip("\""), token().isEmpty { return nil }
        index = start
        throw .quote
    }

    /// Reads up to a blank or comma, or for a name up to an equals sign.
    private mutating func token(isName: Bool = false) -> ArraySlice<UInt8> {
        let start: Int = index
        var isEscaped: Bool = false
        while !isAtLineEnd {
            let byte: UInt8 = bytes[index]
            let ends: Bool =
                byte == UInt8(ascii: " ") || byte == UInt8(ascii: ",") || byte == UInt8(ascii: "\r")
                || (isName && byte == UInt8(ascii: "="))
            if ends, !isEscaped { break }
            // As in InfluxDB, a backslash does not escape another one.
            isEscaped = byte == UInt8(ascii: "\\")
            index += 1
        }
        return bytes[start..<index]
    }

    private var isAtLineEnd: Bool { index >= bytes.count || bytes[index] == Self.newline }

    private func text(_ slice: ArraySlice<UInt8>) -> String {
        String(decoding: slice, as: UTF8.self)
    }

    private mutating func skip(_ character: Unicode.Scalar) -> Bool {
        guard index < bytes.count, bytes[index] == UInt8(ascii: character) else { return false }
        index += 1
        return true
    }

    private mutating func skipBlanks() { while skip(" ") || skip("\t") || skip("\r") {} }

    private mutating func skipLine() { while !isAtLineEnd { index += 1 } }
}
