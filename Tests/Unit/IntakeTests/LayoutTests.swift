import Foundation
import Intake
import Primitives
import Testing

@Suite("Layouts of ordinary exports")
struct LayoutTests {
    private func windows(_ text: String, zone: String = "") throws -> [String] {
        var options = ReadOptions(deviceExternalID: ExternalID("roof"))
        (options.unit, options.timeZone) = (.wattHour, try ReadOptions.timeZone(named: zone))
        return try TestFiles.reads(text, options).map { item in
            let read = try item.get()
            return [read.start ?? read.end, read.end].map { "\($0)".dropFirst(5).prefix(11) }
                .joined(separator: "/")
        }
    }

    private func survey(_ text: String) throws -> SeriesSurvey {
        let file = try ReadFile(
            TableFile(bytes: Array(text.utf8)), ReadOptions(deviceExternalID: ExternalID("d")))
        return try #require(file.series.values.first)
    }

    @Test(
        "A period in one cell",
        arguments: [
            "Period,Yield\n"
                + "2026-03-13 21:00 - 2026-03-13 22:00,1\n"
                + "2026-03-13 22:00 - 2026-03-13 23:00,2\n"
                + "2026-03-13 23:00 - 2026-03-14 00:00,1",
            "Period,Yield\n"
                + "2026-03-13T21:00Z/2026-03-13T22:00Z,1\n"
                + "2026-03-13T22:00Z/2026-03-13T23:00Z,2\n"
                + "2026-03-13T23:00Z/2026-03-14T00:00Z,1",
            "Zeit;Ertrag\n"
                + "13.03.2026 21:00-22:00;1\n"
                + "13.03.2026 22:00-23:00;2\n"
                + "13.03.2026 23:00-00:00;1",
            "Date,Hour,Yield\n"
                + "3/13/2026,9:00 PM – 10:00 PM,1\n"
                + "3/13/2026,10:00 PM – 11:00 PM,2\n"
                + "3/13/2026,11:00 PM – 12:00 AM,1",
            "Made,Time,Yield\n"
                + "2026-04-01,2026-03-13 21:00 DST,1\n"
                + "2026-04-01,2026-03-13 22:00 DST,2\n"
                + "2026-04-01,2026-03-13 23:00 DST,1",
        ] as [String])
    func periods(text: String) throws {
        #expect(
            try windows(text) == [
                "03-13T21:00/03-13T22:00", "03-13T22:00/03-13T23:00", "03-13T23:00/03-14T00:00",
            ])
    }

    @Test("Whole months in one cell, and an offset that is no period")
    func months() throws {
        #expect(
            try windows("Zeitraum;Ertrag\n01.01.2026 - 31.01.2026;9\n01.02.2026 - 28.02.2026;8")
                == ["01-01T00:00/02-01T00:00", "02-01T00:00/03-01T00:00"])
        #expect(
            try windows("Time,Yield\n2026-03-13T09:00-05:00,2\n2026-03-13T10:00-05:00,1")
                == ["03-13T14:00/03-13T15:00", "03-13T15:00/03-13T16:00"])
    }

    @Test("A day per row gives a reading for each column, also when clocks change")
    func dayPerRow() throws {
        let header = "Date," + (1...24).map { "\($0 % 24):00" }.joined(separator: ",")
        let values = (0..<24).map { (8..<17).contains($0) ? "5" : "0" }.joined(separator: ",")
        let text = "\(header)\n2026-03-29,\(values)\n2026-10-25,\(values)\n"
        let found = try windows(text, zone: "Europe/Berlin")
        #expect(found.count == 47)
        #expect(found[0] == "03-28T23:00/03-29T00:00" && found[22] == "03-29T21:00/03-29T22:00")
        #expect(found[46] == "10-25T22:00/10-25T23:00")
        let question = try TestFiles.question(
            text.replacing(values, with: values.replacing("0", with: "3"))
        ) {
            $0.unit = .wattHour
        }
        guard case .energyAtNight = question else { throw TestFiles.Unexpected(question) }
    }

    @Test("The time of a day's maximum is not the row's")
    func peak() throws {
        #expect(
            try windows("Date,Time of max,Yield\n2026-03-13,12:05,2\n2026-03-14,11:40,1")
                == ["03-13T00:00/03-14T00:00", "03-14T00:00/03-15T00:00"])
    }

    @Test("Without a header, columns have numbers")
    func noHeader() throws {
        let text = "2026-03-13,4,20\n2026-03-14,5,18\n"
        #expect(try TestFiles.question(text).problem.description.contains("“2”: energy"))
        #expect(try TestFiles.question(text) { $0.columns = ["4"] } == .noSuchColumn("4", count: 3))
        #expect(try TestFiles.wattHours(text) { ($0.columns, $0.unit) = (["3"], .wattHour) } == 38)
    }

    @Test("Local days and months with offsets touch when clocks change")
    func offsets() throws {
        let days = ["28T00:00+01:00,3", "29T00:00+01:00,2", "30T00:00+02:00,4"].map {
            "\n2026-03-" + $0
        }
        #expect(
            try windows("Time,Yield" + days.joined())
                == [
                    "03-27T23:00/03-28T23:00", "03-28T23:00/03-29T22:00", "03-29T22:00/03-30T22:00",
                ])
        #expect(
            try windows("Time,Yield" + days.prefix(2).joined(), zone: "Europe/Berlin").last
                == "03-28T23:00/03-29T22:00")
        #expect(
            try windows(
                "Time,Yield\n"
                    + "2026-02-01T00:00+01:00,3\n"
                    + "2026-03-01T00:00+01:00,2\n"
                    + "2026-04-01T00:00+02:00,4"
            )
                == [
                    "01-31T23:00/02-28T23:00", "02-28T23:00/03-31T22:00", "03-31T22:00/04-30T22:00",
                ])
    }

    @Test("The D-REC platform's export names its devices")
    func platform() throws {
        let zone = "00:00:00 GMT+0000 (Coordinated Universal Time)"
        let text =
            "Device ID,DREC Device ID,startDate,endDate,value,unit\n"
            + "roof,77,Fri Mar 13 2026 \(zone),Sat Mar 14 2026 \(zone),2.5,kWh\n"
        let read = try #require(try TestFiles.reads(text).first).get()
        #expect(read.externalID.text == "roof" && read.nanoWattHours.wattHours.rawValue == 2_500)
        #expect("\(read.end)" == "2026-03-14T00:00:00Z")
    }

    @Test("Repeated rows, mistyped years and weeks raise no false alarm")
    func alarms() throws {
        let month = (10...29).map { "2026-03-\($0),\(20 + $0 % 3)\n" }
        #expect(try survey("Date,Wh\n" + month.joined() + month[0]).missing == nil)
        #expect(try survey("Date,Wh\n" + month.joined() + "2062-03-30,20\n").missing == nil)
        #expect(try survey("Date,Wh\n" + (month[..<5] + month[7...]).joined()).missing?.count == 2)
        let weeks = try survey("Date,Wh\n2026-03-02,140\n2026-03-09,133\n2026-03-16,139\n")
        #expect(weeks.biggestDay(.energy).rawValue == 20)
    }

    @Test(
        "The hour may be a number, a word or a row, or stand beside the full time",
        arguments: [
            "Date,Hour ending,Yield\n2026-03-13,12.0,2\n2026-03-13,13.0,1",
            "Date,Heure,Yield\n13/03/2026,11h00,2\n13/03/2026,12h00,1",
            "Time,Yield\n3/13/2026 11 AM,2\n3/13/2026 12 PM,1",
            "Date,Time,Yield\n2026-03-13 00:00,11:00,2\n2026-03-13 00:00,12:00,1",
            "Time,Stamp,Yield\n11:00,2026-03-13 11:00,2\n12:00,2026-03-13 12:00,1",
            "Time,13.03.2026,14.03.2026\n11:00,2,\n12:00,1,",
            "Interval end,Yield\n2026-03-13 12:00,2\n2026-03-13 13:00,1",
        ])
    func hours(text: String) throws {
        #expect(try windows(text) == ["03-13T11:00/03-13T12:00", "03-13T12:00/03-13T13:00"])
    }

    @Test("The first thousands of rows settle the dates and numbers of later ones")
    func lateAmbiguity() throws {
        let early = (0..<2_000).map { "d\($0);13/03/2026;0,5\n" }.joined()
        let text = "Device;Date;Yield (kWh)\n" + early + "late;01/04/2026;1,021\n"
        let last = try #require(try TestFiles.reads(text).last).get()
        #expect(last.start?.description == "2026-04-01T00:00:00Z")
        #expect(last.nanoWattHours.wattHours.rawValue == 1_021)
    }

    @Test("A day's last minute closes it, and evenings and bills are a question")
    func closingTimes() throws {
        let text = "Date,Yield (Wh)\n2025-12-30 23:59,5\n2025-12-31 23:59,4"
        #expect(try windows(text) == ["12-30T00:00/12-31T00:00", "12-31T00:00/01-01T00:00"])
        #expect(
            try TestFiles.question(text.replacing("23:59", with: "19:00"))
                == .startOrEnd(column: "Date"))
        let bills = "Bill date,Yield (Wh)\n2025-12-01,5\n2026-01-01,4"
        #expect(try TestFiles.question(bills) == .startOrEnd(column: "Bill date"))
    }

    @Test("Numbered devices of one day are devices, and a month's last day alone is a day")
    func fleet() throws {
        let text = "id,Date,Yield (Wh)\n1,2026-01-31,5\n2,2026-01-31,6\n"
        let reads = try TestFiles.reads(text).map { try $0.get() }
        #expect(reads.map(\.externalID.text) == ["1", "2"])
        #expect(reads.allSatisfy { $0.start?.description == "2026-01-31T00:00:00Z" })
    }

    @Test(
        "A summary covers the periods of the first and the last row",
        arguments: [
            ("Month,Yield Wh\n2026-01,5\n2026-02,4", "2026-01-01", "2026-02-28"),
            ("Date,Yield Wh\n2026-01-31,5\n2026-02-28,4", "2026-01-01", "2026-02-28"),
            ("Date,Yield Wh\n2026-01-05,5\n2026-01-12,4\n2026-01-19,6", "2026-01-05", "2026-01-25"),
            ("End,Yield Wh\n2026-01-05 00:00,5\n2026-01-06 00:00,4", "2026-01-04", "2026-01-05"),
        ])
    func coveredDays(text: String, first: String, last: String) throws {
        let options = ReadOptions(deviceExternalID: ExternalID("roof"))
        let file = try ReadFile(TableFile(bytes: Array(text.utf8)), options)
        let covered = file.series.all.compactMap { file.covered($0.id, $0.survey) }
        #expect(covered.map { "\($0)" } == ["\(first)T00:00:00Z...\(last)T23:59:59Z"])
    }

    /// The hours of each row where the 24 readings from 1 March on have this length and 80 Wh.
    private func hours(of times: [String], wattHours: Int = 85, amongHours length: UInt64) throws
        -> [UInt64]
    {
        let text: String = "Time,Yield Wh\n" + times.map { "2026-\($0),\(wattHours)\n" }.joined()
        let options: ReadOptions = .init(deviceExternalID: ExternalID("roof"))
        let file: ReadFile = try .init(TableFile(bytes: Array(text.utf8)), options)
        let recorded: [SparseRows.Reading] = (0..<UInt64(24)).map { place in
            let start: UInt64 = 1_772_323_200 + place * length * 3_600
            return (Timestamp(start), Timestamp(start + length * 3_600), WattHours(80))
        }
        func records(_ file: ReadFile) throws -> [ReadRecord] {
            var rows: ReadRows = try .init(file, batchSize: 100)
            let batch: [ReadRows.Item]? = try rows.nextBatch()
            return try #require(batch).map { try $0.get() }
        }
        var sparse: SparseRows = .init(file)
        if !sparse.devices.isEmpty { try sparse.compare(records(file), with: recorded) }
        return try records(sparse.shortened() ?? file).map {
            ($0.end.rawValue - (try #require($0.start)).rawValue) / 3_600
        }
    }

    @Test("Sparse rows are as long as the recorded readings between them")
    func sparseRows() throws {
        #expect(try hours(of: ["03-05", "03-09"], amongHours: 24) == [24, 24])
        #expect(try hours(of: ["03-13", "03-09", "03-05"], amongHours: 24) == [24, 24, 24])
        #expect(try hours(of: ["03-01 10:00", "03-01 13:00"], amongHours: 1) == [1, 1])
        #expect(try hours(of: ["03-01", "03-04"], amongHours: 2) == [24, 24])
        #expect(try hours(of: ["03-05", "03-09"], amongHours: 96) == [96, 96])
    }

    @Test("Rows a usual length apart are a question over shorter readings, unless they are totals")
    func sparseOrTotals() throws {
        for times in [["03-05", "03-12"], ["03-01", "04-01"], ["03-31", "04-30"]] {
            let error: IntakeError? = #expect(throws: IntakeError.self) {
                try hours(of: times, amongHours: 24)
            }
            #expect(error?.code == "intake.open-question")
            #expect(error?.problem.answers.first == ReadAnswer(.interval, "86400"))
        }
        #expect(try hours(of: ["03-01", "04-01"], wattHours: 2_400, amongHours: 24) == [744, 720])
        #expect(try hours(of: ["03-01", "03-02"], amongHours: 1) == [24, 24])
        #expect(try hours(of: ["03-01 10:00", "03-01 11:00"], amongHours: 1) == [1, 1])
    }

    @Test("Joules in a cell are never generation", arguments: ["Yield", "Yield (kWh)"])
    func joules(name: String) {
        let text = "Date,\(name)\n2026-01-01,3.6 GJ"
        #expect((try? TestFiles.wattHours(text) { $0.unit = .kilowattHour }) == nil)
    }
}
