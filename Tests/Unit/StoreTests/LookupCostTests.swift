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

/// Rows are damaged or removed behind the store's back, to show that it does not visit them.
@Suite("Proofs and double claims read only what they need")
struct LookupCostTests {
    typealias Sample = SampleNetwork

    private func statement(
        ofRedemption entry: UInt64, _ chain: StoredChain
    ) throws -> ProofStatement {
        let file = try chain.store.readNow {
            try $0.proofFile(of: .redemption(LogIndex(entry)), network: chain.genesis.hash)
        }
        let report = ProofCheck.report(
            on: try #require(file).bytes, genesis: chain.genesis.json.canonicalBytes)
        return try #require(report.statement, "\(report.lines)")
    }

    private func grant(_ roles: KeyRoles, to delegate: UInt64, _ network: inout Sample) -> Data {
        let action = ProtoChangeDelegation.with {
            ($0.delegate, $0.roles) = (delegate, roles.rawValue)
        }
        return network.signed(.changeDelegation(action), as: Sample.developer, by: "developer")
    }

    @Test(
        "A delegate's earlier grant is found without reading the entries since",
        arguments: [KeyRoles.trading, .devices])
    func earlierGrant(roles: KeyRoles) throws {
        let directory = try Directory()
        var network = Sample()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try chain.make(
            network.settling() + [network.reads([Sample.history(1, "2021-03-01", 1_000)])])
        try chain.make([grant(roles, to: Sample.buyer, &network), grant(.all, to: 1, &network)])
        try chain.make(
            (0..<20).map { network.reads([Sample.history(2, "2021-04-01", 9, hours: $0..<$0 + 1)]) }
        )
        // A delegate without the role may sign too, but its grant has no place in the file.
        let signers = roles == .trading ? ["buyer"] : ["developer", "buyer"]
        try chain.make([
            network.signed(Sample.redeem([Sample.range(1, 1)]), as: Sample.developer, by: signers),
            grant(.all, to: Sample.buyer, &network),
        ])
        try tamper(directory.file(), "UPDATE entry SET receipt = x'ff' WHERE idx BETWEEN 6 AND 25")
        #expect(try statement(ofRedemption: 26, chain).depth == .readings)
        try chain.store.close()
    }

    @Test("A node that began with a snapshot proves a later redemption without its history")
    func afterSnapshot() throws {
        let directory = try Directory()
        var network = Sample()
        var chain = try SnapshotTests.busyChain(directory, &network, members: 0)
        try snapshot(of: chain, in: directory)
        var other = try restored(network.genesis, in: directory)
        let action = Sample.redeem([Sample.range(9, 10)])
        let block = try #require(
            try chain.make([network.signed(action, as: Sample.developer, by: "developer")]))
        try other.replay(Height(block.header.height), of: chain.store)
        let proved = try statement(ofRedemption: block.header.logSize - 1, other)
        #expect(proved.depth == .holdings && proved.worst?.verdict == .redeemed)
        #expect(throws: ProofUnavailableError.historyNotHeld) {
            try statement(ofRedemption: 8, other)
        }
        try chain.store.close()
        try other.store.close()
    }

    @Test("A block examines only the suspects whose time or energy it changes")
    func suspects() throws {
        let directory = try Directory()
        var network = Sample { $0.rules = 6 }
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        let actions: [ProtoTransactionBody.OneOf_Action] = [
            Sample.devices([Sample.device("sold") { $0.meterHash = hash("meter") }]),
            .closeDevice(.with { ($0.device, $0.effective) = (3, time("2021-08-01").rawValue) }),
            Sample.devices([Sample.device("bought") { $0.meterHash = hash("meter") }]),
        ]
        try chain.make(network.settling())
        func submit(_ day: String, _ devices: UInt64...) throws {
            let rows = devices.map { Sample.history($0, day, 2_000) }
            try #require(try chain.make([network.reads(rows)]) != nil)
        }
        func later(after number: UInt64 = 0, limit: Int = 9) throws -> [String] {
            try chain.store.readNow { try $0.doubleClaims(after: number, limit: limit) }
                .map { "\($0.number) \($0.later)" }
        }
        for action in actions {
            try chain.make([network.signed(action, as: Sample.developer, by: "developer")])
        }
        try submit("2021-06-01", 3, 4)
        #expect(try later().count == 1)
        try tamper(directory.file(), "DELETE FROM double_claim")
        try submit("2021-06-01", 1, 2)
        try submit("2021-09-01", 4)
        #expect(try later() == [])
        try submit("2021-06-02", 3, 4)
        let all = try later()
        #expect(all.count == 2)
        #expect(try later(limit: 1) + later(after: 1) == all)
        try chain.store.close()
    }
}
