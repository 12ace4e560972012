import Localization

/// A workbook of Excel's present format (ECMA-376): an archive of XML.
struct Workbook {
    /// Most text of a sheet that is held: ten times what a year of hours of 100 devices has.
    private static let textLimit = 512 * 1_024 * 1_024

    private static let tooLarge = Phrase(
        "This file has more than 512 MB of text: save the sheet as CSV.")
    private static let longRow =
        Phrase(
            "This file has a row with more than {limit} bytes of text.",
            ["limit": DelimitedRecords.maximumRecordBytes])

    private let file: OpenFile
    private let members: [String: ZipArchive.Member]

    init(_ file: OpenFile, _ members: [ZipArchive.Member]) {
        self.file = file
        self.members = Dictionary(
            members.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
    }

    /// The rows of a sheet as text that ``WorkbookText/form`` describes.
    ///
    /// - Parameter wanted: the sheet's name; else the first visible sheet with a table in it.
    func content(ofSheet wanted: String?) throws(IntakeError) -> TableFile.Content {
        var first: TableFile.Content?
        try forEachTable(named: wanted, rowLimit: .max) { sheet, bytes in
            first = .workbook(sheet: sheet, bytes)
            return false
        }
        if let first { return first }
        throw file.unsuitable(Phrase("This file has no visible sheet with a table in it."))
    }

    /// Calls `body` with the first rows of each visible sheet, until it returns false.
    func forEachTable(
        named wanted: String?, rowLimit: Int, _ body: (String, [UInt8]) -> Bool
    ) throws(IntakeError) {
        var sheets: [(name: String, relation: String, isHidden: Bool)] = []
        var isFrom1904 = false
        try read("xl/workbook.xml") { name, attributes in
            switch name {
            case "sheet":
                // A relation names the sheet's file.
                let relation: String = attributes.first { $0.key.hasSuffix(":id") }?.value ?? ""
                let isHidden: Bool = attributes["state", default: "visible"] != "visible"
                sheets.append((attributes["name", default: ""], relation, isHidden))
            case "workbookPr": isFrom1904 = ["1", "true"].contains(attributes["date1904"])
            default: break
            }
        }
        var targets: [String: String] = [:]
        try read("xl/_rels/workbook.xml.rels") { name, attributes in
            guard name == "Relationship", let id = attributes["Id"],
                attributes["Type"]?.hasSuffix("/worksheet") == true
            else { return }
            targets[id] = attributes["Target"]
        }
        if let wanted {
            let names = sheets.map { "“\($0.name)”" }.joined(separator: ", ")
            let exact = sheets.filter { $0.name == wanted }
            sheets = exact.isEmpty ? sheets.filter { $0.name.nameKey == wanted.nameKey } : exact
            guard !sheets.isEmpty else {
                throw file.unsuitable(
                    Phrase(
                        "This file has no sheet “{sheet}”; it has {sheets}.",
                        ["sheet": wanted.cell, "sheets": PhraseValue.user(names)]))
            }
        }
        let styles = try WorkbookStyles(self, isFrom1904: isFrom1904)
        let strings = try sharedStrings()
        var seen: Set<String> = []
        for (name, relation, isHidden) in sheets where wanted != nil || !isHidden {
            guard let target = targets[relation] else { continue }
            let path = target.hasPrefix("/") ? String(target.dropFirst()) : "xl/\(target)"
            // Many sheets could name one large part.
            guard seen.insert(path).inserted else { continue }
            let text = try rows(of: path, limit: rowLimit, strings: strings, styles: styles)
            if text.isTable, !body(name, text.bytes) { return }
        }
    }

    /// Calls `begin` for each element of a part; one that is missing has none.
    func read(
        _ part: String, _ begin: @escaping (String, [String: String]) -> Void
    ) throws(IntakeError) {
        let reader = XMLReader()
        reader.begin = begin
        try read(part, by: reader)
    }

    private func read(_ part: String, by reader: XMLReader) throws(IntakeError) {
        guard let member = members[part] else { return }
        guard try reader.read(ZipMemberBytes(file, member)) else { throw file.damaged }
    }

    /// Texts that cells refer to by number.
    private func sharedStrings() throws(IntakeError) -> [String] {
        var strings: [String] = []
        var text = ""
        var (isText, isPhonetic) = (false, false)
        var byteCount = 0
        let reader = XMLReader()
        reader.begin = { name, _ in
            if name == "si" { text = "" }
            if name == "rPh" { isPhonetic = true }
            isText = name == "t" && !isPhonetic
        }
        func count(_ bytes: Int) {
            byteCount += bytes
            if byteCount > Self.textLimit { reader.stop(throwing: file.unsuitable(Self.tooLarge)) }
        }
        reader.text = { part in
            guard isText else { return }
            text += part
            count(part.utf8.count)
        }
        reader.end = { name in
            if name == "si" {
                strings.append(text)
                count(MemoryLayout<String>.stride)
            }
            if name == "rPh" { isPhonetic = false }
            isText = false
        }
        try read("xl/sharedStrings.xml", by: reader)
        return strings
    }

    private func rows(
        of part: String, limit: Int, strings: [String], styles: WorkbookStyles
    ) throws(IntakeError) -> WorkbookText {
        var text = WorkbookText()
        var cell = WorkbookCell([:])
        let reader = XMLReader()
        reader.begin = { name, attributes in
            switch name {
            case "row": text.beginRow(attributes["r"].flatMap { Int($0) })
            case "c": cell = WorkbookCell(attributes)
            case "v", "t": cell.isValue = true
            default: break
            }
        }
        func checkRow(adding bytes: Int) {
            guard text.rowByteCount + bytes > DelimitedRecords.maximumRecordBytes else { return }
            reader.stop(throwing: file.unsuitable(Self.longRow))
        }
        reader.text = { part in
            guard cell.isValue else { return }
            cell.text += part
            checkRow(adding: cell.text.utf8.count)
        }
        reader.end = { name in
            switch name {
            case "v", "t": cell.isValue = false
            case "c":
                let column = cell.column ?? text.nextColumn
                guard column < DelimitedRecords.maximumColumns else {
                    let reason = Phrase(
                        "This file has more than {limit} columns.",
                        ["limit": DelimitedRecords.maximumColumns])
                    return reader.stop(throwing: file.unsuitable(reason))
                }
                text.put(cell.value(strings, styles), in: column)
                // Every cell may refer to the same long shared string.
                checkRow(adding: 0)
            case "row":
                text.endRow()
                if text.rowCount >= limit { reader.stop() }
                guard text.bytes.count > Self.textLimit else { return }
                reader.stop(throwing: file.unsuitable(Self.tooLarge))
            default: break
            }
        }
        try read(part, by: reader)
        return text
    }
}

/// A cell while it is read.
struct WorkbookCell {
    /// From 0; nil where the file leaves it out.
    private(set) var column: Int?
    private let type: String
    private let style: Int
    var text = ""
    /// Whether what comes is its value, and no formula.
    var isValue = false

