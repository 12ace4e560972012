import Foundation
import Intake
import Localization
import Primitives
import Testing

@Suite("Units and codes are known, or asked about")
struct UnitsAndCodesTests {
    private func read(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) throws
        -> ConsumptionFile
    {
        var options = ReadOptions(timeZone: .utc)
        choose(&options)
        return try ConsumptionFile(
            TableFile(bytes: Array(text.utf8)), options, country: CountryCode("KEN"))
    }

    private func total(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) throws
        -> UInt64
    {
        try read(text, choose).sites.flatMap(\.rows).reduce(0) { $0 + $1.wattHours }
    }

    /// The choices that settle the file's question.
    private func question(_ text: String) throws -> [ReadChoice] {
        let error = try #require(throws: IntakeError.self, "\(text)") { try read(text) }
        #expect(error.isQuestion, "\(error)")
        return error.problem.answers.map(\.choice)
    }

    /// The value 7, with its unit in a column, in the header and in a title.
    private func files(in unit: String) -> [String] {
        [
            "Month,Usage,Unit\n2026-01,7,\(unit)\n", "Month,Usage [\(unit)]\n2026-01,7\n",
            "Consumption [\(unit)]\n\nMonth,Usage\n2026-01,7\n",
        ]
    }

    @Test(arguments: [
        ("kWh (thousand Watt-hours)", 7_000), ("MWh (million Watt-hours)", 7_000_000),
        ("kWh (1000 Wh)", 7_000),
    ])
    func `a symbol outranks its explanation`(unit: String, wattHours: UInt64) throws {
        for text in files(in: unit) { #expect(try total(text) == wattHours, "\(text)") }
    }

    @Test(arguments: ["thousand kilowatthours", "lakh kWh", "1000 kWh", "thousand GJ", "kWh/100"])
    func `a scaled unit is refused`(unit: String) throws {
        for text in files(in: unit) { #expect(try question(text) == []) }
    }

    @Test(arguments: ["ezer kWh", "kWh or MWh"])
    func `an unclear unit is the user's to state`(unit: String) throws {
        for text in files(in: unit) {
            #expect(try question(text) == [.unit])
            #expect(try total(text) { $0.unit = .megawattHour } == 7_000_000)
        }
    }

    @Test func `a mean per day is energy only in rows of a day`() throws {
        #expect(
            try total("Month,Usage (kWh/day),Usage (kWh)\n2026-01,2,62\n2026-02,3,84\n") == 146_000)
        #expect(try question("Month,Usage (kWh/day)\n2026-01,2\n2026-02,3\n") == [])
        #expect(try total("Date,Usage (kWh/day)\n2026-01-01,2\n2026-01-02,3\n") == 5_000)
    }

    @Test(arguments: [
        "Figures in millions\n\nMonth,Usage (kWh)\n2026-01,2\n",
        "Multiplier: 80\n\nDate,Counter (kWh)\n2026-01-01,5\n2026-02-01,9\n",
        "Month,Depot (kWh),of which lights (kWh)\n2026-01,9,3\n",
        "Month,Store usage (kWh),Depot (kWh)\n2026-01,9,2\n",
    ])
    func `a scale in a title, a part and a second site are never passed over`(text: String) {
        #expect(throws: IntakeError.self) { try read(text) }
    }

    @Test func `a year to date is a counter`() throws {
        #expect(try total("Month,Usage YTD (kWh)\n2026-01,5\n2026-02,9\n") == 9_000)
    }

    @Test func `power without a unit asks for the unit`() throws {
        let text = "Time,Active power\n2026-01-01 00:00,40\n2026-01-01 00:30,20\n"
        #expect(try question(text) == [.unit])
        #expect(try total(text) { $0.convertedUnit = .kilowatt } == 30_000)
    }

    @Test(arguments: ["Property G (kWh)", "Supermarket T (kWh)", "Hall G/H (kWh)"])
    func `a site is no emission factor`(name: String) throws {
        #expect(try total("Month,\(name),Depot (kWh)\n2026-01,5,1\n2026-02,6,2\n") == 14_000)
    }

    @Test(arguments: ["\"$11,003.29\"", "\"€ 10,012.31\""])
    func `an amount is no date`(amount: String) throws {
        #expect(
            try total("Charges,Month,Usage (kWh)\n\(amount),2026-01,5\n\(amount),2026-02,6\n")
                == 11_000)
    }

