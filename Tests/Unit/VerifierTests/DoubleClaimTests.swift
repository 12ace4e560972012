import Ledger
import LedgerSchema
import Mutations
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

/// Double claims that a proof cannot show, and that a node finds in its index.
struct DoubleClaimTests {
    private static func june(_ device: UInt64, _ energy: UInt64) -> [ReadRow] {
        [SampleNetwork.history(device, "2021-06-01", "2021-07-01", energy)]
    }

    private func claims(_ chain: ProofChain) throws -> [String] {
        func read() throws -> [String] {
            try chain.store.readNow { try $0.doubleClaims() }.map {
                "\($0.cause) \($0.earlier) \($0.later)"
            }
        }
        // Blocks examine only the suspects that they touch, which must miss nothing.
        let kept = try read()
        try chain.store.advance { try $0.indexAllDoubles() }
        #expect(try read() == kept)
        return kept
    }

    private func verdict(_ id: String, _ chain: ProofChain) throws -> Standing.Verdict {
        let range = try #require(DRECRange(id))
        let lots = try chain.store.readNow { try $0.lots(holding: range, at: Timestamp(0)) }
        return Standing(of: range, facts: try #require(lots).flatMap(\.facts)).worst
    }

    private func switchRules(_ chain: inout ProofChain) throws {
        var parameters = chain.network.genesis.parameters
        parameters.rules = 7
        let action = Action.setParameters(.with { $0.parameters = parameters })
        try chain.make(
            [chain.network.signed(action, as: 1, by: "initiative")],
            now: SampleNetwork.beginning + 2_000)
        try chain.make([], now: SampleNetwork.beginning + 600_000)
    }

    @Test(
        "Energy issued again beside its given-up certificate is doubted until that is cancelled"
    )
    func givenUp() throws {
        var school = try AttestedChain(rules: 6)
        defer { try? school.chain.remove() }
        let evidence = try #require(try school.submit(Self.june(1, 3_000_000)))
        try school.attest(evidence)
        try school.issue(evidence)
        try school.request(2, 2)
        try school.anchor(2, 2, number: 501)
        try school.revoke(evidence)
        try school.attempt(
            SampleNetwork.retire([AttestedChain.eacs(2, 2)], .correction), as: 2, by: "developer")
        #expect(try claims(school.chain) == [])
        try school.attest(evidence)
        try school.issue(evidence)
        #expect(
            try claims(school.chain) == [
                "withdrawnSerial DREC101-2021-1001..2000 DREC101-2021-3001..4000"
            ])
        #expect(try verdict("DREC101-2021-3001", school.chain) == .doubted)
        #expect(try verdict("DREC101-2021-2001..3000", school.chain) == .available)
        try switchRules(&school.chain)
        let cancel = ProtoAnchorCertificates.with {
            ($0.project, $0.vintage, $0.first, $0.last) = (101, 2021, 2, 2)
            ($0.refused, $0.document) = (true, hash("cancelled"))
        }
        try school.attempt(
            .anchorCertificates(cancel), as: AttestedChain.registrar, by: "registrar")
        #expect(
            try claims(school.chain) == []
                && verdict("DREC101-2021-3001", school.chain) == .available)
    }

    @Test("Only the numbers that two spellings share are doubted")
    func spellings() throws {
        var school = try AttestedChain(rules: 6)
        defer { try? school.chain.remove() }
        let evidence = try #require(try school.submit(Self.june(1, 6_000_000)))
        try school.attest(evidence)
        try school.issue(evidence)
        try school.request(1, 6)
        try school.anchor(1, 2, number: 501)
        for (first, block): (UInt64, String) in [(3, "n.j."), (5, "NY")] {
            let anchor = ProtoAnchorCertificates.with {
                ($0.project, $0.vintage, $0.first, $0.last) = (101, 2021, first, first + 1)
                ($0.block, $0.number, $0.issued, $0.document) = (block, 502, 1, hash("document"))
            }
            try school.attempt(
                .anchorCertificates(anchor), as: AttestedChain.registrar, by: "registrar")
        }
        #expect(
            try claims(school.chain) == [
                "respelledNumber DREC101-2021-1001..2000 DREC101-2021-2001..3000"
            ])
    }

    @Test("Runs are looked up by registry, block and numbers, also after a registry is renamed")
    func numbers() throws {
        var school = try AttestedChain(rules: 6)
        defer { try? school.chain.remove() }
        let evidence = try #require(try school.submit(Self.june(1, 9_000_000)))
        try school.attest(evidence)
        try school.issue(evidence)
        try school.request(1, 9)
        try school.anchor(1, 6, number: 501)
        try school.anchor(7, 7, number: .max - 1)
        try school.anchor(8, 8, number: 500)
        try school.retire(2, 3, id: "R-1")
        func found(_ numbers: ClosedRange<UInt64>?, _ names: [Facet: FilterValue] = [:]) throws
            -> [UInt64]
        {
            var query = ListQuery<CertificateRecord>(names)
            query.numbers = numbers
            var (firsts, next): ([UInt64], LotPosition?) = ([], nil)
            repeat {
                let page = try school.chain.store.readNow { [query, next] in
                    try $0.list(query, behind: next, limit: 1, at: Timestamp(0))
                }
                (firsts, next) = (firsts + page.items.map(\.first), page.next)
            } while next != nil
            return firsts
        }
        #expect(try found(500...502) == [1, 2, 8] && found(506...506) == [4])
        #expect(try found(507...UInt64.max) == [7] && found(0...499) == [])
        #expect(try found(nil, [.certificateBlock: .text("n.j.")]) == [1, 2, 4, 7, 8])
        #expect(try found(500...502, [.certificateBlock: .text("-")]) == [])
        let renamed: [Facet: FilterValue] = [.certificateRegistry: .text("New Name")]
        #expect(try found(500...500, renamed) == [])
        var programme = SampleNetwork.programme(in: "ZAF", registrar: AttestedChain.registrar)
        programme.registry = "NEW-NAME"
        let change = ProtoSetProgramme.with {
            ($0.number, $0.programme) = (AttestedChain.programme, programme)
        }
        try school.attempt(.setProgramme(change), as: 1, by: "initiative")
        #expect(try found(500...500, renamed) == [8])
    }

    @Test("Claims follow random readings, mints and withdrawals", arguments: TestTier.seeds(3))
    func random(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        var plant = try MeteredChain(rules: 6)
        defer { try? plant.chain.remove() }
        for (device, name) in [(3, "sold"), (4, "bought"), (0, "third")] as [(UInt64, String)] {
            try plant.make(
                SampleNetwork.devices([SampleNetwork.device(name) { $0.meterHash = hash("meter") }])
            )
            guard device > 0 else { continue }
            let end = time("2021-06-0\(2 * device)").rawValue
            try plant.make(.closeDevice(.with { ($0.device, $0.effective) = (device, end) }))
        }
        var sent: [MeteredChain.Submission] = []
        var seen: Set<[String]> = []
        for _ in 0..<60 {
            let old = sent.randomElement(using: &random)
            switch (random.below(7), old) {
            case (0, let old?):
                _ = try plant.attempt(
                    .withdrawReads(.with { $0.entry = old.entry }), reads: old.rows)
            case (1...2, let old?):
                let entry = try plant.attempt(
                    .mint(.with { $0.evidence = old.entry }), reads: old.rows)
                if let entry { sent.append(.init(entry: entry, rows: old.rows)) }
            case (let roll, _):
                let day = "2021-06-0\(1 + random.below(7))"
                let rows = [
                    SampleNetwork.history(2 + random.below(4), day, 1 + random.below(2_000))
                ]
                let action = Action.submitReads(.with { $0.deferMint = roll == 3 })
                if let entry = try plant.attempt(action, reads: rows) {
                    sent.append(.init(entry: entry, rows: rows))
                }
            }
            seen.insert(try claims(plant.chain))
        }
        #expect(seen.count > 2)
    }

    @Test(
        "A meter's time on a second device is doubted until one reading is withdrawn",
        arguments: [0, 1])
    func meter(withdrawn: Int) throws {
        var plant = try MeteredChain(rules: 6)
        defer { try? plant.chain.remove() }
        func register(_ name: String) throws {
            try plant.make(
                SampleNetwork.devices([SampleNetwork.device(name) { $0.meterHash = hash("meter") }])
            )
        }
        try register("sold")
        let first = try plant.submit(Self.june(3, 2_000_000))
        try plant.make(
            .closeDevice(.with { ($0.device, $0.effective) = (3, time("2021-08-01").rawValue) }))
        try register("bought")
        // July was not claimed by the first device, and August is the second's own.
        try plant.submit([SampleNetwork.history(4, "2021-07-01", "2021-09-01", 1_000_000)])
        #expect(try claims(plant.chain) == [])
        let second = try plant.submit(Self.june(4, 2_000_000))
        #expect(
            try claims(plant.chain) == ["sharedMeter DREC101-2021-1..2000 DREC101-2021-3001..5000"])
        let entry = [first, second][withdrawn]
        try plant.make(.withdrawReads(.with { $0.entry = entry.entry }), reads: entry.rows)
        #expect(try claims(plant.chain) == [])
    }
}
