import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import Testing
import Verifier
import Wire

@Suite("Recalls in proofs of format 9")
struct RecallProofTests {
    typealias Sample = SampleNetwork

    /// The entry that opens the recall.
    private static let recall: UInt64 = 14
    private static let buyer: UInt64 = 8

    private var chain: ProofChain

    /// The buyer holds the first two of five D-RECs, and two reviewers recall the first three.
    init() throws {
        chain = try ProofChain.graded()
        try act(Sample.registration("metering", .auditor), as: 1, by: "initiative", "metering")
        try act(Sample.registration("buyer", .buyer), as: 1, by: "initiative", "buyer")
        try act(Sample.trade([Sample.range(1, 2)], to: Self.buyer), as: 5, by: "developer")
        try act(Sample.commit(.case, to: [5]), as: 6, by: "agent")
        try act(Sample.openRecall([Sample.range(1, 3)], of: 5, case: 13), as: 6, by: "agent")
        try act(Sample.recall(.confirm, Self.recall), as: 7, by: "metering")
    }

    @Test("A proof shows the recall as it stood at the proof's block")
    mutating func statuses() throws {
        #expect(try notes(1, 5, as: "confirmed") == [.recallOpen])
        #expect(try notes(4, 5, as: "beside a recall").isEmpty)
        try act(Sample.recall(.appeal, Self.recall), as: 5, by: "developer")
        #expect(try notes(1, 5, as: "appealed") == [.recallOpen])
        try act(Sample.recall(.uphold, Self.recall), as: 1, by: "initiative")
        try act(
            Sample.replace(
                Sample.range(1, 1), of: Self.buyer, with: Sample.range(4, 4), in: Self.recall),
            as: Self.buyer, by: "buyer")
        #expect(try notes(1, 1, as: "replaced") == [.recalled, .recallReplaced])
        #expect(try notes(2, 3, as: "final") == [.recalled])
        #expect(try notes(4, 4, as: "replacement").isEmpty)
        try chain.remove()
    }

    @Test("A dismissed recall leaves no note")
    mutating func dismissed() throws {
        try act(Sample.recall(.dismiss, Self.recall), as: 1, by: "initiative")
        #expect(try notes(1, 5, as: "dismissed").isEmpty)
        try chain.remove()
    }

    @Test("An older format cannot hide a recall")
    func olderFormat() throws {
        var file = try #require(
            try chain.proof(of: .drecs(chain.range(1, 2)), form: .init(depth: .holdings)))
        #expect(file.version == .ninth)
        file.version = .sixth
        try chain.expect(.state, file, "a recall in format 6")
        try chain.remove()
    }

    /// The notes of a proof, which must be the same at every depth.
    private func notes(_ first: UInt64, _ last: UInt64, as name: String) throws
        -> Set<Standing.Note>
    {
        var found: Set<Set<Standing.Note>> = []
        for depth in ProofDepth.allCases {
            let file = try chain.proof(
                of: .drecs(chain.range(first, last)), form: ProofForm(depth: depth))
            let bytes = try #require(file).bytes
            let report = chain.report(bytes)
            let statement = try #require(report.statement, "\(name), \(depth): \(report)")
            found.insert(Set(statement.standing.flatMap(\.parts).flatMap(\.notes)))
            try chain.keep(bytes, as: "\(name) \(depth)", in: "grades")
        }
        #expect(found.count == 1, "\(name): \(found)")
        return try #require(found.first)
    }

    private mutating func act(
        _ action: SampleNetworks.Action, as account: UInt64, by names: String...
    ) throws {
        let bytes = chain.network.signed(action, as: account, by: names)
        try chain.make([bytes], now: (ProofChain.gradedStart + 800) * 1_000)
    }
}
