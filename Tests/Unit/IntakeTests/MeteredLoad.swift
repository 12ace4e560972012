import Foundation
import Mutations

/// Three days of a building's load, and the files in which utilities would export them.
struct MeteredLoad {
    enum Shape: CaseIterable {
        case starts, ends, newestFirst, bothClocks, numberedRows, numberedColumns, preamble
        case flows, nem12, greenButton, reversedColumns, titledNEM12, sdat, cim, eiep13, spelled

        var isXML: Bool { [.greenButton, .sdat, .cim].contains(self) }
    }

    struct Interval: Equatable {
        let start: Int
        let end: Int
        let wattHours: Int
    }

    /// In the middle day of most, the clocks change.
    private static let places = [
        ("Europe/Berlin", 3, 28), ("Europe/Berlin", 10, 24), ("America/Chicago", 3, 7),
        ("America/Chicago", 10, 31), ("Australia/Sydney", 4, 4), ("Asia/Kolkata", 12, 30),
    ]

    let shape: Shape
    let zone: String
    private let step: Int
    private let unit: String
    private var calendar = Calendar(identifier: .gregorian)
    private var days: [[Interval]] = []

    var intervals: [Interval] { Array(days.joined()) }

    init(_ shape: Shape, _ random: inout SmallRandom) {
        let place = Self.places[Int.random(in: Self.places.indices, using: &random)]
        self.shape = shape
        zone = place.0
        step = 900 << Int.random(in: 0...2, using: &random)
        unit = ["Wh", "kWh", "kW", "W", "MJ"][Int.random(in: 0...4, using: &random)]
        calendar.timeZone =
            TimeZone(
                identifier: [.nem12, .titledNEM12].contains(shape) ? "Australia/Brisbane" : zone)
            ?? .gmt
        let midnights = (0...3).compactMap {
            calendar.date(from: DateComponents(year: 2026, month: place.1, day: place.2 + $0))
        }.map { Int($0.timeIntervalSince1970) }
        days = zip(midnights, midnights.dropFirst()).map { [step] first, next in
            stride(from: first, to: next, by: step).map {
                Interval(
                    start: $0, end: $0 + step, wattHours: .random(in: 1...9_000, using: &random))
            }
        }
    }

    var text: String { lines.joined(separator: "\n") + "\n" }

    private var lines: [String] {
        switch shape {
        case .starts:
            ["Time,Electricity (\(unit)),Gas (kWh),Cost"]
                + intervals.map { "\(time($0.start)),\(value($0)),7,0.3" }
        case .ends:
            ["Zeit,Bezug [\(unit)],Blindarbeit [kvarh],Einspeisung [\(unit)]"]
                + intervals.map { "\(time($0.end)),\(value($0)),7,3" }
        case .newestFirst:
            ["MPRN,Value,Read Type,End Time"]
                + intervals.reversed().map {
                    "1700000000,\(value($0)),Active Import (\(unit)),\(time($0.end))"
                }
        case .bothClocks:
            ["Date,From,To,Usage,Units"]
                + intervals.map {
                    "\(date($0.start)),\(clock($0.start)),\(clock($0.end)),\(value($0)),\(unit)"
                }
        case .numberedRows:
            ["Fecha,Periodo,Consumo_\(unit)"]
                + days.flatMap {
                    $0.enumerated().map { "\(date($1.start)),\($0 + 1),\(value($1))" }
                }
        case .numberedColumns:
            ["Date,Unit" + (1...90_000 / step).map { ",H\($0)" }.joined()]
                + days.map {
                    "\(date($0[0].start)),\(unit)," + $0.map(value).joined(separator: ",")
                }
        case .reversedColumns:
            ["Date,Unit" + (1...90_000 / step).reversed().map { ",H\($0)" }.joined()]
                + days.map { day in
                    let blanks = String(repeating: ",", count: 90_000 / step - day.count)
                    let values = day.reversed().map(value).joined(separator: ",")
                    return "\(date(day[0].start)),\(unit),\(blanks)\(values)"
                }
        case .titledNEM12: ["Your meter data", "Requested,2026-12-01"] + channel("E1")
        case .preamble:
            ["Compteur,Date de debut,Unite", "4711,13/01/2026,\(unit)", "Horodate,Valeur"]
                + intervals.map { "\(time($0.end)),\(value($0))" }
        case .flows:
            ["Time,Register,Volume,Unit"]
                + intervals.flatMap {
                    [
                        "\(time($0.start)),Afname,\(value($0)),\(unit)",
                        "\(time($0.start)),Injectie,4,\(unit)", "\(time($0.start)),Gas,5,m3",
                    ]
                }
        case .nem12: ["100,NEM12,202601010000,A,B"] + ["B1", "E1", "Q1"].flatMap(channel) + ["900"]
        case .greenButton:
            ["<feed xmlns:e=\"http://naesb.org/espi\">"] + [19, 1].flatMap(entries) + ["</feed>"]
        case .sdat: ["<Data>"] + ["Production", "Consumption"].flatMap(meteringData) + ["</Data>"]
        case .cim: timeSeries
        case .eiep13: ["HDR,ICPCONS,1"] + intervals.flatMap(details)
        case .spelled: ["日時,使用量(\(unit)),売電量(\(unit))"] + intervals.map(japaneseRow)
        }
    }

