import Foundation
import Intake
import Mutations
import Primitives
import Testing
import Wire

@Suite("Only solar generation is recorded")
struct EvidenceTests {
    private static let sun =
        [0, 0, 0, 0, 0, 0, 1, 4, 9, 15, 20, 23, 23, 20, 15, 9, 4, 1] + [0, 0, 0, 0, 0, 0]

    private func days(_ header: String, _ rows: String...) -> String {
        header + "\n" + rows.enumerated().map { "2026-03-\(10 + $0),\($1)\n" }.joined()
    }

    private func hours(_ header: String, _ cells: (Int) -> String) -> String {
        header + "\n" + (0..<24).map { "2026-03-10 \($0):00,\(cells($0))\n" }.joined()
    }

    @Test("Any mix of flows gives the generation or a question, and no suggestion is wrong")
    func mixedTables() throws {
        var recorded = 0
        for seed in TestTier.seeds(400, quick: 60) {
            var random = SmallRandom(seed: seed)
            let table = MixedTable(&random)
            let right = [table.generated.all, table.generated.counted]
            let isKnown = MixedTable.knownLanguages.contains(table.language)
            do {
                #expect(right.contains(try TestFiles.wattHours(table.text)), "\(table.text)")
                recorded += 1
            } catch IntakeError.question(let question) {
                #expect(
                    !isKnown || !table.flows.contains(.generation)
                        || table.flows.contains(.counter), "\(question)")
                guard isKnown, case .column(_, let names) = question, !names.isEmpty else {
                    continue
                }
                #expect(right.contains(try TestFiles.wattHours(table.text) { $0.columns = names }))
            }
        }
        #expect(recorded > 0)
    }

    @Test(
        "Plain files need no question",
        arguments: [
            "kWh", "Energy (kWh)", "Daily yield [kWh]", "Geração (kWh)", "Produkcja (kWh)",
            "发电量(kWh)",
            "Erzeugung Garage (kWh)", "PV1 (kWh)", "Power generation (kWh)", "roof (kWh)",
            "Creative School PV (kWh)", "Erzeugung Kreativhaus (kWh)",
        ])
    func plain(name: String) throws {
        #expect(try TestFiles.wattHours(days("Date,\(name)", "21", "19", "22.5")) == 62_500)
    }

    @Test(
        "A lone column of something else is not recorded, and not suggested",
        arguments: [
            ("Netzbezug (kWh)", ColumnMeaning.grid), ("1.8.0 (kWh)", .grid),
            ("Solar self-consumption (kWh)", .consumption), ("Wind generation (kWh)", .otherSource),
            ("PV forecast (kWh)", .plan), ("Yield (kWh/kWp)", .relative), ("PV Leistung", .power),
            ("Battery discharge (kWh)", .battery), ("Solar to home (kWh)", .partOfGeneration),
            ("Solar thermal yield (kWh)", .heat), ("Wärme erzeugt (kWh)", .heat),
            ("Energia reativa gerada (kWh)", .reactive),
            ("Energy generated (kVArh)", .reactive), ("Production last year (kWh)", .plan),
        ])
    func ruledOut(name: String, meaning: ColumnMeaning) throws {
        let question = try TestFiles.question(days("Date,\(name)", "21", "19", "22.5"))
        guard case .column(let uses, let suggestion) = question else {
            throw TestFiles.Unexpected(question)
        }
        #expect(uses.map(\.meaning) == [meaning])
        #expect(suggestion.isEmpty)
        #expect(question.problem.answers.allSatisfy { $0.value == nil })
    }

    @Test(
        "An unknown rival, another source or a bill makes a doubt",
        arguments: [
            "Date,Kraftvarme production (kWh),Solceller (kWh)",
            "Date,Production (kWh),Genset (kWh)",
            "Date,Energy (kWh),Returned (kWh)", "Date,Energy (kWh),Cost", "Date,Tuotto (kWh),Volts",
            "Date,kWh,Amount (KES)", "Date,kWh,Montant TTC", "Date,Electricity (kWh),Gas (m3)",
        ])
    func doubts(header: String) throws {
        let text = days(header, "21,3", "19,4", "22.5,2")
        guard case .column = try TestFiles.question(text) else { throw TestFiles.Unexpected(text) }
        #expect(try TestFiles.wattHours(text) { $0.columns = ["2"] } == 62_500)
    }

    @Test("A constant column with an unknown word is doubted as a target")
    func constant() throws {
        let question = try TestFiles.question(days("Date,Tavoite PV (kWh)", "24", "24", "24"))
        guard case .column = question else { throw TestFiles.Unexpected(question) }
    }

    @Test("Energy per area is refused even if the user names it")
    func perArea() throws {
        let text = days("Date,Sun (Wh/m2),Energy (Wh)", "5000,21", "4000,19")
        #expect(try TestFiles.wattHours(text) == 40)
        let question = try TestFiles.question(text) { $0.columns = ["Sun"] }
        guard case .notEnergy = question else { throw TestFiles.Unexpected(question) }
    }

    @Test("The parts of the generation are suggested together, and added up")
    func parts() throws {
        let text = days(
            "Date,PV an Haus (kWh),Netz an Haus (kWh),PV an Netz (kWh)", "4,9,6", ",9,7", "3,9,")
        #expect(
            try TestFiles.question(text).problem.answers.map(\.value) == [
                "PV an Haus (kWh) + PV an Netz (kWh)"
            ])
        for columns in [["PV an Haus (kWh) + PV an Netz (kWh)"], ["2", "4", "PV an Haus"]] {
            #expect(try TestFiles.wattHours(text) { $0.columns = columns } == 20_000)
        }
    }

    @Test("A sum of counters leaves out the rows that lack a part")
    func partialCounters() throws {
        let text = days(
            "Date,Counter 1 (Wh),Counter 2 (Wh)", "100,", "110,520", "120,540", "130,560")
        #expect(
            try TestFiles.wattHours(text) { ($0.columns, $0.kind) = (["2", "3"], .aggregate) } == 60
        )
    }

    @Test("Energy at all hours is not solar, as values or as a counter, unless the user says so")
    func night() throws {
        let load = hours("Time,Production (Wh)") { "\(300 + Self.sun[$0] * 10)" }
        let counter = hours("Time,Energy (Wh)") { "\(90_000 + $0 * 300)" }
        for text in [load, counter] {
            let question = try TestFiles.question(text)
            guard case .energyAtNight = question else { throw TestFiles.Unexpected(question) }
        }
        #expect(try TestFiles.wattHours(load) { $0.columns = ["Production"] } == 8_640)
        // The same plant, with times in a zone that is twelve hours off.
        #expect(try TestFiles.wattHours(hours("Time,Wh") { "\(Self.sun[($0 + 12) % 24])" }) == 144)
    }

    @Test("Power is not energy, whatever unit the user gives")
    func power() throws {
        let text = hours("Time,Yield,Unit") { "\(Self.sun[$0]),kW" }
        #expect(
            try TestFiles.question(text) { $0.unit = .kilowattHour }.problem.description.contains(
                "not energy"))
    }

    @Test("Negative generation is recorded, and a net figure is not")
    func signs() throws {
        #expect(try TestFiles.wattHours(hours("Time,Solar (Wh)") { "-\(Self.sun[$0])" }) == 144)
        let question = try TestFiles.question(hours("Time,Energy (Wh)") { "\(8 - Self.sun[$0])" })
        #expect(question == .netEnergy(column: "Energy (Wh)"))
    }

    @Test("Rows that say they are another flow are not recorded")
    func labels() throws {
        for text in [
            days("Date,Type,kWh", "Electric usage,4", "Electric usage,3"),
            days("Date,entity_id,kWh", "sensor.grid_import,4", "sensor.grid_import,3"),
        ] {
            guard case .column(_, []) = try TestFiles.question(text) else {
                throw TestFiles.Unexpected(text)
            }
        }
        let both = days("Date,Kind,kWh", "Import,4", "Solar,3", "Import,5", "Solar,2")
        #expect(
            try TestFiles.question(both).problem.answers.contains {
                $0.choice == .only && $0.value == "Kind=Solar"
            })
    }

    @Test(
        "A title or a total that names other energy is a question",
        arguments: [
            ("Electricity consumption report\n\nDate,kWh", "", 1, ColumnMeaning.consumption),
            ("Relevé de consommation,\nDate,kWh", "", 1, .consumption),
            ("Meter 7\nEnergy exported to the grid\n\nDate,kWh", "", 2, .grid),
            ("Simulation P50\n\nDate,PV production (kWh)", "", 1, .plan),
            ("Turbina eólica 1\n\nDate,Generation (kWh)", "", 1, .otherSource),
            ("Solarthermie\n\nDate,Solarertrag (kWh)", "", 1, .heat),
            ("Date,kWh", "Summe Verbrauch,62.5\n", 5, .consumption),
        ])
    func captions(header: String, total: String, line: Int, meaning: ColumnMeaning) throws {
        let text = days(header, "21", "19", "22.5") + total
        guard case .contradiction(line, _, meaning, nil) = try TestFiles.question(text) else {
            throw TestFiles.Unexpected(try TestFiles.question(text))
        }
        #expect(try TestFiles.wattHours(text) { $0.columns = ["2"] } == 62_500)
    }

    @Test(
        "Ordinary titles and totals raise no question",
        arguments: [
            ("Data export,Windhoek\n\nDate,kWh", "Average,20.8\n"),
            ("Production and consumption\n\nDate,Production (kWh)", "Target,70\n"),
            ("Solar-diesel hybrid\n\nDate,Production (kWh)", "Diesel saved,17\n"),
            ("Firmware 1.8.0\n\nLast changed,kWh", ""),
        ])
    func ordinaryCaptions(header: String, total: String) throws {
        #expect(try TestFiles.wattHours(days(header, "21", "19", "22.5") + total) == 62_500)
    }

    @Test("A label of other energy is found in any row, and the right rows can be chosen")
    func rowLabels() throws {
        let rows = (0..<400).map { day in
            let time = Date(timeIntervalSince1970: Double(19_000 + day) * 86_400).ISO8601Format()
            return "\(time),\(2 + day % 2),\(day < 398 ? "Actual" : "Forecast")\n"
        }
        let long = "Date,PV (Wh),Status\n" + rows.joined()
        #expect(
            try TestFiles.question(long)
                == .contradiction(line: 400, text: "Forecast", meaning: .plan, labels: "Status"))
        #expect(try TestFiles.wattHours(long) { $0.only = [("Status", "Actual")] } == 995)
        for text in [
            days("Date,Type,Generation (kWh)", "Wind,4", "Wind,3"),
            days("Date,OBIS,kWh", "1-1:1.8.0,4", "1-1:1.8.0,3"),
        ] {
            guard case .contradiction = try TestFiles.question(text) else {
                throw TestFiles.Unexpected(text)
            }
        }
        let weather = days("Date,Weather,Generation (Wh)", "Wind,4", "Heat,3")
        #expect(try TestFiles.wattHours(weather) == 7)
    }

    @Test("A column of flows also counts in drec's own layout")
    func ownLayout() throws {
        let text =
            "device,start,end,wh,flow\nroof,2026-03-10T00:00Z,2026-03-11T00:00Z,9,consumption\n"
        guard case .column(_, []) = try TestFiles.question(text) else {
            throw TestFiles.Unexpected(text)
        }
        #expect(try TestFiles.wattHours(text.replacing("consumption", with: "generation")) == 9)
    }

    @Test("Repeated windows are several series, which can be chosen or added up")
    func series() throws {
        let rows = [("HT", [10, 12, 9]), ("NT", [1, 3, 2])].flatMap { tariff, values in
            values.enumerated().map { "2026-03-1\($0),\(tariff),\($1)\n" }
        }
        let text = "Datum,Tarifzeit,Ertrag (Wh)\n" + rows.joined()
        #expect(
            try TestFiles.question(text)
                == .severalSeries(column: "Tarifzeit", texts: ["HT", "NT"]))
        #expect(try TestFiles.wattHours(text) { $0.only = [("Tarifzeit", "HT")] } == 31)
        #expect(try TestFiles.wattHours(text) { $0.only = [("Tarifzeit", "HT + NT")] } == 37)
        var options = ReadOptions(deviceExternalID: ExternalID("roof"))
        options.only = [("Tarifzeit", "HT"), ("Tarifzeit", "NT")]
        // A row that comes twice is not added twice.
        let items = try TestFiles.reads(text + rows[0], options)
        #expect(items.compactMap(\.value).map(\.nanoWattHours.wattHours.rawValue) == [11, 15, 11])
        #expect(items.compactMap(\.problem).map(\.line) == [8])
        let refused = try ReadFile(TableFile(bytes: Array(text.utf8)), options).text(of: [2: "no"])
        #expect(refused.contains("HT,10,no") && refused.contains("NT,1,no"))
        let unlabelled = text.replacing(/,(HT|NT|Tarifzeit)/, with: "")
        #expect(try TestFiles.question(unlabelled) == .repeatedTimes(line: 5, earlier: 2))
    }

    @Test("Only payments that arrived count")
    func payments() throws {
        func starts(_ states: [String], only: [(String, String)] = []) throws -> [Int] {
            let rows = states.enumerated().map { "kit,2026-0\($0 + 1)-01,7,\($1)\n" }
            var options = ReadOptions()
            options.only = only
            let text = "device,paidAt,paidDays,Payment status\n" + rows.joined()
            return try PaymentFile(TableFile(bytes: Array(text.utf8)), options)?.payments.map(
                \.line) ?? []
        }
        #expect(try starts(["COMPLETED", "Declined", "Refunded", "paid"]) == [2, 5])
        #expect(
            throws: IntakeError.question(
                .paymentStatus(column: "Payment status", texts: ["Gagal", "Lunas"]))
        ) {
            try starts(["Lunas", "Gagal"])
        }
        #expect(try starts(["Lunas", "Gagal"], only: [("status", "lunas")]) == [2])
    }

    @Test("A payment is read in its row's time zone, and a sales area is no time zone")
    func paymentZones() throws {
        func file(_ column: String, _ cells: String...) throws -> PaymentFile {
            let rows = cells.enumerated().map { "kit\($0),2026-03-01 09:00,7,\($1)\n" }
            let text = "device,paidAt,paidDays,\(column)\n" + rows.joined()
            return try #require(
                try PaymentFile(TableFile(bytes: Array(text.utf8)), ReadOptions()))
        }
        let zoned = try file("Time zone", "Africa/Nairobi", "-05:00", "", "EAT")
        #expect(
            zoned.payments.map(\.start.description) == [
                "2026-03-01T06:00:00Z", "2026-03-01T14:00:00Z", "2026-03-01T09:00:00Z",
            ])
        #expect(zoned.ignoredColumns.isEmpty && zoned.rowCount == 1)
        let areas = try file("Zone", "North", "Lake")
        #expect(areas.payments.count == 2 && areas.ignoredColumns == ["Zone"])
    }

    @Test("A copy or a running sum needs no question, unless it is a part or differs in any row")
    func repeatedColumns() throws {
        let sums = days(
            "Date,Ertrag (Wh),Gesamtertrag (kWh)", "210,9.210", "190,9.400", "225,9.625")
        #expect(try TestFiles.wattHours(sums) == 625)
        let equal = (0..<400).map { day in
            let time = Date(timeIntervalSince1970: Double(19_000 + day) * 86_400).ISO8601Format()
            return "\(time),\(2 + day % 2),\(2 + day % 2)\n"
        }.joined()
        let header = "Date,Yield (Wh),Production (Wh)\n"
        #expect(try TestFiles.wattHours(header + equal) == 1_000)
        for text in ["Date,PV1 (Wh),PV2 (Wh)\n" + equal, header + equal + "2026-01-01,2,9\n"] {
            guard case .column = try TestFiles.question(text) else {
                throw TestFiles.Unexpected(text)
            }
        }
    }

    @Test("A counter that rises by the consumption is not suggested")
    func importCounter() throws {
        let text = days("Date,Index (Wh),Consommation (Wh)", "520,20", "550,30", "565,15")
        #expect(try TestFiles.question(text).problem.answers.map(\.value) == [nil])
    }
}
