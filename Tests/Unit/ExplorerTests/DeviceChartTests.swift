import Foundation
import Ledger
import LedgerSchema
import Primitives
import Testing

@Suite("A device's months are drawn and told")
struct DeviceChartTests {
    @Test("Generation, ceiling, issued and redeemed of each month, in bars and in a table")
    func months() async throws {
        var gateway = try MemoryGateway.sample()
        let december = CivilMonth(ordinal: 12 * 2021 + 11)
        gateway.issuances[DeviceID(1)] = IssuanceRecord(
            months: [
                .init(month: december, issued: 2_345_678, redeemed: 1_234_567, retired: 89)
            ], isComplete: true)
        let page = try await fetch("/devices/D1", from: gateway)
        // Four months with generation, one of them issued and redeemed in part.
        let chart = try #require(
            try matches("(?s)aria-labelledby=\"months-title.*?</svg>", in: page.body).first)
        #expect(try matches("<rect class=\"bar\"", in: chart).count == 4)
        #expect(try matches("<rect class=\"owned\"", in: chart).count == 1)
        #expect(try matches("<rect class=\"redeemed\"", in: chart).count == 1)
        #expect(try matches("<path class=\"limit\"", in: chart).count == 4)
        let file = try #require(
            try matches("href=\"data:text/csv[^\"]+\" download=\"D1-months.csv\"", in: page.body)
                .first)
        #expect(file.contains("%0D%0A2021-12,"))
        #expect(file.contains(",4692000,2345678,1234567,89%0D%0A"))
        let pattern = "<rect class=\"(owned|redeemed)\"[^>]*height=\"[0-9]+\""
        let heights = try matches(pattern, in: chart)
            .compactMap { $0.split(separator: "\"").last.flatMap { UInt64($0) } }.suffix(2)
        // Of 200 pixels for the ceiling of 4 692 000 Wh.
        let expected: [UInt64] = [99, 52]
        #expect(Array(heights) == expected)
        let row = try #require(
            try matches("<tr><th scope=\"row\"[^>]*>December 2021.*", in: page.body).first)
        for number in ["4,692,000", "2,345,678", ">89<"] {
            #expect(row.contains(number), "\(number)")
        }
        #expect(!page.body.contains("Older issuance"))
    }

    @Test("A device whose old entries were not looked at says so")
    func cut() async throws {
        var gateway = try MemoryGateway.sample()
        gateway.issuances[DeviceID(1)] = IssuanceRecord(months: [], isComplete: false)
        let page = try await fetch("/devices/D1", from: gateway)
        #expect(page.body.contains("Older redemptions are only partly counted here"))
    }

    @Test("A long history is drawn by month, and only its last months by day")
    func long() async throws {
        var gateway = try MemoryGateway.sample()
        let pattern = gateway.monthRecords
        gateway.monthRecords = (UInt32(0)..<80).map { offset in
            DeviceMonthRecord(
                month: CivilMonth(ordinal: 12 * 2021 + 11 - offset),
                days: pattern[Int(offset) % 4].days, dayLimit: 200_000, monthLimit: .max)
        }
        let page = try await fetch("/devices/D1", from: gateway)
        #expect(page.body.contains("January 2017") && !page.body.contains("December 2016"))
        #expect(page.body.contains("October 2021 to December 2021"))
        #expect(!page.body.contains("<rect class=\"bar\" x=\"-"))
    }

    @Test("Months without readings keep their place on the axis")
    func gap() async throws {
        var gateway = try MemoryGateway.sample()
        gateway.monthRecords = [UInt32(11), 3, 2].map {
            DeviceMonthRecord(
                month: CivilMonth(ordinal: 12 * 2021 + $0), days: [900], dayLimit: 1_000,
                monthLimit: 1_500)
        }
        let page = try await fetch("/devices/D1", from: gateway)
        let monthly = try #require(
            try matches("(?s)aria-labelledby=\"months-title.*?</svg>", in: page.body).first)
        let starts = try matches("<rect class=\"bar\" x=\"[0-9]+", in: monthly)
            .compactMap { $0.split(separator: "\"").last.flatMap { Int($0) } }
        try #require(starts.count == 3)
        #expect(starts[2] - starts[1] > 7 * (starts[1] - starts[0]))
        #expect(page.body.contains("Bars for the energy of each day, December 2021,"))
    }

    @Test("A ceiling far above what was generated is told, and leaves the bars their height")
    func farCeiling() async throws {
        var gateway = try MemoryGateway.sample()
        var days = [UInt64](repeating: 0, count: 31)
        days[4] = 900
        gateway.monthRecords = [
            DeviceMonthRecord(
                month: CivilMonth(ordinal: 12 * 2021 + 11), days: days, dayLimit: 80_000,
                monthLimit: 1_500)
        ]
        let page = try await fetch("/devices/D1", from: gateway)
        let daily = try #require(
            try matches("(?s)aria-labelledby=\"chart-title.*?</figure>", in: page.body).first)
        // The whole plot is 200 high.
        #expect(try matches("<rect class=\"bar\"[^>]*height=\"200\"", in: daily).count == 1)
        #expect(!daily.contains("<path class=\"limit\""))
        #expect(daily.contains("only in the table"))
        let monthly = try #require(
            try matches("(?s)aria-labelledby=\"months-title.*?</figure>", in: page.body).first)
        // One in the picture, one in its key.
        #expect(try matches("<path class=\"limit\"", in: monthly).count == 2)
        #expect(!monthly.contains("only in the table"))
    }
}
