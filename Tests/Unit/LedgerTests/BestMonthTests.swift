import Foundation
import Ledger
import Primitives
import SampleNetworks
import Testing
import Wire

@Suite("The hold learns a device's best month (L52)")
struct BestMonthTests {
    @Test("The line of 100 kW with 30 average days")
    func line() {
        let line = Expectation.line(
            expected: 13_512_328, own: .init(ppm: 900_000, days: 60), latitude: 0, days: 30,
            sigmasPpm: 2_000_000, method: .best)
        #expect(line == 16_858_710)
    }

    @Test("A weak winter no longer holds the next good month", arguments: [8, 9] as [UInt64])
    func weakWinter(rules: UInt64) throws {
        var ledger = try Inhabited.network(rules: rules)
        for month in ["2022-06", "2022-07", "2022-08"] {
            try ledger.submit(Reviewed.days(month, 1...30, 100_000))
        }
        let refusal = try ledger.refusal(of: Reviewed.days("2022-09", 1...30, 380_000))
        #expect(refusal?.code == (rules < 9 ? .aboveExpected : nil))
    }

    @Test("A released month raises the line, until it is withdrawn")
    func release() throws {
        var ledger = try LedgerHarness.production { $0.approvalsFrom = 0 }
        for month in ["2022-04", "2022-05"] {
            try ledger.submit(Reviewed.days(month, 1...30, 400_000))
        }
        let held = try ledger.submit(Reviewed.days("2022-06", 1...20, 700_000), deferred: true)
        try ledger.perform(Reviewed.review(held, .release), by: .auditor)
        let mint = try ledger.mint(held)
        let july = Reviewed.days("2022-07", 1...20, 700_000)
        var copy = ledger
        #expect(try copy.refusal(of: july) == nil)
        try ledger.withdraw([0], of: held, placedBy: mint)
        #expect(try ledger.refusal(of: july)?.code == .aboveExpected)
    }

    @Test("Only a month with 20 days raises the line", arguments: [19, 20])
    func fullMonth(days: Int) throws {
        var ledger = try Inhabited.network(rules: 9)
        try ledger.submit(Reviewed.days("2022-07", 1...days, 480_000))
        try ledger.submit(Reviewed.days("2022-08", 1...1, 100_000))
        let key = StateKey.deviceMonth(DeviceID(1), CivilMonth(time("2022-08-01")))
        let month = try #require(try ledger.state.message(ProtoDeviceMonthValue.self, for: key))
        #expect(month.ownDays == days && (month.ownPpm > 1_000_000) == (days == 20))
    }
}
