import Client
import Foundation
import GRDB
import Primitives
import Testing

@testable import PortalCore
@testable import PortalImports

@Suite struct SiteBatchTests {
    @Test func `the sites of one device are linked in the same batch`() {
        let sites: [Site] = (0..<3 * Site.batchSize).map { index in
            var site: Site = Site(id: Int64(index), connection: 1, code: "\(index)")
            site.device = DeviceWindow.Device(
                DeviceID(UInt64(index % Site.batchSize + 1)), owner: AccountID(2), nameHash: .zero)
            return site
        }
        let batches: [[Int]] = SiteLinker.batches(of: sites)
        #expect(batches.joined().sorted() == Array(sites.indices))
        for batch in batches {
            #expect(batch.count <= Site.batchSize)
            #expect(3 * Set(batch.map { sites[$0].device }).count == batch.count)
        }
    }

    @Test func `an interrupted deletion leaves all of a device's sites or none`() async throws {
        let path: String = NSTemporaryDirectory() + UUID().uuidString
        defer { for suffix in ["", "-journal"] { unlink(path + suffix) } }
        let store: PortalStore = try PortalStore(path: path, clock: .system)
        let size: Int = PortalStore.rowsPerChange
        try await store.queue.writeWithoutTransaction {
            try $0.execute(sql: "PRAGMA foreign_keys = OFF")
        }
        try await store.write(
            """
            INSERT INTO site (connection, code, device)
            SELECT 1, value, json_object('number', value % \(2 * size)) FROM \(list: 0..<4 * size)
            """,
            """
            INSERT INTO site (connection, code, device)
            VALUES (1, 'unlinked', NULL), (2, 'other', json_object('number', 0))
            """,
            """
            CREATE TRIGGER fault BEFORE DELETE ON site WHEN old.deviceNumber = \(sql: String(size))
            BEGIN SELECT raise(ABORT, 'interrupted'); END
            """)
        await #expect(throws: DatabaseError.self) { try await store.deleteSites(of: 1) }
        let left: [Int] = try await store.read(
            "SELECT count(*) FROM site WHERE connection = 1 AND device NOTNULL GROUP BY device"
        ) { $0[0] }
        #expect(left == Array(repeating: 2, count: size))

        try await store.write("DROP TRIGGER fault")
        try await store.deleteSites(of: 1)
        let codes: [String] = try await store.read("SELECT code FROM site") { $0[0] }
        #expect(codes == ["other"])
    }
}
