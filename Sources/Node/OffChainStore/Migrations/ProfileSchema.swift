import GRDB

/// The migrations of `registry.sqlite`. A released one never changes.
enum ProfileSchema {
    static var migrator: DatabaseMigrator {
        var migrator = DatabaseMigrator()
        migrator.registerMigration("1: profiles") { db in
            try db.execute(
                sql: """
                    CREATE TABLE profile (
                        root BLOB PRIMARY KEY, json BLOB NOT NULL) STRICT, WITHOUT ROWID
                    """)
            try db.execute(
                sql: "CREATE TABLE erased (root BLOB PRIMARY KEY) STRICT, WITHOUT ROWID")
        }
        migrator.registerMigration("2: orders to erase") { db in
            // Kept, so that they can be handed on; of older erasures there is none.
            try db.execute(sql: "ALTER TABLE erased ADD COLUMN key BLOB")
            try db.execute(sql: "ALTER TABLE erased ADD COLUMN signature BLOB")
        }
        migrator.registerMigration("3: profiles in order of arrival") { db in
            // Roots are random. Sorted by them, each new profile rewrote a page of its own.
            try db.execute(
                sql: """
                    ALTER TABLE profile RENAME TO profile_by_root;
                    CREATE TABLE profile (root BLOB PRIMARY KEY, json BLOB NOT NULL) STRICT;
                    INSERT INTO profile SELECT root, json FROM profile_by_root;
                    DROP TABLE profile_by_root
                    """)
        }
        migrator.registerMigration("4: seeds of name secrets") { db in
            try db.execute(
                sql: "CREATE TABLE name_seed (seed BLOB PRIMARY KEY) STRICT, WITHOUT ROWID")
        }
        return migrator
    }
}
