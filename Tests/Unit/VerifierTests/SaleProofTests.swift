import Foundation
import Ledger
import Merkle
import Primitives
import Replica
import SampleNetworks
import SwiftProtobuf
import Testing
import Verifier
import Wire

@Suite("Proofs of format 7")
struct SaleProofTests {
    typealias Sample = SampleNetwork

    @Test("Escrow and each way out of it are proved at every depth")
    func sales() throws {
        var chain = try ProofChain.selling()
        let table: [(UInt64, [String], UInt64)] = [
            (1, ["mint", "escrow", "deliver"], 6), (4, ["mint", "escrow", "deliver"], 6),
            (11, ["mint", "escrow", "cancelSale"], 5), (21, ["mint", "escrow", "deliver"], 6),
            (31, ["mint", "escrow"], 5), (41, ["mint", "escrow", "cancelSale"], 5),
        ]
        for (first, actions, owner) in table {
            let (file, statement) = try chain.prove(
                chain.range(first, first + 1), keepingIn: "sales")
            #expect(file.version == .seventh && statement.steps.map(\.action) == actions)
            #expect(statement.steps.last?.to == AccountID(owner))
            #expect(statement.worst?.verdict == (actions.count == 2 ? .offered : .available))
            #expect(statement.limits.contains { $0.contains("omits reviews and suspensions") })
        }
        // A D-REC between two sold ranges stays within reach of older verifiers.
        #expect(try chain.prove(chain.range(3, 3)).file.version == .first)
        try chain.act(Sample.redeem([Sample.range(1, 1)]), as: 6)
        try chain.act(Sample.suspend(device: 1, .keyCompromised), as: 1)
        try chain.prove(chain.range(1, 50), keepingIn: "sales")
        // The node doubts this energy now, which its proof cannot show.
        try chain.act(Sample.suspend(device: 1, .falseData), as: 1)
        #expect(chain.report(try chain.proof(2, 3).bytes).statement?.worst?.verdict == .available)
        try chain.remove()
    }

    @Test("An account needs format 7 only with a consent or with recovery allowed")
    func accounts() throws {
        let chain = try ProofChain.selling()
        for (id, version): (UInt64, ProofFile.Version) in [
            (5, .first), (6, .seventh), (7, .seventh),
        ] {
            var file = try #require(try chain.proof(of: .account(AccountID(id))))
            #expect(file.version == version)
            try chain.expect(nil, file, "account \(id) under rules 8")
            file.version = version == .seventh ? .sixth : .seventh
            try chain.expect(.log, file, "account \(id) in another format")
        }
        try chain.remove()
    }

    @Test("A sale's proof needs its format and every one of its parts")
    func parts() throws {
        let chain = try ProofChain.selling()
        let file = try chain.proof(1, 5)
        var older = file
        older.version = .sixth
        try chain.expect(.log, older, "a sale in format 6")
        var changed = [ProofFile](repeating: file, count: file.entries.count + file.state.count)
        for index in file.entries.indices { changed[index].entries.remove(at: index) }
        for index in file.state.indices {
            changed[file.entries.count + index].state.remove(at: index)
        }
        #expect(!changed.contains { chain.report($0.bytes).holds })
        try chain.remove()
    }

    private typealias Defect = ForgeryTests.Defect

    /// Entry 7 puts 1..2 and 4..5 of A5 into escrow for A6, and entry 9 delivers them.
    private static let ofDelivery: [Defect] = [
        Defect(name: "delivery to another buyer", step: .lineage) { $0[7].body.openSale.buyer = 7 },
        Defect(name: "escrow of fewer ranges than delivered", step: .lineage) {
            $0[7].body.openSale.ranges.removeLast()
        },
        Defect(name: "escrow of other ranges", step: .lineage) {
            $0[7].body.openSale.ranges[1].last = 6
        },
        Defect(name: "a partial delivery", step: .lineage) {
            $0[9].receipt.events[0].lotsMoved.consumed.removeLast()
            $0[9].receipt.events[0].lotsMoved.created.removeLast()
        },
        Defect(name: "delivery of another sale's lot", step: .lineage) {
            $0[9].receipt.events[0].lotsMoved.consumed[1].entry = 6
        },
        Defect(name: "delivery of a lot outside escrow", step: .lineage) {
            $0[9].receipt.events[0].lotsMoved.consumed[1].status = .active
        },
        Defect(name: "the buyer delivers", step: .lineage) { $0.sign(9, as: 6) },
        Defect(name: "a stranger delivers", step: .lineage) { $0.sign(9, as: 7) },
        Defect(name: "escrow by a stranger", step: .lineage) {
            for entry: UInt64 in [7, 9] { $0.sign(entry, as: 7) }
        },
        Defect(name: "a payment that delivers", step: .lineage) {
            $0[9].body.settleSale.step = .paid
        },
        Defect(name: "a cancellation for the buyer", step: .lineage) {
            $0[9].body.settleSale.step = .cancel
            $0[9].receipt.events[0].lotsMoved.action = .cancelSale
        },
        Defect(name: "delivery of an entry that is not a sale", step: .lineage) {
            $0[9].body.settleSale.sale = 5
        },
        Defect(name: "the initiative delivers with a trading key", step: .keys) {
            $0.sign(9, as: 1)
        },
    ]

