import Client
import Foundation
import GRDB
import Primitives

/// `portal.sqlite` of one member: people, their closed keys, sessions, invitations and jobs.
///
/// Nothing of it is on the chain or at another member. Each key in it is encrypted: with a
/// password, a token or an invitation's secret, or with `portal.key` for background work.
package struct PortalStore: Sendable {
    let queue: DatabaseQueue
    let clock: WallClock

    /// Opens the file, and creates it where it is missing.
    init(path: String, clock: WallClock) throws {
        self.clock = clock
        let descriptor = Foundation.open(path, O_CREAT | O_RDWR | O_CLOEXEC, 0o600)
        if descriptor >= 0 { Foundation.close(descriptor) }
        var configuration = Configuration()
        // A verb may write beside the node.
        configuration.busyMode = .timeout(10)
        configuration.prepareDatabase { db in
            // Keys and people that are gone must not survive in free pages.
            try db.execute(sql: "PRAGMA secure_delete = ON")
            try db.execute(sql: "PRAGMA journal_mode = TRUNCATE")
            try db.execute(sql: "PRAGMA synchronous = FULL")
        }
        queue = try DatabaseQueue(path: path, configuration: configuration)
        let migrator = PortalStore.migrator
        guard try !queue.read({ try migrator.hasBeenSuperseded($0) }) else {
            throw ClientFailure.failed(
                "\(path) was written by a newer version of drec: install that version again")
        }
        try migrator.migrate(queue)
    }

    package func close() throws { try queue.close() }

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
        migrator.registerMigration("17: inboxes, samples, payments") { db in
            for change in inboxTables { try db.execute(sql: change) }
        }
        return migrator
    }

    private static let applicationTables = [
        // The account's first key signs too when a sponsor accepts; the node's own closes it.
        """
        CREATE TABLE application (
            person INTEGER PRIMARY KEY REFERENCES person ON DELETE CASCADE, kind INTEGER NOT NULL,
            legal_name TEXT NOT NULL, country TEXT NOT NULL, public_key BLOB NOT NULL,
            seed BLOB NOT NULL, takeover_key BLOB NOT NULL, made INTEGER NOT NULL, declined TEXT
        ) STRICT
        """,
        // The first key of an account that was registered for somebody, and its takeover key. The
        // node's own closes them until that person has joined: a lost link is made again.
        """
        CREATE TABLE first_person (
            public_key BLOB PRIMARY KEY, sponsor INTEGER NOT NULL, name TEXT NOT NULL,
            seed BLOB NOT NULL, takeover BLOB NOT NULL) STRICT, WITHOUT ROWID
        """,
        // The account's takeover key until it is on paper, closed by the person's box key.
        "ALTER TABLE person ADD COLUMN sheet BLOB",
        // For whom the person works; null for the own account.
        "ALTER TABLE session ADD COLUMN acting INTEGER",
    ]

    /// Times are seconds since 1970; what is closed is as ``Seal`` has it.
    private static let tables = [
        """
        CREATE TABLE person (
            id INTEGER PRIMARY KEY, login TEXT NOT NULL UNIQUE, name TEXT NOT NULL,
            salt BLOB NOT NULL, passes INTEGER NOT NULL, memory INTEGER NOT NULL,
            box BLOB NOT NULL, created INTEGER NOT NULL, seen INTEGER NOT NULL) STRICT
        """,
        // One Ed25519 key for each person and account, closed by the person's box key.
        """
        CREATE TABLE person_key (
            public_key BLOB PRIMARY KEY,
            person INTEGER NOT NULL REFERENCES person ON DELETE CASCADE,
            account INTEGER NOT NULL, seed BLOB NOT NULL) STRICT, WITHOUT ROWID
        """,
        // By the hash of one half of the cookie; the other half opens the box key.
        """
        CREATE TABLE session (
            id BLOB PRIMARY KEY, person INTEGER NOT NULL REFERENCES person ON DELETE CASCADE,
            box BLOB NOT NULL, begun INTEGER NOT NULL, seen INTEGER NOT NULL) STRICT, WITHOUT ROWID
        """,
        // A key of its own, closed by the secret that was handed out once.
        """
        CREATE TABLE invitation (
            id BLOB PRIMARY KEY, account INTEGER NOT NULL, public_key BLOB NOT NULL,
            seed BLOB NOT NULL, name TEXT NOT NULL, ends INTEGER NOT NULL) STRICT, WITHOUT ROWID
        """,
        // The key that signs while nobody is there is closed by the node's own.
        """
        CREATE TABLE job (
            id INTEGER PRIMARY KEY, account INTEGER NOT NULL, public_key BLOB NOT NULL, seed BLOB,
            kind INTEGER NOT NULL, name TEXT NOT NULL, choices TEXT NOT NULL,
            state INTEGER NOT NULL, done INTEGER NOT NULL, size INTEGER NOT NULL,
            recorded INTEGER NOT NULL, known INTEGER NOT NULL, refused INTEGER NOT NULL,
            reason TEXT NOT NULL, made INTEGER NOT NULL, ended INTEGER,
            replaces INTEGER NOT NULL) STRICT
        """,
        // What owners call their devices: the ledger has a hash of it alone.
        """
        CREATE TABLE device_name (
            hash BLOB PRIMARY KEY, account INTEGER NOT NULL, name TEXT NOT NULL
        ) STRICT, WITHOUT ROWID
        """,
        // A form's number and where its answer is: sent twice, it is done once.
        """
        CREATE TABLE sent_form (
            number BLOB PRIMARY KEY, answer TEXT NOT NULL, made INTEGER NOT NULL
        ) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE failed_entry (
            login TEXT NOT NULL, client TEXT NOT NULL, count INTEGER NOT NULL,
            until INTEGER NOT NULL, PRIMARY KEY (login, client)) STRICT, WITHOUT ROWID
        """,
    ]
}
