import Foundation
import Intake
import Localization
import Mutations
import Primitives
import Testing
import Wire

@Suite("Consumption as utilities export it")
struct UtilityExportTests {
    private func read(
        _ text: String, zone: String = "UTC", _ choose: (inout ReadOptions) -> Void = { _ in }
    ) throws -> ConsumptionFile {
        var options = ReadOptions(timeZone: try ReadOptions.timeZone(named: zone))
        choose(&options)
        return try ConsumptionFile(
            TableFile(bytes: Array(text.utf8)), options, country: CountryCode("KEN"))
    }

    /// Each site with its rows as first day:Wh, or the refusal.
    private func result(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) -> String
    {
        do {
            return try read(text + "\n", choose).sites.map { site in
                site.name
                    + site.rows.map { " \($0.start.description.prefix(10)):\($0.wattHours)" }
                    .joined()
            }.joined(separator: "; ")
        } catch {
            return "refused: \(error)"
        }
    }

    @Test(
        "Every shape gives the true energy of each interval, also when the clocks change",
        arguments: MeteredLoad.Shape.allCases)
    func shapes(shape: MeteredLoad.Shape) throws {
        for seed in TestTier.seeds(8, quick: 2, large: 60) {
            var random = SmallRandom(seed: seed)
            let load = MeteredLoad(shape, &random)
            var text = load.text
            if !shape.isXML, Bool.random(using: &random) {
                text = text.replacing(",", with: ";").replacing(".", with: ",")
                text = "\u{FEFF}" + text.replacing("\n", with: "\r\n")
            }
            let found = try read(text, zone: load.zone).sites.flatMap(\.rows).map {
                MeteredLoad.Interval(
                    start: Int($0.start.rawValue), end: Int($0.end.rawValue),
                    wattHours: Int($0.wattHours))
            }
            #expect(found == load.intervals, "seed \(seed): \(text.prefix(200))")
        }
    }

