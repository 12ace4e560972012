import Client
import Foundation
import GRDB
import Primitives
import Testing

@testable import PortalCore
@testable import PortalImports

@Suite struct InboxUpgradeTests {
    @Test(arguments: [
        (PortalSchema.inboxMigration, true), ("20: restores, papers in files", false),
    ])
    func `an inbox keeps its version's response to dropped samples`(
        lastMigration: String, reports: Bool
    ) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "drec-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let path = folder.appending(path: "portal.sqlite").path
        let old = try DatabaseQueue(path: path)
        try PortalSchema.migrator.migrate(old, upTo: lastMigration)
        try await old.write {
            try $0.execute(
                sql: """
                    INSERT INTO connection (
                        accountNumber, kind, name, host, sealedSecrets, publicKey, sealedSeed,
                        keyCreated, keys, state, failures, nextRun, quotaUntil, listing,
                        listingPage, listingDue, isListed, recheckDue, acceptsChanges, login, inbox)
                    VALUES (
                        2, 'inbox:counters', 'Barn', '', x'', x'', x'', 1, '[]', 'active', 0, 0, 0,
                        0, 0, 0, 1, 0, 0, x'', '{"secretHash":"ab","days":0,"firstPayment":0}')
                    """)
        }
        try PortalStore(path: path, clock: .system).close()
        let stored = try await old.read {
            try String.fetchOne($0, sql: "SELECT inbox FROM connection")
        }
        let inbox = try JSONDecoder().decode(Inbox.self, from: Data(try #require(stored).utf8))
        #expect((inbox.reportsDroppedSamples == true) == reports)
        #expect(inbox.secretHash == "ab")
    }
}
