import Client
import Foundation
import Intake
import Primitives
import Testing

/// The midnight that begins a day of June 2027; later days continue into July.
private func june(_ day: Int) -> Timestamp {
    Timestamp(1_811_808_000 + UInt64(day - 1) * Timestamp.secondsPerDay)
}

/// Kilowatt-hours by their days of June, as the ledger lists them.
private func readings(_ energy: [Range<Int>: Int], from day: (Int) -> Timestamp = june) -> Readings
{
    energy.reduce(into: [:]) {
        $0["\(day($1.key.lowerBound))/\(day($1.key.upperBound))"] = $1.value * 1_000
    }
}

extension TokenCaller {
    /// Sends one reading of the roof to the platform's API.
    @discardableResult
    fileprivate func send(_ type: String, from start: Int? = nil, _ end: Int, _ value: Any)
        async throws -> Reply
    {
        var read: [String: Any] = ["endtimestamp": "\(june(end))", "value": value]
        read["starttimestamp"] = start.map { "\(june($0))" }
        return try await post(
            "/api/meter-reads/new/roof", json: ["type": type, "unit": "kWh", "reads": [read]])
    }

    fileprivate func statuses(_ type: String, _ values: KeyValuePairs<Int, Int>) async throws
        -> [UInt]
    {
        var statuses: [UInt] = []
        for (day, value) in values { statuses.append(try await send(type, day, value).status) }
        return statuses
    }
}

extension TestMember {
    fileprivate var roof: Readings { get async throws { try await readings(of: "D1") } }

    fileprivate func submit(days: Range<Int>, kilowattHours: Int) async throws {
        try await submit(
            "device,start,end,wh\nroof,\(june(days.lowerBound)),\(june(days.upperBound)),"
                + "\(kilowattHours * 1_000)\n")
    }

    /// Submits rows of the platform's layout, which may be refused.
    @discardableResult
    fileprivate func submit(typed rows: [String], _ options: String = "") async throws -> Outcome {
        let header = "deviceExternalId,timezone,type,unit,value,startDate,endDate"
        try write(([header] + rows).joined(separator: "\n"), to: "typed.csv")
        return try await clock.attempt(
            words("readings submit @typed.csv \(options)", as: .owner, port: running.port))
    }

    @discardableResult
    fileprivate func submit(counters: KeyValuePairs<Int, Int>, _ options: String = "") async throws
        -> Outcome
    {
        try await submit(
            typed: counters.map { "roof,UTC,Aggregate,kWh,\($1),,\(june($0))" }, options)
    }
}

