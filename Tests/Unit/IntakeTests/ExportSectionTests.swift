import Intake
import Mutations
import Primitives
import Testing

@Suite("Consumption exports with sections, notices and stray rows")
struct ExportSectionTests {
    private func rows(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) throws
        -> [ConsumptionFile.Row]
    {
        var options: ReadOptions = ReadOptions(timeZone: try ReadOptions.timeZone(named: "UTC"))
        choose(&options)
        let table: TableFile = try TableFile(bytes: Array(text.utf8) + [0x0A])
        return try ConsumptionFile(table, options, country: CountryCode("KEN")).sites.flatMap(
            \.rows)
    }

    /// The first start and the last end from their day on, and the Wh; or the refusal.
    private func result(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) -> String
    {
        do {
            let rows: [ConsumptionFile.Row] = try rows(text, choose)
            let times: [Timestamp] = [rows[0].start, rows[rows.count - 1].end]
            return times.map { "\($0.description.dropFirst(8).prefix(8)) " }.joined()
                + String(rows.map(\.wattHours).reduce(0, +))
        } catch {
            return "refused: \(error)"
        }
    }

    private func block(_ preamble: String, value: Int, day: Int = 13) -> String {
        let hours: String = (0..<24).map { ",\($0):00" }.joined()
        let values: String = String(repeating: ",\(value)", count: 24)
        return "\(preamble)\nDate\(hours)\n2026-01-\(day)\(values)\n"
    }

    private func days(_ hours: some Sequence<Int>, unit: String = "Wh") -> String {
        let rows: String = hours.map { "\($0 % 24):00;5\n" }.joined()
        return "Time;Usage (\(unit))\n13/01/2026;\n\(rows)\n14/01/2026\n\(rows)"
    }

    @Test("Green Button may lack its reading type", arguments: [(900, "00:45"), (3_600, "03:00")])
    func bareFeed(seconds: Int, end: String) {
        func feed(_ facts: String) -> String {
            let readings: [String] = [5, 2, 4].enumerated().map {
                """
                <IntervalReading><start>\(1_767_225_600 + $0 * seconds)</start>
                <value>\($1)</value></IntervalReading>
                """
            }
            return """
                <entry xmlns="http://naesb.org/espi"><IntervalBlock><interval>\(facts)</interval>
                \(readings.joined())</IntervalBlock></entry>
                """
        }
        let unit: String = "<unitOfMeasure>kWH</unitOfMeasure>"
        #expect(result(feed("")).contains("such as kWh"))
        #expect(result(feed("")) { $0.unit = .wattHour } == "01T00:00 01T\(end) 11")
        #expect(result(feed(unit)) == "01T00:00 01T\(end) 11000")
        #expect(result(feed(unit)) { $0.unit = .wattHour }.hasPrefix("refused"))
        #expect(result(feed(unit + "<serviceType>GAS</serviceType>")).hasPrefix("refused"))
    }

    @Test("A notice is judged by its subject", arguments: ["solar credit", "generation"])
    func notices(other: String) {
        func file(about first: String, then second: String) -> String {
            """
            The \(first) below is shown for your information only and may differ from the figures \
            that we send you each month because it leaves out any \(second).
            Date,Wh
            2026-01-13,5
            """
        }
        #expect(result(file(about: "usage", then: other)) == "13T00:00 14T00:00 5")
        #expect(result(file(about: other, then: "usage")).contains("seems to hold generation"))
    }

    @Test("Two meters share the day of their change in NEM12", arguments: [30, 15])
    func meterChange(minutes: Int) {
        let half: Int = 720 / minutes
        func meter(_ serial: String, _ halves: Int...) -> String {
            let values: String = halves.map { String(repeating: "\($0),", count: half) }.joined()
            return "200,6001,E1,1,E1,,\(serial),WH,\(minutes),\n300,20260113,\(values)A\n"
        }
        #expect(result(meter("A", 2, 0) + meter("B", 0, 3)) == "12T14:00 13T14:00 \(half * 5)")
        #expect(result(meter("A", 2, 1) + meter("B", 0, 3)).hasPrefix("refused"))
    }

