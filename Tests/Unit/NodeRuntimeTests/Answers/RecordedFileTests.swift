import GRDB
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import Testing
import Wire

@Suite("The file of a chain with every kind of transaction")
struct RecordedFileTests {
    private let directory: Directory
    private let sample = SampleNetwork(name: "recorded") { $0.heartbeatMilliseconds = 0 }
    private let store: ChainStore
    private var history: RecordedHistory
    private var copy: String { directory.path + "/copy.sqlite" }

    init() throws {
        directory = try Directory()
        store = try ChainStore(
            path: directory.chain, genesis: sample.genesis, creating: true, durable: false)
        history = try RecordedHistory(sample, in: store)
    }

    /// But for actions, which a snapshot does not have.
    private func postings(in path: String) throws -> Set<Row> {
        try DatabaseQueue(path: path).read {
            try Row.fetchSet(
                $0, sql: "SELECT * FROM posting WHERE facet <> \(Facet.action.rawValue)")
        }
    }

    private func change(_ sql: String) throws {
        try DatabaseQueue(path: copy).write { try $0.execute(sql: sql) }
    }

    @Test("Restored from a snapshot, it finds the same by every filter")
    func restored() throws {
        let snapshot = directory.path + "/snapshot"
        _ = try store.readNow {
            try $0.writeSnapshot(of: sample.network, to: SnapshotFileWriter(path: snapshot))
        }
        try ChainStore.found(at: copy, genesis: sample.genesis, from: SnapshotFile(path: snapshot))
        let original = try postings(in: directory.chain)
        // Proposals need several members, which test_shared_control.py has.
        let facets = Facet.allCases.filter {
            $0.rawValue > 0 && ![.action, .proposalStatus].contains($0)
        }
        #expect(Set(original.map { $0[0] as Int64 }) == Set(facets.map(\.rawValue)))
        #expect(try postings(in: copy).symmetricDifference(original).isEmpty)
    }

    /// An older program's chain has no documents or sales, so it cannot lack their postings.
    private var beforeRules8: String { "facet < \(Facet.documentParty.rawValue)" }

    @Test("Meters, plants and facilities of an older program's chain are indexed once it is opened")
    func lookups() throws {
        try store.copy(to: copy)
        let facets = Facet.lookups.map { String($0.rawValue) }.joined(separator: ", ")
        try change(
            """
            DELETE FROM posting WHERE facet IN (\(facets)) AND \(beforeRules8);
            DELETE FROM grdb_migrations WHERE identifier = 'meters, plants and facilities'
            """)
        #expect(try store.differences(from: copy) == ["posting"])
        try ChainStore(path: copy, genesis: sample.genesis, creating: false).close()
        #expect(try store.differences(from: copy).isEmpty)
    }

    @Test("Filters that an older program's restore left out are there once it is opened")
    func restoredEarlier() throws {
        try store.copy(to: copy)
        try change(
            """
            DELETE FROM posting WHERE facet >= \(Facet.verificationOwner.rawValue)
                AND \(beforeRules8);
            DELETE FROM grdb_migrations WHERE identifier = 'filters of offers and verifications'
            """)
        #expect(try store.differences(from: copy) == ["posting"])
        try ChainStore(path: copy, genesis: sample.genesis, creating: false).close()
        #expect(try store.differences(from: copy).isEmpty)
    }

    @Test("Corrections and registries' retirements are indexed when a file is opened")
    func indexedLater() throws {
        // The registry retired one EAC then.
        let june = CivilMonth(try #require(CivilDay(year: 2023, month: 6, day: 11)?.start))
        try store.copy(to: copy)
        try change(
            """
            DELETE FROM posting WHERE facet BETWEEN 40 AND 43
                AND item IN (SELECT entry FROM registry_retirement);
            DELETE FROM tally WHERE topic BETWEEN 16 AND 18;
            UPDATE tally SET value = value - 1000 WHERE topic = 6 AND key = \(june.ordinal);
            DROP TABLE registry_retirement;
            DELETE FROM grdb_migrations
                WHERE identifier = 'corrections and registries'' retirements'
            """)
        try ChainStore(path: copy, genesis: sample.genesis, creating: false).close()
        #expect(try store.differences(from: copy).isEmpty)
    }

    @Test("Freezes are indexed when a file is opened")
    func lapsesIndexedLater() throws {
        try store.copy(to: copy)
        try change("DELETE FROM freeze")
        #expect(try store.differences(from: copy) == ["freeze"])
        try change(
            """
            DROP TABLE freeze; DROP TABLE cancellation;
            DELETE FROM grdb_migrations WHERE identifier = 'freezes and cancellations'
            """)
        try ChainStore(path: copy, genesis: sample.genesis, creating: false).close()
        #expect(try store.differences(from: copy).isEmpty)
    }

    @Test("Energy of devices that were suspended before an upgrade is doubted after it")
    mutating func suspensionsIndexedLater() throws {
        try history.apply(
            SampleNetwork.suspend(device: 2), as: RecordedHistory.initiative, by: "initiative")
        try store.copy(to: copy)
        try change("DELETE FROM suspended_run")
        #expect(try store.differences(from: copy) == ["suspended_run"])
        try change(
            """
            DROP TABLE suspended_run;
            DELETE FROM grdb_migrations WHERE identifier LIKE 'energy of suspended devices%'
            """)
        try ChainStore(path: copy, genesis: sample.genesis, creating: false).close()
        #expect(try store.differences(from: copy).isEmpty)
    }

    @Test("An audit compares every table that blocks fill")
    func audited() throws {
        try store.copy(to: copy)
        let tables = try DatabaseQueue(path: copy).read { db in
            try String.fetchAll(db, sql: "SELECT name FROM sqlite_schema WHERE type = 'table'")
                .filter {
                    try !["meta", "grdb_migrations"].contains($0) && !Table($0).all().isEmpty(db)
                }
        }
        for table in tables { try change("DELETE FROM \"\(table)\"") }
        // The history ends with all evidence taken back.
        try change("INSERT INTO standing VALUES (1, 1, 1, 1, 1, 1, 1, 1)")
        #expect(Set(try store.differences(from: copy)) == Set(tables + ["standing"]))
    }
}
