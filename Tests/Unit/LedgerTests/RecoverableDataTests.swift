import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// The parts of rules 9 that let private data survive a member, or be erased. A4 sponsors A6.
struct RecoverableDataTests {
    typealias Sample = SampleNetwork

    @Test("Any key of an account may sign an empty change of keys", arguments: [8, 9] as [UInt64])
    func emptyChange(rules: UInt64) throws {
        var ledger = try LedgerHarness.withParties(rules: rules)
        let empty = Action.changeKeys(ProtoChangeKeys())
        try ledger.expect(rules == 9 ? nil : .countInvalid, empty, by: .buyer.only(.admin))
        try ledger.expect(rules == 9 ? nil : .notAuthorised, empty, by: .buyer.only(.metering))
        try ledger.delegate(.all, of: .client, to: .buyer)
        try ledger.expect(.notAuthorised, empty, by: .developer.acting(for: .client))
    }

    @Test("A claim is a document without readers or replies", arguments: [8, 9] as [UInt64])
    func claims(rules: UInt64) throws {
        let ledger = try LedgerHarness.withParties(rules: rules)
        try ledger.expect(rules == 9 ? nil : .documentInvalid, Sample.commit(.claim), by: .buyer)
        try ledger.expect(.documentInvalid, Sample.commit(.claim, to: [7]), by: .buyer)
    }

    @Test("Only the client erases a case that its sponsor opened with it alone")
    func papersOfAnApplicant() throws {
        var ledger = try LedgerHarness.withParties(rules: 9)
        let papers = try ledger.perform(Sample.commit(.case, to: [6]), by: .aggregator)
        let shared = try ledger.perform(Sample.commit(.case, to: [6, 7]), by: .aggregator)
        let foreign = try ledger.perform(Sample.commit(.case, to: [6]), by: .auditor)
        try ledger.expect(nil, Sample.withdraw(.case, papers), by: .client)
        try ledger.expect(.documentUnknown, Sample.withdraw(.case, papers), by: .buyer)
        for other in [shared, foreign] {
            try ledger.expect(.documentUnknown, Sample.withdraw(.case, other), by: .client)
        }
    }

    @Test("A suspended account's new case includes its sponsor or the initiative")
    func appeals() throws {
        var ledger = try LedgerHarness.withParties(rules: 9)
        try ledger.suspend(6)
        try ledger.expect(.documentInvalid, Sample.commit(.case, to: [5]), by: .client)
        for readers: [UInt64] in [[1], [4], [1, 5]] {
            try ledger.expect(nil, Sample.commit(.case, to: readers), by: .client)
        }
    }
}