/// Deltas and counters, whose periods are inferred.
extension RoutineTests {
    @Test func `a delta over another reading is refused with the rest of its period`() async throws
    {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            #expect(try await script.statuses("Delta", [1: 0, 5: 200]) == [201, 201])
            try await script.send("History", from: 5, 7, 100)
            let refusal = try await script.send("Delta", 9, 200)
            #expect(refusal.status == 409)
            #expect(refusal.body.contains("first from \(june(7)) to \(june(9))"))
            #expect(try await script.statuses("Delta", [13: 200, 9: 200]) == [201, 409])
            try await script.send("History", from: 7, 9, 100)
            #expect(try await script.statuses("Delta", [9: 201, 9: 200]) == [409, 201])
            let expected = readings([1..<5: 200, 5..<7: 100, 7..<9: 100, 9..<13: 200])
            #expect(try await member.roof == expected)
        }
    }

    @Test func `a refused delta keeps its period, whatever the reason`() async throws {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            #expect(
                try await script.statuses("Delta", [1: 0, 2: 52, 3: 53_000]) == [201, 201, 409])
            #expect(try await script.send("Delta", 4, "n/a").status == 400)
            try await member.drec("account suspend A2 --reason key-compromised", as: .initiative)
            #expect(try await script.statuses("Delta", [5: 55]) == [409])
            try await member.drec("account approve A2", as: .initiative)
            let latest = try await script.get("/api/meter-reads/latestread/roof").json()
            #expect(latest["enddate"] as? String == "2027-06-05T00:00:00.000Z")
            let statuses = try await script.statuses("Delta", [6: 56, 4: 54, 5: 55, 3: 53, 4: 54])
            #expect(statuses == [201, 201, 201, 201, 201])
            let expected = readings([1..<2: 52, 2..<3: 53, 3..<4: 54, 4..<5: 55, 5..<6: 56])
            #expect(try await member.roof == expected)
        }
    }

    @Test func `a new token continues the deltas, but no delta follows another sender's`()
        async throws
    {
        try await TestMember.run { member in
            let (old, new) = (try await member.token(.owner), try await member.token(.owner))
            try await member.submit(days: 1..<3, kilowattHours: 100)
            let first = try await old.send("Delta", 5, 200)
            #expect(first.status == 409 && first.body.contains("another sender"))
            #expect(try await old.statuses("Delta", [9: 200]) == [201])
            #expect(try await new.statuses("Delta", [10: 50]) == [201])
            #expect(try await old.statuses("Delta", [13: 200]) == [409])
            #expect(try await member.roof == readings([1..<3: 100, 5..<9: 200, 9..<10: 50]))
        }
    }

    @Test func `a new token repeats the refused deltas of the old one`() async throws {
        try await TestMember.run { member in
            let old = try await member.token(.owner)
            let first = try await old.statuses("Delta", [1: 0, 2: 52_000, 3: 53, 4: 54_000, 5: 55])
            #expect(first == [201, 409, 201, 409, 201])
            let new = try await member.token(.owner)
            #expect(try await new.statuses("Delta", [2: 52, 4: 54, 6: 56]) == [201, 201, 201])
            let days = (1...5).map { ($0..<$0 + 1, 51 + $0) }
            #expect(try await member.roof == readings(.init(uniqueKeysWithValues: days)))
        }
    }

    @Test func `a file's deltas keep their periods beside other files and refused rows`()
        async throws
    {
        try await TestMember.run { member in
            let first = member.ago(-1)
            func day(_ number: Int) -> Timestamp { first.advanced(by: number).date.start }
            func delta(_ end: Int, _ value: String) -> String {
                "roof,UTC,Delta,kWh,\(value),,\(day(end))"
            }
            try await member.run(at: day(20))
            let stated = "roof,UTC,Delta,kWh,51,\(day(0)),\(day(1))"
            let faulty = [delta(2, "52000"), delta(3, "53"), delta(4, "x"), delta(5, "55")]
            try await member.submit(typed: [stated] + faulty)
            #expect(
                try await member.roof == readings([0..<1: 51, 2..<3: 53, 4..<5: 55], from: day))
            #expect(try await member.submit(typed: [delta(2, "52"), delta(4, "54")]).isAccepted)

            try await member.submit("device,start,end,wh\nroof,\(day(5)),\(day(6)),56000\n")
            for options in ["--dry-run", ""] {
                let overlap = try await member.submit(typed: [delta(7, "113")], options)
                #expect(overlap.text.contains("first from \(day(6)) to \(day(7))"))
            }
            #expect(try await member.submit(typed: [delta(8, "58")]).isAccepted)
            let days = [0, 1, 2, 3, 4, 5, 7].map { ($0..<$0 + 1, 51 + $0) }
            #expect(try await member.roof == readings(.init(uniqueKeysWithValues: days), from: day))
        }
    }

    @Test func `a file's first delta does not follow another sender's reading`() async throws {
        try await TestMember.run { member in
            let first = member.ago(-1)
            func day(_ number: Int) -> Timestamp { first.advanced(by: number).date.start }
            try await member.run(at: day(20))
            let read = ["starttimestamp": "\(day(0))", "endtimestamp": "\(day(2))", "value": "100"]
            _ = try await member.token(.owner).post(
                "/api/meter-reads/new/roof",
                json: ["type": "History", "unit": "kWh", "reads": [read]])
            for options in ["--dry-run", "", ""] {
                let whole = try await member.submit(
                    typed: ["roof,UTC,Delta,kWh,200,,\(day(4))"], options)
                #expect(whole.text.contains("another sender has recorded readings until \(day(2))"))
            }
            try await member.submit(typed: ["roof,UTC,Delta,kWh,50,,\(day(5))"])
            #expect(try await member.roof == readings([0..<2: 100, 4..<5: 50], from: day))
        }
    }

    @Test(arguments: [-3, 3])
    func `the times of a refused file do not cut the periods of its correction`(hours: Int)
        async throws
    {
        try await TestMember.run { member in
            let first = member.ago(-1)
            func day(_ number: Int) -> Timestamp { first.advanced(by: number).date.start }
            try await member.run(at: day(20))
            try await member.submit(typed: ["roof,UTC,Delta,kWh,50,\(day(0)),\(day(1))"])
            let wrong = (2...4).map { Timestamp(UInt64(Int(day($0).rawValue) + hours * 3_600)) }
            try await member.submit(typed: wrong.map { "roof,UTC,Delta,MWh,5,,\($0)" })
            try await member.submit(typed: (2...4).map { "roof,UTC,Delta,kWh,5,,\(day($0))" })
            try await member.submit(typed: ["roof,UTC,Delta,kWh,6,,\(day(5))"])
            let expected = [0..<1: 50, 1..<2: 5, 2..<3: 5, 3..<4: 5, 4..<5: 6]
            #expect(try await member.roof == readings(expected, from: day))
        }
    }

    @Test func `after a restore a delta is refused rather than stretched`() async throws {
        try await TestMember.run { member in
            let first = member.ago(-1)
            func day(_ number: Int) -> Timestamp { first.advanced(by: number).date.start }
            func send(_ end: Int, _ value: Int) async throws {
                try await member.submit(typed: ["roof,UTC,Delta,kWh,\(value),,\(day(end))"])
            }
            try await member.run(at: day(20))
            try await member.submit(typed: ["roof,UTC,Delta,kWh,50,\(day(0)),\(day(1))"])
            let name = try FileManager.default.contentsOfDirectory(atPath: member.folder)
                .first { $0.contains(SentReadings.marker) }
            let file = URL(filePath: "\(member.folder)/\(try #require(name))")
            let copy = try Data(contentsOf: file)
            try await send(2, 52)
            try copy.write(to: file)
            let next = try await member.submit(typed: ["roof,UTC,Delta,kWh,53,,\(day(3))"])
            #expect(next.text.contains("first from \(day(2)) to \(day(3))"))
            try await send(4, 54)
            #expect(
                try await member.roof == readings([0..<1: 50, 1..<2: 52, 3..<4: 54], from: day))
        }
    }

    /// The smaller spike is above the nameplate, but below the ledger's ceiling.
    @Test(arguments: [(51_500, "refusal 411"), (6_050, "refusal 403")])
    func `a spike over another reading does not block later counters`(value: Int, reason: String)
        async throws
    {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            #expect(try await script.statuses("Aggregate", [1: 5_000, 2: 5_050]) == [201, 201])
            try await member.submit(days: 2..<3, kilowattHours: 50)
            let spike = try await script.send("Aggregate", 4, value)
            #expect(spike.status == 409)
            #expect(spike.body.contains(reason), "\(spike.body)")
            #expect(try await script.statuses("Aggregate", [5: 5_200, 6: 5_250]) == [409, 201])
            #expect(try await member.roof == readings([1..<2: 50, 2..<3: 50, 5..<6: 50]))
        }
    }

    /// The smaller jump is below the nameplate, so only the ledger's ceiling of a day refuses it.
    @Test(arguments: [900, 300, -400, -5_090])
    func `a lasting step in single values costs one period, which can be sent`(jump: Int)
        async throws
    {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            var statuses: [UInt] = []
            for day in 1...12 {
                statuses.append(
                    try await script.send(
                        "Aggregate", day, 4_950 + day * 50 + (day >= 3 ? jump : 0)
                    ).status)
            }
            #expect(statuses == (1...12).map { $0 == 3 ? 409 : 201 })
            try await member.submit(days: 2..<3, kilowattHours: 50)
            let days = (1...11).map { ($0..<$0 + 1, 50) }
            #expect(try await member.roof == readings(.init(uniqueKeysWithValues: days)))
        }
    }

    @Test func `a jump stays out when the next value is missing too`() async throws {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            _ = try await script.statuses(
                "Aggregate", [1: 5_000, 2: 5_350, 3: 0, 9: 5_700, 10: 5_750])
            #expect(try await member.roof == readings([9..<10: 50]))
        }
    }

    @Test func `the return from an accepted spike or from a dip is not energy`() async throws {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            _ = try await script.statuses(
                "Aggregate", [1: 5_000, 2: 5_100, 3: 5_020, 4: 5_030, 5: 5_110])
            #expect(try await member.roof.values.reduce(0, +) == 110_000)
            _ = try await script.statuses(
                "Aggregate", [6: 5_120, 7: 5_030, 8: 5_040, 9: 5_150, 10: 5_160])
            #expect(try await member.roof.values.reduce(0, +) == 140_000)
        }
    }

    @Test func `a counter that moves late loses nothing`() async throws {
        try await TestMember.run { member in
            // It is read every five minutes, and gains 4 kWh at every third time.
            let rows = (0...14).map {
                "roof,UTC,Aggregate,kWh,\(900 + $0 / 3 * 4),,"
                    + "\(Timestamp(june(1).rawValue + 32_400 + UInt64($0) * 300))"
            }
            try await member.submit(typed: rows)
            #expect(try await member.roof.values.reduce(0, +) == 16_000)
        }
    }

    @Test func `a counter continues after readings from elsewhere`() async throws {
        try await TestMember.run { member in
            let script = try await member.token(.owner)
            #expect(try await script.statuses("Aggregate", [1: 5_000, 2: 5_050]) == [201, 201])
            try await member.submit(days: 2..<4, kilowattHours: 97)
            // The step differs from the file, and the next one has a reading in its middle.
            #expect(try await script.statuses("Aggregate", [4: 5_150, 5: 5_200]) == [409, 201])
            try await member.submit(days: 6..<7, kilowattHours: 50)
            let statuses = try await script.statuses(
                "Aggregate", [8: 5_350, 9: 5_400, 9: 5_400, 9: 5_390, 10: 5_399, 10: 5_450])
            #expect(statuses == [409, 201, 201, 409, 409, 201])
            #expect(
                try await script.statuses("Aggregate", [6: 5_250, 7: 5_300, 8: 5_350]) == [
                    201, 201, 201,
                ])
            let days = [1, 4, 5, 6, 7, 8, 9].map { ($0..<$0 + 1, 50) } + [(2..<4, 97)]
            #expect(try await member.roof == readings(.init(uniqueKeysWithValues: days)))
        }
    }

    @Test func `a file of counters continues after a gap, a spike and a correction`() async throws {
        try await TestMember.run { member in
            try await member.submit(counters: [1: 5_000, 2: 5_050])
            try await member.submit(days: 3..<5, kilowattHours: 100)
            let file: KeyValuePairs = [3: 5_100, 5: 5_200, 6: 52_500, 7: 5_300, 8: 5_350]
            for _ in 1...2 {
                #expect(try await member.submit(counters: file).code == 1)
                let expected = readings([1..<2: 50, 2..<3: 50, 3..<5: 100, 5..<7: 100, 7..<8: 50])
                #expect(try await member.roof == expected)
            }
            #expect(
                try await member.submit(counters: [7: 5_300, 8: 5_370], "--replace").isAccepted)
            let single = try await member.submit(counters: [9: 5_400])
            #expect(single.isAccepted && !single.text.contains("more than the device"))
            #expect(try await member.roof["\(june(8))/\(june(9))"] == 30_000)
            #expect(try await member.roof.values.reduce(0, +) == 400_000)
        }
    }

    @Test func `a counter continues after a pause of more than a year`() async throws {
        try await TestMember.run { member in
            let old = "roof,UTC,Aggregate,kWh,100,,2025-01-01T00:00:00Z"
            try await member.submit(typed: [old])
            #expect(try await member.submit(counters: [1: 5_000, 2: 5_050]).code == 1)
            #expect(try await member.roof == readings([1..<2: 50]))
        }
    }

    @Test
    func `a counter feeds one device in all inboxes, and its namesake another`() async throws {
        try await TestMember.run { member in
            let zone = "UTC"
            let first = try await member.addDevice("First")
            let second = try await member.addDevice("Second")
            let energy = member.sunshine(8).merging([member.ago(-1): 9_000]) { $1 }
            let old = try await member.addInbox("counters")
            try await old.linkCounters(["pv": first], zone: zone)
            try await old.write("pv", energy, in: zone)
            try await member.pass(days: 1)
            try await old.write("pv", energy, in: zone)
            let recorded = try await member.readings(of: first)
            #expect(recorded.count == 6)

            let copy = try await member.addInbox("counters", named: "Copy")
            try await copy.write("pv", energy, in: zone)
            let refusal = try await copy.propose(["pv total": second], zone: zone, days: 40)
            #expect(refusal.text.contains("already records this site"))

            let other = try await member.addInbox("counters", named: "Other plant")
            let third = try await member.addDevice("Third")
            try await other.write("pv", energy, in: zone, from: 90_000_000)
            try await other.link(["pv total": third], zone: zone, days: 40)
            try await other.write("pv", energy, in: zone, from: 90_000_000)

            try await member.user(.owner).post(old.path, ["do": "delete", "sure": "yes"])
            try await copy.link(["pv total": second], zone: zone, days: 40)
            try await copy.write("pv", energy, in: zone)
            try await member.pass(days: 1)
            let moved = try await member.readings(of: second)
            #expect(moved.count == 1 && Set(moved.keys).isDisjoint(with: recorded.keys))
            #expect(try await member.readings(of: third) == recorded.merging(moved) { $1 })
        }
    }
}
