import Ledger
import Primitives
import SampleNetworks
import Wire

extension LedgerHarness {
    /// The developer has produced 300 D-RECs. The buyer holds 1 to 60, and has redeemed 1 to 10.
    static func sold() throws -> LedgerHarness {
        var ledger = try LedgerHarness.production()
        try ledger.submit(march(1...3, of: 1, 100_000))
        try ledger.perform(SampleNetwork.trade([serials(1, 60)], to: 5), by: .developer)
        try ledger.perform(SampleNetwork.redeem([serials(1, 10)]), by: .buyer)
        try ledger.seal()
        return ledger
    }

    /// The auditor opens a recall, and the other one confirms it unless told otherwise.
    @discardableResult
    mutating func recall(_ ranges: [ProtoRange], confirming: Bool = true) throws -> UInt64 {
        let document = try perform(SampleNetwork.commit(.case, to: [1, 3]), by: .auditor)
        let number = try perform(
            SampleNetwork.openRecall(ranges, of: 3, case: document), by: .auditor)
        if confirming { try perform(SampleNetwork.recall(.confirm, number), by: .metering) }
        try seal()
        return number
    }

    func owed(for recall: UInt64) throws -> UInt64? { try state.recall(LogIndex(recall))?.owed }
}

/// D-RECs of 2023 in the developer's first pool.
func serials(_ first: UInt64, _ last: UInt64) -> ProtoRange {
    SampleNetwork.range(first, last, vintage: 2023)
}
