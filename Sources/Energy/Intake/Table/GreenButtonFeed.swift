import Foundation
import Localization
import OrderedCollections
import Primitives

/// Converts Green Button XML (NAESB ESPI) to a table with a row for each interval.
///
/// The feed's entries are linked: a block of intervals belongs to a meter reading, which belongs to
/// a usage point and refers to a reading type with the unit and the direction.
final class GreenButtonFeed {
    private struct Interval {
        var line: Int = 0
        var start: Int?
        var seconds: Int?
        var value: String = ""
    }

    private struct Entry {
        var kind: String = ""
        var link: String = ""
        var parent: String = ""
        var related: [String] = []
        var facts: [String: String] = [:]
        var intervals: [Interval] = []
    }

    private typealias Block = (labels: [String], type: [String: String], intervals: [Interval])

    private static let header: [String] = [
        "site", "flow", "series", "start", "end", "value", "unit",
    ]
    private static let kinds: Set<String> = [
        "UsagePoint", "MeterReading", "ReadingType", "IntervalBlock", "LocalTimeParameters",
    ]
    private static let facts: Set<String> = [
        "title", "kind", "uom", "powerOfTenMultiplier", "flowDirection", "commodity",
        "intervalLength", "accumulationBehaviour", "tzOffset", "dstStartRule", "tou",
        "unitOfMeasure", "serviceType", "dataQualifier",
    ]
    private static let units: [String: String] = [
        "72": "Wh", "38": "W", "71": "VAh", "73": "VArh", "169": "therm", "42": "m3", "119": "ft3",
        "128": "gal", "61": "VA", "63": "VAr",
    ]
    /// Current, temperatures, voltage, frequency, power factor and money.
    private static let otherQuantities: Set<String> = ["5", "6", "23", "29", "33", "65", "80"]
    private static let textLimit: Int = 1_000

    private var entries: [Entry] = []
    private var entry: Entry = Entry()
    private var interval: Interval?
    private var text: String = ""
    private var count: Int = 0

    /// The table as ``TableForm/workbook`` describes it.
    static func table(of file: TableFile) throws(IntakeError) -> [UInt8] {
        let feed: GreenButtonFeed = .init()
        let reader: XMLReader = XMLReader()
        reader.begin = { [unowned reader] element, attributes in
            feed.begin(element, attributes, line: reader.line)
            if feed.count > ConsumptionFile.rowLimit { reader.stop() }
        }
        reader.text = { part in
            if feed.text.utf8.count < textLimit { feed.text += part.prefix(textLimit) }
        }
        reader.end = feed.end
        guard try reader.read(file.stream()) else { throw file.damaged }
        try file.check(rows: feed.count, limit: ConsumptionFile.rowLimit)
        return try feed.rows(of: file)
    }

    /// The standard counts in UTC, but some utilities count on the local clock and do not say so.
    /// Downloads have whole local days, so the first row's time is the only sign of that.
    static func doubt(about first: ConsumptionFile.Row, in zone: Zone) -> Phrase? {
        let start: Int = Int(first.start.rawValue)
        let isNearMidnight: Bool = (start + zone.offset(at: start)) % Step.day.seconds < 3_600
        // Without the site's zone it is Greenwich's midnight, which is suspect in America.
        guard first.seconds <= 3_600, isNearMidnight == zone.isAssumed else { return nil }
        return Phrase(
            """
            The file starts at {time}, so its hours may be shifted: some utilities write local \
            time as UTC. Compare an hour with your utility’s website, and use its CSV if they \
            differ.
            """, ["time": zone.text(of: first.start)])
    }

    // MARK: Elements

    private func begin(_ element: String, _ attributes: [String: String], line: Int) {
        text = ""
        switch element {
        case "entry": entry = Entry()
        case "IntervalReading":
            interval = Interval(line: line)
            count += 1
        case "link":
            let target: String = String(attributes["href", default: ""].prefix(Self.textLimit))
            if attributes["rel"] == "self" { entry.link = target }
            if attributes["rel"] == "up" { entry.parent = target }
            if attributes["rel"] == "related", entry.related.count < 20 {
                entry.related.append(target)
            }
        default:
            if entry.kind.isEmpty, Self.kinds.contains(element) { entry.kind = element }
        }
    }

