import LedgerSchema
import Localization
import Primitives
import Testing

@testable import Explorer

@Suite("The rules of saved statements know how today's pages write their values")
struct StatementRulesTests {
    private func fits(_ pattern: String, _ text: String) throws -> Bool {
        try TextPattern(whole: [pattern]).matches(PageText.collapsed(text))
    }

    @Test("Every country and every month fits", arguments: ["en", "es", "fr"])
    func names(code: String) throws {
        let language = try #require(Language.all.first { $0.code == code })
        let formats = try #require(StatementRules.all.languages[code])
        for country in Country.all.map(\.code.description) {
            #expect(try fits(formats.country(country), language.country(country)), "\(country)")
        }
        for month in 0..<UInt64(12) {
            let time = Timestamp(1_767_225_600 + month * 31 * 86_400 + month * 10)
            #expect(try fits(formats.moment(time), language.time(time)), "\(time)")
        }
    }

    @Test("The rules have the markets that pages use")
    func markets() {
        for country in Country.all.map(\.code.description) {
            let market = StatementRules.all.markets.first { $0.contains(country) } ?? [country]
            #expect(market == ClaimScope.market(of: country))
        }
    }

    @Test("A bound fits exactly the numbers up to it", arguments: [1, 9, 10, 120, 1_000, 2_090])
    func bounds(limit: UInt64) throws {
        let formats = try #require(StatementRules.all.languages["en"])
        let pattern = try TextPattern(whole: [formats.atMost(String(limit))])
        let fitting = (1...UInt64(11_000)).filter { pattern.matches(String($0)) }
        #expect(fitting == Array(1...limit))
    }

    @Test("A period fits its own days, and no others", arguments: ["en", "es", "fr"])
    func periods(code: String) throws {
        let language = try #require(Language.all.first { $0.code == code })
        let formats = try #require(StatementRules.all.languages[code])
        // Days after 1 January 2026, with whole months and years among them.
        let times = [0, 1, 9, 31, 59, 200, 365, 730].map { Timestamp(1_767_225_600 + $0 * 86_400) }
        let windows = times.flatMap { start in times.filter { $0 > start }.map { start..<$0 } }
        for window in windows {
            let last = CivilDay(Timestamp(window.upperBound.rawValue - 1))
            let pattern = try TextPattern(whole: [formats.period(CivilDay(window.lowerBound), last)]
            )
            for shown in windows {
                let text = Language.$current.withValue(language) {
                    Words.days(from: shown.lowerBound, to: shown.upperBound)
                }
                #expect(pattern.matches(PageText.collapsed(text)) == (shown == window), "\(text)")
            }
        }
    }
}
