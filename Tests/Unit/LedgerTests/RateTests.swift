import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L46.
struct RateTests {
    private var ledger: LedgerHarness

    init() throws {
        ledger = try .withParties(rules: 9)
        var priced = ProtoSetProgramme()
        priced.number = School.programme
        priced.programme = School.adi
        priced.programme.currency = "USD"
        try ledger.perform(.setProgramme(priced), by: .initiative)
        try ledger.advance(secondsPerDay)
        let may = School.month(5, 12_000_000)
        try ledger.issue(ledger.attested(may), may)
    }

    private func rate(_ micro: UInt64, _ currency: String = "USD") -> Action {
        .setRate(.with { ($0.currency, $0.micro) = (currency, micro) })
    }

    private mutating func offer(_ eac: UInt64) throws -> UInt64 {
        try ledger.perform(School.offer(School.eacs(eac, eac), price: 1), by: .developer)
    }

    private func captured(by offer: UInt64) throws -> UInt64? {
        let value = try #require(
            try ledger.state.message(ProtoOfferValue.self, for: .offer(LogIndex(offer))))
        return value.hasRate ? value.rate.micro : nil
    }

    @Test("Only the initiative's admin key publishes a rate, in a well-formed currency")
    func publishing() throws {
        try ledger.expect(nil, rate(850_000), by: .initiative.only(.admin))
        try ledger.expect(nil, rate(.max, "JPY"), by: .initiative)
        try ledger.expect(.notAuthorised, rate(850_000), by: .initiative.only(.trading))
        try ledger.expect(.accountKindNotPermitted, rate(850_000), by: .developer)
        try ledger.expect(.alreadySo, rate(0), by: .initiative)
        for currency in ["", "usd", "US", "EURO", "€"] {
            try ledger.expect(.priceInvalid, rate(1, currency), by: .initiative)
        }
    }

    @Test("An offer keeps the rate of its programme's currency at the time when it was made")
    mutating func capturing() throws {
        try ledger.perform(rate(990_000, "EUR"), by: .initiative)
        var offers = [try offer(1)]
        for (eac, micro) in [(2, 850_000), (3, 2_000_000), (4, 0)] as [(UInt64, UInt64)] {
            try ledger.perform(rate(micro), by: .initiative)
            offers.append(try offer(eac))
        }
        #expect(try offers.map(captured) == [nil, 850_000, 2_000_000, nil])
    }
}