    private func end(_ element: String) {
        let value: String = text.trimmingCharacters(in: .whitespacesAndNewlines)
        switch element {
        case "entry" where !entry.kind.isEmpty:
            if entry.intervals.isEmpty { count += 1 }
            entries.append(entry)
            entry = Entry()
        case "IntervalReading":
            if let interval { entry.intervals.append(interval) }
            interval = nil
        case "start": interval?.start = UInt32(value.prefix { $0 != "." }).map(Int.init)
        case "duration": interval?.seconds = UInt32(value).map(Int.init)
        case "secondsPerInterval": entry.facts["intervalLength"] = value
        case "value": interval?.value = value
        default:
            if Self.facts.contains(element), entry.facts[element] == nil {
                entry.facts[element] = value
            }
        }
    }

    // MARK: Rows

    /// The entries of one kind, by the links that lead to them.
    private struct Index {
        var all: [Entry] = []
        private var byLink: [Substring: Int] = [:]

        init(_ kind: String, in entries: [Entry]) {
            for entry in entries where entry.kind == kind {
                // Some feeds repeat an entry for each day.
                if let known = byLink[entry.link[...]], all[known].facts == entry.facts { continue }
                for link in [entry.link] + entry.related { byLink[link[...]] = all.count }
                all.append(entry)
            }
        }

        /// The only entry, or the one at or above one of these links.
        func position(_ links: [String]) -> Int? {
            guard all.count != 1 else { return 0 }
            for link in links where !link.isEmpty {
                var path: Substring = link[...]
                while byLink[path] == nil, let slash = path.lastIndex(of: "/") {
                    path = path[..<slash]
                }
                if let found = byLink[path] { return found }
            }
            return nil
        }
    }

    private func rows(of file: TableFile) throws(IntakeError) -> [UInt8] {
        let points: Index = Index("UsagePoint", in: entries)
        let readings: Index = Index("MeterReading", in: entries)
        let types: Index = Index("ReadingType", in: entries)
        // A feed that puts North America's summer time at Greenwich counts on the local clock.
        let isLocal: Bool = entries.contains {
            $0.facts["tzOffset"] == "0" && $0.facts["dstStartRule"] == "360E2000"
        }
        // The days of tariffs overlap, so each becomes a site, unless a series may be their sum.
        let tariffs: Set<String> = Set(
            types.all.filter { $0.facts["uom"] == "72" }.map { $0.facts["tou", default: "0"] })
        let hasTariffs: Bool =
            tariffs.count > 1 && !tariffs.contains("0")
            && entries.allSatisfy { $0.intervals.allSatisfy { $0.seconds ?? 0 > 3_600 } }
        var blocks: [Block] = []
        for block in entries where !block.intervals.isEmpty {
            let series: Int? = readings.position([block.parent, block.link])
            let reading: Entry = if let series { readings.all[series] } else { block }
            let point: Int? = points.position([reading.parent, reading.link])
            let linked: Int? = types.position(reading.related)
            guard linked != nil || types.all.isEmpty else { throw file.damaged }
            let type: [String: String] =
                if let linked { types.all[linked].facts } else { block.facts }
            guard !Self.otherQuantities.contains(type["uom", default: ""]) else { continue }
            let tariff: String = hasTariffs ? " TOU \(type["tou", default: ""].prefix(4))" : ""
            let labels: [String] = [
                Self.site(point, among: points.all) + tariff,
                Self.flow(type, service: point.flatMap { points.all[$0].facts["kind"] }),
                series.map { "\($0 + 1)" } ?? "",
            ]
            blocks.append((labels, type, block.intervals))
        }
        var table: WorkbookText = .init()
        let places: [Int] = statedColumns
        table.addRow(places.map { Self.header[$0] }, line: 1)
        for (labels, type, intervals) in try increases(blocks, of: file) {
            for interval in Self.withAutumnHour(intervals) {
                let cells: [String] = labels + Self.cells(interval, type, isLocal: isLocal)
                table.addRow(places.map { cells[$0] }, line: interval.line)
            }
        }
        return table.bytes
    }

    /// Without ends or units, the table's reader takes the rows' spacing and asks for the unit.
    private var statedColumns: [Int] {
        let hasEnds: Bool = entries.contains {
            $0.facts["intervalLength"] != nil || $0.intervals.contains { $0.seconds != nil }
        }
        let hasUnits: Bool = entries.contains {
            $0.facts["uom"] != nil || $0.facts["unitOfMeasure"] != nil
        }
        let isStated: [String: Bool] = ["end": hasEnds, "unit": hasUnits]
        return Self.header.indices.filter { isStated[Self.header[$0], default: true] }
    }

