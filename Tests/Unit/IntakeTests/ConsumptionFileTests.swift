import Foundation
import Intake
import Localization
import Mutations
import Primitives
import Testing

@Suite("Consumption files")
struct ConsumptionFileTests {
    private func read(
        _ text: String, zone: String = "", _ choose: (inout ReadOptions) -> Void = { _ in }
    ) throws -> ConsumptionFile {
        var options = ReadOptions(timeZone: try ReadOptions.timeZone(named: zone))
        choose(&options)
        return try ConsumptionFile(
            TableFile(bytes: Array((text + "\n").utf8)), options, country: CountryCode("KEN"))
    }

    /// Each site with its first hour and its rows as hours:Wh, or the refusal.
    private func result(
        _ text: String, zone: String = "", _ choose: (inout ReadOptions) -> Void = { _ in }
    ) -> String {
        do {
            return try read(text, zone: zone, choose).sites.map { site in
                let rows = site.rows.map {
                    " \(($0.end.rawValue - $0.start.rawValue) / 3_600):\($0.wattHours)"
                }
                return "\(site.name) \(site.rows[0].start.description.prefix(13))" + rows.joined()
            }.joined(separator: "; ")
        } catch {
            return "refused: \(error)"
        }
    }

    private func hours(_ name: String, _ values: [Int]) -> String {
        values.enumerated().reduce("time,\(name)") {
            $0 + "\n2026-06-01 \($1.offset + 6):00Z,\($1.element)"
        }
    }

    private static let layouts: [(String, String)] = [
        ("site,year,MWh\nSão Paulo & Co.,2026,2", "São Paulo & Co. 2026-01-01T00 8760:2000000"),
        ("country,year,wh\nPeru,2026,1500000000", "Peru 2026-01-01T00 8760:1500000000"),
        ("Year,Month,Wh\n2026,1,5\n2026,Feb,0", "Site 2026-01-01T00 744:5 672:0"),
        ("month,kWh\nJan 2026,2026.5", "Site 2026-01-01T00 744:2026500"),
        ("month,wh\nFeb-26,1.5\nJan-26,0.5", "Site 2026-01-01T00 744:0 672:2"),
        ("site;mois;wh\nA;janv.-26;1\nＡ.;février 2026;2", "A 2026-01-01T00 744:1 672:2"),
        ("month,wh\n2026-02-28,3", "Site 2026-02-01T00 672:3"),
        ("site,start,end,wh\n7,2026-01-01,2026-12-31,3", "7 2026-01-01T00 8760:3"),
        ("start,end,wh\n2026-01-01,2026-02-01,3", "Site 2026-01-01T00 744:3"),
        ("start,end,wh\n2026-01,2026-02,3", "Site 2026-01-01T00 1416:3"),
        ("start,end,wh\n2026-01-01 00:00,2026-01-01 23:59:59,3", "Site 2026-01-01T00 24:3"),
        (
            "Von;Bis;Verbrauch (kWh)\n15.01.2026;24.01.2026;1,5\n25.01.2026;26.01.2026;1.002",
            "Site 2026-01-15T00 240:1500 48:1002000"
        ),
        ("date,Import Wh,Export Wh,Cost\n2026-01-01,3,9,1", "Site 2026-01-01T00 24:3"),
        ("date,2.8.0 Wh,1.8.0 Wh\n2026-01-01,9,3", "Site 2026-01-01T00 24:3"),
        (
            "date,Lamu (Wh),Building G (Wh),Total (Wh)\n2026-01-01,3,4,7",
            "Lamu 2026-01-01T00 24:3; Building G 2026-01-01T00 24:4"
        ),
        (
            "date,counter Wh\n2026-01-01,0\n2026-01-02,90\n2026-01-04,95",
            "Site 2026-01-01T00 24:90 48:5"
        ),
        (
            "Use by country,,\nsite,year,wh\nA,2026,3\nTotal,2026,3\nSum,,3",
            "A 2026-01-01T00 8760:3"
        ),
        (
            "month,usage wh\n2026-01,1\n2026-02,2\n2026-03,3",
            "Site 2026-01-01T00 744:1 672:2 744:3"
        ),
        (
            "start,end,timezone,wh\n2026-01-01 05:00,2026-01-01 06:00,Africa/Nairobi,3",
            "Site 2026-01-01T02 1:3"
        ),
    ]

