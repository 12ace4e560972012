import Localization
import Primitives

/// Australia's format for interval meters. A record `200` opens a channel of a connection, and each
/// record `300` below it has one day's values. In its sibling NEM13, a record `250` has the energy
/// between two readings of a plain meter.
struct NEM12Records: TableShape {
    private struct Channel {
        let site: String
        let flow: String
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

    /// Nil for any other table. Retailers often leave out the opening record `100`.
    init?(_ head: [TableRecord], zone: Zone) {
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
                channel = try Self.channel(of: record)
                return header(in: record)
            case "100": return header(in: record)
            case "250": return [try period(of: record)]
            case "300": return try intervals(of: record)
            case "400", "500", "550", "900": return []
            case let other:
                if record.isEmpty { return [] }
                throw ValueProblem(other, isNotAmong: ["100", "200", "300", "400", "500", "900"])
            }
        } catch {
            throw RowProblem(line: record.line, message: error.message)
        }
    }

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
            "\(record.text(1)) \(record.text(4))", record.text(7) == "E" ? "Import" : "Export",
        ]
        return TableRecord(line: record.line, fields: labels + times + [18, 19].map(record.text))
    }

    private static func channel(of record: TableRecord) throws(ValueProblem) -> Channel {
        let lengths: [Int] = [1, 5, 10, 15, 30, 60]
        guard let minutes = Int(record.text(8)), lengths.contains(minutes) else {
            throw ValueProblem(record.text(8), isNotAmong: lengths.map(String.init))
        }
        let suffix: String = record.text(4).uppercased()
        let flow: String =
            switch suffix.first {
            case "E": "Import"
            case "B": "Export"
            case "N": "Net"
            case "K", "Q": "Reactive"
            default: suffix
            }
        return Channel(
            site: "\(record.text(1)) \(suffix)", flow: flow, unit: record.text(7),
            seconds: minutes * 60)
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
        let midnight: Int = try WrittenTime(record.text(1)).wallSeconds - offsetHours * 3_600
        let times: [String] = try (0...count).map { index throws(ValueProblem) in
            try WrittenTime.timestamp(midnight + index * channel.seconds).description
        }
        return values.prefix(count).enumerated().map { index, value in
            let fields: [String] = [
                channel.site, channel.flow, times[index], times[index + 1], value, channel.unit,
            ]
            return TableRecord(line: record.line, fields: fields, part: index)
        }
    }
}
