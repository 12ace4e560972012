import Localization

/// What a file is, by its first bytes, that people take for a table, and what to do about it.
enum FileKind {
    static let gzip: [UInt8] = [0x1F, 0x8B]
    static let zip: [UInt8] = [0x50, 0x4B, 0x03, 0x04]

    private static let known: KeyValuePairs<[[UInt8]], Phrase> = [
        [[0xD0, 0xCF, 0x11, 0xE0]]: Phrase(
            """
            This file is an old or a protected workbook: save it as .xlsx without a password, \
            or as CSV.
            """),
        [zip]: Phrase("This file is an archive in an archive: unpack it."),
        [gzip]: Phrase("This file is compressed twice: decompress it."),
        [[0x89, 0x50, 0x4E, 0x47], [0xFF, 0xD8, 0xFF], Array("GIF8".utf8)]:
            Phrase("This file is a picture, not a table."),
        [Array("%PDF".utf8)]: Phrase("This file is a PDF: export the same data as CSV or .xlsx."),
        [Array("SQLite format 3".utf8)]:
            Phrase("This file is a database: export a table of it as CSV."),
        [Array("{".utf8), Array("[{".utf8)]: Phrase("This file is JSON: save it as CSV."),
    ]

    /// Nil for text that may be a table.
    static func reason(notText start: [UInt8]) -> Phrase? {
        for (starts, reason) in known where starts.contains(where: start.starts) { return reason }
        let text = String(decoding: start.prefix(256), as: UTF8.self).lowercased()
            .drop { $0.isWhitespace || $0 == "\u{FEFF}" }
        if text.hasPrefix("<!doctype html") || text.hasPrefix("<html") {
            return Phrase(
                "This file is a web page: a login or error page may have come instead of the table."
            )
        }
        if text.hasPrefix("<") {
            return Phrase("This file is XML: export the same data as CSV or .xlsx.")
        }
        guard start.contains(0) else { return nil }
        if case .utf16 = TextEncoding(start: start) { return nil }
        return Phrase("This file is not a text file: save the table as CSV or .xlsx.")
    }
}
