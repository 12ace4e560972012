import LedgerSchema
import Mutations
import Primitives
import Testing

@Suite("Choosing D-RECs by amount")
struct CertificateChoiceTests {
    private func ranges(_ text: String) -> [DRECRange] {
        text.split(separator: " ").compactMap { DRECRange("DREC101-2026-\($0)") }
    }

    @Test(arguments: [
        (1_000, CertificateChoice.Purpose.transfer, "1001..2000"),
        (1_000, .redemption, "401..1000 3001..3400"), (1_100, .transfer, "401..500 1001..2000"),
        (700, .transfer, "401..1000 3001..3100"), (9_000, .transfer, "401..3500"),
    ])
    func examples(amount: UInt64, purpose: CertificateChoice.Purpose, expected: String) {
        let choice = CertificateChoice(amount, from: ranges("401..3500"), for: purpose)
        #expect(choice.ranges == ranges(expected) && choice.broken == nil)
    }

    @Test("At most one MWh is broken, and none if loose D-RECs suffice")
    func wholeMegawattHours() throws {
        for seed in TestTier.seeds(2_000, quick: 2_000, large: 50_000) {
            var dice = SmallRandom(seed: seed)
            let held = (0...dice.below(5)).compactMap { _ in
                let first = 1 + 100 * dice.below(60)
                return DRECRange(
                    "DREC\(101 + dice.below(2))-2026-\(first)..\(first + 99 + 100 * dice.below(30))"
                )
            }.merged
            let amount = 1 + dice.below(held.kilowattHours)
            let whole = held.wholeMegawattHours.kilowattHours
            for purpose in [CertificateChoice.Purpose.transfer, .redemption] {
                let choice = CertificateChoice(amount, from: held, for: purpose)
                try #require(choice.ranges.kilowattHours == amount, "seed \(seed)")
                try #require(choice.ranges.subtracting(held).isEmpty)
                let given = choice.ranges.wholeMegawattHours.kilowattHours
                let lost =
                    whole - given - held.subtracting(choice.ranges).wholeMegawattHours.kilowattHours
                let mustBreak = amount % 1_000 > held.kilowattHours - whole
                try #require(lost == (mustBreak ? 1_000 : 0), "seed \(seed)")
                try #require((choice.broken != nil) == mustBreak)
                if purpose == .transfer {
                    try #require(given == min(whole, amount / 1_000 * 1_000))
                }
            }
        }
    }
}
