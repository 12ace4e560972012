import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

@Suite("Stored readings")
struct ReadTableTests {
    private let directory: Directory
    private var network = SampleNetwork { $0.rules = 7 }
    private var chain: StoredChain

    /// A reading of several periods, a gap of a year, and a neighbouring device in between.
    private let rows = [
        SampleNetwork.history(1, "2021-03-01", "2021-09-01", 9_000),
        SampleNetwork.history(1, "2022-10-01", "2022-10-02", 2_000),
        SampleNetwork.history(1, "2022-10-02", "2022-10-03", 3_000),
        SampleNetwork.history(1, "2023-05-01", "2023-05-02", 4_000),
        SampleNetwork.history(2, "2022-05-01", "2022-05-02", 5_000),
    ]

    init() throws {
        directory = try Directory()
        chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try chain.make(network.settling())
        try #require(try chain.make([network.reads(rows)])?.transactions.count == 1)
    }

    private func energies(before: String? = nil, limit: Int = 9) throws -> [UInt64] {
        try chain.store.readNow {
            try $0.reads(of: DeviceID(1), before: before.map { time($0) }, limit: limit)
        }.map(\.window.energy.rawValue)
    }

    @Test("Queries pass over periods without readings")
    func gaps() throws {
        #expect(try energies() == [4_000, 3_000, 2_000, 9_000])
        #expect(try energies(before: "2022-10-02", limit: 2) == [2_000, 9_000])
        #expect(try energies(before: "2021-03-01") == [])
        let periods = ["2021-08-15", "2022-05-01", "2022-10-02"].map {
            DevicePeriod(DeviceID(1), from: time($0), to: time($0))
        }
        let found = try chain.store.readNow { try $0.reads(touching: periods, limit: 9) }
        #expect(found.map { $0.map(\.window.energy.rawValue) } == [[9_000], [], [3_000, 2_000]])
    }

    @Test("New tables begin with their keys, as the integrity check of SQLite 3.40 assumes")
    func integrity() throws {
        try chain.store.copy(to: directory.file("copy"))
        let misordered = """
            SELECT DISTINCT t.name FROM pragma_table_list t, pragma_table_info(t.name) c
            WHERE t.wr AND c.pk NOT IN (0, c.cid + 1)
            """
        let answers = try DatabaseQueue(path: directory.file("copy")).read { db in
            try [misordered, "PRAGMA integrity_check"].map { try String.fetchAll(db, sql: $0) }
        }
        // Backups make an exception for this released table.
        #expect(answers == [["withdrawn"], ["ok"]])
    }

    @Test("The table of 0.6.0 becomes what a replay makes, after withdrawals too")
    mutating func migrated() throws {
        let withdrawal = network.signed(
            .withdrawReads(.with { ($0.entry, $0.rows) = (3, [1, 3]) }),
            as: SampleNetwork.developer, by: "developer", reads: rows)
        try chain.make([withdrawal])
        #expect(try energies() == [3_000, 9_000])
        try chain.store.copy(to: directory.file("copy"))
        try chain.store.close()
        try unpackHistory(of: directory.file())
        let store = try ChainStore(path: directory.file(), genesis: chain.genesis, creating: false)
        #expect(try store.differences(from: directory.file("copy")) == [])
        try store.close()
    }
}