    /// Entry 2 registers A6 with the consent of its two keys.
    private static let ofConsent: [Defect] = [
        Defect(name: "a consent to another takeover key", step: .signatures) {
            $0[2].body.registerAccount.takeoverKey = publicKey("initiative")
        },
        Defect(name: "a consent for another sponsor", step: .signatures) { $0[2].body.account = 2 },
        Defect(name: "an extended consent", step: .signatures) {
            $0[2].body.registerAccount.consent.notAfter += 1
        },
        Defect(name: "a consent of one key of two", step: .signatures) {
            $0[2].body.registerAccount.consent.signatures.removeLast()
        },
        Defect(name: "a consent with a short signature", step: .signatures) {
            $0[2].body.registerAccount.consent.signatures[1] = Data([1])
        },
        Defect(name: "an empty consent", step: .signatures) {
            $0[2].body.registerAccount.consent = .init()
        },
        Defect(name: "an expired consent", step: .signatures) { $0[2].receipt.time += 1 },
    ]

    @Test("A quorum's delivery is proved with its proposal, and by two outside accounts")
    func quorum() throws {
        var chain = try ProofChain.selling()
        var parameters = GenesisDocument.localParameters
        parameters.rules = 9
        parameters.sharedControl = 1
        try chain.act(.setParameters(.with { $0.parameters = parameters }), as: 1)
        let sale = try #require(try chain.proof(31, 32).entries.last?.index)
        let proposal = chain.replica.head.frontier.size
        try chain.act(Sample.settle(sale, .deliver), as: 2, after: 60)
        for member: UInt64 in [3, 4] {
            try chain.act(Sample.approve(proposal), as: member, after: 60)
        }
        let (file, statement) = try chain.prove(chain.range(31, 32), keepingIn: "sales")
        #expect(file.version == .ninth && statement.steps.last?.to == AccountID(6))
        var partial = file
        partial.entries.removeAll { $0.index == proposal }
        #expect(!chain.report(partial.bytes).holds)
        let approval = proposal + 2
        let defects: [Defect] = [
            Defect(name: "the buyer approves", step: .lineage) {
                $0.sign(approval, as: 6, roles: .admin)
            },
            Defect(name: "the proposer approves alone", step: .lineage) {
                $0.sign(approval, as: 2, roles: .admin)
            },
            Defect(name: "an approval by a trading key", step: .keys) { $0.sign(approval, as: 4) },
            Defect(name: "a proposal to cancel delivers", step: .lineage) {
                $0[proposal].body.settleSale.step = .cancel
            },
        ]
        for defect in defects {
            var forger = try Forger(file)
            try defect.make(&forger)
            try chain.expect(defect.step, try forger.file(), defect.name)
        }
        try chain.remove()
    }

    @Test("Only certificates that were in escrow need format 10, and they stay certificates")
    func certified() throws {
        var chain = try ProofChain.selling()
        var parameters = GenesisDocument.localParameters
        parameters.rules = 10
        try chain.act(.setParameters(.with { $0.parameters = parameters }), as: 1)
        try chain.act(
            Sample.registration("registrar", .registry), as: 1, and: ["registrar"], after: 60)
        try chain.act(Sample.irecProgramme(registrar: 8), as: 1, after: 60)
        try chain.act(
            .submitReads(.init()), as: 5,
            reads: [Sample.history(1, "2021-04-01", "2021-05-01", 7_000_000)], after: 120)
        try chain.act(Sample.requestIRECs(chain.range(1_001, 7_000)), as: 5, after: 120)
        let endings: [Standing.Verdict?] = [nil, nil, .offered, .available, .retired]
        for (index, verdict) in endings.enumerated() {
            let range = try chain.range(UInt64(index) * 1_000 + 1_001, UInt64(index + 2) * 1_000)
            try chain.act(Sample.recordIRECs(range, from: UInt64(index + 1)), as: 8, after: 120)
            let before = try chain.prove(range, keepingIn: "irecs")
            #expect(before.file.version != .tenth)
            let request = chain.replica.head.frontier.size
            try chain.act(Sample.commit(.request, to: [5]), as: 6, after: 120)
            try chain.act(
                Sample.openSale(
                    request, [ProtoRange(range)], to: 6,
                    payBy: Sample.beginning / 1_000 + 30 * 86_400), as: 5, after: 120)
            switch index {
            case 0: try chain.act(Sample.settle(request + 1, .deliver), as: 5, after: 120)
            case 1: try chain.act(Sample.settle(request + 1, .cancel), as: 6, after: 120)
            case 3: try chain.act(Sample.recordIRECs(range, from: nil), as: 8, after: 120)
            case 4: try chain.act(Sample.retireIRECs(range), as: 8, after: 120)
            default: break
            }
            let (file, statement) = try chain.prove(range, keepingIn: "irecs")
            #expect(file.version == .tenth)
            #expect(statement.worst?.verdict == verdict ?? before.statement.worst?.verdict)
            var older = file
            older.version = .ninth
            #expect(!chain.report(older.bytes).holds)
            guard index < 2 else { continue }
            var forger = try Forger(file)
            forger[request + 2].receipt.events[0].lotsMoved.created[0].status = .active
            try chain.expect(.lineage, try forger.file(), "escrow \(index) unlocks a certificate")
        }
        try chain.remove()
    }