    private static let bills: [(String, String)] = [
        ("Site,Nov-25 Wh,Dec-25 Wh,Total Wh\nA,3,4,7\nTotal,3,4,7", "A 2025-11-01:3 2025-12-01:4"),
        ("Strom 2024 (Wh)\nStandort;März;April\nA;3;4", "A 2024-03-01:3 2024-04-01:4"),
        (
            "Year,Jan Wh,Jan Cost,Feb Wh,Feb Cost\n2024,5,9,2,9\n2025,3,9,,",
            "Site 2024-01-01:5 2024-02-01:2 2025-01-01:3"
        ),
        (
            "Site,Item,2026-01,2026-02\nA,Electricity (Wh),3,4\nA,Gas (Wh),8,9\nA,Cost,1,1",
            "A 2026-01-01:3 2026-02-01:4"
        ),
        ("Date,Wh\n31.03.2025,3\n30.06.2025,4", "Site 2025-01-01:3 2025-04-01:4"),
        ("Week ending,Wh\n2026-01-11,3\n2026-01-18,2", "Site 2026-01-05:3 2026-01-12:2"),
        ("month,Usage (MMBtu)\n2026-01,1", "Site 2026-01-01:293071"),
        ("month,Verbrauch in Megawattstunden\n2026-01,1", "Site 2026-01-01:1000000"),
        ("month,Usage Wh,Demand (kW)\n2026-01,5,80", "Site 2026-01-01:5"),
        ("month,Peak Wh,Off-peak Wh,Total Wh\n2026-01,1,2,3", "Site 2026-01-01:3"),
        ("month,Usage Wh,Import Wh\n2026-01,5,5\n2026-02,4,4", "Site 2026-01-01:5 2026-02-01:4"),
        ("month,Lamu Wh,Voi Wh\n2026-01,5,5", "Lamu 2026-01-01:5; Voi 2026-01-01:5"),
        (
            "Site,Meter ID,month,Wh\nA,70001,2026-01,5\nA,70002,2026-01,6",
            "A (70001) 2026-01-01:5; A (70002) 2026-01-01:6"
        ),
        (
            ",kW,\n\nZeit,Wert,Status\n2026-01-01 00:15,4,W\n2026-01-01 00:30,8,W",
            "Site 2026-01-01:1000 2026-01-01:2000"
        ),
        ("month,Energia / kWh,Hind ct/kWh\n2026-01,5e-003,30", "Site 2026-01-01:5"),
        ("Fra;Til;Wh\n2026-01-02 00.00;2026-01-02 01.00;5", "Site 2026-01-02:5"),
        (
            "Start,End,Time,Wh\n2026-01-01,2026-02-01,2026-01-02 08:00,5\n"
                + "2026-01-01,2026-02-01,2026-01-02 09:00,4", "Site 2026-01-02:5 2026-01-02:4"
        ),
        (
            "Wh,Jan-26,Feb-26\nA,3,\nTotal Fitness,4,\nTotal Kenya,7,",
            "A 2026-01-01:3; Total Fitness 2026-01-01:4"
        ),
        (
            "Site,month,Type,Wh\nA,2026-01,Net,3\nB,2026-01,Import,1",
            "A 2026-01-01:3; B 2026-01-01:1"
        ),
        ("month,Usage Wh,Gas (therms)\n2026-01,5,9", "Site 2026-01-01:5"),
        (
            "Date,Wh\n2026-01-31,5\n2026-02-28,6\n2026-03-14,2",
            "Site 2026-01-01:5 2026-02-01:6 2026-03-01:2"
        ),
        (
            "Tunnus,Unit,month,Määrä\n7000001,Wh,2026-01,5\n7000001,Wh,2026-02,4",
            "Site 2026-01-01:5 2026-02-01:4"
        ),
        ("Period,Wh\n2026-01-02 08:00\u{A0}to 2026-01-02 09:00,5", "Site 2026-01-02:5"),
        (
            "100,NEM13\n250,N7,11,1,11,,9,E,1,20260105120000,A,,,6,20260405120000,A,,,5,Wh",
            "N7 11 2026-01-05:5"
        ),
        (
            "Time,Wh\n2026-01-02 08:00,5\n2026-01-02 08:14:59.999,4\n2026-01-02 08:30,6",
            "Site 2026-01-02:5 2026-01-02:4 2026-01-02:6"
        ),
        ("Date,Wh\n2025-12-30 23:59,5\n2025-12-31 23:59,4", "Site 2025-12-30:5 2025-12-31:4"),
        ("Period,Wh\n2026-01-02\u{A0}08:00–09:00,5", "Site 2026-01-02:5"),
        ("Datum;Wh\nFreitag, 2.1.2026;5", "Site 2026-01-02:5"),
        (
            "Date,Delivered Wh\n2026-01-02,5\nDate,Received Wh\n2026-01-02,9\n"
                + "Date,Delivered Wh\n2026-01-03,4", "Site 2026-01-02:5 2026-01-03:4"
        ),
        (
            "Site,Date,From,To,Value,Unit\nA,2026-01-02,8:00,9:00,5,Wh\n"
                + "B,2026-01-02,8:00,9:00,5,W", "A 2026-01-02:5"
        ),
        ("Site,month,Wh\nGas Street,2026-01,5", "Gas Street 2026-01-01:5"),
        ("date,Wh\n2026-01-01,5\nDownloaded on 3 May 2026", "Site 2026-01-01:5"),
        ("=\"date\";=\"Wh\"\n=\"2026-01-02\";\"=\"\"5\"\"\"", "Site 2026-01-02:5"),
        (
            "Month,2024 Wh,2025 Wh,Change\nJan,5,3,-2\nFeb,2,,\nTotal,7,3,",
            "Site 2024-01-01:5 2024-02-01:2 2025-01-01:3"
        ),
        (
            "Use in 2024\n,Wh\nNov,3\nDec,5\nTotal,8\nUse in 2025\n,Wh\nJan,4",
            "Site 2024-11-01:3 2024-12-01:5 2025-01-01:4"
        ),
        ("Vertragskonto 7\nDatum;Wh\n2026-01-02;5", "Site 2026-01-02:5"),
        ("Date,Blok,Energija A+,Unit\n2026-01-02,3,5,Wh", "Site 2026-01-02:5"),
        (
            """
            start,end,Wh
            2026-01-01,2026-02-01,5
            2026-02-01,2026-03-01,4
            2026-01-01,2026-03-01,9
            """,
            "Site 2026-01-01:5 2026-02-01:4"
        ),
        (
            "Date,Reading,Usage Wh\n2026-01-01,70,\n2026-01-02,75,5\n2026-01-03,79,4",
            "Site 2026-01-01:5 2026-01-02:4"
        ),
        ("Billing month,Wh\n202601,5\n202602,4", "Site 2026-01-01:5 2026-02-01:4"),
        ("Mês/Ano;Wh\nJAN/26;5\nFEV/26;4", "Site 2026-01-01:5 2026-02-01:4"),
        ("년월,사용량(Wh)\n2026년 01월,5", "Site 2026-01-01:5"),
        ("Datum;+A/77 [Wh];-A/77 [Wh]\n2026-01-02;5;9", "Site 2026-01-02:5"),
        ("Wh,2025,2024\nDec,5,3", "Site 2024-12-01:3 2025-12-01:5"),
        ("Site,Unit,2024,2025\nA,Wh,5,3", "A 2024-01-01:5 2025-01-01:3"),
        ("Kuukausi;Wh\nlokakuu 2025;5\nmarraskuu 2025;4", "Site 2025-10-01:5 2025-11-01:4"),
        ("Aasta;Kuu;Wh\n2025;veebruar;5\n2025;märts;4", "Site 2025-02-01:5 2025-03-01:4"),
        ("month,Usage\n2026-01,3.6 GJ\n2026-02,36 MJ", "Site 2026-01-01:1000000 2026-02-01:10000"),
        ("month,Usage\n2026-01,3.6 MJ\n2026-02,5 Wh", "Site 2026-01-01:1000 2026-02-01:5"),
        ("month,Usage (TJ)\n2026-01,0.0036", "Site 2026-01-01:1000000"),
        (
            "End date,End time,Start date,Start time,Wh\n2026-01-02,9:00,2026-01-02,8:00,5",
            "Site 2026-01-02:5"
        ),
    ]