    @Test(
        "Only the block of consumption is read, wherever it stands",
        arguments: [
            ["Channel,1,E1,KWH,Usage", "Channel,2,Q1,KVARH,Usage", "Channel,3,B1,KWH,Solar"],
            ["Flow: Import\nUnit: kWh", "Flow: Import\nUnit: kvarh", "Flow: Export\nUnit: kWh"],
        ])
    func channels(preambles: [String]) {
        let blocks: [String] = preambles.enumerated().map { block($1, value: $0 + 1) }
        for first in blocks.indices {
            let text: String = (blocks[first...] + blocks[..<first]).joined()
            #expect(result(text) == "13T00:00 14T00:00 24000")
            #expect(result(text) { $0.columns = ["0:00"] } == result(text))
        }
        let later: String = blocks.joined() + block(preambles[0], value: 1, day: 14)
        #expect(result(later) == "13T00:00 15T00:00 48000")
        let otherUnit: String = blocks.joined() + block("Import,MWh", value: 1, day: 14)
        #expect(result(otherUnit).contains("several meters or flows"))
        let forced: String = result(blocks[1]) {
            $0.columns = ["0:00"]
            $0.unit = .kilowattHour
        }
        #expect(forced.hasPrefix("refused") && forced.lowercased().contains("kvarh"))
    }

    @Test("A row that spans others is named", arguments: [("1:00,23:59", 23), ("2:00,5:00", 3)])
    func strayRow(period: String, count: Int) {
        let hours: String = (0..<24).map { "\n2026-01-13,\($0):00,\($0):59,5" }.joined()
        let refusal: String = result("Date,From,To,Wh\n2026-01-13,\(period),7\(hours)")
        #expect(refusal.contains("Line 2: the period overlaps \(count) shorter"))
    }

    @Test("Times take the date above them, in either order", arguments: [0..<24, 1..<25])
    func dateLines(hours: Range<Int>) {
        #expect(result(days(hours)) == "13T00:00 15T00:00 240")
        #expect(result(days(hours.reversed())) == "13T00:00 15T00:00 240")
        #expect(result(days(hours).replacing("14/01", with: "41/01")).hasPrefix("refused"))
        #expect(result(days(hours.map { $0 + 6 })).hasPrefix("refused"))
    }

    @Test("An extra sample is left out only if it is power", arguments: ["10:12:07", "10:56:40"])
    func extraSample(time: String) {
        func file(_ unit: String) -> String {
            days(1..<25, unit: unit).replacing("\n11:00", with: "\n\(time);9\n11:00")
        }
        #expect(result(file("W")) == "13T00:00 15T00:00 240")
        #expect(result(file("Wh")).contains("overlaps"))
        let gap: String = days(1..<25, unit: "W").replacing("\n11:00;5", with: "")
        #expect(result(file("W").replacing("\n11:00;5", with: "")) != result(gap))
    }

    @Test("A sample in the last line is counted as left out", arguments: ["", "\n"])
    func lastSample(ending: String) throws {
        let regular: String = days(1..<25, unit: "W") + "\n15/01/2026\n1:00;5"
        let text: String = regular + "\n1:12:07;9" + ending
        let options: ReadOptions = ReadOptions(timeZone: try ReadOptions.timeZone(named: "UTC"))
        let file: ConsumptionFile = try ConsumptionFile(
            TableFile(bytes: Array(text.utf8)), options, country: CountryCode("KEN"))
        #expect(file.notes.contains { "\($0)".hasPrefix("1 row is left out") })
        #expect(result(text) == "13T00:00 15T01:00 245")
    }

    @Test("Damaged sections are refused, or their rows ascend without overlap")
    func mutations() {
        let blocks: String = block("Export,kWh", value: 2) + block("Import,kWh", value: 1)
        let corpus: [[UInt8]] = [blocks, days(1..<25, unit: "W")].map { Array($0.utf8) }
        var mutator: Mutator = Mutator(seed: 8, corpus: corpus)
        let accepted: [[ConsumptionFile.Row]] = (0..<200).compactMap { _ in
            try? rows(String(decoding: mutator.next(), as: UTF8.self))
        }
        #expect(!accepted.isEmpty)
        for rows in accepted {
            #expect(zip(rows, rows.dropFirst()).allSatisfy { $0.end <= $1.start })
        }
    }
}
