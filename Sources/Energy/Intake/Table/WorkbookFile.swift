import Primitives

/// Writes rows of text as a workbook of one sheet, which spreadsheets open without asking what its
/// letters, separators and dates are.
package enum WorkbookFile {
    /// - Throws: ``IntakeError/unreadable(path:reason:)`` where the file cannot be written.
    package static func write(
        _ rows: [[String]], sheet: String, to path: String
    ) throws(IntakeError) {
        let archive = try ZipWriter(path: path)
        for (name, text) in parts(rows, sheet) {
            try archive.add(name, Array("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\(text)".utf8))
        }
        try archive.finish()
    }

    /// The fewest parts that a workbook has (ECMA-376).
    private static func parts(_ rows: [[String]], _ sheet: String) -> KeyValuePairs<String, String>
    {
        let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
        let package = "http://schemas.openxmlformats.org/package/2006"
        let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
        let type = "application/vnd.openxmlformats-officedocument.spreadsheetml"
        func cell(_ text: String) -> String {
            "<c t=\"inlineStr\"><is><t xml:space=\"preserve\">\(escaped(text))</t></is></c>"
        }
        let table: String = rows.map { "<row>\($0.map(cell).joined())</row>" }.joined()
        let width = rows.map(\.count).max() ?? 1
        return [
            "[Content_Types].xml": """
            <Types xmlns="\(package)/content-types">\
            <Default Extension="rels" \
            ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
            <Override PartName="/xl/workbook.xml" ContentType="\(type).sheet.main+xml"/>\
            <Override PartName="/xl/worksheets/sheet1.xml" \
            ContentType="\(type).worksheet+xml"/></Types>
            """,
            "_rels/.rels": """
            <Relationships xmlns="\(package)/relationships"><Relationship Id="r1" \
            Type="\(office)/officeDocument" Target="xl/workbook.xml"/></Relationships>
            """,
            "xl/workbook.xml": """
            <workbook xmlns="\(main)" xmlns:r="\(office)"><sheets>\
            <sheet name="\(escaped(sheet))" sheetId="1" r:id="r1"/></sheets></workbook>
            """,
            "xl/_rels/workbook.xml.rels": """
            <Relationships xmlns="\(package)/relationships"><Relationship Id="r1" \
            Type="\(office)/worksheet" Target="worksheets/sheet1.xml"/></Relationships>
            """,
            "xl/worksheets/sheet1.xml": """
            <worksheet xmlns="\(main)"><cols><col min="1" max="\(width)" width="22" \
            customWidth="1"/></cols><sheetData>\(table)</sheetData></worksheet>
            """,
        ]
    }

    private static func escaped(_ text: String) -> String {
        text.escaping(["&": "&amp;", "<": "&lt;", "\"": "&quot;"])
    }
}
