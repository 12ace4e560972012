import Localization
import Primitives

/// Australia's format for interval meters. A record `200` opens a channel of a connection, and each
/// record `300` below it has one day's values. In its sibling NEM13, a record `250` has the energy
/// between two readings of a plain meter.
struct NEM12Records: TableShape {
    private struct Channel {
        /// The site and the flow.
        let labels: [String]
        let unit: String
        let seconds: Int
    }

    private static let header: [String] = ["site", "flow", "start", "end", "value", "unit"]

    /// The market's clock has no summer time.
    private let offsetHours: Int
    /// Rows above it are titles.
    private let firstLine: Int
    private var channel: Channel?
    private var hasHeader: Bool = false
    /// The suffixes of each connection's channels.
    private var suffixes: [String: Set<String>] = [:]
    /// The latest day, whose records `400` can still mark values as missing.
    private var day: [TableRecord] = []
    let padsWithZeros: Bool = true

    /// Nil for any other table. Retailers often leave out the opening record `100`.
    init?(_ head: [TableRecord], of table: TableFile, zone: Zone) throws(IntakeError) {
        guard let first = head.prefix(20).firstIndex(where: { Int($0.text(0)) != nil }) else {
            return nil
        }
        firstLine = head[first].line
        let records: [TableRecord] = head[first...].prefix(3).filter { $0.text(0) != "100" }
        let hasIntervals: Bool =
            records.prefix(2).map { $0.text(0) } == ["200", "300"] && records[1].fields.count > 24
        guard hasIntervals || head[first].text(0) == "100" && head[first].text(1) == "NEM13" else {
            return nil
        }
        offsetHours = zone.name == "Australia/Perth" ? 8 : 10
        try table.forEachRecord(below: 0) { record in
            if record.text(0) == "200" {
                suffixes[record.text(1), default: []].insert(record.text(4).uppercased())
            }
            return suffixes.count <= ConsumptionFile.siteLimit
        }
    }

    var notes: [Phrase] {
        [Phrase("Dates and times are read in {zones}.", ["zones": "UTC+\(offsetHours)"])]
    }

    mutating func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord] {
        guard record.line >= firstLine else { return [] }
        do throws(ValueProblem) {
            switch record.text(0) {
            case "200":
                channel = nil
                channel = try channel(of: record)
                return header(in: record)
            case "100": return header(in: record)
            case "250": return [try period(of: record)]
            case "300":
                let previous: [TableRecord] = day
                day = try intervals(of: record)
                return previous
            case "400":
                if record.text(3).hasPrefix("N"), let first = Int(record.text(1)),
                    let last = Int(record.text(2))
                {
                    for index in day.indices where first <= index + 1 && index < last {
                        day[index].fields[4] = ""
                    }
                }
                return []
            case "500", "550", "900": return []
            case let other:
                if record.isEmpty { return [] }
                throw ValueProblem(other, isNotAmong: ["100", "200", "300", "400", "500", "900"])
            }
        } catch {
            throw record.problem(error.message)
        }
    }

    mutating func finish() -> [TableRecord] { day }

    private mutating func header(in record: TableRecord) -> [TableRecord] {
        defer { hasHeader = true }
        return hasHeader ? [] : [TableRecord(line: record.line, fields: Self.header)]
    }

    private func period(of record: TableRecord) throws(ValueProblem) -> TableRecord {
        let times: [String] = try [9, 14].map { place throws(ValueProblem) in
            let wall: Int = try WrittenTime(record.text(place)).wallSeconds
            return try WrittenTime.timestamp(wall - offsetHours * 3_600).description
        }
        // The direction is that of the grid, which exports what a site imports.
        let labels: [String] = [
            "\(record.text(1)) \(record.text(4))",
            ["E": "Import", "I": "Export"][record.text(7), default: RowLabels.unknownCode],
        ]
        return TableRecord(line: record.line, fields: labels + times + [18, 19].map(record.text))
    }

    /// By AEMO's table of suffixes. The master meter E is preferred to the average D, that to the
    /// check meter F, and all of them to the net figure N.
    private func flow(of suffix: String, at connection: String) -> String {
        guard let letter = suffix.first, "ABCDEFGHJKLMNPQRSTUVWXYZ".contains(letter) else {
            return "\(RowLabels.unknownCode) \(suffix)"
        }
        if "ABC".contains(letter) { return "Export" }
        if "JKLPQRSTUX".contains(letter) { return "Reactive" }
        guard "EDFN".contains(letter) else { return "Other quantity" }
        let isRepeated: Bool = "EDFN".prefix { $0 != letter }.contains {
            suffixes[connection, default: []].contains("\($0)\(suffix.dropFirst())")
        }
        return isRepeated ? "Second measurement" : letter == "N" ? "Net" : "Import"
    }

    private func channel(of record: TableRecord) throws(ValueProblem) -> Channel {
        let lengths: [Int] = [1, 5, 10, 15, 30, 60]
        guard let minutes = Int(record.text(8)), lengths.contains(minutes) else {
            throw ValueProblem(record.text(8), isNotAmong: lengths.map(String.init))
        }
        let suffix: String = record.text(4).uppercased()
        let labels: [String] = [
            "\(record.text(1)) \(suffix)", flow(of: suffix, at: record.text(1)),
        ]
        return Channel(labels: labels, unit: record.text(7), seconds: minutes * 60)
    }

    private func intervals(of record: TableRecord) throws(ValueProblem) -> [TableRecord] {
        guard let channel else { throw .noUnit }
        let count: Int = Step.day.seconds / channel.seconds
        // A letter for the day's quality follows the values.
        let values: ArraySlice<String> = record.fields.dropFirst(2).prefix {
            $0.trimmed.first?.isLetter != true
        }
        guard values.count >= count, values.dropFirst(count).allSatisfy(\.trimmed.isEmpty) else {
            throw ValueProblem(
                Phrase(
                    "the day needs {expected} values, not {found}",
                    ["expected": count, "found": values.count]))
        }
        // The quality N means that there is no data, which is written as zeros.
        let isMissing: Bool = record.text(values.endIndex).hasPrefix("N")
        let midnight: Int = try WrittenTime(record.text(1)).wallSeconds - offsetHours * 3_600
        let times: [String] = try (0...count).map { index throws(ValueProblem) in
            try WrittenTime.timestamp(midnight + index * channel.seconds).description
        }
        return values.prefix(count).enumerated().map { index, value in
            let cells: [String] = times[index...index + 1] + [isMissing ? "" : value, channel.unit]
            return TableRecord(line: record.line, fields: channel.labels + cells, part: index)
        }
    }
}