    private func japaneseRow(_ interval: Interval) -> String {
        let parts: [Substring] = date(interval.start).split(separator: "-")
        return "\(parts[0])年\(parts[1])月\(parts[2])日 \(clock(interval.start)),\(value(interval)),3"
    }

    private func details(_ interval: Interval) -> [String] {
        let period: String = "\(time(interval.start)):01,\(time(interval.end)):00"
        let energy: String = String(format: "%.4f", Double(interval.wattHours) / 1_000)
        return ["X,UN,24,\(period),RD,\(energy)", "I,EG,24,\(period),RD,4"].map {
            "DET,,7A,000,,9,\($0),"
        }
    }

    private func meteringData(_ flow: String) -> [String] {
        let head: String = """
            <MeteringData><StartDateTime>\(utc(days[0][0].start))</StartDateTime>\
            <Resolution><Resolution>\(step / 60)</Resolution><Unit>MIN</Unit></Resolution>\
            <\(flow)MeteringPoint><VSENationalID>CH7</VSENationalID></\(flow)MeteringPoint>\
            <MeasureUnit>\(unit)</MeasureUnit>
            """
        let observations: [String] = intervals.enumerated().map {
            """
            <Observation><Position><Sequence>\($0 + 1)</Sequence></Position>\
            <Volume>\(flow == "Consumption" ? value($1) : "5")</Volume></Observation>
            """
        }
        return [head] + observations + ["</MeteringData>"]
    }

    private var timeSeries: [String] {
        let periods: [String] = days.map { day in
            let points: [String] = day.enumerated().map {
                "<Point><position>\($0 + 1)</position><quantity>\(value($1))</quantity></Point>"
            }
            return """
                <Period><resolution>PT\(step / 60)M</resolution><start>\(utc(day[0].start))</start>
                \(points.joined(separator: "\n"))</Period>
                """
        }
        let head: String = """
            <TimeSeries><businessType>A04</businessType>\
            <quantity_Measure_Unit.name>\(unit)</quantity_Measure_Unit.name>
            """
        return [head] + periods + ["</TimeSeries>"]
    }

    private func utc(_ seconds: Int) -> String {
        Date(timeIntervalSince1970: Double(seconds)).ISO8601Format()
    }

    private func channel(_ suffix: String) -> [String] {
        ["200,4100000001,B1E1Q1,1,\(suffix),N1,7,\(suffix == "Q1" ? "VARH" : "WH"),\(step / 60),"]
            + days.map { day in
                let values = day.map { ",\(suffix == "E1" ? $0.wattHours : 5)" }.joined()
                return "300,\(date(day[0].start).replacing("-", with: ""))\(values),A,,,,"
            }
    }

    private func entries(direction: Int) -> [String] {
        let readings = intervals.map {
            """
            <e:IntervalReading><e:cost>9</e:cost><e:timePeriod><e:duration>\(step)</e:duration>\
            <e:start>\($0.start)</e:start></e:timePeriod>\
            <e:value>\(direction == 1 ? $0.wattHours : 5)000</e:value></e:IntervalReading>
            """
        }
        let head = """
            <entry><link rel="self" href="type/\(direction)"/><e:ReadingType><e:uom>72</e:uom>\
            <e:flowDirection>\(direction)</e:flowDirection>\
            <e:powerOfTenMultiplier>-3</e:powerOfTenMultiplier></e:ReadingType></entry>
            <entry><link rel="self" href="reading/\(direction)"/>\
            <link rel="related" href="type/\(direction)"/><e:MeterReading/></entry>
            <entry><link rel="self" href="reading/\(direction)/block/1"/><e:IntervalBlock>
            """
        return [head] + readings + ["</e:IntervalBlock></entry>"]
    }

    private func value(_ interval: Interval) -> String {
        let perHour = 3_600 / step
        let factors = [
            "Wh": 10_000, "kWh": 10, "MJ": 36, "W": 10_000 * perHour, "kW": 10 * perHour,
        ]
        let amount = interval.wattHours * factors[unit, default: 0]
        return String(format: "%d.%04d", amount / 10_000, amount % 10_000)
    }

    private func time(_ seconds: Int) -> String {
        let moment = Date(timeIntervalSince1970: Double(seconds))
        let wall = moment + Double(calendar.timeZone.secondsFromGMT(for: moment))
        return String(wall.ISO8601Format().prefix(16)).replacing("T", with: " ")
    }

    private func date(_ seconds: Int) -> String { String(time(seconds).prefix(10)) }

    private func clock(_ seconds: Int) -> String { String(time(seconds).suffix(5)) }
}