    init(_ attributes: [String: String]) {
        type = attributes["t"] ?? "n"
        style = attributes["s"].flatMap { Int($0) } ?? 0
        let letters = (attributes["r"] ?? "").utf8.prefix { $0 >= UInt8(ascii: "A") }
        guard !letters.isEmpty else { return }
        column =
            letters.reduce(0) {
                min($0 * 26 + Int($1 - UInt8(ascii: "A")) + 1, 1 << 20)
            } - 1
    }

    /// As a CSV file would have it.
    func value(_ strings: [String], _ styles: WorkbookStyles) -> String {
        switch type {
        case "s":
            guard let index = Int(text), strings.indices.contains(index) else { return "" }
            return strings[index]
        case "b": return text == "1" ? "true" : "false"
        case "n": return styles.text(of: text, style: style)
        // A formula that failed has no value.
        case "e": return ""
        default: return text
        }
    }
}

/// Rows of a sheet, written so that ``DelimitedRecords`` reads them with their numbers as lines.
struct WorkbookText {
    /// A separator that no text of XML can hold.
    static let separator: UInt8 = 0x1F

    private(set) var bytes: [UInt8] = []
    /// Rows with something in them.
    private(set) var rowCount = 0
    /// Lines written.
    private var lines = 0
    private var fields: [String] = []
    /// The text of the current row so far.
    private(set) var rowByteCount = 0
    /// Of the widest row so far: a header. Spreadsheets leave blank cells at the end out.
    private var width = 0

    var nextColumn: Int { fields.count }

    /// A sheet of remarks has one column.
    var isTable: Bool { rowCount > 1 && width > 1 }

    mutating func beginRow(_ number: Int?) {
        fields = []
        rowByteCount = 0
        // Rows that are left out are blank.
        guard let number, number > lines + 1, number <= 1_048_576 else { return }
        bytes += Array(repeating: UInt8(ascii: "\n"), count: number - lines - 1)
        lines = number - 1
    }

    mutating func put(_ value: String, in column: Int) {
        while fields.count <= column { fields.append("") }
        fields[column] = value
        rowByteCount += value.utf8.count
    }

    mutating func addRow(_ cells: [String], line: Int) {
        beginRow(line)
        fields = cells
        endRow()
    }

    mutating func endRow() {
        while fields.last?.isEmpty == true { fields.removeLast() }
        if !fields.isEmpty {
            rowCount += 1
            width = max(width, fields.count)
            fields += Array(repeating: "", count: width - fields.count)
        }
        for (index, field) in fields.enumerated() {
            if index > 0 { bytes.append(WorkbookText.separator) }
            let isQuoted = field.utf8.first == UInt8(ascii: "\"")
            if isQuoted { bytes.append(UInt8(ascii: "\"")) }
            for byte in field.utf8 {
                // A line break in a cell would shift the numbers of all lines behind it.
                let isBreak = byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "\r")
                bytes.append(isBreak ? UInt8(ascii: " ") : byte)
                if isQuoted, byte == UInt8(ascii: "\"") { bytes.append(byte) }
            }
            if isQuoted { bytes.append(UInt8(ascii: "\"")) }
        }
        bytes.append(UInt8(ascii: "\n"))
        lines += 1
    }
}
