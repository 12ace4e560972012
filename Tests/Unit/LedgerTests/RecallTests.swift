import Ledger
import Primitives
import SampleNetworks
import Testing
import Wire

@Suite("Recalls and replacements (L53, L54)")
struct RecallTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness

    private let resale = Sample.trade([serials(30, 31)], to: 4)
    private let ownSale = Sample.trade([serials(299, 300)], to: 4)

    init() throws { ledger = try .sold() }

    @Test("One reviewer freezes nothing, and its recall expires")
    mutating func unconfirmed() throws {
        let recall = try ledger.recall([serials(1, 100)], confirming: false)
        try ledger.expect(nil, resale, by: .buyer)
        try ledger.expect(.reviewerNotIndependent, Sample.recall(.confirm, recall), by: .auditor)
        for party in [Party.initiative, .developer, .buyer] {
            var copy = ledger
            #expect(throws: Refusal.self) {
                try copy.perform(Sample.recall(.confirm, recall), by: party)
            }
        }
        try ledger.expect(nil, Sample.recall(.dismiss, recall), by: .auditor)
        try ledger.advance(31 * secondsPerDay)
        try ledger.expect(.recallInvalid, Sample.recall(.confirm, recall), by: .metering)
    }

    @Test("A recall freezes what was sold or redeemed, and the producer owes it")
    mutating func confirmed() throws {
        let recall = try ledger.recall([serials(1, 100)])
        #expect(try ledger.owed(for: recall) == 60)
        try ledger.expect(.frozen, resale, by: .buyer)
        try ledger.expect(.replacementsOwed, ownSale, by: .developer)
        try ledger.expect(.replacementsOwed, Sample.redeem([serials(300, 300)]), by: .developer)
        let replacement = Sample.replace(serials(1, 60), of: 5, with: serials(101, 160), in: recall)
        try ledger.expect(.recallInvalid, replacement, by: .buyer)
        try ledger.perform(replacement, by: .developer)
        try ledger.seal()
        #expect(try ledger.owed(for: recall) == 0)
        try ledger.expect(nil, ownSale, by: .developer)
        try ledger.expect(nil, Sample.redeem([serials(101, 160)]), by: .buyer)
        try ledger.expect(
            .alreadySo, Sample.replace(serials(1, 1), of: 5, with: serials(161, 161), in: recall),
            by: .developer)
    }

    @Test("A holder takes as many replacements as it is owed once the recall is final")
    mutating func taking() throws {
        let recall = try ledger.recall([serials(1, 100)])
        try ledger.advance(31 * secondsPerDay)
        try ledger.expect(.recallInvalid, Sample.recall(.dismiss, recall), by: .initiative)
        for (recalled, taken) in [
            (serials(1, 60), serials(101, 161)), (serials(1, 61), serials(101, 161)),
        ] {
            try ledger.expect(
                .recallInvalid, Sample.replace(recalled, of: 5, with: taken, in: recall), by: .buyer
            )
        }
        let fair = Sample.replace(serials(1, 60), of: 5, with: serials(101, 160), in: recall)
        try ledger.expect(.recallInvalid, fair, by: .aggregator)
        try ledger.expect(nil, fair, by: .buyer)
    }

    @Test("An appeal ends the recall unless the initiative upholds it in time")
    mutating func appeals() throws {
        let recall = try ledger.recall([serials(1, 100)])
        let appeal = Sample.recall(.appeal, recall, held: [serials(30, 30)])
        try ledger.expect(.recallInvalid, appeal, by: .aggregator)
        try ledger.perform(appeal, by: .buyer)
        var upheld = ledger
        try upheld.perform(Sample.recall(.uphold, recall), by: .initiative)
        try upheld.advance(61 * secondsPerDay)
        try upheld.expect(.replacementsOwed, ownSale, by: .developer)
        try ledger.advance(61 * secondsPerDay)
        try ledger.expect(.recallInvalid, Sample.recall(.uphold, recall), by: .initiative)
        try ledger.expect(nil, ownSale, by: .developer)
        try ledger.expect(nil, resale, by: .buyer)
    }

    @Test("From rules 11 on the initiative dismisses a lapsed recall", arguments: [10, 11])
    func lateDismissal(rules: UInt64) throws {
        var ledger = try LedgerHarness.production { $0.rules = rules }
        try ledger.submit(march(1...3, of: 1, 100_000))
        let recall = try ledger.recall([serials(1, 100)])
        try ledger.perform(Sample.recall(.appeal, recall), by: .developer)
        try ledger.advance(61 * secondsPerDay)
        let dismissal = Sample.recall(.dismiss, recall)
        try ledger.expect(.accountKindNotPermitted, dismissal, by: .developer)
        try ledger.expect(rules < 11 ? .recallInvalid : nil, dismissal, by: .initiative)
    }

    @Test("A dismissal frees all but the replaced D-RECs, which would count twice")
    mutating func dismissal() throws {
        let recall = try ledger.recall([serials(1, 100)])
        try ledger.perform(
            Sample.replace(serials(11, 20), of: 5, with: serials(101, 110), in: recall),
            by: .developer)
        try ledger.perform(Sample.recall(.dismiss, recall), by: .initiative)
        try ledger.expect(nil, resale, by: .buyer)
        try ledger.expect(nil, ownSale, by: .developer)
        try ledger.expect(.frozen, Sample.trade([serials(20, 21)], to: 4), by: .buyer)
    }

    @Test("Overlapping recalls owe each D-REC once")
    mutating func overlap() throws {
        let first = try ledger.recall([serials(5, 40)])
        let second = try ledger.recall([serials(1, 8), serials(30, 70)])
        #expect(try [ledger.owed(for: first), ledger.owed(for: second)] == [36, 24])
    }

    @Test(
        "A recall takes over what it skipped once the other has ended", arguments: [true, false]
    )
    mutating func takingOver(isDismissed: Bool) throws {
        let first = try ledger.recall([serials(5, 40)])
        let second = try ledger.recall([serials(1, 8), serials(30, 70)])
        try ledger.expect(.alreadySo, Sample.recall(.confirm, second), by: .auditor)
        try ledger.perform(Sample.recall(.appeal, first), by: .developer)
        if isDismissed {
            try ledger.perform(Sample.recall(.dismiss, first), by: .initiative)
        } else {
            try ledger.advance(61 * secondsPerDay)
        }
        try ledger.expect(nil, Sample.trade([serials(30, 30)], to: 4), by: .buyer)
        try ledger.perform(Sample.recall(.confirm, second), by: .auditor)
        // The buyer holds 1 to 8 and 30 to 60.
        #expect(try ledger.owed(for: second) == 39)
        try ledger.expect(.frozen, Sample.trade([serials(30, 30)], to: 4), by: .buyer)
        try ledger.expect(nil, Sample.trade([serials(20, 20)], to: 4), by: .buyer)
        try ledger.expect(.alreadySo, Sample.recall(.confirm, second), by: .auditor)
    }

    @Test("A recall of one lot more than a transaction marks can be finished once it is final")
    mutating func manyLots() throws {
        try ledger.approve(3...3)
        try ledger.submit(march(1...9, of: 3, 250_000))
        let pool = try #require(
            ledger.leaves.keys.filter { $0.kind == .series }.map(\.series).max())
        func range(_ first: UInt64, _ last: UInt64) -> ProtoRange {
            var range = serials(first, last)
            range.project = pool.project.rawValue
            return range
        }
        for start in [UInt64(1), 513] {
            let sold = stride(from: start, to: start + 512, by: 2).map { range($0, $0) }
            try ledger.perform(Sample.trade(sold, to: 5), by: .developer)
        }
        try ledger.perform(Sample.trade([range(1_025, 1_025)], to: 5), by: .developer)
        let recall = try ledger.recall([range(1, 1_025)])
        #expect(try ledger.owed(for: recall) == 512)
        try ledger.advance(31 * secondsPerDay)
        try ledger.perform(Sample.recall(.confirm, recall), by: .auditor)
        #expect(
            try ledger.state.recall(LogIndex(recall))?.status(at: ledger.now.rawValue) == .final)
        #expect(try ledger.owed(for: recall) == 513)
        try ledger.expect(.alreadySo, Sample.recall(.confirm, recall), by: .metering)
    }

    @Test("Recalled readings cannot be withdrawn, even while their producer holds the D-RECs")
    mutating func withdrawal() throws {
        let submission = try ledger.submit(march(4...4, of: 1, 100_000))
        try ledger.recall([serials(301, 400)])
        let refusal = #expect(throws: Refusal.self) {
            try ledger.withdraw([], of: submission, placedBy: submission)
        }
        #expect(refusal?.code == .frozen)
    }

    @Test("A recall names only issued D-RECs")
    mutating func unissued() throws {
        let document = try ledger.perform(Sample.commit(.case, to: [3]), by: .auditor)
        try ledger.expect(
            .beyondMinted, Sample.openRecall([serials(1, 301)], of: 3, case: document), by: .auditor
        )
    }
}