    @Test func `the day's sum beside its hours is left out`() throws {
        let rows = (0..<24).map { "2026-01-01 \($0):00,\(1 + $0 % 2),36\n" }
        #expect(try total("Time,Usage (kWh),Usage that day (kWh)\n" + rows.joined()) == 36_000)
    }

    @Test func `a chosen column has the times of its own table`() throws {
        let text = "Date,kWh,Date,kWh\n2026-01-01,4,2026-03-01,9\n2026-01-02,5,2026-03-02,8\n"
        let rows = try read(text) { $0.columns = ["4"] }.sites[0].rows
        #expect(rows.map { "\($0.start)".prefix(10) } == ["2026-03-01", "2026-03-02"])
        #expect(throws: IntakeError.self) { try read(text) { $0.columns = ["2", "4"] } }
    }

    @Test func `an absurd value is named by its line`() throws {
        let rows = (10...29).map { "2026-01-\($0),\($0 == 25 ? 9_000 : 8 + $0 % 3)\n" }
        let notes = try read("Date,Usage (kWh)\n" + rows.joined()).notes
        #expect(notes.contains { $0.description.contains("line 17:") })
    }

    @Test(arguments: [
        ("Inverter temperature", "41"), ("Plant PR", "0.8"), ("Plant status", "Fault"),
    ])
    func `a measurement does not name the device`(name: String, cell: String) throws {
        let text = "Date,Yield (Wh),\(name)\n2026-01-01,9,\(cell)\n2026-01-02,7,\(cell)2\n"
        #expect(try TestFiles.wattHours(text) == 16)
    }

    private func nem12(_ suffixes: [String], quality: String = "A", events: String = "") -> String {
        suffixes.map {
            "200,61020,,,\($0),,M,kWh,60,\n300,20260105,\(String(repeating: "1,", count: 24))"
                + "\(quality)\n\(events)"
        }.joined()
    }

    @Test func `each element of a NEM12 connection counts once`() throws {
        #expect(try total(nem12(["F1", "D1", "E1", "N1", "C1"])) == 24_000)
        #expect(try total(nem12(["E1", "F2"])) == 48_000)
        #expect(try question(nem12(["E1", "O1"])) == [.only])
        let partial = nem12(["E1"], quality: "V", events: "400,1,20,A,,\n400,21,24,N,,\n")
        #expect(try read(partial).sites[0].rows.count == 20)
    }

    private func feed(_ name: String, _ code: Int) -> String {
        let readings = [500, 700, 1_000].enumerated().map {
            "<IntervalReading><duration>3600</duration><start>\(1_767_225_600 + $0 * 3_600)</start>"
                + "<value>\($1)</value></IntervalReading>\n"
        }
        return "<feed xmlns='http://naesb.org/espi'>\n<entry><ReadingType><uom>72</uom>"
            + "<\(name)>\(code)</\(name)></ReadingType></entry>\n<entry><IntervalBlock>\n"
            + readings.joined() + "</IntervalBlock></entry></feed>"
    }

    @Test func `no code of Green Button falls into a default`() throws {
        #expect(try total(feed("commodity", 26)) == 2_200)
        #expect(try total(feed("flowDirection", 8)) == 2_200)
        #expect(try total(feed("accumulationBehaviour", 14)) == 500)
        #expect(try question(feed("dataQualifier", 9)) == [])
        for name in ["commodity", "flowDirection", "accumulationBehaviour", "dataQualifier"] {
            #expect(try question(feed(name, 77)) == [.only])
            #expect(
                try total(feed(name, 77)) { $0.only = [("flow", "Unknown code \(name) 77")] }
                    == 2_200)
        }
    }
}
