import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L83. The developer has the D-RECs 1 to 10,000.
struct GroupTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let page = Party.developer.step(Sample.commit(.page))
    private let beyondStock = Party.developer.step(
        Sample.trade([Sample.range(20_000, 20_000)], to: 5))

    init() throws {
        ledger = try .withParties(rules: 11)
        try ledger.submit([
            Sample.history(1, "2021-01-01", "2021-02-01", 6_000_000),
            Sample.history(1, "2021-02-01", "2021-03-01", 4_000_000),
        ])
        try ledger.seal()
    }

    /// A request, and a message that replies to it.
    private var conversation: [SampleStep] {
        [
            Party.buyer.step(Sample.commit(.request, to: [3])), page,
            Party.developer.step(Sample.commit(.message, to: [5]), refersBack: 2),
        ]
    }

    private func parts(of group: Data) throws -> [Data] {
        try ProtoSignedTransaction(serializedBytes: group).steps.map(\.canonicalBytes)
    }

    private func joined(_ parts: [Data]) throws -> Data {
        try ProtoSignedTransaction.with {
            $0.steps = try parts.map { try ProtoSignedTransaction(serializedBytes: $0) }
        }.canonicalBytes
    }

    @Test mutating func `each step is an entry, and is read with its reference resolved`() throws {
        let bytes = try ledger.signed(conversation)
        let first = try ledger.apply(bytes: bytes).index.rawValue
        let steps = Array(ledger.history.suffix(3))
        #expect(steps.map(\.index.rawValue) == [first, first + 1, first + 2])
        #expect(try steps.map(\.transaction.bytes) == parts(of: bytes))
        #expect(steps.map(\.submitted?.bytes) == [bytes, nil, nil])
        #expect(steps[0].submitted?.id == steps[0].transaction.id)
        #expect(ledger.execution.work.transactions == 1 && ledger.execution.work.signatures == 3)
        #expect(try ledger.state.document(steps[2].index)?.thread == first + 1)
        let stored = try Transaction(
            entry: steps[2].transaction.bytes, at: steps[2].index, network: ledger.network)
        try stored.checkSignatures()
        #expect(stored.body.commitDocument.thread == first + 1)
        #expect(stored.body == steps[2].transaction.body && stored.id == steps[2].transaction.id)
        try ledger.seal()
    }

    @Test mutating func `a refusal names its step, also for a signature or an expiry`() throws {
        var late = page
        late.body.notAfter = ledger.now.rawValue - 1
        expectRefused(.expired, "steps[1].not_after") { try ledger.apply([page, late]) }
        let stranger = Party(account: 3, keys: ["buyer"]).step(Sample.commit(.page))
        expectRefused(.notAuthorised, "steps[3].signers") {
            try ledger.apply(conversation + [stranger])
        }
        var group = try ProtoSignedTransaction(serializedBytes: ledger.signed(conversation))
        group.steps[2].signatures[0][5] ^= 1
        expectRefused(.signatureInvalid, "steps[2].signatures[0]") {
            try ledger.apply(bytes: group.canonicalBytes)
        }
    }

    @Test mutating func `no step can be dropped, moved, repeated, exchanged or sent alone`() throws
    {
        let own = try parts(of: ledger.signed(conversation))
        let other = try parts(of: ledger.signed([page, page, page]))
        let forgeries = [
            [own[0]], [own[0], own[1]], [own[1], own[2]], [own[0], own[2], own[1]],
            [own[0], own[1], own[1]], own + [own[2]], [own[0], other[1], own[2]],
        ]
        for parts in forgeries {
            expectRefused(.groupInvalid) { try ledger.apply(bytes: joined(parts)) }
            let inBlock = try #require(Transaction.submissions(ofEntries: parts))
            expectRefused(.groupInvalid) {
                for bytes in inBlock {
                    _ = try Transaction(decoding: bytes, network: ledger.network)
                }
            }
        }
        let plain = try ledger.signed([page])
        let whole = try joined(own)
        #expect(
            Transaction.submissions(ofEntries: [plain] + own + [plain]) == [plain, whole, plain])
        #expect(Transaction.submissions(ofEntries: [whole]) == nil)
        expectRefused(.notCanonical, "steps[0]") {
            try ledger.apply(bytes: joined([whole, whole]))
        }
        expectRefused(.notCanonical) { try ledger.apply(bytes: plain + whole) }
        expectRefused(.notCanonical) { try ledger.apply(bytes: whole + plain) }
    }

    @Test mutating func `a reference stays within the group and fills an empty field`() throws {
        let wrong = [
            Party.buyer.step(Sample.commit(.request, to: [3]), refersBack: 2),
            Party.buyer.step(Sample.commit(.request, to: [3], thread: 0), refersBack: 1),
            Party.developer.step(RefusalExamples.profile(), refersBack: 1),
        ]
        for step in wrong {
            expectRefused(.groupInvalid, "steps[1].refers_back") { try ledger.apply([page, step]) }
        }
    }

    @Test func `a proposal stores its reference resolved, and later steps see no effect`() throws {
        var ledger = try LedgerHarness.consortium()
        let member = Consortium.members[1]
        var comment = ProtoCommentOnProposal()
        comment.reason = "It is ready."
        let steps = [
            member.step(Consortium.activate(7)),
            member.step(.commentOnProposal(comment), refersBack: 1),
        ]
        let number = try ledger.apply(steps).index.rawValue
        #expect(try ledger.proposal(number).comments.map(\.reason) == ["It is ready."])
        #expect(try ledger.status(of: 7) == .pending)
        let review = [
            Consortium.developer.step(Sample.commit(.case, to: [1])),
            Consortium.members[0].step(Sample.review(0, account: 5), refersBack: 1),
            member.step(Sample.review(0, account: 5, content: nil), refersBack: 2),
        ]
        let papers = try ledger.apply(review).index.rawValue
        #expect(try ledger.proposal(papers + 2).body.reviewDocument.document == papers)
    }

    @Test mutating func `a rollback forgets what the steps had looked up`() throws {
        try ledger.perform(Sample.suspend(device: 1), by: .initiative)
        let rows = [Sample.history(1, "2021-03-01", 1_000)]
        let steps = [
            Party.initiative.step(Sample.suspend(device: 1, .unspecified)),
            SampleStep(.submitReads(.init()), as: 3, by: ["developer"], reads: rows), beyondStock,
        ]
        let bytes = try ledger.signed(steps)
        let refusal = #expect(throws: Refusal.self) { try ledger.apply(bytes: bytes) }
        #expect(refusal?.field.hasPrefix("steps[2]") == true)
        #expect(try ledger.refusal(of: rows)?.code == .deviceSuspended)
    }

    @Test mutating func `300 small steps fit, and eight of 1,024 lots`() throws {
        ledger.isAudited = false
        expectRefused(.groupInvalid, "steps") {
            try ledger.apply(Array(repeating: page, count: 301))
        }
        try ledger.apply(Array(repeating: page, count: 300))
        /// Cuts 512 D-RECs into a lot each.
        func cutting(_ part: UInt64) -> [SampleStep] {
            let odd = stride(from: 512 * part + 1, to: 512 * (part + 1), by: 2).map {
                Sample.range($0, $0)
            }
            return [
                Party.developer.step(Sample.trade(odd, to: 5)),
                Party.buyer.step(Sample.trade(odd, to: 3)),
            ]
        }
        let bytes = try ledger.signed((0..<19).flatMap(cutting) + [page])
        let refusal = #expect(throws: Refusal.self) { try ledger.apply(bytes: bytes) }
        #expect(refusal?.code == .groupInvalid && refusal?.limit == 32_768)
        for part in 0..<16 as Range<UInt64> { try ledger.apply(cutting(part)) }
        let large = stride(from: 1 as UInt64, to: 8 * 1_024, by: 1_024).map {
            Party.developer.step(Sample.trade([Sample.range($0, $0 + 1_023)], to: 5))
        }
        try ledger.apply(large)
        let consumed = ledger.history.suffix(8).map {
            $0.receipt.events[0].lotsMoved.consumed.count
        }
        #expect(consumed == Array(repeating: 1_024, count: 8))
    }

    @Test func `earlier rules refuse all of it, but their dry run takes steps`() throws {
        var old = try LedgerHarness.withParties(rules: 10)
        expectRefused(.rulesNotInForce, "group") { try old.apply(conversation) }
        expectRefused(.rulesNotInForce, "round") { try old.apply([page], round: Sample.round(0)) }
        expectRefused(.rulesNotInForce, "conditions") {
            try old.apply([page], conditions: [Sample.unchanged(.documents, 3, since: 0)])
        }
        #expect(try old.dryRun(conversation).count == 3)
        try old.apply([page])
        try old.seal()
        #expect(!old.leaves.keys.contains { $0.kind == .lastChange })
    }

    /// The same steps, one by one on a copy, are the model.
    @Test(arguments: TestTier.seeds(3, large: 200))
    mutating func `a group does what its steps do in a row, or nothing`(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        var counts = (applied: 0, refused: 0)
        for _ in 0..<40 {
            let steps = (0..<2 + random.below(3)).map { _ in step(&random) }
            var model = ledger
            let wrong = try steps.firstIndex { step in
                let action = try #require(step.body.action)
                return try model.refusal(action, as: step.body.account, by: step.names) != nil
            }
            let before = ledger.leaves
            let tried = Result { try ledger.dryRun(steps) }
            do {
                try ledger.apply(steps)
                counts.applied += 1
                #expect(wrong == nil && ledger.leaves == model.leaves)
                let receipts = ledger.history.suffix(steps.count).map(\.receipt)
                #expect(receipts == model.history.suffix(steps.count).map(\.receipt))
                #expect(try tried.get().map(\.receipt) == receipts)
            } catch let refusal as Refusal {
                counts.refused += 1
                #expect(refusal.field.hasPrefix("steps[\(wrong ?? -1)]") && ledger.leaves == before)
                #expect(throws: refusal) { try tried.get() }
            }
            if random.below(8) == 0 { try ledger.seal() }
        }
        #expect(counts.applied > 0 && counts.refused > 0)
    }

    private func step(_ random: inout SmallRandom) -> SampleStep {
        let first = 1 + random.below(12)
        let range = Sample.range(first, first + random.below(2))
        return switch random.below(8) {
        case 0, 1: Party.developer.step(Sample.trade([range], to: 5))
        case 2: Party.buyer.step(Sample.trade([range], to: 3))
        case 3: Party.developer.step(Sample.devices(named: ["roof \(random.below(20))"]))
        case 4: Party.buyer.step(Sample.commit(.request, to: [3]))
        default: page
        }
    }

    @Test mutating func `a damaged group is refused, or is what its steps encode to`() throws {
        let conditions = [Sample.unchanged(.documents, 3, since: ledger.logSize)]
        let corpus = try [conversation, [page, beyondStock]].map {
            Array(try ledger.signed($0, round: Sample.round(0), conditions: conditions))
        }
        var mutator = Mutator(seed: 11, corpus: corpus)
        var accepted = 0
        for input in corpus + (0..<3_000).map({ _ in mutator.next() }) {
            guard let group = try? Transaction(decoding: Data(input), network: ledger.network),
                group.isGroup
            else { continue }
            accepted += 1
            #expect(try joined(group.steps.map(\.bytes)) == Data(input))
            #expect(Transaction.submissions(ofEntries: group.steps.map(\.bytes)) == [Data(input)])
            // Only signatures can differ, since the hash covers all else.
            #expect(
                try corpus.contains {
                    try Transaction(decoding: Data($0), network: ledger.network).steps.map(\.id)
                        == group.steps.map(\.id)
                })
        }
        #expect(accepted > corpus.count)
    }
}

extension LedgerHarness {
    fileprivate func dryRun(_ steps: [SampleStep]) throws -> [AppliedTransaction] {
        var trial = execution
        return try trial.dryRun(
            steps: steps.map { step in
                var body = step.body
                body.signers = step.names.map { name in .with { $0.publicKey = publicKey(name) } }
                return UnsignedStep(body: body, reads: step.reads)
            })
    }
}
