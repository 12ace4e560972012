/// Tells a preamble from the table below it. Facts about a customer have dates and numbers too.
extension TableHead {
    private static let preambleLimit: Int = 60

    /// The index of a header that has such facts above it; 0 if there is none.
    static func endOfPreamble(in records: [TableRecord]) -> Int {
        var above: [Int] = []
        var end: Int = 0
        for index in records.indices.dropLast().prefix(preambleLimit) {
            if timePlace(records[index]) != nil {
                above.append(index)
                // More rows with a time and a number are a table, which must not be skipped.
                if above.count(where: { isData(records[$0], hasNumber: true) }) > 2 { break }
            } else if !above.isEmpty, isHeader(records[index]), isData(records[index + 1]) {
                let form: [Bool?] = form(of: records[index + 1])
                if !above.contains(where: { Self.form(of: records[$0]) == form }) { end = index }
            }
        }
        return end
    }

    /// Whether a row above a complete header is a title or a fact, and no part of the names.
    static func isPreamble(_ record: TableRecord, above header: TableRecord) -> Bool {
        if record.fields.count(where: { isWrittenTime($0.trimmed) }) == 2, header.name.statesUnit {
            return true
        }
        guard isHeader(header) else { return false }
        let filled: Int = record.fields.count { !$0.trimmed.isEmpty }
        // A few cells above a day's times would set those columns apart from the rest.
        if filled <= 8, header.fields.count(where: { isClock($0.trimmed) }) >= 24 { return true }
        let isFact: Bool =
            filled == 2 && !record.text(0).isEmpty && !record.text(1).isEmpty
            && header.fields.count { !$0.trimmed.isEmpty } > 2 && !isHeader(record)
        return isFact || record.fields.contains { isWrittenTime($0.trimmed) }
    }

    static func isWrittenTime(_ text: String) -> Bool { isTime(text) && !isNumber(text) }

    static func isHeader(_ record: TableRecord) -> Bool {
        let words: Set<String> = ColumnName.date.union(ColumnName.start)
            .union(CalendarColumns.months)
        return record.fields.count { !$0.trimmed.isEmpty } > 1
            && ColumnName(Array(record.fields.prefix(16))).has(words)
    }

    /// For each cell that is not blank: true for a time, false for a number, nil for a text.
    private static func form(of record: TableRecord) -> [Bool?] {
        record.fields.map(\.trimmed).filter { !$0.isEmpty }.map {
            isNumber($0) ? false : isTime($0) ? true : nil
        }
    }
}
