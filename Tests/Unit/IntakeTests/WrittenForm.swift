import Foundation
import Intake
import Mutations
import Primitives

/// A way in which people, portals and spreadsheets write a table down.
struct WrittenForm: CustomStringConvertible {
    enum Time: CaseIterable {
        case zulu, blank, dots, slashes, american, named, epoch, apart
    }
    enum Letters: CaseIterable {
        case utf8, marked, utf16, utf16BigEndian, windows
    }
    enum UnitPlace: CaseIterable {
        case header, column, cell
    }
    enum Container: CaseIterable {
        case plain, gzip, workbook
    }

    let separator: String
    let lineEnd: String
    let letters: Letters
    let container: Container
    let isQuoted: Bool
    let time: Time
    let unit: EnergyUnit
    let unitPlace: UnitPlace
    let mark: DecimalMark
    /// Between thousands.
    let group: String
    let isBackwards: Bool
    let hasTitle: Bool
    let hasOthers: Bool

    init(_ random: inout SmallRandom) {
        func one<Value>(_ values: [Value]) -> Value {
            values[Int.random(in: 0..<values.count, using: &random)]
        }
        separator = one([",", ";", "\t", "|"])
        lineEnd = one(["\n", "\r\n", "\r"])
        letters = one(Letters.allCases)
        container = one(Container.allCases)
        isQuoted = one([true, false])
        time = one(Time.allCases)
        unit = one([.wattHour, .kilowattHour, .megawattHour])
        unitPlace = one(UnitPlace.allCases)
        mark = one([.point, .comma])
        // Programs write a point before a fraction, and so do workbooks: thousands that are set
        // apart by points come from spreadsheets, with semicolons or tabs.
        let isByProgram = container == .workbook || separator == ","
        group = one(["", "", " ", "'", mark == .point ? "," : isByProgram ? "" : "."])
        isBackwards = one([true, false])
        hasTitle = one([true, false])
        hasOthers = one([true, false])
    }

    var description: String {
        "\(container) \(letters) \(separator.debugDescription) \(time) \(unit) in \(unitPlace) "
            + "\(mark) \(group.debugDescription) quoted \(isQuoted) title \(hasTitle) "
            + "others \(hasOthers) backwards \(isBackwards) \(lineEnd.debugDescription)"
    }

    /// The order of day and month, where the form leaves it open.
    var dates: DateOrder { time == .american ? .monthFirst : .dayFirst }

    func write(_ table: SampleTable, to path: String) throws {
        let rows = cells(table)
        guard container != .workbook else {
            return try WorkbookFile.write(rows, sheet: "Data", to: path)
        }
        let text = rows.map { $0.map(field).joined(separator: separator) + lineEnd }.joined()
        let bytes = try encoded(text)
        try Data(container == .gzip ? WrittenForm.gzip(bytes) : bytes)
            .write(to: URL(fileURLWithPath: path))
    }

    private func cells(_ table: SampleTable) -> [[String]] {
        var rows: [[String]] =
            hasTitle ? [["Report", "Plant: Süd"], ["Created by hand", ""]] : []
        var header = time == .apart ? ["Date", "Time"] : ["Timestamp"]
        header += ["Device"]
        header += [unitPlace == .header ? "Production (\(unit.rawValue))" : "Production"]
        if unitPlace == .column { header.append("Unit") }
        if hasOthers { header += ["Consumption (kWh)", "Comment"] }
        rows.append(header)
        for (index, row) in (isBackwards ? table.rows.reversed() : table.rows).enumerated() {
            let value = number(row.wattHours)
            var cells = written(row.start) + [row.device]
            cells.append(unitPlace == .cell ? "\(value) \(unit.rawValue)" : value)
            if unitPlace == .column { cells.append("\(unit.rawValue)") }
            let remark = index == 3 ? "a \"new\" meter; checked" : ""
            if hasOthers { cells += [number(index * 77), remark] }
            rows.append(cells)
        }
        return rows
    }

    /// An amount in the form's unit, as short as it can be.
    private func number(_ wattHours: Int) -> String {
        let digits = [EnergyUnit.wattHour: 0, .kilowattHour: 3, .megawattHour: 6][unit] ?? 0
        let scale = Int(pow(10, Double(digits)))
        var whole = String(wattHours / scale)
        var place = whole.count - 3
        while place > 0 {
            whole.insert(contentsOf: group, at: whole.index(whole.startIndex, offsetBy: place))
            place -= 3
        }
        var fraction = String(String(wattHours % scale + scale).dropFirst())
        while fraction.last == "0" { fraction.removeLast() }
        return fraction.isEmpty || digits == 0
            ? whole : whole + (mark == .point ? "." : ",") + fraction
    }

    private func written(_ time: Int) -> [String] {
        var parts = tm()
        var seconds = time_t(time)
        gmtime_r(&seconds, &parts)
        func form(_ text: String) -> String {
            var buffer = [CChar](repeating: 0, count: 64)
            let count = strftime(&buffer, buffer.count, text, &parts)
            return String(decoding: buffer[..<count].map { UInt8(bitPattern: $0) }, as: UTF8.self)
        }
        return switch self.time {
        case .zulu: [form("%Y-%m-%dT%H:%M:%SZ")]
        case .blank: [form("%Y-%m-%d %H:%M")]
        case .dots: [form("%d.%m.%Y %H:%M")]
        case .slashes: [form("%d/%m/%Y %H:%M:%S")]
        case .american: [form("%m/%d/%Y %I:%M %p")]
        case .named: [form("%d %b %Y %H:%M")]
        case .epoch: [String(time)]
        case .apart: [form("%d.%m.%Y"), form("%H:%M")]
        }
    }

    private func field(_ text: String) -> String {
        let mustQuote = isQuoted || text.contains(separator) || text.contains("\"")
        return mustQuote ? "\"" + text.escaping(["\"": "\"\""]) + "\"" : text
    }

    private func encoded(_ text: String) throws -> [UInt8] {
        switch letters {
        case .utf8: return Array(text.utf8)
        case .marked: return [0xEF, 0xBB, 0xBF] + Array(text.utf8)
        case .utf16:
            return [0xFF, 0xFE] + text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
        case .utf16BigEndian:
            return [0xFE, 0xFF] + text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 255)] }
        // All that is written here is the same in Latin-1.
        case .windows: return text.unicodeScalars.map { UInt8($0.value) }
        }
    }

    /// A gzip file whose blocks are stored (RFC 1951, RFC 1952).
    static func gzip(_ bytes: [UInt8]) -> [UInt8] {
        func little(_ number: Int, _ count: Int) -> [UInt8] {
            (0..<count).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
        }
        var file: [UInt8] = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 3]
        var rest = bytes[...]
        repeat {
            let block = rest.prefix(65_535)
            rest = rest.dropFirst(block.count)
            file += [rest.isEmpty ? 1 : 0] + little(block.count, 2) + little(~block.count, 2)
            file += block
        } while !rest.isEmpty
        var check: UInt32 = .max
        for byte in bytes {
            check ^= UInt32(byte)
            for _ in 0..<8 { check = check >> 1 ^ (check & 1 == 1 ? 0xEDB8_8320 : 0) }
        }
        return file + little(Int(~check), 4) + little(bytes.count, 4)
    }
}