    @Test("each layout gives its periods and energy", arguments: layouts)
    func layout(text: String, expected: String) { #expect(result(text) == expected) }

    @Test(
        "an invalid row fails the file with its line and cause",
        arguments: [
            ("A,KEN,2026-02-01,2026-03-01,-1,", "negative"),
            ("A,KEN,2026-01-31,2026-03-01,1,", "overlaps"),
            ("B,Atlantis,2026-02-01,2026-03-01,1,", "not a country"),
            ("a,DEU,2026-02-01,2026-03-01,1,", "another value"),
            ("A,KEN,2026-02-01,2026-03-01,1,2", "cover more"),
            ("A,KEN,2026-02-01,2026-03-01,1,5,0", "7 columns"),
            ("A,KEN,2026-02-01,2026-02-30,1,", "not a date"),
            ("A,KEN,2026-02-01,2026-03-01,much,", "much"),
            (",KEN,2026-02-01,2026-03-01,1,", "no value"), ("A,KEN,,,1,", "time"),
            ("\"A,KEN,2026-02-01,2026-03-01,1,", "quot"),
        ])
    func invalidRow(row: String, cause: String) {
        let header = "site,country,start,end,wh,other_wh"
        let valid = "A,KEN,2026-01-01,2026-02-01,5,"
        let last = result("\(header)\n\(valid)\n\(row)")
        #expect(last.contains("Line 3") && last.contains(cause), "\(last)")
        let first = result("\(header)\n\(row)\n\(valid)")
        #expect(first.contains("Line ") && first.contains(cause), "\(first)")
    }

    @Test("covered energy never exceeds its row, and factors belong to their site")
    func optionalColumns() throws {
        let file = try read(
            """
            site,country,month,wh,other_wh,average_g_per_kwh,Residual mix (kgCO2e/kWh)
            A,NA,2026-01,1.5,0.9,84.83,0.7
            A,,2026-02,0.2,0.2,,
            A,,2026-03,2,,,
            A,,2026-04,,,,
            B,,2026-01,1,,,
            """)
        #expect(file.sites.map(\.country.description) == ["NAM", "KEN"])
        #expect(file.sites.flatMap { [$0.average, $0.residual] } == [84_830, 700_000, nil, nil])
        #expect(file.sites[0].rows.map(\.wattHours) == [1, 0, 2])
        #expect(file.sites[0].rows.map(\.otherWattHours) == [0, 0, 1])
        #expect(file.notes.map(\.description).contains("1 blank value is left out."))
    }

    @Test("hours without an offset need a time zone, which may be UTC")
    func zones() {
        let text = "time,wh\n2026-10-25 01:00,4\n2026-10-25 02:00,2"
        #expect(result(text + "\n2026-10-25 02:00,3").contains("Specify their time zone"))
        #expect(
            result(text.replacing("time", with: "time (UTC+3)")) == "Site 2026-10-24T22 1:4 1:2")
        #expect(result(text, zone: "UTC") == "Site 2026-10-25T01 1:4 1:2")
        let counter = "time,counter wh\n2026-01-01 01:00,4\n2026-01-01 02:00,6"
        #expect(result(counter).contains("Specify their time zone"))
        let autumn = result(text + "\n2026-10-25 02:00,3", zone: "Europe/Berlin")
        #expect(autumn == "Site 2026-10-24T23 1:4 1:2 1:3")
        let wide = "date,00:00,04:00,08:00,12:00,16:00,20:00,Total\n2026-01-02,1,2,3,1,2,3,12"
        #expect(
            result(wide, zone: "+03:00") { $0.unit = .wattHour }
                == "Site 2026-01-01T21 4:1 4:2 4:3 4:1 4:2 4:3")
    }

    @Test("generation is refused unless its column is chosen, but an office passes")
    func generation() throws {
        let sun = [1_500, 5_200, 6_300, 4_000, 1_000]
        for text in [
            hours("wh", sun), hours("PV yield wh", [1, 1]), "Solar yield\ndate,wh\n2026-01-01,1",
            "device,start,end,wh\nroof,2026-01-01,2026-01-02,5",
        ] {
            #expect(result(text).contains("generation, not consumption"))
            #expect(try read(text) { $0.columns = ["wh"] }.sites.count == 1)
        }
        #expect(try read(hours("load wh", sun)).sites.count == 1)
        #expect(try read(hours("wh", (0..<14).map { 48 + $0 % 5 })).sites[0].rows.count == 14)
        #expect(try read(hours("wh", [0, 2, 9, 10, 11, 10, 8, 10, 10, 9, 3, 0])).sites.count == 1)
    }

    @Test(
        "a real inverter's file is refused",
        .enabled(if: !TestFiles.realData.isEmpty, "DREC_DATA is not set"))
    func inverter() throws {
        let path = TestFiles.realData + "/inverter-27kw-hourly.csv"
        #expect(result(try String(contentsOfFile: path, encoding: .utf8)).contains("with the sun"))
    }

    @Test("exports are left out, and tariffs are added up only on request")
    func questions() {
        let flows = "date,type,wh\n2026-01-01,Import,3\n2026-01-02,Export,4"
        #expect(result(flows) == "Site 2026-01-01T00 24:3")
        #expect(result(flows + "\n2026-01-03,X7,4").contains("rows that are consumption"))
        #expect(result(flows) { $0.only = [("type", "Import")] } == "Site 2026-01-01T00 24:3")
        let rates = "date,Peak Wh,Off-peak Wh\n2026-01-01,3,4"
        #expect(result(rates).contains("which column is the consumption"))
        #expect(result(rates) { $0.columns = ["2", "3"] } == "Site 2026-01-01T00 24:7")
    }

    @Test("names, sites and energy have limits")
    func limits() throws {
        #expect(try read("year,GWh\n2026,500000").sites.count == 1)
        #expect(result("year,GWh\n2026,500000.000000001").contains("500 TWh"))
        let long = String(repeating: "é", count: 101)
        #expect(result("site,year,wh\n\(long),2026,1").contains("200 bytes"))
        let rows = (0...10_000).map { "\ns\($0),2026-01-01,1" }.joined()
        #expect(result("site,date,wh" + rows).hasSuffix("000 sites."))
    }

    @Test("a damaged file is refused, or its rows ascend without overlap")
    func mutations() {
        var mutator = Mutator(seed: 6, corpus: Self.layouts.map { Array($0.0.utf8) })
        var accepted = 0
        for _ in 0..<600 {
            let file = try? read(String(decoding: mutator.next(), as: UTF8.self))
            for site in file?.sites ?? [] {
                accepted += 1
                #expect((1...200).contains(site.name.utf8.count) && !site.rows.isEmpty)
                #expect(site.rows.allSatisfy { $0.start < $0.end })
                #expect(zip(site.rows, site.rows.dropFirst()).allSatisfy { $0.end <= $1.start })
            }
        }
        #expect(accepted > 30)
    }
}
