import Primitives

/// Which numbers of a workbook are dates: the file keeps days since 1900 and a format to show them.
struct WorkbookStyles {
    private enum Kind {
        case number, date, time, dateAndTime
    }

    private let isFrom1904: Bool
    /// Of each style that cells name by number.
    private var kinds: [Kind] = []

    init(_ book: Workbook, isFrom1904: Bool) throws(IntakeError) {
        self.isFrom1904 = isFrom1904
        var codes: [String: String] = [:]
        var formats: [String] = []
        var isOfCells = false
        try book.read("xl/styles.xml") { name, attributes in
            switch name {
            case "numFmt": codes[attributes["numFmtId"] ?? ""] = attributes["formatCode"]
            case "cellXfs": isOfCells = true
            case "cellStyles", "dxfs": isOfCells = false
            case "xf" where isOfCells: formats.append(attributes["numFmtId"] ?? "0")
            default: break
            }
        }
        // Colours and languages stand in brackets, units in quotation marks.
        let literal: Regex<Substring> = /(?s)"[^"]*+"?|\[[^\]]*+\]?|[\\_]./
        let custom: [String: Kind] = codes.mapValues {
            Self.kind(code: $0.replacing(literal, with: ""))
        }
        kinds = formats.map { custom[$0] ?? Self.kind(builtIn: Int($0) ?? 0) }
    }

    /// The formats that every program knows by number.
    private static func kind(builtIn id: Int) -> Kind {
        switch id {
        case 14...17, 27...31, 36, 50...54, 57, 58: .date
        case 18...21, 32...35, 45...47, 55, 56: .time
        case 22: .dateAndTime
        default: .number
        }
    }

    private static func kind(code: String) -> Kind {
        let letters: Substring = code.lowercased().prefix { $0 != ";" }
        let isTime = letters.contains("h") || letters.contains("s")
        let isDate = letters.contains("d") || letters.contains("y")
        return isDate ? (isTime ? .dateAndTime : .date) : isTime ? .time : .number
    }

    /// A number as people would read it in the sheet: a day as 2025-06-01.
    func text(of number: String, style: Int) -> String {
        guard kinds.indices.contains(style), kinds[style] != .number,
            let days = Double(number), (0..<2_958_466).contains(days)
        else { return number }
        // From 1900-03-01 on; the format counts a 29 February 1900 that never was.
        let offset = isFrom1904 ? 24_107.0 : 25_569.0
        let seconds = ((days - offset) * 86_400).rounded()
        let ofDay = Int(seconds) - Int((seconds / 86_400).rounded(.down)) * 86_400
        let clock: String = .init(Timestamp(UInt64(ofDay)).description.suffix(9).dropLast())
        if days < 1 || kinds[style] == .time { return clock }
        guard seconds >= 0 else { return number }
        let day = Timestamp(UInt64(seconds)).description.prefix(10)
        return kinds[style] == .date && ofDay == 0 ? String(day) : "\(day)T\(clock)"
    }
}
