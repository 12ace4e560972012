/// How a table of text is written: its letters and what stands between its columns.
struct TableForm: Equatable {
    static let separators: [UInt8] = Array(",;\t|".utf8)

    /// Rows of a workbook.
    static let workbook = TableForm(separator: WorkbookText.separator)

    private(set) var encoding: TextEncoding = .utf8
    let separator: UInt8
    /// A line `sep=;` before the table, which Excel understands.
    private(set) var skippedLines: Int = 0

    /// Whether numbers are most likely written as programs do, with a point before a fraction.
    ///
    /// Semicolons and tabs come from spreadsheets, which write as their user's country does.
    var isByProgram: Bool { self == .workbook || separator == UInt8(ascii: ",") }

    private init(separator: UInt8) { self.separator = separator }

    /// By the first bytes of a file.
    init(start bytes: [UInt8]) {
        encoding = TextEncoding(start: bytes)
        var transcoder = Transcoder(encoding)
        let text = Array(transcoder.utf8(bytes, isEnd: false).trimmingPrefix([0xEF, 0xBB, 0xBF]))
        let first = text.prefix { $0 != UInt8(ascii: "\n") && $0 != UInt8(ascii: "\r") }
        let told = String(decoding: first, as: UTF8.self).lowercased()
        if told.hasPrefix("sep="), let mark = first.dropFirst(4).first, first.count == 5 {
            separator = mark
            skippedLines = 1
        } else {
            separator = TableForm.separator(of: text)
        }
    }

    /// The separator by which most rows have the same number of columns, and more than one.
    private static func separator(of text: [UInt8]) -> UInt8 {
        var best = (separator: separators[0], rows: 0, columns: 1)
        // Decimal commas make a table of two columns look like one with commas, so others go first.
        for separator in separators.dropFirst() + separators.prefix(1) {
            var reader = DelimitedRecords(separator: separator)
            var rows: [Int: Int] = [:]
            for case .success(let record) in reader.feed(text).prefix(200) {
                rows[record.fields.count, default: 0] += 1
            }
            if rows.isEmpty, case .success(let record)? = reader.finish().first {
                rows[record.fields.count] = 1
            }
            let common = rows.filter { $0.key > 1 }.max { ($0.value, $0.key) < ($1.value, $1.key) }
            guard let common, (common.value, common.key) > (best.rows, best.columns) else {
                continue
            }
            best = (separator, common.value, common.key)
        }
        return best.separator
    }
}
