import Ledger
import Merkle
import Primitives
import SampleNetworks
import Store
import Testing
import Verifier

@Suite struct ProofPartTests {
    @Test(
        "Every set of leaves reaches the root by its shared path, and by no shorter or longer one")
    func sharedPaths() {
        for size in 1...9 {
            let hashes = (0..<size).map { LogHash.leaf([UInt8($0)]) }
            let tree = LogTree(leafHashes: hashes)
            for subset in 1..<1 << size {
                let indices = (0..<size).filter { subset >> $0 & 1 == 1 }
                let (leaves, path) = (
                    indices.map { ($0, hashes[$0]) }, tree.sharedPath(of: indices)
                )
                #expect(LogTree.root(of: leaves, size: size, sharedPath: path) == tree.root)
                #expect(LogTree.root(of: leaves, size: size, sharedPath: path + [.zero]) == nil)
                #expect(
                    LogTree.root(of: leaves + leaves.suffix(1), size: size, sharedPath: path) == nil
                )
                #expect(
                    path.isEmpty
                        || LogTree.root(of: leaves, size: size, sharedPath: path.dropLast()) == nil)
            }
        }
    }

    @Test("A node proves as many first D-RECs as fit, by readings and by bytes")
    func firstPart() throws {
        var plant = try MeteredChain()
        for device in [UInt64(1), 2] {
            let rows = (0..<UInt64(4_600)).map {
                SampleNetwork.history(device, "2021-03-01", 100, hours: $0..<$0 + 1)
            }
            try plant.chain.make([plant.chain.reads(rows, as: MeteredChain.developer)])
        }
        let (chain, ranges) = (
            plant.chain, [try plant.chain.range(1, 5), try plant.chain.range(8, 920)]
        )
        let file = try #require(try chain.proof(of: .energy(ranges)))
        #expect(file.subject.id == "DREC101-2021-1..5,8..902" && file.bytes.count < 120 * 9_000)
        let small = try chain.store.readNow {
            try $0.proofFile(
                of: .energy(ranges), network: chain.network.genesis.hash, sizes: 0...50_000)
        }
        let bytes = try #require(small).bytes
        let statement = try #require(chain.report(bytes).statement)
        #expect(statement.ranges == ranges.first(kilowattHours: statement.kilowattHours))
        #expect(
            statement.sources.count == 10 * statement.kilowattHours && statement.kilowattHours < 50)
        try plant.chain.remove()
    }

    @Test("A proof of claims shows their successors and bindings, for one account only")
    func claims() throws {
        var plant = try MeteredChain(rules: 9)
        let reading = SampleNetwork.history(1, "2021-03-01", 5_000)
        try plant.chain.make([plant.chain.reads([reading], as: MeteredChain.developer)])
        let entry = try plant.make(SampleNetwork.redeem([SampleNetwork.range(1, 2)]))
        try plant.make(SampleNetwork.recordClaim("old", binding: [entry]))
        try plant.make(SampleNetwork.recordClaim("new", replacing: ["old"]))
        let old = Digest.sha256(Array("old".utf8))
        let new = Digest.sha256(Array("new".utf8))
        let ids = [old, new].sorted { $0.hex < $1.hex }
        let owner = AccountID(MeteredChain.developer)
        var file = try #require(try plant.chain.proof(of: .claims(ids, of: owner)))
        let claims = try #require(plant.chain.report(file.bytes).statement).claims
        #expect(file.version == .ninth && claims.map(\.id) == ids)
        for claim in claims {
            #expect(claim.successor == (claim.id == old ? new : nil))
            #expect(claim.redemptions == (claim.id == old ? [LogIndex(entry)] : []))
        }
        let foreign = ProofSubject.claims(ids, of: AccountID(MeteredChain.buyer))
        #expect(try plant.chain.proof(of: foreign) == nil)
        for subject in [foreign, .claims([new], of: owner)] {
            file.subject = subject
            #expect(!plant.chain.report(file.bytes).holds)
        }
        try plant.chain.remove()
    }

    @Test(
        "Ids have one spelling and bounded ranges",
        arguments: [
            "DREC101-2026-1,2", "DREC101-2026-3..3", "DREC101-2026-5,1", "DREC101-2026-", "D0",
            "D1..5", "D1..D10001", "D1..D18446744073709551615", "A3:", "A3:ab",
            "D3:" + Digest.zero.hex,
            "A3:\(Digest.zero.hex),\(Digest.zero.hex)",
            (1...257).map { "D\(2 * $0)" }.joined(separator: ","),
        ])
    func invalidIDs(id: String) {
        #expect(ProofSubject(part: id) == nil)
    }
}
