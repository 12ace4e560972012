import Foundation
import Primitives

/// Converts the XML of electricity markets (ebIX, SDAT, CIM) to a table with a row for each
/// interval.
///
/// The dialects differ only in names. Each series has a start, a resolution and numbered values.
final class IntervalDocument {
    private struct Period {
        var start: Int?
        var end: Int?
        var seconds: Int?
    }

    private struct Observation {
        let line: Int
        let period: Period
        var position: UInt32?
        var value: String = ""
    }

    private struct Series {
        var site: String?
        var flows: Set<String> = []
        var unit: String = ""
        /// Whether a value that repeats the previous one is left out.
        var omitsRepeats: Bool = false
        var period: Period = Period()
        var observations: [Observation] = []
    }

    private static let seriesNames: Set<String> = [
        "meteringdata", "series", "timeseries", "payloadenergytimeseries",
    ]
    private static let observationNames: Set<String> = [
        "observation", "point", "intervalenergyobservation",
    ]
    private static let flows: [String: String] = [
        "E17": "Import", "A04": "Import", "Out": "Import",
        "E18": "Export", "A01": "Export", "In": "Export",
    ]
    private static let units: [String: String] = [
        "WHR": "Wh", "KWT": "kW", "MAW": "MW", "K3": "kvarh", "KVR": "kvar", "MTQ": "m3",
    ]
    private static let textLimit: Int = 200
    private static let depthLimit: Int = 50

    private var table: WorkbookText = WorkbookText()
    private var path: [String] = []
    private var series: Series = Series()
    private var observation: Observation?
    private var text: String = ""
    private var count: Int = 0
    private var isUnderstood: Bool = true

    /// The table as ``TableForm/workbook`` describes it. Nil for other files, and unless every
    /// series states its times and its direction.
    static func table(of file: TableFile) throws(IntakeError) -> [UInt8]? {
        let document: IntervalDocument = IntervalDocument()
        document.table.addRow(["site", "flow", "start", "end", "value", "unit"], line: 1)
        let reader: XMLReader = XMLReader()
        reader.begin = { [unowned reader] element, attributes in
            document.begin(element.lowercased(), attributes, line: reader.line)
            if document.count > ConsumptionFile.rowLimit || !document.isUnderstood { reader.stop() }
        }
        reader.text = { part in
            if document.text.utf8.count < textLimit { document.text += part.prefix(textLimit) }
        }
        reader.end = { _ in document.end() }
        guard try reader.read(file.stream()) || document.count == 0 else { throw file.damaged }
        try file.check(rows: document.count, limit: ConsumptionFile.rowLimit)
        let isComplete: Bool = document.count > 0 && document.table.rowCount == document.count + 1
        return document.isUnderstood && isComplete ? document.table.bytes : nil
    }

    private func begin(_ element: String, _ attributes: [String: String], line: Int) {
        text = ""
        path.append(element)
        if path.count > Self.depthLimit { isUnderstood = false }
        if Self.seriesNames.contains(element) { series = Series() }
        guard Self.observationNames.contains(element) else { return }
        count += 1
        observation = Observation(
            line: line, period: series.period,
            position: attributes["Sequence"].flatMap { UInt32($0) })
    }

    private func end() {
        guard let element = path.popLast() else { return }
        let value: String = text.trimmingCharacters(in: .whitespacesAndNewlines)
        text = ""
        switch element {
        case _ where Self.seriesNames.contains(element): addSeries()
        case _ where Self.observationNames.contains(element):
            if let observation { series.observations.append(observation) }
            observation = nil
        case "consumptionmeteringpoint": series.flows.insert("Import")
        case "productionmeteringpoint": series.flows.insert("Export")
        case _ where value.isEmpty: break
        case "position", "sequence": observation?.position = UInt32(value)
        case "volume", "quantity", "energyquantity", "metered", "estimated", "calculated",
            "temporary":
            observation?.value = value
        default: note(value, in: element)
        }
    }

    private func note(_ value: String, in element: String) {
        switch element {
        case "start", "startdatetime": series.period.start = Self.moment(value)
        case "end", "enddatetime": series.period.end = Self.moment(value)
        case "resolution", "resolutionduration": series.period.seconds = Self.seconds(value)
        case "unit" where path.last == "resolution":
            if value != "MIN" { isUnderstood = false }
        case "measureunit", "unittype", "quantity_measure_unit.name", "measurement_unit.name":
            series.unit = Self.units[value, default: value]
        case "businesstype", "direction", "typeofmeteringpoint", "marketevaluationpoint.type":
            if let flow = Self.flows[value] { series.flows.insert(flow) }
        case "curvetype": series.omitsRepeats = value != "A01"
        case "businesssectortype", "businesssector.type", "energyindustryclassification":
            // The gas market uses the same documents, also in kWh.
            if value != "23" { isUnderstood = false }
        case "process.processtype":
            // ENTSO-E's other processes are schedules and forecasts.
            if value.hasPrefix("A"), !["A05", "A16"].contains(value) { isUnderstood = false }
        case "marketevaluationpoint.mrid", "vsenationalid": series.site = value
        case "identification" where path.last?.contains("meteringpoint") == true:
            series.site = value
        default: break
        }
    }

    private func addSeries() {
        defer { series = Series() }
        guard series.flows.count == 1, let flow = series.flows.first else { return }
        let site: String = series.site ?? ConsumptionFile.unnamedSite
        let windows: [Range<Int>] = series.observations.compactMap(Self.window)
        guard windows.count == series.observations.count else { return }
        for (index, observation) in series.observations.enumerated() {
            let window: Range<Int> = windows[index]
            let followers: [Int?] = [
                observation.period.end, windows.dropFirst(index + 1).first?.lowerBound,
            ]
            if series.omitsRepeats, !followers.contains(window.upperBound) { return }
            let times: [String] = [window.lowerBound, window.upperBound].compactMap {
                try? WrittenTime.timestamp($0).description
            }
            guard times.count == 2 else { return }
            table.addRow(
                [site, flow] + times + [observation.value, series.unit], line: observation.line)
        }
    }

    private static func window(of observation: Observation) -> Range<Int>? {
        guard let first = observation.period.start, let seconds = observation.period.seconds,
            let position = observation.position, position > 0
        else { return nil }
        let end: Int = first + Int(position) * seconds
        if let last = observation.period.end, end > last { return nil }
        return end - seconds..<end
    }

    private static func moment(_ text: String) -> Int? {
        guard let time = try? WrittenTime(text), time.offset != nil else { return nil }
        return time.axis
    }

    /// `PT15M`, `PT1H`, or a number of minutes. Days and months would need a time zone.
    private static func seconds(_ text: String) -> Int? {
        guard let match = text.wholeMatch(of: /(?:PT)?([1-9][0-9]?)([MH]?)/),
            let number = Int(match.1)
        else { return nil }
        return number * (match.2 == "H" ? 3_600 : 60)
    }
}
