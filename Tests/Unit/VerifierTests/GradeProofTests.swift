import Foundation
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Verifier
import Wire

@Suite("Grades in proofs of format 9")
struct GradeProofTests {
    typealias Sample = SampleNetwork

    /// The entries of the submission that waited, and of the reviewer's mint.
    private static let submission: UInt64 = 5
    private static let mint: UInt64 = 8

    @Test("Every depth proves the grade")
    func grades() throws {
        let chain = try ProofChain.graded()
        let table: [(UInt64, UInt32, ProtoGrade, ProofFile.Version)] = [
            (101, 2021, .declared, .first), (102, 2021, .reviewed, .ninth),
            (103, ProofChain.year, .signed, .ninth),
        ]
        for (project, vintage, grade, version) in table {
            let range = try #require(try chain.minted(project, vintage))
            #expect(try chain.prove(range, keepingIn: "grades").file.version == version)
            for depth in ProofDepth.allCases {
                let file = try chain.proof(of: .drecs(range), form: ProofForm(depth: depth))
                #expect(chain.report(try #require(file).bytes).statement?.grade == grade)
            }
            let part = try #require(try chain.proof(of: .energy([range]))).bytes
            #expect(chain.report(part).statement?.grade == grade)
            try chain.keep(part, as: "part \(project)", in: "grades")
        }
        try chain.remove()
    }

    @Test("A request to spend allowance needs format 11")
    func allowance() throws {
        var chain = try ProofChain.graded()
        var parameters = GenesisDocument.localParameters.requiringApprovals(from: Timestamp(1))
        parameters.rules = 11
        let request = Action.submitReads(.with { $0.usesAllowance = true })
        let steps: [(SampleNetworks.Action, UInt64, String, [ReadRow])] = [
            (.setParameters(.with { $0.parameters = parameters }), 1, "initiative", []),
            (Sample.devices(named: ["two"]), 5, "developer", []),
            (request, 5, "developer", [Sample.history(2, "2022-03-01", 2_000)]),
        ]
        for (index, (action, account, name, reads)) in steps.enumerated() {
            let bytes = chain.network.signed(action, as: account, by: [name], reads: reads)
            let time = ProofChain.gradedStart + 800 + 10 * UInt64(index)
            try chain.make([bytes], now: time * 1_000)
        }
        let range = try #require(try chain.minted(101, 2022))
        var file = try chain.prove(range, keepingIn: "grades").file
        #expect(file.version == .eleventh && chain.report(file.bytes).statement?.grade == .declared)
        let part = try #require(try chain.proof(of: .energy([range]))).bytes
        #expect(chain.report(part).statement?.grade == .declared)
        try chain.keep(part, as: "part with allowance", in: "grades")
        file.version = .tenth
        #expect(chain.report(file.bytes).statement == nil)
        try chain.remove()
    }

