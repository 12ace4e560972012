package import Localization

/// A file with a table in it, whatever it was saved as: text in any of the usual forms, compressed
/// or not, or a workbook.
///
/// The table can be read several times: what its columns mean often shows only at its end.
package struct TableFile: NamedFile, Sendable {
    enum Content: Sendable {
        case plain(OpenFile)
        case gzip(OpenFile)
        case member(OpenFile, ZipArchive.Member)
        /// What a program has in its hands.
        case memory([UInt8])
        case workbook(sheet: String, [UInt8])
        /// The table that XML was converted to.
        case feed([UInt8])
    }

    /// As people named it.
    package let name: String
    var content: Content
    private(set) var form: TableForm = .workbook
    /// Size on the disk; nil where it is not read from there.
    package let byteCount: UInt64?
    /// Applied in this order while the table is read.
    var shapes: [any TableShape] = []
    private(set) var workbook: Workbook?
    var isSheetChosen = false

    /// The name of the sheet that is read, if the file is a workbook.
    package var sheet: String? {
        if case .workbook(let name, _) = content { name } else { nil }
    }

    /// Opens a file.
    ///
    /// - Parameter sheet: which sheet of a workbook; else the first visible one with rows in it.
    /// - Throws: ``IntakeError/unreadable(path:reason:)``,
    ///   ``IntakeError/unsuitable(path:reason:)``.
    package init(path: String, sheet: String? = nil) throws(IntakeError) {
        let file = try OpenFile(path: path)
        name = path
        byteCount = file.byteCount
        isSheetChosen = sheet != nil
        let start: [UInt8] = try file.read(at: 0)
        content = start.starts(with: FileKind.gzip) ? .gzip(file) : .plain(file)
        if start.starts(with: FileKind.zip) { content = try unzip(file, sheet: sheet) }
        try findForm()
    }

    /// A table that is in memory as text.
    package init(name: String = "the table", bytes: [UInt8]) throws(IntakeError) {
        self.name = name
        byteCount = nil
        content = .memory(bytes)
        try findForm()
    }

    /// Its records from the beginning.
    package func records() throws(IntakeError) -> TableRecords { try TableRecords(self) }

    /// Returns false to stop.
    typealias RecordVisitor = (TableRecord) throws(IntakeError) -> Bool

    /// Calls `body` for each record below a line that is not blank.
    func forEachRecord(below line: Int, _ body: RecordVisitor) throws(IntakeError) {
        var records = try records()
        while let found = try records.next() {
            for case .success(let record) in found where record.line > line && !record.isEmpty {
                if try !body(record) { return }
            }
        }
    }

    /// Converts XML to a table, or finds out how a text is written.
    private mutating func findForm() throws(IntakeError) {
        let start: [UInt8] = try stream().read()
        let isXML: Bool = start.prefix(8).contains(UInt8(ascii: "<"))
        let markup: String = isXML ? .init(decoding: start.filter { $0 != 0 }, as: UTF8.self) : ""
        if markup.contains("naesb.org/espi") {
            content = .feed(try GreenButtonFeed.table(of: self))
        } else if markup.lowercased().contains("resolution"),
            let table = try IntervalDocument.table(of: self)
        {
            content = .feed(table)
        } else if workbook == nil {
            if let reason = FileKind.reason(notText: start) { throw unsuitable(reason) }
            form = TableForm(start: start)
        }
    }

    private mutating func unzip(_ file: OpenFile, sheet: String?) throws(IntakeError) -> Content {
        let members = try ZipArchive(file).members()
        if members.contains(where: { $0.name == "xl/workbook.xml" }) {
            let book = Workbook(file, members)
            workbook = book
            return try book.content(ofSheet: sheet)
        }
        let tables = members.filter { member in
            // What macOS adds, and folders.
            !member.name.hasSuffix("/") && !member.name.hasPrefix("__MACOSX/")
                && !member.name.split(separator: "/").contains { $0.hasPrefix(".") }
        }
        guard let only = tables.first, tables.count == 1 else {
            throw file.unsuitable(
                Phrase(
                    "This file is an archive with {files} files in it: unpack it, and give one.",
                    ["files": tables.count]))
        }
        return .member(file, only)
    }

    func stream() throws(IntakeError) -> any ByteStream {
        switch content {
        case .plain(let file): PlainBytes(file)
        case .gzip(let file): try GzipBytes(file)
        case .member(let file, let member): try ZipMemberBytes(file, member)
        case .memory(let bytes), .workbook(_, let bytes), .feed(let bytes): MemoryBytes(bytes)
        }
    }
}

