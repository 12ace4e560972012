import Client
import LedgerSchema
import Mutations
import Primitives
import Testing

@Suite("Choosing again after a lost race")
struct ChosenRangesTests {
    private func ranges(_ text: String) -> [DRECRange] {
        text.split(separator: " ").compactMap { DRECRange("DREC101-\($0)") }
    }

    @Test func `another choice is as good as the first`() {
        for seed: UInt64 in 1...2_000 {
            var dice = SmallRandom(seed: seed)
            let held = (0...dice.below(5)).flatMap { _ in
                let first = 1 + 100 * dice.below(60)
                return ranges(
                    "\(2025 + dice.below(2))-\(first)..\(first + 50 + 100 * dice.below(30))")
            }.merged
            let amount = UInt64.random(in: 1...min(held.kilowattHours, 2_500), using: &dice)
            let best = ChosenRanges(
                amount, from: held, for: seed % 2 == 0 ? .transfer : .redemption)
            var other = best
            other.vary(in: held, among: 8, using: &dice)
            func measures(_ choice: ChosenRanges) -> [UInt64] {
                [
                    choice.ranges.kilowattHours,
                    choice.ranges.filter { $0.series.vintage == 2025 }.kilowattHours,
                ]
            }
            func leftWhole(_ choice: ChosenRanges) -> UInt64 {
                held.subtracting(choice.ranges).wholeMegawattHours.kilowattHours
            }
            #expect(other.ranges.subtracting(held).isEmpty, "\(seed)")
            #expect(measures(other) == measures(best), "\(seed)")
            #expect(leftWhole(other) >= leftWhole(best), "\(seed)")
            #expect(
                other.ranges.wholeMegawattHours.kilowattHours
                    >= best.ranges.wholeMegawattHours.kilowattHours, "\(seed)")
        }
    }

    @Test(arguments: [
        ("2026-101..900", "2026-101..110 2026-111..120 2026-121..130"),
        ("2026-11..20 2026-41..50 2026-101..900", "2026-11..20 2026-41..50 2026-101..110"),
    ])
    func `the choices are the gaps first, and then close together`(held: String, expected: String) {
        var dice = SmallRandom(seed: 1)
        let chosen = (1...100).flatMap { _ in
            var choice = ChosenRanges(10, from: ranges(held), for: .transfer)
            choice.vary(in: ranges(held), among: 3, using: &dice)
            return choice.ranges
        }
        #expect(Set(chosen) == Set(ranges(expected)))
    }
}
