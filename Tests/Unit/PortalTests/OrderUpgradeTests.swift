import Foundation
import GRDB
import Localization
import Testing

@testable import PortalAutomation
@testable import PortalCore

@Suite struct OrderUpgradeTests {
    @Test(arguments: [
        ("May 2026: 5 kWh used for \"Café\": not done.", OrderResult.Status.done),
        ("May 2026: not done. No account", .refused),
        ("May 2026: the network did not answer; it will be retried in an hour", .retrying),
    ])
    func `an English note becomes a result with its status`(
        note: String, status: OrderResult.Status
    ) throws {
        let result = try OrderResult(stored: migrated(note))
        #expect(result == OrderResult(status: status, phrase: Phrase(value: .user(note))))
    }

    @Test func `a result and a missing result stay as they are`() throws {
        let result = OrderResult(status: .done, phrase: Phrase(verbatim: "May: not done"))
        let stored = String(decoding: try JSONEncoder().encode(result), as: UTF8.self)
        #expect(try migrated(stored) == stored)
        #expect(try migrated("") == "")
    }

    @Test func `orders that redeemed any year take their own, and their owner is told once`() throws
    {
        let queue = try DatabaseQueue()
        try PortalSchema.migrator.migrate(queue, upTo: "23: results of orders as JSON")
        let orders = [
            (2, #"{"deed":"use"}"#), (2, #"{"deed":"use"}"#),
            (3, #"{"deed":"use","anyYear":"no"}"#), (4, #"{"deed":"transfer"}"#),
        ]
        try queue.write { db in
            for (id, order) in orders.enumerated() {
                try db.execute(
                    sql: """
                        INSERT INTO standing_order VALUES (?, ?, randomblob(32), x'', ?, '', 0, '')
                        """,
                    arguments: [id, order.0, order.1])
            }
        }
        try PortalSchema.migrator.migrate(queue)
        let (told, years) = try queue.read { db in
            (
                try String.fetchAll(db, sql: "SELECT kind || account FROM notice"),
                try String?.fetchAll(
                    db,
                    sql: "SELECT json_extract(terms, '$.anyYear') FROM standing_order ORDER BY id")
            )
        }
        #expect(told == ["\(NoticeKind.orderChanged.rawValue)2"])
        #expect(years == ["no", "no", "no", nil])
    }

    private func migrated(_ note: String) throws -> String {
        let queue = try DatabaseQueue()
        try PortalSchema.migrator.migrate(queue, upTo: "8: attestors' own readings")
        try queue.write {
            try $0.execute(
                sql: "INSERT INTO standing_order VALUES (1, 2, x'01', x'', '{}', 'ann', 0, ?)",
                arguments: [note])
        }
        try PortalSchema.migrator.migrate(queue)
        let stored = try queue.read {
            try String.fetchOne($0, sql: "SELECT note FROM standing_order")
        }
        return try #require(stored)
    }
}
