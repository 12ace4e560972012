package import Client
import GRDB
package import Intake
import Primitives
import Synchronization

extension InboxStorage {
    /// - Returns: the number of payments for which the inbox has no room.
    package func store(_ batch: [ProspectPayment], counting result: inout ImportResult) async throws
        -> Int
    {
        let coded: [(code: String, payer: String, ProspectPayment)] = batch.map {
            (code(of: "payment " + $0.id), code(of: $0.device.folded), $0)
        }
        let counted: Mutex<ImportResult> = .init(result)
        let dropped: Int = try await writer.write { [before = result] db in
            var after: ImportResult = before
            let dropped: Int = try store(coded, &after, db)
            counted.withLock { [after] in $0 = after }
            return dropped
        }
        result = counted.withLock { $0 }
        return dropped
    }

    private func store(
        _ batch: [(code: String, payer: String, ProspectPayment)], _ result: inout ImportResult,
        _ db: Database
    )
        throws -> Int
    {
        let inbox: Inbox = connection.inbox ?? Inbox()
        var count: Int =
            try db.cached("SELECT payments FROM connection WHERE id = \(connection.id)").first?[0]
            ?? 0
        var dropped: Int = 0
        var sites: Int?
        var changed: Set<Int64> = []
        // A reversal is final, even if an older export arrives after it.
        let find: Statement = try db.cachedStatement(
            sql: """
                SELECT site, isReverted OR (site.code, paid, days, isReverted) IS (?, ?, ?, ?)
                FROM payment JOIN site ON site = id WHERE payment.code = ?
                """)
        let save: Statement = try db.cachedStatement(
            sql: """
                INSERT INTO payment VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT DO UPDATE SET site = ?2, paid = ?3, days = ?4, isReverted = ?6
                """)
        for (code, payer, payment) in batch {
            let paid: UInt64 = payment.paid.rawValue
            let old: Row? = try Row.fetchOne(
                find, arguments: [payer, paid, payment.days, payment.isReverted, code])
            if payment.isPending || old.map({ $0[1] as Bool }) ?? inbox.ignores(payment) {
                if old == nil { result.ignored += 1 } else { result.known += 1 }
                continue
            }
            guard old != nil || count < Inbox.paymentLimit,
                let site = try site(payer, named: payment.device, count: &sites, db)
            else {
                dropped += 1
                continue
            }
            try save.execute(arguments: [
                code, site, paid, payment.days, inbox.days, payment.isReverted, now,
                PaymentHistory.Payment.hash(ofID: payment.id),
            ])
            if payment.isReverted || payment.days == 0 {
                result.ignored += 1
            } else {
                result.kept += 1
            }
            if payment.days == nil, !payment.isReverted { result.assumedRows += 1 }
            changed.formUnion([site, old?[0] ?? site])
            if old == nil { count += 1 }
        }
        guard !changed.isEmpty else { return dropped }
        try db.cached("UPDATE connection SET payments = \(count) WHERE id = \(connection.id)")
        // `listing` tells a run in progress that it has missed a change.
        try db.cached("UPDATE site SET due = 0, listing = listing + 1 WHERE id IN \(list: changed)")
        return dropped
    }

    private func site(_ code: String, named name: ExternalID, count: inout Int?, _ db: Database)
        throws -> Int64?
    {
        let known: [Row] = try db.cached(
            "SELECT id FROM site WHERE code = \(code) AND connection = \(connection.id)")
        if let row = known.first { return row[0] }
        let sites: Int = try count ?? siteCount(where: "TRUE", db)
        count = sites + 1
        guard sites < Site.limit else { return nil }
        try db.cached(
            """
            INSERT INTO site (connection, code, title)
            VALUES (\(connection.id), \(code), \(name.text))
            """
        )
        return db.lastInsertedRowID
    }
}
