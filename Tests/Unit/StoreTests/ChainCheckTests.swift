import Foundation
import Ledger
import Merkle
import Primitives
import Replica
import SampleNetworks
import Testing

@testable import Store

/// Looks through all of a chain.
///
/// - Returns: what is found to be damaged; nil where nothing is.
func damage(of store: ChainStore) throws -> String? {
    var check = ChainCheck()
    do {
        while !check.isOver { try store.readNow { try check.step($0) } }
        return nil
    } catch StoreError.damaged(let what) {
        return what
    }
}

@Suite("Holding a chain against what proves it")
struct ChainCheckTests {
    @Test("A chain is whole at its founding and after each block, and made anew from a snapshot")
    func whole() throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        #expect(try damage(of: chain.store) == nil)
        for batch in busyBatches(&network) {
            try chain.make(batch)
            #expect(try damage(of: chain.store) == nil, "\(chain.replica.head.height)")
        }
        try chain.store.close()
        let varied = try VariedChain.make(try Directory())
        #expect(try damage(of: varied.store) == nil)
        try varied.store.close()
    }

    @Test("A chain that began with a snapshot is whole, at once and later")
    func restoredChain() throws {
        let directory = try Directory()
        var network = SampleNetwork()
        let chain = try SnapshotTests.busyChain(directory, &network)
        #expect(try damage(of: chain.store) == nil)
        try snapshot(of: chain, in: directory)
        try chain.store.close()
        var other = try restored(network.genesis, in: directory)
        #expect(try damage(of: other.store) == nil)
        let deferred = other.replica.head.frontier.size - 1
        for batch in SnapshotTests.furtherBatches(&network, deferred: deferred) {
            try other.make(batch)
            #expect(try damage(of: other.store) == nil)
        }
        try other.store.close()
    }

    @Test("A log of more than a tile is whole, and a byte of either level is found")
    func longLog() throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try chain.make(network.settling())
        for part in 0..<3 {
            try chain.make(
                (0..<100).map { number in
                    network.signed(
                        SampleNetwork.devices(named: ["\(part)-\(number)"]),
                        as: SampleNetwork.developer, by: "developer")
                })
        }
        #expect(chain.replica.head.frontier.size > 256)
        #expect(try damage(of: chain.store) == nil)
        try chain.store.close()
        for (sql, name) in [
            ("UPDATE log_tile SET hashes = zeroblob(32) WHERE level = 1", "log tile 0/0"),
            ("DELETE FROM log_tile WHERE level = 1", "log tile"),
        ] {
            let path = directory.file(name.replacing("/", with: "-"))
            try FileManager.default.copyItem(atPath: directory.file(), toPath: path)
            try tamper(path, sql)
            let store = try ChainStore(path: path, genesis: chain.genesis, creating: false)
            #expect(try damage(of: store) == name)
            try store.close()
        }
    }

    @Test(
        "What a disk has changed is found and named",
        arguments: [
            (
                "account 3 ",
                "UPDATE state SET value = zeroblob(9) WHERE key = x'020000000000000003'"
            ),
            ("the state has ", "DELETE FROM state WHERE key = (SELECT max(key) FROM state)"),
            ("bucket", "UPDATE bucket SET entries = zeroblob(96)"),
            ("bucket", "UPDATE bucket SET root = zeroblob(32)"),
            ("block 3", "UPDATE block SET finalization = x'00' WHERE height = 3"),
            ("block 3", "UPDATE block SET hash = zeroblob(32) WHERE height = 3"),
            ("block 3", "UPDATE block SET first_entry = 1 WHERE height = 3"),
            ("block 3", "DELETE FROM block WHERE height = 3"),
            ("entry #3", "UPDATE entry SET receipt = x'00' WHERE idx = 3"),
            ("entry #3", "UPDATE entry SET height = 4 WHERE idx = 3"),
            ("entry #3", "DELETE FROM entry WHERE idx = 3"),
            ("entry #0", "UPDATE log_tile SET hashes = zeroblob(length(hashes))"),
            ("reads of D2", "UPDATE reading_run SET devices = devices & ~4"),
            ("reads of D1", "DELETE FROM reading_run"),
            ("a run of readings", "UPDATE reading_run SET readings = substr(readings, 2)"),
            ("reads of D1", "UPDATE device_total SET reads = 0 WHERE device = 1"),
            ("energy of ", "UPDATE placement_run SET end = end + 1"),
            ("energy of ", "DELETE FROM placement_run"),
            (
                "a run of placements",
                """
                UPDATE placement_run SET placements = CAST(
                    substr(placements, 1, length(placements) - 6) || x'07'
                    || substr(placements, -5) AS BLOB)
                """
            ),
            ("the total of issued", "UPDATE total SET value = value + 1 WHERE name = 'issued'"),
        ])
    func damaged(name: String, sql: String) throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        for batch in busyBatches(&network) { try chain.make(batch) }
        try chain.store.close()
        try tamper(directory.file(), sql)
        let store = try ChainStore(path: directory.file(), genesis: chain.genesis, creating: false)
        let found = try #require(try damage(of: store), "\(sql)")
        #expect("\(found) ".contains(name))
        try store.close()
    }

    @Test("A check goes on where it was saved, also in a copy of the file")
    func resumed() async throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        for batch in busyBatches(&network) { try chain.make(batch) }
        var check = ChainCheck()
        while check.place != .devices(after: 1) { try chain.store.readNow { try check.step($0) } }
        try await chain.store.save(check)
        try chain.store.copy(to: directory.file("copy"))
        let copy = try ChainStore(
            path: directory.file("copy"), genesis: chain.genesis, creating: false)
        #expect(try await copy.savedCheck() == check)
        while !check.isOver { try copy.readNow { try check.step($0) } }
        try await copy.save(check)
        #expect(try await copy.savedCheck() == ChainCheck())
    }
}