/// The records of a table, some at a time.
package struct TableRecords: NamedFile {
    /// The longest stretch without a row, such as one endless line or only blank ones.
    private static let gapLimit = 16 * 1_024 * 1_024

    private let stream: any ByteStream
    let name: String
    private var shapes: [any TableShape]
    private var gap = 0
    private var records: DelimitedRecords
    private var transcoder: Transcoder
    private var skippedLines: Int
    private var isFinished = false

    init(_ file: TableFile) throws(IntakeError) {
        shapes = file.shapes
        stream = try file.stream()
        name = file.name
        records = DelimitedRecords(separator: file.form.separator)
        skippedLines = file.form.skippedLines
        transcoder = Transcoder(file.form.encoding)
    }

    /// Bytes of the file that were read so far.
    package var position: UInt64 { stream.position }

    /// The next records and what is no record, in the file's order; nil after the last.
    package mutating func next() throws(IntakeError) -> [Result<TableRecord, RowProblem>]? {
        guard !isFinished else { return nil }
        var chunk = try stream.read()
        isFinished = chunk.isEmpty
        chunk = transcoder.utf8(chunk, isEnd: isFinished)
        var found = records.feed(chunk)
        if isFinished { found += records.finish() }
        gap = found.isEmpty ? gap + chunk.count : 0
        guard gap <= TableRecords.gapLimit else {
            throw unsuitable(Phrase("This file has 16 MB without a row: it may be damaged."))
        }
        if skippedLines > 0, !found.isEmpty {
            found.removeFirst(skippedLines)
            skippedLines = 0
        }
        for index in shapes.indices {
            found = shapes[index].rewrite(all: found)
            if isFinished { found += shapes[index].finish().map { .success($0) } }
        }
        return found
    }
}

extension TableFile {
    private static let reasonHeader = Phrase("reason", context: "column")
    /// The names that the added column has in any language, by their ``Swift/String/nameKey``.
    static let reasonKeys: Set<String> = Set(Language.all.map { reasonHeader.text(in: $0).nameKey })

    /// Some lines of the file as CSV below its header, each with a reason in a column of its own:
    /// corrected, it can be sent as it is.
    ///
    /// - Parameters:
    ///   - header: its last line and its columns; else the first row with something in it.
    ///   - language: of a user, who gets the file's own separator back. Programs get commas.
    package func text(
        of reasons: [Int: String], header: (line: Int, columns: Int)? = nil,
        for language: Language? = nil
    ) throws(IntakeError) -> String {
        var separator = UInt8(ascii: ",")
        if language?.decimalMark == "," { separator = UInt8(ascii: ";") }
        if language != nil, TableForm.separators.contains(form.separator) {
            separator = form.separator
        }
        let title = TableFile.reasonHeader.text(in: language ?? .plain)
        var text = "\u{FEFF}"
        var header = header
        try forEachRecord(below: 0) { record in
            let known = header ?? (record.line, record.fields.count)
            header = known
            let isHeader = record.line <= known.line
            guard isHeader || reasons[record.line] != nil else { return true }
            var fields = record.fields
            while fields.count < known.columns { fields.append("") }
            let isLast = record.line == known.line
            fields.append(reasons[record.line] ?? (isLast ? title : ""))
            text += DelimitedText.line(fields.map(DelimitedText.guarded), separator: separator)
            return true
        }
        return text
    }
}