    /// Some utilities convert both of autumn's repeated hours to the later one.
    private static func withAutumnHour(_ intervals: [Interval]) -> [Interval] {
        var placed: [Interval] = intervals
        for index in intervals.indices.dropFirst().dropLast() {
            guard let start = intervals[index].start, intervals[index].seconds == 3_600,
                intervals[index + 1].start == start, intervals[index - 1].start == start - 7_200,
                intervals[index + 1].value != intervals[index].value
            else { continue }
            placed[index].start = start - 3_600
        }
        return placed
    }

    private static func site(_ point: Int?, among points: [Entry]) -> String {
        guard let point else { return ConsumptionFile.unnamedSite }
        let title: String = points[point].facts["title", default: ""].limited(to: 45)
        let name: String = title.isEmpty ? ConsumptionFile.unnamedSite : title
        return points.count > 1 ? "\(name) \(point + 1)" : name
    }

    /// The label of a series, by ESPI's lists of codes.
    private static func flow(_ type: [String: String], service: String?) -> String {
        func code(_ name: String) -> Int { Int(type[name, default: "0"]) ?? -1 }
        guard [nil, "0"].contains(service), !(3...25).contains(code("commodity")),
            !ColumnName([type["serviceType", default: ""]]).isOtherCarrier
        else { return "Gas, heat or water" }
        if [61, 63, 71, 73].contains(code("uom")) { return "Reactive" }
        if [10, 19].contains(code("flowDirection")) { return "Export" }
        if [8, 9, 16, 17, 23, 24, 25].contains(code("dataQualifier")) { return "Extreme value" }
        let counters: [Int] = [1, 2, 3, 9, 13, 14]
        let understood: KeyValuePairs<String, [Int]> = [
            "commodity": [0, 1, 2, 26], "flowDirection": [0, 1, 4, 8],
            "dataQualifier": [0, 2, 12, 26],
            "accumulationBehaviour": [0, 4, 6, 12] + counters,
        ]
        if let unknown = understood.first(where: { !$0.value.contains(code($0.key)) })?.key {
            return "\(RowLabels.unknownCode) \(unknown) \(code(unknown))"
        }
        if counters.contains(code("accumulationBehaviour")) { return "Counter" }
        if type["flowDirection"] == nil, type["uom"] == nil { return "Electricity" }
        return code("flowDirection") == 4 ? "Net" : "Import"
    }

    /// A site that has only a register gets its increases.
    private func increases(_ blocks: [Block], of file: TableFile) throws(IntakeError) -> [Block] {
        let served: Set<String> = .init(
            blocks.filter { ["Import", "Net"].contains($0.labels[1]) }.map { $0.labels[0] })
        func isNeeded(_ block: Block) -> Bool {
            block.labels[1] == "Counter" && !served.contains(block.labels[0])
        }
        var result: [Block] = blocks.filter { !isNeeded($0) }
        for (labels, own) in OrderedDictionary(grouping: blocks.filter(isNeeded), by: \.labels) {
            let counts: [(end: Int, interval: Interval)] = own.flatMap(\.intervals).compactMap {
                interval in
                interval.start.map { ($0 + (interval.seconds ?? 0), interval) }
            }.sorted { $0.end < $1.end }
            var rises: [Interval] = []
            for (old, new) in zip(counts, counts.dropFirst()) {
                guard let from = UInt64(old.interval.value), let to = UInt64(new.interval.value),
                    from <= to
                else { throw file.unsuitable(SiteRows.fall(since: old.interval.line)) }
                rises.append(
                    Interval(
                        line: new.interval.line, start: old.end, seconds: new.end - old.end,
                        value: String(to - from)))
            }
            result.append(([labels[0], "Import", labels[2]], own[0].type, rises))
        }
        return result
    }

    private static func cells(
        _ interval: Interval, _ type: [String: String], isLocal: Bool
    ) -> [String] {
        let usual: Int? = type["intervalLength"].flatMap { UInt32($0) }.map(Int.init)
        let times: [String] = [0, interval.seconds ?? usual].map { (seconds: Int?) in
            guard let start = interval.start, let seconds else { return "" }
            return String(Timestamp(UInt64(start + seconds)).description.dropLast(isLocal ? 1 : 0))
        }
        let power: String = String(type["powerOfTenMultiplier", default: "0"].prefix(4))
        let symbol: String = type["unitOfMeasure", default: ""].lowercased()
        let unit: String = String(type["uom", default: symbol].prefix(8))
        let isScaled: Bool = power != "0" && !interval.value.isEmpty
        return times + [
            isScaled ? "\(interval.value)e\(power)" : interval.value, units[unit, default: unit],
        ]
    }
}
