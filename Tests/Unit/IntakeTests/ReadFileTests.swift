import Foundation
import Intake
import Primitives
import Testing
import Wire

@Suite("Files of reads")
struct ReadFileTests {
    private let platform = "deviceExternalId,timezone,type,unit,value,startDate,endDate\n"

    /// `start/end kind nanoWh`, `-` for no start.
    private func told(_ item: ReadRows.Item) -> String {
        switch item {
        case .success(let read):
            "\(read.externalID) \(read.start.map(\.description) ?? "-")/\(read.end) "
                + "\(read.kind) \(read.nanoWattHours.rawValue)"
        case .failure(let problem): problem.description
        }
    }

    private func error(_ text: String, _ options: ReadOptions = ReadOptions()) -> IntakeError? {
        do {
            _ = try TestFiles.reads(text, options)
            return nil
        } catch {
            return error as? IntakeError
        }
    }

    @Test("One timestamp a row: the window follows the options")
    func stamped() throws {
        let text = " ID ,Timestamp,note,VALUE,unit\nm-1,2021-12-17T05:30:00+05:30,x,1.5,kwh\n"
        var options = ReadOptions()
        #expect(
            try TestFiles.reads(text, options).map(told)
                == ["m-1 2021-12-17T00:00:00Z/2021-12-18T00:00:00Z history 1500000000000"])
        options.timestampMeans = .end
        options.intervalSeconds = 3_600
        options.kind = .delta
        #expect(
            try TestFiles.reads(text, options).map(told)
                == ["m-1 2021-12-16T23:00:00Z/2021-12-17T00:00:00Z delta 1500000000000"])
        options.kind = .aggregate
        #expect(
            try TestFiles.reads(text, options).map(told)
                == ["m-1 -/2021-12-17T00:00:00Z aggregate 1500000000000"])
    }

    @Test(
        "The platform's columns are read",
        arguments: [
            (
                "d,Africa/Lagos,History,Wh,7,2022-01-01,2022-01-02T00:00:00.000Z",
                "d 2021-12-31T23:00:00Z/2022-01-02T00:00:00Z history 7000000000"
            ),
            ("d,,DELTA,MWh,0.5,,2022-01-02", "d -/2022-01-02T00:00:00Z delta 500000000000000"),
            (
                "d,UTC,delta,gwh,1,2022-01-01 10:00,2022-01-01 11:00:59.9",
                "d 2022-01-01T10:00:00Z/2022-01-01T11:00:59Z delta 1000000000000000000"
            ),
            (
                "d,,Aggregate,Wh,9.25,2021-01-01,2022-01-01",
                "d -/2022-01-01T00:00:00Z aggregate 9250000000"
            ),
            ("d,,aggregate,Wh,9,2021-01-01,", "d -/2021-01-01T00:00:00Z aggregate 9000000000"),
            (
                "d,,,Wh,9,2021-01-01,2021-01-02",
                "d 2021-01-01T00:00:00Z/2021-01-02T00:00:00Z history 9000000000"
            ),
        ])
    func platformRows(row: String, expected: String) throws {
        #expect(try TestFiles.reads(platform + row).map(told) == [expected])
    }

    @Test(
        "A row that says something impossible is refused with its column",
        arguments: [
            ("d,,history,Wh,-1,2022-01-01,2022-01-02", "value: negative energy"),
            ("d,,history,Wh,ten,2022-01-01,2022-01-02", "value: “ten” is not a number"),
            ("d,,history,Wh,1.2.3,2022-01-01,2022-01-02", "value: “1.2.3” is not a number"),
            (
                "d,,history,Wh,1,yesterday,2022-01-02",
                "startDate: “yesterday” is not a date or time, such as 2021-12-17 08:15"
            ),
            (
                "d,,history,GWh,18446744074,2022-01-01,2022-01-02",
                "value: “18446744074” is beyond 2⁶⁴ Wh"
            ),
            (
                "d,,history,kVAh,1,2022-01-01,2022-01-02",
                "unit: “kVAh” must be one of Wh, kWh, MWh, GWh"
            ),
            ("d,,history,,1,2022-01-01,2022-01-02", "unit: no unit"),
            (
                "d,,weekly,Wh,1,2022-01-01,2022-01-02",
                "type: “weekly” must be one of history, delta, aggregate"
            ),
            ("d,,history,Wh,1,,2022-01-02", "startDate: no time"),
            ("d,,delta,Wh,1,2022-01-01,", "endDate: no time"),
            (
                "d,,history,Wh,1,2022-01-02,2022-01-02",
                "endDate: the period ends at 2022-01-02T00:00:00Z, not after 2022-01-02T00:00:00Z"
            ),
            (
                "d,,history,Wh,1,2022-02-29,2022-03-02",
                "startDate: “2022-02-29” is not a date in the years 1970 to 9999"
            ),
            (
                "d,,history,Wh,1,1970-01-01T00:00:00+01:00,2022-01-02",
                "startDate: a time outside of 1970 to 9999"
            ),
            (
                "d,IST,history,Wh,1,2022-01-01,2022-01-02",
                "timezone: “IST” is not a time zone, such as Africa/Lagos or +05:30"
            ),
            (
                "d,Europe/Berlin,history,Wh,1,2022-03-27T02:30,2022-03-28",
                "startDate: a time that the clocks of Europe/Berlin skip"
            ),
            (
                "d,Europe/Berlin,history,Wh,1,2022-10-30T02:30,2022-10-31",
                "startDate: a time that the clocks of Europe/Berlin show twice: write its offset"
            ),
            (",,history,Wh,1,2022-01-01,2022-01-02", "deviceExternalId: no external id"),
            (
                "a/b,,history,Wh,1,2022-01-01,2022-01-02",
                "deviceExternalId: “a/b” is not 1 to 64 letters, digits, points, _, - or blanks"
            ),
        ])
    func refused(row: String, expected: String) throws {
        let good = "d,,history,Wh,1,2022-01-01,2022-01-02"
        let outcome = try TestFiles.reads(platform + row + "\n" + good).map(told)
        #expect(
            outcome == [
                "line 2, " + expected,
                "d 2022-01-01T00:00:00Z/2022-01-02T00:00:00Z history 1000000000",
            ])
    }

    @Test("A row with a column too few or too many is refused as a whole")
    func columnCount() throws {
        let text =
            "id,timestamp,value,unit\nd,2022-01-01,1\nd,2022-01-01,1,000,Wh\n"
            + "d,2022-01-01,1,Wh,,\n"
        #expect(
            try TestFiles.reads(text).map(told) == [
                "line 2: 3 columns where the header has 4",
                "line 3: 5 columns where the header has 4",
                "d 2022-01-01T00:00:00Z/2022-01-02T00:00:00Z history 1000000000",
            ])
    }

    @Test(
        "Windows touch where clocks skip or repeat midnight or an hour",
        arguments: [
            // A day of 23 hours, which begins at 01:00.
            (
                "d,Africa/Cairo,,Wh,1,2023-04-27,2023-04-28",
                "d 2023-04-26T22:00:00Z/2023-04-27T22:00:00Z history 1000000000"
            ),
            (
                "d,Africa/Cairo,,Wh,1,2023-04-28,2023-04-29",
                "d 2023-04-27T22:00:00Z/2023-04-28T21:00:00Z history 1000000000"
            ),
            (
                "d,Africa/Cairo,,Wh,1,2023-04-28T00:00:00,2023-04-28T01:30:00",
                "d 2023-04-27T22:00:00Z/2023-04-27T22:30:00Z history 1000000000"
            ),
            // A day of 25 hours, whose midnight is shown twice.
            (
                "d,America/Havana,,Wh,1,2022-11-05,2022-11-06",
                "d 2022-11-05T04:00:00Z/2022-11-06T04:00:00Z history 1000000000"
            ),
            (
                "d,America/Havana,,Wh,1,2022-11-06,2022-11-07",
                "d 2022-11-06T04:00:00Z/2022-11-07T05:00:00Z history 1000000000"
            ),
            // The hour before a gap ends with the gap's first time.
            (
                "d,Europe/Berlin,,Wh,1,2022-03-27T01:00,2022-03-27T02:00",
                "d 2022-03-27T00:00:00Z/2022-03-27T01:00:00Z history 1000000000"
            ),
            (
                "d,Europe/Berlin,,Wh,1,2022-03-27T02:00,2022-03-27T03:00",
                "endDate: the period ends at 2022-03-27T01:00:00Z, not after 2022-03-27T01:00:00Z"
            ),
            (
                "d,Europe/Berlin,,Wh,1,2022-03-27T02:00:01,2022-03-27T04:00",
                "startDate: a time that the clocks of Europe/Berlin skip"
            ),
            (
                "d,Africa/Cairo,,Wh,1,2023-04-28T00:59:59,2023-04-29",
                "startDate: a time that the clocks of Africa/Cairo skip"
            ),
            (
                "d,America/Havana,,Wh,1,2022-11-06T00:00,2022-11-07",
                "startDate: a time that the clocks of America/Havana show twice: write its offset"
            ),
        ])
    func clockChanges(row: String, expected: String) throws {
        let item = try #require(try TestFiles.reads(platform + row + "\n").first)
        switch item {
        case .success(let record): #expect(told(.success(record)) == expected)
        case .failure(let problem):
            #expect("\(problem.column ?? ""): \(problem.message)" == expected)
        }
    }

    @Test("Days of a lone timestamp touch where clocks skip midnight")
    func stampedClockChanges() throws {
        var options = ReadOptions()
        options.timeZone = try ReadOptions.timeZone(named: "Africa/Cairo")
        let text = "id,timestamp,value,unit\nd,2023-04-27,1,Wh\nd,2023-04-28T00:00:00,1,Wh\n"
        #expect(
            try TestFiles.reads(text, options).map(told) == [
                "d 2023-04-26T22:00:00Z/2023-04-27T22:00:00Z history 1000000000",
                "d 2023-04-27T22:00:00Z/2023-04-28T21:00:00Z history 1000000000",
            ])
    }

    @Test("A UTC column is UTC whatever the zone; another takes the zone of the options")
    func windows() throws {
        var options = ReadOptions()
        options.timeZone = try ReadOptions.timeZone(named: "Asia/Kolkata")
        options.deviceExternalID = ExternalID("roof")
        let times = "2022-01-01T00:00,2022-01-01T01:00,2.5"
        #expect(
            try TestFiles.reads("start_utc,end_utc,wh\n" + times, options).map(told)
                == ["roof 2022-01-01T00:00:00Z/2022-01-01T01:00:00Z history 2500000000"])
        #expect(
            try TestFiles.reads("device,start,end,wh\nx," + times, options).map(told)
                == ["x 2021-12-31T18:30:00Z/2021-12-31T19:30:00Z history 2500000000"])
    }

    @Test("Days without offset are days of the place, 23 and 25 hours long when clocks change")
    func calendarDays() throws {
        var options = ReadOptions()
        options.timeZone = try ReadOptions.timeZone(named: "Europe/Berlin")
        let text =
            "id,timestamp,value,unit\n"
            + ["2022-03-27", "2022-03-28", "2022-10-30"].map { "d,\($0),1,Wh\n" }.joined()
        let reads = try TestFiles.reads(text, options).compactMap(\.value)
        let hours = try reads.map { ($0.end.rawValue - (try #require($0.start)).rawValue) / 3_600 }
        #expect(hours == [23, 24, 25])
        #expect(reads[0].end == reads[1].start)
    }

    @Test("A file that cannot be understood is refused as a whole")
    func files() {
        #expect(error("") == .empty)
        #expect(error("\n \n") == .empty)
        #expect(error("id,\"x\n") != nil)
        #expect(error("a,b\n1,2") == .unknownLayout(found: ["a", "b"]))
        #expect(
            error("deviceExternalId,value\n")
                == .missingColumns(
                    ["type", "unit", "startDate", "endDate"],
                    layout: "deviceExternalId,timezone,type,unit,value,startDate,endDate"))
        #expect(
            error("device,start,wh\n")
                == .missingColumns(["end"], layout: "device,start,end,wh"))
        #expect(error("id,timestamp,value,unit,Value\n") == .duplicateColumn("value"))
        #expect(error("start,end,wh\n") == .noDevice)
        #expect(error("start,end,wh,start_utc\n") == .duplicateColumn("start"))
        #expect(
            error("start,end,wh\n", ReadOptions(intervalSeconds: 0))?.code
                == "intake.invalid-option")
        #expect(
            error("start,end,wh\n", ReadOptions(kind: .unspecified))?.code
                == "intake.invalid-option")
        #expect(throws: IntakeError.self) { try ReadOptions.timeZone(named: "Mars/Olympus") }
    }

    // MARK: What is left open

    private static let meter = "id,timestamp,value,unit\n"

    @Test(
        "What can be read in two ways is asked, with the choice that settles it",
        arguments: [
            ("id,timestamp,value\nd,2025-06-01,1\n", ReadChoice.unit),
            (meter + "d,2025-06-01,\"1,234\",kWh\n", .decimal),
            (meter + "d,06/01/2025,1,kWh\nd,06/02/2025,2,kWh\n", .dates),
            (meter + "d,2025-06-01 10:00,1,kWh\n", .interval),
            (
                "id,timestamp,value,unit\n"
                    + (1...6).map { "d,2025-06-0\($0),\($0 * 4),kWh\n" }.joined(), .kind
            ),
            (
                "Time,Meter,Direction,kWh\n2025-06-01,m,import,1\n2025-06-01,m,export,2\n",
                .only
            ),
            ("Time,Meter,kWh\n2025-06-01,m,1\n2025-06-01,n,2\n", .device),
            ("Time,PV 1 (kWh),PV 2 (kWh)\n2025-06-01,1,2\n", .column),
            ("Time,Feed-in (kWh),Load (kWh)\n2025-06-01,1,2\n", .column),
        ])
    func questions(text: String, choice: ReadChoice) throws {
        let question = error(text, ReadOptions(deviceExternalID: ExternalID("roof")))
        #expect(question?.isQuestion == true)
        #expect(question?.problem.answers.contains { $0.choice == choice } == true)
    }

    @Test(
        "The whole column tells what one of its rows leaves open",
        arguments: [
            ("1,234;1.06.2025|0,5;2.06.2025", [1_234, 500], "2025-06-02"),
            ("1.234;01/06/2025|0.5;13/06/2025", [1_234, 500], "2025-06-13"),
            ("1.234,5;01/06/2025|2;13/06/2025", [1_234_500, 2_000], "2025-06-13"),
            ("1 234;06/01/2025|0.5;06/13/2025", [1_234_000, 500], "2025-06-13"),
            ("1'234.5;1 Jun 2025|1,00,000.5;Jun 2, 2025", [1_234_500, 100_000_500], "2025-06-02"),
        ])
    func columns(rows: String, wattHours: [UInt64], last: String) throws {
        let text = "kWh;Date\n" + rows.replacing("|", with: "\n") + "\n"
        let reads = try TestFiles.reads(text, ReadOptions(deviceExternalID: ExternalID("d")))
            .compactMap(\.value)
        #expect(reads.map(\.nanoWattHours.wattHours.rawValue) == wattHours)
        #expect(reads.map { $0.start?.description.prefix(10) } == ["2025-06-01", last[...]])
    }

    @Test(
        "A unit is read in every spelling",
        arguments: ["kWh", "KWH", "k Wh", "K W h", "[kWh]", "Energy_kwh", "energyKwh", "kW·h"])
    func units(unit: String) throws {
        let text = "Time,Production (\(unit))\n2025-06-01,1.5\n2025-06-02,2\n"
        let reads = try TestFiles.reads(text, ReadOptions(deviceExternalID: ExternalID("d")))
        #expect(
            reads.compactMap(\.value).map(\.nanoWattHours.wattHours.rawValue) == [1_500, 2_000])
    }

    @Test("The distance between rows is their length, in one file several")
    func lengths() throws {
        var text = "id,timestamp,value,unit\n"
        // Hours of a morning without its night, then quarters of an hour, then months.
        for day in 1...3 {
            for hour in 6...17 { text += "a,2025-06-0\(day) \(hour):00,1,Wh\n" }
        }
        for minute in ["00", "15", "30", "45"] { text += "a,2025-06-04 10:\(minute),1,Wh\n" }
        for month in 1...4 { text += "b,2025-0\(month)-01,1,kWh\n" }
        let reads = try TestFiles.reads(text).compactMap(\.value)
        let seconds = reads.map { $0.end.rawValue - ($0.start?.rawValue ?? 0) }
        #expect(seconds.prefix(36).allSatisfy { $0 == 3_600 })
        #expect(seconds.dropFirst(36).prefix(4).allSatisfy { $0 == 900 })
        #expect(seconds.suffix(4) == [31, 28, 31, 30].map { $0 * 86_400 })
    }

    @Test("An interval that contradicts the rows ends the reading")
    func interval() {
        let text = "id,timestamp,value,unit\nd,2025-06-01T10:00Z,1,Wh\nd,2025-06-01T11:00Z,2,Wh\n"
        #expect(error(text, ReadOptions(intervalSeconds: 3_600)) == nil)
        #expect(error(text, ReadOptions(intervalSeconds: 86_400))?.isQuestion == true)
    }

    // MARK: Counters

    @Test("Counters of a day and of a lifetime are known by how they rise")
    func counters() throws {
        // A sunny day by the hour, from 6 to 18 o'clock.
        let sun: [UInt64] = [
            0, 200, 900, 1_800, 2_600, 3_100, 3_300, 3_100, 2_600, 1_800, 900, 200,
        ]
        var (energy, today, lifetime) = ("", "", "")
        var total: UInt64 = 7_310_000
        for day in 1...3 {
            var sum: UInt64 = 0
            for (hour, value) in sun.enumerated() {
                sum += value
                total += value
                let time = "d,2025-06-0\(day) \(hour + 6):00"
                energy += "\(time),\(value),Wh\n"
                today += "\(time),\(sum),Wh\n"
                lifetime += "\(time),\(total),Wh\n"
            }
        }
        let day = sun.reduce(0, +)
        for (rows, kind) in [
            (energy, ValueKind.energy), (today, .counterOfDay), (lifetime, .counter),
        ] {
            let text = "id,timestamp,value,unit\n" + rows
            let file = try ReadFile(TableFile(bytes: Array(text.utf8)))
            #expect(file.kind == kind)
            let series = try #require(file.series.values.first)
            #expect(series.energy(kind).rawValue == 3 * day)
        }
        // The counter of a day becomes energy of windows that touch.
        let reads = try TestFiles.reads("id,timestamp,value,unit\n" + today).compactMap(\.value)
        #expect(reads.reduce(0) { $0 + $1.nanoWattHours.wattHours.rawValue } == 3 * day)
        #expect(reads.allSatisfy { $0.kind == .history && $0.start != nil })
        // At midnight many still show the day that ended.
        let late = today + (2...4).map { "d,2025-06-0\($0) 00:00,\(day),Wh\n" }.joined()
        let touching = try TestFiles.reads("id,timestamp,value,unit\n" + late).compactMap(\.value)
        #expect(touching.map(\.end) == reads.map(\.end))
        #expect(touching.allSatisfy { read in read.start.map { $0 < read.end } == true })
        // Newest first, as portals like it.
        let lines = today.split(separator: "\n").reversed().joined(separator: "\n")
        let reversed = try TestFiles.reads("id,timestamp,value,unit\n" + lines).compactMap(\.value)
        #expect(reversed.map(\.end) == reads.map(\.end))
        #expect(reversed.map(\.nanoWattHours) == reads.map(\.nanoWattHours))
    }
}