    @Test("A grade needs format 9, and format 9 needs a reason")
    func versions() throws {
        let chain = try ProofChain.graded()
        let range = try #require(try chain.minted(102, 2021))
        var file = try #require(try chain.proof(of: .drecs(range), form: .init(depth: .holdings)))
        file.version = .sixth
        try chain.expect(.lineage, file, "a grade in format 6")
        file = try #require(
            try chain.proof(of: .drecs(chain.range(1, 2)), form: .init(depth: .holdings)))
        file.version = .ninth
        try chain.expect(.lineage, file, "a declared pool in format 9")
        try chain.remove()
    }

    @Test("The peak power of a device's panels needs format 9")
    func panels() throws {
        var chain = try ProofChain.graded()
        let device = Sample.device("two") { $0.panelWatts = 120_000 }
        let bytes = chain.network.signed(Sample.devices([device]), as: 5, by: "developer")
        try chain.make([bytes], now: (ProofChain.gradedStart + 800) * 1_000)
        let effective = Timestamp(device.details.commissioned)
        let table: [(String, ProofSubject, ProofFile.Version, ProofFile.Version, ProofStep)] = [
            ("panels", .device(DeviceID(2), effective: effective), .ninth, .sixth, .log),
            ("no panels", .device(DeviceID(1), effective: effective), .first, .ninth, .lineage),
            ("a part with panels", .devices([1...2]), .ninth, .eighth, .lineage),
            ("a part without panels", .devices([1...1]), .eighth, .ninth, .lineage),
        ]
        for (name, subject, version, wrong, step) in table {
            var file = try #require(try chain.proof(of: subject))
            #expect(file.version == version)
            try chain.expect(nil, file, name)
            file.version = wrong
            try chain.expect(step, file, "\(name) in format \(wrong.rawValue)")
        }
        try chain.remove()
    }

    @Test("Another account's mint counts only with the owner's submission of the same rows")
    func mintByReviewer() throws {
        let chain = try ProofChain.graded()
        let range = try #require(try chain.minted(102, 2021))
        let file = try #require(try chain.proof(of: .drecs(range), form: .init(depth: .issuance)))
        let honest = try Forger(file)
        try chain.expect(nil, honest.file(), "a mint by a reviewer")
        // Whoever sends the mint must not decide whether the energy counts as measured.
        for (entry, isEstimated) in [(Self.submission, true), (Self.mint, false)] {
            var forger = honest
            forger[entry].body.channel = .paymentEvent
            let bytes = try forger.file().bytes
            let notes = chain.report(bytes).statement?.standing.flatMap(\.parts).flatMap(\.notes)
            #expect(notes?.contains(.estimated) == isEstimated)
            try chain.keep(bytes, as: "payments in entry \(entry)", in: "grades")
        }
        let defects: [(String, (inout Forger) throws -> Void)] = [
            ("no submission", { $0.entries.removeAll { $0.index == Self.submission } }),
            ("a submission of other rows", { $0[Self.submission].accepted.windowsRoot[0] ^= 1 }),
            ("a mint that names another owner", { $0[Self.mint].body.mint.owner = 6 }),
            ("a mint for the reviewer", { $0[Self.mint].placed.issues[0].owner = 6 }),
            (
                "a pool that claims to be attested",
                {
                    try $0.change(ProtoProjectValue.self, .project(PoolID(102))) {
                        $0.grade = .attested
                    }
                }
            ),
        ]
        for (name, make) in defects {
            var forger = honest
            try make(&forger)
            try chain.expect(.lineage, forger.file(), name)
        }
        try chain.remove()
    }
}

extension ProofChain {
    private typealias Action = SampleNetworks.Action

    /// Seconds. All forged files share one genesis file, so this chain switches to rules 9.
    static let gradedStart = Sample.beginning / 1_000 + 3_600
    fileprivate static let year = UInt32(CivilDay(Timestamp(gradedStart)).year)

    /// A5 has declared, reviewed and signed energy. Its reviewer A6 signs with the key `agent`.
    static func graded() throws -> ProofChain {
        var chain = try ProofChain()
        var parameters = GenesisDocument.localParameters
        parameters.rules = 9
        parameters = parameters.requiringApprovals(from: Timestamp(1))
        parameters.accountAllowanceWh = 5_000
        let change = Action.setParameters(.with { $0.parameters = parameters })
        try chain.make([chain.network.signed(change, as: 1, by: "initiative")])
        func act(
            _ action: Action, as account: UInt64, by names: String..., reads: [ReadRow] = [],
            after seconds: UInt64 = 0
        ) throws {
            let bytes = chain.network.signed(action, as: account, by: names, reads: reads)
            try chain.make([bytes], now: (gradedStart + seconds) * 1_000)
        }
        try act(Sample.registration("developer", .developer), as: 1, by: "initiative", "developer")
        try act(Sample.registration("agent", .auditor), as: 1, by: "initiative", "agent")
        let device = Sample.device("one") { $0.meterKey = publicKey("meter") }
        try act(Sample.devices([device]), as: 5, by: "developer")
        let first = [Sample.history(1, "2021-03-01", 5_000)]
        try act(.submitReads(.init()), as: 5, by: "developer", reads: first)
        let counters = [
            Sample.aggregate(1, time("2021-04-01"), 100),
            Sample.aggregate(1, time("2021-04-02"), 7_100),
        ]
        try act(.submitReads(.init()), as: 5, by: "developer", reads: counters)
        try act(Sample.commit(.evidence, to: [6]), as: 5, by: "developer")
        try act(
            Sample.approval(6, of: 1...1, from: "2021-01-01", checksMeters: true), as: 6,
            by: "agent")
        let windows = try chain.store.readNow { try $0.reads(by: LogIndex(5), from: 0, limit: 2) }
        let rows = try #require(windows).map { Sample.row($0.window) }
        try act(Sample.mint(5, for: 5), as: 6, by: "agent", reads: rows)
        let hour = Sample.delta(1, Timestamp(gradedStart + 60), Timestamp(gradedStart + 660), 3_000)
        let signed = Sample.signed(hour, in: chain.network.genesis.hash)
        try act(.submitReads(.init()), as: 5, by: "developer", reads: [signed], after: 700)
        return chain
    }
}
