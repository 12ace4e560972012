/// A streaming reader of CSV (RFC 4180) with any separator.
///
/// Bytes go in as they come, records or problems come out in the order of the file. What is kept
/// between two calls is one unfinished record, never more than ``maximumRecordBytes`` and a chunk.
///
/// More lenient than the RFC: a line may end in LF or CR alone, blank lines are skipped, and
/// quotation marks inside of an unquoted field are text.
/// A record that cannot be read is one problem, and reading goes on with the next *line*. So a
/// stray quotation mark costs its own line and not everything up to the next quotation mark.
package struct DelimitedRecords: Sendable {
    /// Largest record in bytes, its line breaks and quotation marks included.
    package static let maximumRecordBytes = 262_144
    /// Most fields in a record.
    package static let maximumColumns = 4_096

    private let separator: UInt8

    private var buffer: [UInt8] = []
    /// Line of the buffer's first unread byte, from 1.
    private var line = 1
    private var isAtStart = true
    /// Inside a line of which the problem is already told.
    private var isSkipping = false

    package init(separator: UInt8 = UInt8(ascii: ",")) { self.separator = separator }

    /// Takes the next bytes and gives every record that they complete.
    package mutating func feed(_ bytes: some Sequence<UInt8>) -> [Result<TableRecord, RowProblem>] {
        buffer.append(contentsOf: bytes)
        return drain(isEnd: false)
    }

    /// Tells that there are no more bytes, and gives what is left.
    package mutating func finish() -> [Result<TableRecord, RowProblem>] { drain(isEnd: true) }

    private mutating func drain(isEnd: Bool) -> [Result<TableRecord, RowProblem>] {
        var results: [Result<TableRecord, RowProblem>] = []
        var position = 0
        if isAtStart {
            // A byte order mark is known only when all of its three bytes are there.
            let mark: [UInt8] = [0xEF, 0xBB, 0xBF]
            guard isEnd || buffer.count >= 3 || !mark.starts(with: buffer) else { return [] }
            isAtStart = false
            if buffer.starts(with: mark) { position = 3 }
        }
        while position < buffer.count {
            if isSkipping {
                guard let next = endOfLine(from: position, isEnd: isEnd) else {
                    position = max(position, buffer.count - 1)
                    break
                }
                (position, isSkipping) = (next, false)
                line += 1
                continue
            }
            var scan = DelimitedScan(buffer, from: position, separator: separator, isEnd: isEnd)
            do {
                guard try scan.read() else { break }
                if !scan.isBlank { results.append(.success(scan.record(line: line))) }
                position = scan.position
                line += scan.lineBreaks
            } catch {
                results.append(.failure(RowProblem(line: line, message: error.message)))
                isSkipping = true
            }
        }
        buffer.removeFirst(position)
        return results
    }

    /// Behind the next line break; nil where more bytes must tell.
    private func endOfLine(from position: Int, isEnd: Bool) -> Int? {
        let (lineFeed, carriageReturn) = (UInt8(ascii: "\n"), UInt8(ascii: "\r"))
        let end = buffer[position...].firstIndex { $0 == lineFeed || $0 == carriageReturn }
        guard let end else { return isEnd ? buffer.count : nil }
        guard buffer[end] == carriageReturn else { return end + 1 }
        guard end + 1 < buffer.count else { return isEnd ? end + 1 : nil }
        return buffer[end + 1] == lineFeed ? end + 2 : end + 1
    }
}