    @Test("Bills give their periods and energy", arguments: bills)
    func bill(text: String, expected: String) { #expect(result(text) == expected) }

    @Test("Months without a year are those of the claim, unless they run across New Year")
    func years() {
        let text = "Wh,Jan,Feb\nA,3,4"
        #expect(result(text).contains("lack their year"))
        #expect(result(text) { $0.year = 2025 } == "A 2025-01-01:3 2025-02-01:4")
        let rows: String = "Period,Wh\nJanuary,4\nFebruary,3"
        #expect(result(rows) { $0.year = 2025 } == "Site 2025-01-01:4 2025-02-01:3")
        #expect(
            result(rows.replacing("Wh", with: "Wh in 2023 or 2024")) { $0.year = 2025 }.hasPrefix(
                "refused"))
        #expect(result("Wh,Dec,Jan\nA,3,4") { $0.year = 2025 }.contains("lack their year"))
        #expect(result("Wh,2024,2025\nDec,3,4\nJan,5,6").contains("across New Year"))
    }

    @Test("A column of days gives the start of the first bill")
    func firstBill() {
        let text: String = "Date,Days,Wh\n2026-01-20,12,5\n2026-02-18,29,4\n2026-03-21,31,6"
        #expect(result(text) { $0.timestampMeans = .end }.hasPrefix("Site 2026-01-08:5 2026-01-20"))
    }

    @Test("Neither a sum of other columns nor a numbered register becomes a site")
    func unnamedSum() {
        let text = "month,Lamu Wh,Voi Wh,Jumla Wh\n2026-01,5,2,7\n2026-02,4,1,5"
        #expect(result(text).contains("not clear which column"))
        #expect(result("month,usage1 Wh,usage2 Wh\n2026-01,5,2").contains("not clear which column"))
    }

    @Test("A column called Day is a tariff unless it repeats the dates")
    func dayOfMonth() {
        let text: String = "Date,Day,Usage\n1/13/2026,13,5\n1/14/2026,14,4"
        #expect(result(text) { $0.unit = .wattHour } == "Site 2026-01-13:5 2026-01-14:4")
        #expect(result(text.replacing(",14,", with: ",2,")).contains("not clear which column"))
    }

