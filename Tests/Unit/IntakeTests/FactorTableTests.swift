import Intake
import Mutations
import Primitives
import Testing
import Wire

@Suite("Tables of emission factors")
struct FactorTableTests {
    private static let grids = [
        """
        country,average_g_per_kwh,average_year,solar_margin_g_per_kwh,residual_g_per_kwh
        KEN,80.25,2023,400,
        """,
        "Factors\nCountry;Factor (kg CO₂e/kWh);Margin (tCO2/MWh)\nKenya;0,08025;0,400\n",
        "country,average,margin\nke,80.25,400\n",
    ]
    private static let tiers = """
        kind,up_to_kwh,factor_g_per_kwh,source
        Solar Home System,50,6000,First
        solarHomeSystem,,900,Last
        SHS,200,1200,Second
        """

    private func read(_ text: String) throws -> FactorTable {
        try FactorTable(TableFile(bytes: Array(text.utf8)))
    }

    @Test("factors are converted from the header's unit", arguments: grids)
    func units(text: String) throws {
        let kenya = try #require(CountryCode("KEN"))
        let grid = try read(text).countries[kenya]
        #expect([grid?.average, grid?.residual, grid?.margin] == [80_250, nil, 400_000])
    }

    @Test("a country's source is optional, and a long one is abridged")
    func sources() throws {
        let long = String(repeating: "é", count: 150)
        let table = try read("country,average,source\nKEN,85,EPRA 2025\nUGA,50,\nDEU,342,\(long)")
        let found = ["KEN", "UGA", "DEU"].compactMap { CountryCode($0) }.map { table.sources[$0] }
        #expect(found == ["EPRA 2025", nil, long.prefix(98) + "…"])
    }

    @Test("the lowest tier of a kind counts, with its source")
    func lowestTier() throws {
        let found = try read(Self.tiers).offGrid[.solarHomeSystem]
        #expect(found?.factor == 900_000 && found?.source == "Last")
    }

    @Test(
        "an invalid table is refused with its cause",
        arguments: [
            ("country,average\nKEN,0.085", "looks like kg"),
            ("kind,factor,source\nSHS,6.8,x", "looks like kg"),
            ("country,average kg/kWh\nKEN,85", "0 to 10"), ("country,average\nKEN,-85", "0 to 10"),
            ("country,average lb/MWh\nUSA,800", "convert"), ("country,average\nGER,85", "DEU"),
            ("country,average\nKEN,85\nKenya,86", "Line 3"), ("country,average\n", "no emission"),
            ("kind,factor,source\nSHS,900,", "no value"), ("country,kwh\nKEN,5", "header"),
            ("country,average\nKEN,84,83\nDEU,342\n", "3 columns"),
        ])
    func refusal(text: String, cause: String) {
        let error = #expect(throws: IntakeError.self) { try read(text) }
        #expect(error?.description.contains(cause) == true)
    }

    @Test("a damaged table is refused, or within its limits")
    func mutations() {
        var mutator = Mutator(seed: 7, corpus: (Self.grids + [Self.tiers]).map { Array($0.utf8) })
        let tables = (0..<600).compactMap { _ in try? FactorTable(TableFile(bytes: mutator.next()))
        }
        for table in tables {
            #expect(table.countries.values.allSatisfy { $0.average ?? 0 <= 10_000_000 })
            #expect(table.offGrid.values.allSatisfy { (1...200).contains($0.source.utf8.count) })
        }
        #expect(tables.count > 30)
    }
}