    @Test("Forged sales and consents fail in their step")
    func forgeries() throws {
        let chain = try ProofChain.selling()
        let account = try #require(try chain.proof(of: .account(AccountID(6))))
        let sale = try chain.proof(1, 2)
        for (file, defects) in [(sale, Self.ofDelivery), (account, Self.ofConsent)] {
            try chain.expect(nil, try Forger(file).file(), "format 7 of \(file.subject.kind)")
            for defect in defects {
                var forger = try Forger(file)
                try defect.make(&forger)
                try chain.expect(defect.step, try forger.file(), defect.name)
            }
        }
        var arbitrated = try Forger(sale)
        arbitrated.sign(9, as: 1, roles: .admin)
        try chain.expect(nil, try arbitrated.file(), "the initiative delivers with an admin key")
        try chain.remove()
    }
}

extension Forger {
    /// Has another account sign an entry, with a key that is in force.
    fileprivate mutating func sign(_ entry: UInt64, as account: UInt64, roles: KeyRoles = .trading)
    {
        self[entry].body.account = account
        self[entry].body.signers[0].publicKey = publicKey("agent")
        let value = ProtoKeyValue.with { ($0.account, $0.roles) = (account, roles.rawValue) }
        leaves[.key(key("agent").publicKey)] = value.canonicalBytes
    }
}

extension ProofChain {
    /// Seconds. All forged files share one genesis file, so this chain switches to rules 8.
    private static let switched = Sample.beginning / 1_000 + 3_600

    fileprivate mutating func act(
        _ action: Action, as account: UInt64, and others: [String] = [], reads: [ReadRow] = [],
        after seconds: UInt64 = 0
    ) throws {
        let name = [
            "initiative", "east", "south", "west", "developer", "buyer", "agent", "registrar",
        ][Int(account) - 1]
        let bytes = network.signed(action, as: account, by: [name] + others, reads: reads)
        try make([bytes], now: (Self.switched + seconds) * 1_000)
    }

    /// Five paid sales from A5 to A6, of D-RECs 1, 2, 4 and 5 of each ten. The fourth stays open.
    fileprivate static func selling() throws -> ProofChain {
        var chain = try ProofChain()
        var parameters = GenesisDocument.localParameters
        parameters.rules = 8
        try chain.make([
            chain.network.signed(
                .setParameters(.with { $0.parameters = parameters }), as: 1, by: "initiative")
        ])
        try chain.act(Sample.registration("developer", .developer), as: 1, and: ["developer"])
        let buyer = Sample.registration("buyer", .buyer) { $0.keys.append(Sample.grant("clerk")) }
        try chain.act(
            try buyer.consented(
                by: [key("buyer"), key("clerk")], network: chain.network.network,
                account: .initiative, notAfter: Timestamp(switched)), as: 1)
        try chain.act(
            Sample.registration("agent", .buyer) { $0.allowsRecovery = true }, as: 1, and: ["agent"]
        )
        try chain.act(Sample.devices(named: ["one"]), as: 5)
        try chain.act(
            .submitReads(.init()), as: 5, reads: [Sample.history(1, "2021-03-01", 50_000)])
        let endings: [(first: UInt64, ProtoSaleStep?, by: UInt64)] = [
            (1, .deliver, 5), (11, .cancel, 6), (21, .deliver, 1), (31, nil, 0), (41, .cancel, 1),
        ]
        var request: UInt64 = 6
        for (first, step, account) in endings {
            let ranges = [Sample.range(first, first + 1), Sample.range(first + 3, first + 4)]
            try chain.act(Sample.commit(.request, to: [5]), as: 6)
            try chain.act(
                Sample.openSale(request, ranges, to: 6, payBy: switched + 30 * 86_400), as: 5)
            try chain.act(Sample.settle(request + 1, .paid), as: 6)
            if let step { try chain.act(Sample.settle(request + 1, step), as: account) }
            request += step == nil ? 3 : 4
        }
        try chain.make([], now: (switched + 60) * 1_000)
        return chain
    }

    /// Expects that only this step fails, or none, and stores the file for the other verifiers.
    func expect(_ step: ProofStep?, _ file: ProofFile, _ name: String) throws {
        let report = report(file.bytes)
        let failed = report.lines.filter { $0.verdict == .fails }.map(\.step)
        #expect(failed == (step.map { [$0] } ?? []), "\(name): \(report.lines)")
        #expect(report.holds == (step == nil))
        try ForgeryTests.keep(file.bytes, "\(step?.rawValue ?? "holds") \(name)", self)
    }
}
