import Client
import Foundation
import GRDB
import Intake
import Ledger
import Primitives
import Testing

@testable import FleetPages
@testable import PortalAutomation
@testable import PortalCore
@testable import PortalImports
@testable import PortalSamples

@Suite final class UploadStoreTests {
    private let path = NSTemporaryDirectory() + "drec-uploads-\(UUID().uuidString).sqlite"
    private let account = AccountID(2)
    private let key: PublicKey

    init() throws {
        key = try #require(SigningKey(seed: [UInt8](repeating: 1, count: 32))).publicKey
    }

    deinit { for suffix in ["", "-journal"] { unlink(path + suffix) } }

    @Test("Jobs and sources that were stored with sentences still open")
    func migration() async throws {
        let old = try DatabaseQueue(path: path)
        try PortalSchema.migrator.migrate(old, upTo: "8: attestors' own readings")
        try await old.write { [key] db in
            try db.execute(
                sql: """
                    INSERT INTO job VALUES (1, 2, x'\(key.hex)', NULL, 1, 'a.csv',
                        '{"unit":"Wh","columns":[],"only":[]}', 3, 0, 9, 0, 0, 0,
                        'No {way}.', 5, 6, 0, NULL);
                    INSERT INTO partner_source VALUES ('down', 1, 0, 'failed: psql ended'),
                        ('some', 1, 1, 'in /p/job-12.csv and in the portal at /my/jobs/12'),
                        ('fine', 1, 1, 'nothing new');
                    """)
        }
        try old.close()
        let store = try PortalStore(path: path, clock: .system)
        let job = try #require(await store.job(1))
        #expect(job.problem?.description == "No {way}." && job.choices == ReadChoices(unit: "Wh"))
        var states: [PartnerSource.State] = []
        for name in ["down", "some", "fine"] {
            states.append(try await store.state(ofSource: name))
        }
        #expect(states.map(\.hasFailed) == [true, false, false])
        #expect(states.map(\.jobWithRefusals) == [nil, 12, nil])
    }

    @Test("A mapping belongs to one account, and omits what is true of one file only")
    func mappings() async throws {
        let store = try PortalStore(path: path, clock: .system)
        try await store.remember(
            ReadChoices(device: "roof", interval: "60", unit: "Wh"), forColumns: "a", of: account)
        #expect(try await store.columnMappings(of: account) == ["a": ReadChoices(unit: "Wh")])
        #expect(try await store.columnMappings(of: AccountID(3)).isEmpty)
        try await store.remember(ReadChoices(device: "roof"), forColumns: "a", of: account)
        #expect(try await store.columnMappings(of: account).isEmpty)
    }

    @Test("The list counts beyond a page, and only the files that the role may see")
    func paging() async throws {
        let store = try PortalStore(path: path, clock: .system)
        for index in 0...JobListModel.pageSize + 1 {
            _ = try await store.upload(
                "File \(index)", index == 3 ? .devices : .reads, size: 1, for: account, key,
                ReadChoices(), at: 1)
        }
        var query = JobQuery(account: account, roles: .metering)
        let last = try await JobListModel(query, offset: JobListModel.pageSize, store)
        #expect(last.total == 51 && last.jobs.map(\.name) == ["File 0"])
        query.text = "file 5"
        #expect(try await store.jobCount(query) == 3)
    }

    @Test("A later upload does not hide a stopped one")
    func stopped() async throws {
        let store = try PortalStore(path: path, clock: .system)
        var ids: [Int64] = []
        for state in [Job.State.done, .stopped, .done] {
            ids.append(
                try await store.upload(
                    "a", .reads, size: 1, for: account, key, ReadChoices(), at: 1))
            try await store.end(ids[ids.count - 1], state, at: 2)
        }
        #expect(
            try await store.latestFiles(of: [account: .metering], since: 0)[account]?.id == ids[1])
        try await store.forget(job: ids[1])
        #expect(
            try await store.latestFiles(of: [account: .metering], since: 0)[account]?.id == ids[2])
    }

    @Test("A client's erasure reaches its aggregator's file, and no other")
    func erasure() async throws {
        let store = try PortalStore(path: path, clock: .system)
        let shared = try await store.upload(
            "a", .reads, size: 1, for: account, key, ReadChoices(), at: 1)
        let other = try await store.upload(
            "b", .reads, size: 1, for: account, key, ReadChoices(), at: 1)
        try await store.note(clients: [AccountID(5)], ofJob: shared)
        #expect(try await store.eraseUploads(of: AccountID(5)).jobs == [shared])
        #expect(
            try await store.jobs(JobQuery(account: account, roles: .metering), limit: 9).map(\.id)
                == [other])
    }
}
