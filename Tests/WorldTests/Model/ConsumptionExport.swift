import Foundation

/// A site's true consumption from January on, in one of the shapes that utilities export.
struct ConsumptionExport {
    enum Shape: CaseIterable {
        case monthRows, monthColumns, yearColumns, joulesBesideGas, counter, hourColumns
        case powerColumns, nem12, greenButton
    }

    /// Most shapes name neither.
    static let options: String = "--country USA --time-zone UTC"
    private static let day: Int = 86_400

    let shape: Shape
    let year: Int
    /// By month.
    let kilowattHours: [Int]

    var lines: [String] {
        let months: [(offset: Int, element: Int)] = Array(kilowattHours.enumerated())
        switch shape {
        case .monthRows:
            return ["site,month,kWh"] + months.map { "Works,\(year)-\($0 + 1),\($1)" }
        case .monthColumns:
            return [
                "kWh" + months.map { ",\(date(start(of: $0.offset)).prefix(7))" }.joined(),
                "Works" + kilowattHours.map { ",\($0)" }.joined(),
            ]
        case .yearColumns:
            return ["Month,Unit,\(year - 1),\(year)"] + months.map { "\($0 + 1),kWh,77,\($1)" }
        case .joulesBesideGas:
            return ["Date,Gas,Electricity"]
                + months.map {
                    "\(date(start(of: $0 + 1) - 1)),500MJ,\($1 * 36 / 10).\($1 * 36 % 10)MJ"
                }
        case .counter:
            return ["Date,Counter_kWh"]
                + (0...months.count).map {
                    "\(date(start(of: $0))),\(kilowattHours.prefix($0).reduce(0, +))"
                }
        case .hourColumns:
            return ["Date,Unit" + (1...24).map { ",H\($0)" }.joined()]
                + days.map { "\(date($0)),Wh\(cells(from: $0))" }
        case .powerColumns:
            return ["Date,Unit" + (0..<48).map { ",\($0 / 2):\($0 % 2 * 3)0" }.joined()]
                + days.map { "\(date($0)),W" + hours(from: $0).map { ",\($0),\($0)" }.joined() }
        case .nem12:
            // Its days are those of UTC+10.
            return ["200,4100000001,E1,1,E1,N1,7,WH,60,"]
                + (days + [start(of: months.count)]).map {
                    "300,\(date($0).replacing("-", with: ""))\(cells(from: $0 - 36_000)),A"
                }
        case .greenButton: return feed
        }
    }

    private var feed: [String] {
        let head: String = """
            <feed xmlns="http://naesb.org/espi"><entry><ReadingType><uom>72</uom></ReadingType>\
            </entry><entry><IntervalBlock>
            """
        let readings: [String] = days.map {
            """
            <IntervalReading><timePeriod><duration>\(Self.day)</duration><start>\($0)</start>\
            </timePeriod><value>\(hours(from: $0).reduce(0, +))</value></IntervalReading>
            """
        }
        return [head] + readings + ["</IntervalBlock></entry></feed>"]
    }

    private var days: [Int] {
        Array(stride(from: start(of: 0), to: start(of: kilowattHours.count), by: Self.day))
    }

    /// The Wh of 24 hours of an even load.
    private func hours(from first: Int) -> [Int] {
        let starts: [Int] = (0...kilowattHours.count).map(start)
        let counts: [Int] = (0...24).map { hour in
            kilowattHours.indices.reduce(0) { sum, month in
                let length: Int = starts[month + 1] - starts[month]
                let passed: Int = min(length, max(0, first + hour * 3_600 - starts[month]))
                return sum + kilowattHours[month] * 1_000 * passed / length
            }
        }
        return zip(counts, counts.dropFirst()).map { $1 - $0 }
    }

    private func cells(from first: Int) -> String { hours(from: first).map { ",\($0)" }.joined() }

    private func start(of month: Int) -> Int {
        let first: DateComponents = DateComponents(timeZone: .gmt, year: year, month: month + 1)
        return Int(Calendar(identifier: .gregorian).date(from: first)?.timeIntervalSince1970 ?? 0)
    }

    private func date(_ seconds: Int) -> String {
        String(Date(timeIntervalSince1970: Double(seconds)).ISO8601Format().prefix(10))
    }
}
