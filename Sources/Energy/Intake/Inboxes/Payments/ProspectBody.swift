import Foundation

/// Reads `{"data": [{…}, …]}` chunk by chunk, because MicroPowerManager sends its complete
/// history in every request.
package struct ProspectBody: Sendable {
    /// The body has another form, is incomplete, or has a row that is too long.
    package struct Malformed: Error {}

    package typealias Row = Result<ProspectPayment, ProspectPayment.Problem>

    package static let byteLimit: Int = 100_000_000
    /// Bytes of one row, and of everything around the rows.
    package static let rowLimit: Int = 16_384
    private static let opening: [UInt8] = Array(#""data":["#.utf8)

    /// The body without its rows and blanks.
    private var envelope: [UInt8] = []
    private var row: [UInt8] = []
    private var depth: Int = 0
    private var isInRows: Bool = false
    private var hasRows: Bool = false
    private var isInString: Bool = false
    private var isEscaped: Bool = false

    package init() {}

    /// Returns the rows that this chunk completes.
    package mutating func feed(_ chunk: [UInt8]) throws(Malformed) -> [Row] {
        var rows: [Row] = []
        for byte in chunk {
            if isInString {
                isInString = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
            } else if isInRows, depth == 2, byte == UInt8(ascii: ",") || byte == UInt8(ascii: "]") {
                if !row.isEmpty { rows.append(payment) }
                row.removeAll(keepingCapacity: true)
                if byte == UInt8(ascii: ",") { continue }
                (isInRows, depth) = (false, 1)
            } else {
                if byte <= UInt8(ascii: " "), row.isEmpty { continue }
                if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "[") { depth += 1 }
                if byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") { depth -= 1 }
                isInString = byte == UInt8(ascii: "\"")
            }
            if isInRows {
                row.append(byte)
            } else {
                envelope.append(byte)
                isInRows =
                    depth == 2 && !isInString
                    && envelope.suffix(Self.opening.count) == Self.opening[...]
                hasRows = hasRows || isInRows
            }
            guard row.count <= Self.rowLimit, envelope.count <= Self.rowLimit else {
                throw Malformed()
            }
        }
        return rows
    }

    private var payment: Row {
        do { return .success(try ProspectPayment(json: row)) } catch { return .failure(error) }
    }

    /// Checks that the body was complete.
    package func finish() throws(Malformed) {
        guard hasRows, (try? JSONSerialization.jsonObject(with: Data(envelope))) != nil else {
            throw Malformed()
        }
    }
}
