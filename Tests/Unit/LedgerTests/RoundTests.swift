import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L84.
struct RoundTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let page = Party.developer.step(Sample.commit(.page))
    private let end = Party.developer.endRound

    init() throws { ledger = try .withParties(rules: 11) }

    private func operation(_ name: String = "operation") throws -> ProtoOperationValue? {
        try ledger.state.operation(
            id: Sample.round(0, of: name).operation, of: AccountID(3), role: .trading,
            at: ledger.now)
    }

    private var storedCount: Int { ledger.leaves.keys.count { $0.kind == .operation } }

    @Test mutating func `only the next round of an unfinished operation applies`() throws {
        expectRefused(.roundInvalid, "round.number") {
            try ledger.apply([page], round: Sample.round(1))
        }
        let first = try ledger.apply([page, page], round: Sample.round(0))
        let wrong = Party.developer.step(Sample.commit(.message))
        expectRefused(.roundUsed, "steps[0].round.number") {
            try ledger.apply([wrong, page], round: Sample.round(0))
        }
        expectRefused(.documentInvalid) { try ledger.apply([page, wrong], round: Sample.round(1)) }
        var last = Sample.round(1, isLast: true)
        last.userData = hash("result")
        let second = try ledger.apply([end], round: last)
        #expect(second.receipt.previousRound == first.index.rawValue + 1)
        #expect(second.receipt.events.isEmpty)
        #expect(Data(second.receiptBytes) == second.receipt.canonicalBytes)
        #expect(try operation()?.userData == hash("result") && operation()?.finished == true)
        expectRefused(.roundUsed) { try ledger.apply([page], round: Sample.round(2)) }
        try ledger.seal()
    }

    @Test mutating func `neither a delegate nor a key of another role uses up an id`() throws {
        let meter = Party.developer.only(.metering)
        expectRefused(.roundInvalid, "round.role") {
            try ledger.apply([meter.endRound], round: Sample.round(0))
        }
        try ledger.apply([meter.endRound], round: Sample.round(0, role: .metering))
        try ledger.apply([Party.aggregator.acting(for: .client).endRound], round: Sample.round(0))
        try ledger.apply([Party.client.endRound], round: Sample.round(0))
        try ledger.apply([Party.developer.only(.trading).endRound], round: Sample.round(0))
        expectRefused(.roundUsed) { try ledger.apply([end], round: Sample.round(0)) }
        try ledger.seal()
    }

    @Test mutating func `a round has one role, an id of 16 bytes, and stands first`() throws {
        let changes: [(String, (inout ProtoRound) -> Void)] = [
            ("operation", { $0.operation.append(0) }), ("role", { $0.role = 0 }),
            ("role", { $0.role = 9 }), ("role", { $0.role = 32 }), ("number", { $0.number = .max }),
            ("user_data", { $0.userData = Data(count: 33) }),
        ]
        for (field, change) in changes {
            var round = Sample.round(0)
            change(&round)
            expectRefused(.roundInvalid, "round.\(field)") {
                try ledger.apply([page], round: round)
            }
        }
        var second = page
        second.body.round = Sample.round(0)
        expectRefused(.roundInvalid, "steps[1].round") { try ledger.apply([page, second]) }
        expectRefused(.roundInvalid, "round") { try ledger.apply([end]) }
        expectRefused(.groupInvalid) { try ledger.apply([end, page], round: Sample.round(0)) }
    }

    @Test mutating func `whoever could begin a round can end it, and no stranger`() throws {
        try ledger.suspend(3)
        try ledger.apply([end], round: Sample.round(0))
        try ledger.delegate([], of: .client, to: .aggregator)
        try ledger.apply([Party.aggregator.acting(for: .client).endRound], round: Sample.round(0))
        expectRefused(.notAuthorised) {
            try ledger.apply([Party.buyer.acting(for: .client).endRound], round: Sample.round(0))
        }
        expectRefused(.unknownKey) {
            try ledger.apply([Party(account: 5, keys: ["new"]).endRound], round: Sample.round(0))
        }
        var shared = try LedgerHarness.consortium()
        #expect(try shared.status(of: 7) == .pending)
        try shared.apply([Consortium.auditor.endRound], round: Sample.round(0))
    }

    @Test mutating func `a round may remove the key that signs it`() throws {
        let removal = Party.buyer.step(.changeKeys(.with { $0.remove = [publicKey("buyer")] }))
        try ledger.apply([removal], round: Sample.round(0, role: .admin))
        let next = Sample.round(1, role: .admin)
        expectRefused(.keyRemoved) { try ledger.apply([Party.buyer.endRound], round: next) }
        try ledger.apply([Party.buyer.only(.admin).endRound], round: next)
        try ledger.seal()
    }

    @Test mutating func `an id is free 35 days after its last round`() throws {
        try ledger.apply([end], round: Sample.round(0))
        try ledger.advance(secondsPerDay)
        try ledger.apply([end], round: Sample.round(1))
        try ledger.advance(35 * secondsPerDay - 1)
        let bytes = try ledger.signed([end], round: Sample.round(0))
        let refusal = #expect(throws: Refusal.self) { try ledger.apply(bytes: bytes) }
        #expect(refusal?.code == .roundUsed && refusal?.limit == ledger.now.rawValue + 1)
        try ledger.advance(1)
        #expect(try operation() == nil)
        expectRefused(.roundInvalid) { try ledger.apply([end], round: Sample.round(2)) }
        try ledger.apply(bytes: bytes)
        #expect(try operation()?.nextRound == 1 && storedCount == 1)
        try ledger.seal()
    }

    @Test mutating func `each new id deletes the two oldest expired ones`() throws {
        for number in 1...5 { try ledger.apply([end], round: Sample.round(0, of: "\(number)")) }
        let keys = ledger.history.suffix(5).compactMap {
            StateKey.operation(
                $0.transaction.body.round.operation, of: AccountID(3), role: .trading)
        }
        try ledger.advance(35 * secondsPerDay)
        try ledger.apply([end], round: Sample.round(0))
        try ledger.apply([end], round: Sample.round(1))
        #expect(keys.map { ledger.leaves[$0] != nil } == [false, false, true, true, true])
        var counts: [Int] = []
        for name in ["a", "b", "c"] {
            try ledger.apply([end], round: Sample.round(0, of: name))
            counts.append(storedCount)
        }
        #expect(counts == [3, 3, 4])
        try ledger.seal()
    }

    /// The harness's oracle also compares the leaves with the rounds after each block.
    @Test(arguments: TestTier.seeds(3, large: 200))
    mutating func `of the attempts at a round, the first valid one applies`(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        let wrong = Party.developer.step(Sample.commit(.message))
        for _ in 0..<30 {
            let name = "\(random.below(4))"
            let known = try operation(name)
            let round = Sample.round(known?.nextRound ?? 0, of: name, isLast: random.below(4) == 0)
            var isUsed = known?.finished == true
            for _ in 0..<3 {
                let choice = Int(random.below(4))
                let steps = [[page, wrong], [end], [page], [page, page]][choice]
                var code: RefusalCode?
                do {
                    try ledger.apply(steps, round: round)
                } catch let refusal as Refusal {
                    code = refusal.code
                }
                #expect(code == (isUsed ? .roundUsed : choice == 0 ? .documentInvalid : nil))
                if code == nil { isUsed = true }
            }
            if random.below(3) == 0 { try ledger.advance(random.below(30) * secondsPerDay) }
        }
        try ledger.seal()
    }
}
