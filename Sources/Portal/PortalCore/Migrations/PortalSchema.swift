import GRDB

/// The migrations of `portal.sqlite`. A released one never changes.
package enum PortalSchema {
    static var migrator: DatabaseMigrator {
        var migrator = DatabaseMigrator()
        migrator.registerMigration("1: people, sessions, invitations, jobs") { db in
            for table in tables { try db.execute(sql: table) }
        }
        migrator.registerMigration("2: applications, recovery, acting for others") { db in
            for change in applicationTables { try db.execute(sql: change) }
        }
        migrator.registerMigration("3: tokens") { db in try db.execute(sql: tokenTable) }
        migrator.registerMigration("4: codes of apps") { db in
            for change in secondFactorColumns { try db.execute(sql: change) }
        }
        migrator.registerMigration("5: standing orders") { db in try db.execute(sql: orderTable) }
        migrator.registerMigration("6: partners' databases") { db in
            try db.execute(sql: sourceTable)
        }
        migrator.registerMigration("7: readings that wait for a review") { db in
            try db.execute(sql: heldTable)
        }
        migrator.registerMigration("8: attestors' own readings") { db in
            // The entry that a file is compared with; null for files that are recorded.
            try db.execute(sql: "ALTER TABLE job ADD COLUMN evidence INTEGER")
        }
        migrator.registerMigration("9: outbox, upload keys, erasures, required codes") { db in
            for table in outboxTables + keyTables + erasureTables + [codeRuleTable] {
                try db.execute(sql: table)
            }
        }
        migrator.registerMigration("10: users' languages, kinds of former keys") { db in
            for change in [languageColumn] + formerKeyColumns { try db.execute(sql: change) }
        }
        migrator.registerMigration("11: column mappings, results of jobs and sources") { db in
            for change in uploadTables + sourceResultColumns { try db.execute(sql: change) }
        }
        migrator.registerMigration("12: devices by name") { db in
            for change in deviceNameIndexes { try db.execute(sql: change) }
        }
        migrator.registerMigration("13: notices, mailboxes, webhooks") { db in
            for change in noticeTables + mailboxTables + [webhookTable] + deliveryTables {
                try db.execute(sql: change)
            }
        }
        addLater(to: &migrator)
        return migrator
    }

    /// The last migration of 0.10.0.
    static let inboxMigration: String = "17: inboxes, samples, payments"

    /// 0.10.0 answered dropped samples with 400, and scripts rely on that. This must run before the
    /// migrations, since nothing else shows which version made an inbox.
    static func preserveInboxResponses(in db: Database) throws {
        guard try migrator.appliedMigrations(db).last == inboxMigration else { return }
        try db.execute(
            sql: """
                UPDATE connection
                SET inbox = json_set(inbox, '$.reportsDroppedSamples', json('true'))
                WHERE kind = 'inbox:counters'
                """)
    }

    private static func addLater(to migrator: inout DatabaseMigrator) {
        migrator.registerMigration("14: papers, reports, basket") { db in
            for change in paperTables + [reportTable, basketTable] { try db.execute(sql: change) }
        }
        migrator.registerMigration("15: the D-REC platform's ids") { db in
            for table in platformTables { try db.execute(sql: table) }
        }
        migrator.registerMigration("16: connections and their sites") { db in
            for change in connectionTables + siteTables + [findingTable] {
                try db.execute(sql: change)
            }
        }
        migrator.registerMigration(inboxMigration) { db in
            for change in inboxTables { try db.execute(sql: change) }
        }
        migrator.registerMigration("18: uploaded readings that wait for an approval") { db in
            try db.execute(sql: "ALTER TABLE job ADD COLUMN waiting INTEGER NOT NULL DEFAULT 0")
        }
        migrator.registerMigration("19: the screen") { db in
            for table in screenTables { try db.execute(sql: table) }
        }
        migrator.registerMigration("20: restores, papers in files") { db in
            for change in restoreChanges { try db.execute(sql: change) }
        }
        migrator.registerMigration("21: declared energy of uploads") { db in
            try db.execute(sql: "ALTER TABLE job ADD COLUMN declared INTEGER NOT NULL DEFAULT 0")
        }
        migrator.registerMigration("22: kept payments, results of uploads") { db in
            for change in paymentChanges { try db.execute(sql: change) }
        }
        migrator.registerMigration("23: results of orders as JSON") { db in
            try db.execute(sql: orderResultConversion)
        }
        migrator.registerMigration("24: orders redeem energy of their own year") { db in
            for change in orderYearChanges { try db.execute(sql: change) }
        }
        migrator.registerMigration("25: listed erasures") { db in
            try db.execute(sql: ErasureRule.table)
        }
        migrator.registerMigration("26: paused keys, recent passwords") { db in
            for change in accessChanges { try db.execute(sql: change) }
        }
        migrator.registerMigration("27: requests by their keys") { db in
            for table in requestTables { try db.execute(sql: table) }
        }
    }
}