    @Test("Among days that end at 23:59, one that was read early is still a whole day")
    func earlyReading() throws {
        let days: [String] = (10...19).map { "\n2026-01-\($0) 23:59,\(5 + $0 % 3)" }
        let text: String = "Time,Usage Wh" + days.joined()
        let early: String = text.replacing("14 23:59", with: "14 10:15")
        #expect(result(early) == result(text))
        let rows: [ConsumptionFile.Row] = try read(early).sites[0].rows
        #expect(rows.allSatisfy { $0.end.rawValue - $0.start.rawValue == 86_400 })
        #expect(result(text + "\n2026-01-19 10:15,2").hasPrefix("refused"))
    }

    @Test("Quarter hours that only end at midnight may be named by either end")
    func lateStart() {
        let text = "Time,Wh\n2026-01-01 23:30,5\n2026-01-01 23:45,4\n2026-01-02 00:00,6"
        #expect(result(text).contains("ends its period"))
        #expect(result(text) { $0.timestampMeans = .end }.hasSuffix("2026-01-01:6"))
    }

    @Test("Power that resumes with another step after a hole has that step from its first row")
    func changedStep() throws {
        let halves = (1...8).map { "\n2026-01-01 \($0 / 2):\($0 % 2 * 3)0,2" }.joined()
        let hours = (10...17).map { "\n2026-01-01 \($0):00,2" }.joined()
        let rows = try read("End,Load (W)" + halves + hours).sites[0].rows
        #expect(rows.map(\.wattHours) == [1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2])
    }

    @Test("A few hours that only rise are a question")
    func shortCounter() throws {
        let text = "Time,Wh" + (1...6).map { "\n2026-01-01 \($0):00,\($0 * $0)" }.joined()
        #expect(result(text).contains("whether they are a counter"))
        let rows = try read(text) { $0.kind = .aggregate }.sites[0].rows
        #expect(rows.map(\.wattHours) == [3, 5, 7, 9, 11])
    }

    @Test(
        "A feed that does not start at local midnight gets a warning", arguments: [0, 5],
        ["", "America/New_York"])
    func shiftedFeed(hour: Int, zone: String) throws {
        let feed = """
            <feed xmlns="http://naesb.org/espi"><entry><ReadingType><uom>72</uom></ReadingType>
            </entry><entry><IntervalBlock><IntervalReading><duration>900</duration>
            <start>\(1_767_225_600 + hour * 3_600)</start><value>5</value>
            </IntervalReading></IntervalBlock></entry></feed>
            """
        let notes = try read(feed, zone: zone).notes
        #expect(notes.contains { "\($0)".contains("may be shifted") } == (hour == 0))
    }

    @Test(
        "No option turns another quantity or scale into kilowatt-hours",
        arguments: [
            "month,Usage (therms)\n2026-01,5",
            "month,Usage (kVArh)\n2026-01,5", "month,Usage (€)\n2026-01,5",
            "month,Usage,Units\n2026-01,5,ccf", "month,kWh,Service\n2026-01,5,Natural gas",
            "month,Demand (kW)\n2026-01,5", "month,Usage (thousand kWh)\n2026-01,5",
            "month,Usage [0.1 kWh]\n2026-01,5",
            "date,Counter kWh,Multiplier\n2026-01-01,5,40\n2026-02-01,9,40",
        ])
    func otherQuantities(text: String) {
        for columns in [[], ["2"]] {
            for unit in [nil, EnergyUnit.kilowattHour] {
                let found = result(text) {
                    $0.columns = columns
                    $0.unit = unit
                }
                #expect(found.hasPrefix("refused"), "\(columns) \(found)")
            }
        }
    }

