import Foundation
import Intake
import Primitives
import Testing
import Wire

@Suite("Counters are not added up")
struct CounterTests {
    private func rows(_ name: String, from day: Int, _ values: [Int], step: Int = 86_400) -> String
    {
        let lines = values.enumerated().map { index, value in
            let time = Date(timeIntervalSince1970: Double(day * 86_400 + index * step))
            return "\(time.ISO8601Format()),\(value)\n"
        }
        return "Time,\(name) (Wh)\n" + lines.joined()
    }

    /// 1 January 2026.
    private let newYear = 20_454

    @Test(
        "A short series that may be a counter is a question",
        arguments: [
            ("Lectura", [900, 950]), ("Total yield", [10, 25, 38, 0, 64, 75, 88]),
            ("Index", [900, 0, 950]), ("Yield", [40, 390, 760]),
            ("Energy", [81_000, 81_020, 81_045]),
        ])
    func short(name: String, values: [Int]) throws {
        let text = rows(name, from: newYear, values)
        #expect(try TestFiles.question(text) == .counterOrEnergy)
        #expect(
            try TestFiles.wattHours(text) { $0.kind = .aggregate } == (values.last ?? 0) - values[0]
        )
        #expect(try TestFiles.wattHours(text) { $0.kind = .history } == values.reduce(0, +))
    }

    @Test("Three sunnier days are energy")
    func weather() throws {
        #expect(try TestFiles.wattHours(rows("Yield", from: newYear, [180, 195, 215])) == 590)
    }

    @Test("Readings beside their periods are a question too")
    func windows() throws {
        let text =
            "From,To,Meter reading (Wh)\n2026-01-01,2026-02-01,500\n2026-02-01,2026-03-01,800\n"
        #expect(try TestFiles.question(text) == .counterOrEnergy)
        #expect(try TestFiles.wattHours(text) { $0.kind = .aggregate } == 300)
    }

    @Test("A counter of the month or the year gives each row's energy, in any order")
    func toDate() throws {
        let month = rows(
            "Yield", from: newYear + 19, (20...31).map { $0 * 10 } + (1...9).map { $0 * 10 })
        let year =
            "Month,Yield (Wh)\n"
            + (1...14).map {
                "\(2025 + $0 / 13)-\(($0 - 1) % 12 + 1),\((($0 - 1) % 12 + 1) * 300)\n"
            }.joined()
        for (text, total) in [(month, 400), (year, 4_200)] {
            let lines = text.split(separator: "\n")
            let backwards = (lines.prefix(1) + lines.dropFirst().reversed()).joined(separator: "\n")
            #expect(try TestFiles.wattHours(text) == total)
            #expect(try TestFiles.wattHours(backwards) == total)
        }
    }

    @Test("A day's counter that still shows yesterday does not count yesterday")
    func stale() throws {
        let day = [
            0, 0, 1, 5, 14, 29, 49, 72, 95, 115, 130, 139, 143, 144, 144, 144, 144, 144, 144, 144,
        ]
        let values = [139, 139, 139, 139] + day + [144, 144, 144, 144] + day
        #expect(
            try TestFiles.wattHours(rows("Yield today", from: newYear, values, step: 3_600)) == 288)
    }

    @Test("A day's counter goes on across the midnight of UTC")
    func acrossMidnight() throws {
        let day =
            [1, 5, 14, 29, 49, 72, 95, 115, 130, 139, 143, 144] + Array(repeating: 0, count: 12)
        let values = Array(repeating: 0, count: 19) + day + day
        #expect(
            try TestFiles.wattHours(rows("Yield today", from: newYear, values, step: 3_600)) == 288)
    }

    @Test(
        "A day's counter has restarted only if it goes on from the lower value",
        arguments: [
            ([400, 115, 130, 139, 143, 144], 144), ([0, 0, 0, 130, 139, 144], 144),
            ([0, 10, 25, 34, 38, 39], 72 + 39),
            ([95, 115, 144, 0, 0, 144], 144), ([95, 115, 144, 20, 144, 143], 144),
        ], [7, 19])
    func dips(afternoon: (values: [Int], total: Int), sunrise: Int) throws {
        let morning = [1, 5, 14, 29, 49, 72]
        let night = Array(repeating: 0, count: 12)
        let usual = morning + [95, 115, 130, 139, 143, 150] + night
        let values =
            Array(repeating: 0, count: sunrise) + usual + morning + afternoon.values + night
        let text = rows("Yield", from: newYear, values + usual, step: 3_600)
        #expect(try TestFiles.wattHours(text) == 300 + afternoon.total)
    }

    @Test("A file that starts after a missed restart does not count the day before")
    func carriedOver() throws {
        let values = [351, 355, 364, 379, 399, 422, 445, 465, 480, 489, 493, 494]
        let lines = values.enumerated().map { "2026-01-01 \($0 + 7):00,\($1)\n" }.joined()
        let text = "Time,Yield today (Wh)\n" + lines + "2026-01-02 07:00,2\n2026-01-02 08:00,6\n"
        let items = try TestFiles.reads(text, ReadOptions(deviceExternalID: ExternalID("d")))
        #expect(items.compactMap(\.problem).map(\.line) == [2])
        #expect(items.compactMap(\.value?.nanoWattHours.wattHours.rawValue).reduce(0, +) == 149)
    }

    @Test("A counter of the month counts its first day, and a missed restart only once")
    func monthToDate() throws {
        let first = rows("Yield this month", from: newYear, [12, 25, 33, 47])
        #expect(try TestFiles.wattHours(first) { $0.kind = .aggregate } == 47)
        let missed = rows("Yield MTD", from: newYear + 29, [300, 310, 321, 330])
        #expect(try TestFiles.wattHours(missed) { $0.kind = .aggregate } == 330)
        #expect(try TestFiles.wattHours("Month,Yield MTD (Wh)\n2026-01,300\n2026-02,320\n") == 620)
    }

    @Test("A winter's short day is a counter if its name says so")
    func shortDay() throws {
        let text = rows("Tagesertrag", from: newYear, [0, 2, 5, 8, 0, 16, 20, 21], step: 3_600)
        #expect(try TestFiles.wattHours(text) == 21)
    }

    @Test(
        "A part of a day is a daily counter if its name says so",
        arguments: [[95, 115, 130, 139, 143, 144], [143, 144, 144]])
    func partOfDay(values: [Int]) throws {
        let lines: String = values.enumerated().map { "2026-01-01 \($0 + 13):00,\($1)\n" }.joined()
        let items: [ReadRows.Item] = try TestFiles.reads(
            "Time,Yield today (Wh)\n" + lines, ReadOptions(deviceExternalID: ExternalID("d")))
        #expect(items.first?.value?.dayValue == .first)
        #expect(items.dropFirst().compactMap(\.value?.dayValue).count == values.count - 1)
    }

    @Test("A repeated row adds nothing to a file's energy", arguments: [0, 2])
    func repeatedRow(index: Int) throws {
        let lines: [String] = ["2026-03-10,21\n", "2026-03-11,25\n", "2026-03-12,22\n"]
        let text: String = "Date,Yield (Wh)\n" + lines.joined() + lines[index]
        let file: ReadFile = try .init(
            TableFile(bytes: Array(text.utf8)), ReadOptions(deviceExternalID: ExternalID("d")))
        #expect(file.series.values.map { $0.energy(file.kind).rawValue } == [68])
    }

    @Test("A dip of a month's counter is no restart either")
    func monthlyDip() throws {
        let values = (20...31).map { $0 == 25 ? 0 : $0 * 10 } + (1...9).map { $0 * 10 }
        let text = rows("Yield", from: newYear + 19, values)
        #expect(
            try TestFiles.question(text).problem.answers.map(\.value) == ["aggregate", "history"])
        #expect(try TestFiles.wattHours(text) { $0.kind = .aggregate } == 400)
    }

    @Test(
        "A short climb under a neutral name is a question, and a day's curve is not",
        arguments: [1, 3])
    func shortClimb(days: Int) throws {
        func text(_ daylight: [Int]) -> String {
            let night = Array(repeating: 0, count: 9)
            let values = (0..<days).flatMap { _ in night + daylight + night }
            return rows("Energy", from: newYear, values, step: 3_600)
        }
        let counter = text([2, 6, 12, 17, 20, 21])
        #expect(try TestFiles.question(counter) == .counterOrEnergy)
        #expect(try TestFiles.wattHours(counter) { $0.kind = .aggregate } == 21 * days)
        #expect(try TestFiles.wattHours(counter) { $0.kind = .history } == 78 * days)
        #expect(try TestFiles.wattHours(text([2, 4, 6, 5, 3, 1])) == 21 * days)
    }
}
