import Client
import Ledger
import Primitives
import Testing

@Suite("Splitting lots over transactions")
struct PortionTests {
    /// Lots of 3 kWh, with `gap` D-RECs of others between them.
    private func lots(_ count: Int, gap: Int) -> ArraySlice<DRECRange> {
        (0..<count).compactMap {
            DRECRange("DREC101-2025-\($0 * (3 + gap) + 1)..\($0 * (3 + gap) + 3)")
        }[...]
    }

    private func amount(_ ranges: [DRECRange]) -> UInt64 { ranges.reduce(0) { $0 + $1.count } }

    @Test("Neighbouring lots are one range, of as many lots as a transaction may consume")
    func neighbours() {
        var rest = lots(1_025, gap: 0)
        let first = Holdings.portion(of: &rest, upTo: .max)
        #expect(first.map(\.description) == ["DREC101-2025-1..3072"])
        #expect(amount(Holdings.portion(of: &rest, upTo: .max)) == 3)
        #expect(Holdings.portion(of: &rest, upTo: .max) == [])
    }

    @Test("Separate lots fill the ranges of a transaction, and the amount cuts the last one")
    func separate() {
        var rest = lots(300, gap: 1)
        #expect(Holdings.portion(of: &rest, upTo: 900).count == LedgerLimits.rangesPerAction)
        let second = Holdings.portion(of: &rest, upTo: 4)
        #expect(second.map(\.description) == ["DREC101-2025-1025..1027", "DREC101-2025-1029"])
    }
}