    @Test(arguments: ["Gasverbrauch (kWh)", "District heating (kWh)", "Usage cost", "ガス使用量(kWh)"])
    func `only the user's choice overrules the name of a column`(name: String) throws {
        let text = "month,\(name)\n2026-01,5"
        #expect(result(text).hasPrefix("refused"))
        #expect(result(text) { $0.unit = .kilowattHour }.hasPrefix("refused"))
        let file = try read(text) {
            $0.columns = ["2"]
            $0.unit = .kilowattHour
        }
        #expect(file.sites[0].rows.map(\.wattHours) == [5_000])
        #expect(file.notes.count { "\($0)".contains(name) } == 2)
    }

    @Test func `a day with the hour 25:00 counts the hours that passed`() throws {
        let rows = (1...25).map { "2026-10-25,\($0):00,\(1 + $0 % 2)\n" }
        let found = try read("Fecha,Hora,Consumo kWh\n" + rows.joined(), zone: "Europe/Madrid")
            .sites[0].rows
        #expect(found.count == 25 && "\(found[24].end)" == "2026-10-25T23:00:00Z")
    }

    @Test("A conversion is reported, and the user's unit only fills in for a missing one")
    func units() throws {
        let text = "month,Usage (GJ)\n2026-01,3.6"
        #expect(try read(text).notes.contains { "\($0)" == "Values in GJ are converted to kWh." })
        #expect(result(text) { $0.unit = .kilowattHour }.contains("unit is GJ, not kWh"))
        let bare = text.replacing(" (GJ)", with: "")
        #expect(result(bare) { $0.convertedUnit = .gigajoule } == "Site 2026-01-01:1000000")
    }

    @Test("A net meter's exports count as 0, but few or mostly negative values are refused")
    func netMeter() throws {
        func day(exporting hours: Range<Int>) -> String {
            "Time,Usage Wh"
                + (0..<24).map { "\n2026-06-01 \($0):00,\(hours.contains($0) ? -9 : 5)" }.joined()
        }
        #expect(try read(day(exporting: 10..<16)).sites[0].rows.map(\.wattHours).reduce(0, +) == 90)
        #expect(result(day(exporting: 10..<11)).contains("negative energy"))
        #expect(result(day(exporting: 2..<22)).contains("negative energy"))
    }

    @Test("The skipped hour may have zeros, but energy in it asks for a fixed offset")
    func spring() throws {
        let header = "Date,Unit" + (0..<48).map { ",\($0 / 2):\($0 % 2 * 3)0" }.joined()
        let day = "\n2026-03-29,Wh" + (0..<48).map { [2, 3].contains($0) ? ",0" : ",5" }.joined()
        #expect(try read(header + day, zone: "Europe/London").sites[0].rows.count == 46)
        let full = header + day.replacing(",0", with: ",5")
        let error = #expect(throws: IntakeError.self) { try read(full, zone: "Europe/London") }
        #expect(error?.problem.answers.map(\.choice) == [.timeZone])
        #expect(try read(full).sites[0].rows.count == 48)
        let late = "Date,From,To,Wh\n2026-03-29,01:00,01:59,5\n2026-03-29,03:00,03:59,6"
        let starts = try read(late, zone: "Europe/London").sites[0].rows.map(\.start.description)
        #expect(starts == ["2026-03-29T01:00:00Z", "2026-03-29T02:00:00Z"])
    }

    @Test("A damaged export is refused, or its rows ascend without overlap")
    func mutations() {
        var random = SmallRandom(seed: 1)
        let exports = MeteredLoad.Shape.allCases.map { shape in
            let lines = MeteredLoad(shape, &random).text.split(separator: "\n")
            return (lines.prefix(5) + lines.dropFirst(5).suffix(2)).joined(separator: "\n")
        }
        var mutator = Mutator(
            seed: 7, corpus: (exports + Self.bills.map(\.0)).map { Array($0.utf8) })
        var accepted = 0
        for _ in TestTier.seeds(400, quick: 100, large: 6_000) {
            let text = String(decoding: mutator.next(), as: UTF8.self)
            for site in (try? read(text, zone: "Europe/Berlin"))?.sites ?? [] {
                accepted += 1
                #expect(site.rows.allSatisfy { $0.start < $0.end })
                #expect(zip(site.rows, site.rows.dropFirst()).allSatisfy { $0.end <= $1.start })
            }
        }
        #expect(accepted > 5)
    }
}
