import GRDB
import Ledger
import Wire

/// The tables of `chain.sqlite`. A new version adds a migration; none is ever edited.
enum ChainSchema {
    static var migrator: DatabaseMigrator { migrator(HistoryMigration()) }

    static func migrator(_ history: HistoryMigration) -> DatabaseMigrator {
        var migrator = DatabaseMigrator()
        migrator.registerMigration("1: chain, log, state, read models") { db in
            for statement in tables { try db.execute(sql: statement) }
        }
        migrator.registerMigration("2: detached reads apart, blocks by hash, lots by status") {
            db in
            for statement in second { try db.execute(sql: statement) }
        }
        addLayouts(history, to: &migrator)
        migrator.registerMigration("totals by status") { db in
            try sumSeries(ChainAccess(db), [.active, .redeemed, .retired])
        }
        migrator.registerMigration("authority transitions") { db in
            // The last block of each epoch. No older program knew of a second epoch.
            try db.execute(
                sql: """
                    CREATE TABLE transition (
                        epoch INTEGER PRIMARY KEY, header BLOB NOT NULL,
                        finalization BLOB NOT NULL, authorities BLOB NOT NULL) STRICT
                    """)
        }
        migrator.registerMigration("lots by stretches") { db in
            for statement in stretches { try db.execute(sql: statement) }
            try ChainAccess(db).indexAllLots()
        }
        migrator.registerMigration("double votes that were seen") { db in
            // What this node saw itself, and no block tells: no part of what is derived.
            try db.execute(
                sql: """
                    CREATE TABLE double_vote (
                        epoch INTEGER NOT NULL, view INTEGER NOT NULL, seat INTEGER NOT NULL,
                        fault TEXT NOT NULL, seen INTEGER NOT NULL, votes BLOB NOT NULL,
                        PRIMARY KEY (epoch, view, seat, fault)) STRICT, WITHOUT ROWID
                    """)
        }
        migrator.registerMigration("lists by what items are") { db in
            for statement in lists { try db.execute(sql: statement) }
            try ChainAccess(db).indexLists()
        }
        migrator.registerMigration("reads that were withdrawn") { db in
            // By the entry that placed them: other reads may have their windows now.
            try db.execute(
                sql: """
                    CREATE TABLE withdrawn (
                        device INTEGER NOT NULL, start INTEGER NOT NULL, end INTEGER NOT NULL,
                        wh INTEGER NOT NULL, kind INTEGER NOT NULL, entry INTEGER NOT NULL,
                        row INTEGER NOT NULL, placed INTEGER NOT NULL,
                        PRIMARY KEY (device, placed, start)) STRICT, WITHOUT ROWID
                    """)
        }
        addLater(to: &migrator)
        return migrator
    }

    /// These are newer than the migrations that follow them, but those use today's queries.
    private static func addLayouts(_ history: HistoryMigration, to migrator: inout DatabaseMigrator)
    {
        migrator.registerMigration("readings by period", migrate: HistoryMigration.orderByPeriod)
        migrator.registerMigration("groups") { try $0.execute(sql: StoredLeaves.groupTable) }
        // Recorded on its own, so that an older program refuses a file that is partly converted.
        migrator.registerMigration("tables of runs") {
            try $0.execute(sql: ReadingRun.table + ";" + PlacementRun.tables)
        }
        migrator.registerMigration("readings as runs") { try history.run($0) }
    }

    private static func addLater(to migrator: inout DatabaseMigrator) {
        migrator.registerMigration("names, generation by day") { try addNames($0) }
        migrator.registerMigration("verified energy") { try $0.execute(sql: standing) }
        migrator.registerMigration("totals of what is for sale and official") { db in
            try sumSeries(ChainAccess(db), [.listed, .registryLocked])
            try ChainAccess(db).countSeriesByCountry()
        }
        migrator.registerMigration("buckets that are split one by one") { try countBuckets($0) }
        migrator.registerMigration("filters of offers and verifications") { try postMarket($0) }
        migrator.registerMigration("late deliveries") { try countDeliveries($0) }
        migrator.registerMigration("lots that a withdrawal completed") { db in
            // They were subtracted without having been counted, which hid other lots from lists.
            try db.execute(sql: "DELETE FROM lot_owner; DELETE FROM lot_status")
            try ChainAccess(db).indexAllLots()
        }
        migrator.registerMigration("corrections and registries' retirements") { db in
            // The key of the state's leaf, by the entry that wrote it.
            try db.execute(
                sql: """
                    CREATE TABLE registry_retirement (
                        entry INTEGER PRIMARY KEY, key BLOB NOT NULL) STRICT
                    """)
            try ChainAccess(db).indexAllRetirements()
        }
        migrator.registerMigration("meters, plants and facilities") {
            try ChainAccess($0).indexAllLookups()
        }
        migrator.registerMigration("double claims") { db in
            try db.execute(sql: doubles)
            try ChainAccess(db).indexAllDoubles()
        }
        migrator.registerMigration("deliveries without withdrawn energy") {
            try countDeliveries($0)
        }
        migrator.registerMigration("freezes and cancellations") { try addLapses($0) }
        migrator.registerMigration("totals by account") { db in
            try db.execute(sql: TotalsIndex.tables)
            try TotalsIndex.build(ChainAccess(db))
        }
        migrator.registerMigration("energy of suspended devices and producers") { db in
            try db.execute(sql: ChainAccess.suspendedRunTable)
            try ChainAccess(db).indexAllSuspendedRuns()
        }
        migrator.registerMigration("deliveries by local month") { try countDeliveries($0) }
        migrator.registerMigration("energy approved by banned reviewers") {
            try ChainAccess($0).indexBannedApprovals()
        }
        migrator.registerMigration("approvals of banned reviewers before a snapshot") {
            if try ChainAccess($0).base() != nil { try ChainAccess($0).indexBannedApprovals() }
        }
    }

    private static func addLapses(_ db: Database) throws {
        try db.execute(sql: ChainAccess.lapseTables)
        try ChainAccess(db).indexAllLapses()
    }

    private static func countDeliveries(_ db: Database) throws {
        try db.execute(
            sql: "DELETE FROM tally WHERE topic IN (?, ?)",
            arguments: [Tally.reservedByMonth.rawValue, Tally.lateByMonth.rawValue])
        var tallies = TallyChanges()
        try ChainAccess(db).countAllReserved(in: &tallies)
        try tallies.write(to: ChainAccess(db))
    }

    /// A chain that an older program restored from a snapshot lacks them. They have no sums, so
    /// other chains stay as they are.
    private static func postMarket(_ db: Database) throws {
        let access = ChainAccess(db)
        var index = FacetIndex(access)
        for kind in [StateKind.verification, .offer] {
            try access.forEachLeaf(of: kind) { try index.take($0, $1, isFirst: true) }
        }
    }

    /// Buckets were split all at once, so their number was a power of two.
    private static func countBuckets(_ db: Database) throws {
        guard let depth = try db.meta("depth")?.first else { return }
        try ChainAccess(db).writeBucketCount(1 << Int(depth))
        try db.execute(sql: "DELETE FROM meta WHERE name = 'depth'")
    }

    /// Where evidence stands now; `placement_run` keeps where energy was first.
    private static let standing = """
        CREATE TABLE standing (
            project INTEGER NOT NULL, vintage INTEGER NOT NULL, offset INTEGER NOT NULL,
            length INTEGER NOT NULL, device INTEGER NOT NULL, start INTEGER NOT NULL,
            entry INTEGER NOT NULL, verification INTEGER NOT NULL,
            PRIMARY KEY (project, vintage, offset)) STRICT, WITHOUT ROWID
        """

    /// The indexes that end with `scale` and `last` are for `IntervalIndex`.
    private static let doubles = """
        CREATE TABLE suspect (
            key BLOB NOT NULL, other BLOB NOT NULL, PRIMARY KEY (key, other)) STRICT, WITHOUT ROWID;
        CREATE INDEX suspect_by_other ON suspect (other);
        CREATE TABLE footprint (
            suspect BLOB NOT NULL, vintage INTEGER NOT NULL, item INTEGER NOT NULL,
            scale INTEGER NOT NULL, first INTEGER NOT NULL, last INTEGER NOT NULL,
            PRIMARY KEY (suspect, vintage, item)) STRICT, WITHOUT ROWID;
        CREATE INDEX footprint_by_item ON footprint (vintage, item, scale, last);
        CREATE TABLE serial (
            key BLOB PRIMARY KEY, programme INTEGER NOT NULL, registry TEXT NOT NULL,
            block TEXT NOT NULL, scale INTEGER NOT NULL, first INTEGER NOT NULL,
            last INTEGER NOT NULL) STRICT, WITHOUT ROWID;
        CREATE INDEX serial_by_block ON serial (registry, block, scale, last);
        CREATE INDEX serial_by_registry ON serial (registry, scale, last);
        CREATE TABLE double_claim (
            project INTEGER NOT NULL, vintage INTEGER NOT NULL, first INTEGER NOT NULL,
            last INTEGER NOT NULL, cause TEXT NOT NULL, earlier TEXT NOT NULL,
            suspect BLOB NOT NULL, scale INTEGER NOT NULL,
            PRIMARY KEY (project, vintage, first, last, cause, earlier, suspect)
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX double_claim_by_suspect ON double_claim (suspect);
        CREATE INDEX double_claim_by_range ON double_claim (project, vintage, scale, last)
        """

    private static func addNames(_ db: Database) throws {
        try db.execute(
            sql: """
                CREATE TABLE name (
                    kind INTEGER NOT NULL, word TEXT NOT NULL, item INTEGER NOT NULL,
                    PRIMARY KEY (kind, word, item)) STRICT, WITHOUT ROWID
                """)
        try ChainAccess(db).indexAllNames()
        try ChainAccess(db).countAllDays()
    }

    /// A newer program's tables would fall behind the chain without a word.
    ///
    /// - Throws: ``StoreError/newer``.
    static func requireKnown(_ pool: DatabasePool) throws {
        guard try !pool.read({ try migrator.hasBeenSuperseded($0) }) else { throw StoreError.newer }
    }

    /// Sums up the series once; from then on each block adds its own.
    private static func sumSeries(_ access: ChainAccess, _ statuses: [ProtoLotStatus]) throws {
        let series = try access.allSeries().map(\.value)
        guard !series.isEmpty else { return }
        for total in StatusTotal.all where statuses.contains(total.status) {
            try access.run(
                "INSERT INTO total VALUES (?, ?)",
                [total.name, Int64(bitPattern: series.reduce(0) { $0 + $1[total.status] })])
        }
    }

    /// Tables that are a function of the blocks alone, in the order in which they are compared.
    static let derived =
        ["state", "state_group", "bucket", "log_tile", "entry", "block", "transition"] + readModels

    /// Read models: what queries need beyond chain, log and state.
    static let readModels = [
        "reading_run", "placement_run", "account_entry", "lot_owner", "lot_status",
        "account_device",
        "device_total", "total", "profile_root", "posting", "source_run", "tally", "withdrawn",
        "name", "standing", "registry_retirement", "suspect", "serial", "double_claim",
        "freeze", "cancellation", "footprint", "account_sum", "device_summary", "placement_group",
        "suspended_run",
    ]

    private static let tables = [
        // What the chain is: network, number of the tree's buckets, edge of the log.
        "CREATE TABLE meta (name TEXT PRIMARY KEY, value BLOB NOT NULL) STRICT, WITHOUT ROWID",
        """
        CREATE TABLE block (
            height INTEGER PRIMARY KEY, hash BLOB NOT NULL, header BLOB NOT NULL,
            finalization BLOB NOT NULL, first_entry INTEGER NOT NULL) STRICT
        """,
        // id_head is the first 8 bytes of the id: a small index serves look-ups by id.
        """
        CREATE TABLE entry (
            idx INTEGER PRIMARY KEY, id BLOB NOT NULL, id_head INTEGER NOT NULL,
            height INTEGER NOT NULL, bytes BLOB NOT NULL, receipt BLOB NOT NULL) STRICT
        """,
        "CREATE INDEX entry_by_id ON entry (id_head)",
        // Tiles of 256 hashes, the last one of each level partial.
        """
        CREATE TABLE log_tile (
            level INTEGER NOT NULL, idx INTEGER NOT NULL, hashes BLOB NOT NULL,
            PRIMARY KEY (level, idx)) STRICT, WITHOUT ROWID
        """,
        "CREATE TABLE state (key BLOB PRIMARY KEY, value BLOB NOT NULL) STRICT, WITHOUT ROWID",
        // The place is the bucket's number among the nodes of the state tree.
        """
        CREATE TABLE bucket (
            place INTEGER PRIMARY KEY, root BLOB NOT NULL, entries BLOB NOT NULL) STRICT
        """,
        """
        CREATE TABLE read (
            device INTEGER NOT NULL, start INTEGER NOT NULL, end INTEGER NOT NULL,
            wh INTEGER NOT NULL, kind INTEGER NOT NULL, entry INTEGER NOT NULL,
            row INTEGER NOT NULL, PRIMARY KEY (device, start)) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE placement (
            project INTEGER NOT NULL, vintage INTEGER NOT NULL, offset INTEGER NOT NULL,
            length INTEGER NOT NULL, device INTEGER NOT NULL, start INTEGER NOT NULL,
            entry INTEGER NOT NULL,
            PRIMARY KEY (project, vintage, offset)) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE account_entry (
            account INTEGER NOT NULL, entry INTEGER NOT NULL,
            PRIMARY KEY (account, entry)) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE lot_owner (
            owner INTEGER NOT NULL, status INTEGER NOT NULL, project INTEGER NOT NULL,
            vintage INTEGER NOT NULL, first INTEGER NOT NULL,
            PRIMARY KEY (owner, status, project, vintage, first)) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE account_device (
            account INTEGER NOT NULL, device INTEGER NOT NULL,
            PRIMARY KEY (account, device)) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE device_total (
            device INTEGER PRIMARY KEY, wh INTEGER NOT NULL, reads INTEGER NOT NULL) STRICT
        """,
        // Every root that an account has ever committed to, for itself or a device.
        """
        CREATE TABLE profile_root (
            root BLOB NOT NULL, account INTEGER NOT NULL,
            PRIMARY KEY (root, account)) STRICT, WITHOUT ROWID
        """,
        "CREATE TABLE total (name TEXT PRIMARY KEY, value INTEGER NOT NULL) STRICT, WITHOUT ROWID",
    ]

    private static let second = [
        // The end of the bytes, from the detached reads on; a list of transactions or a walk back
        // never loads it.
        "ALTER TABLE entry ADD COLUMN reads BLOB NOT NULL DEFAULT x''",
        "CREATE UNIQUE INDEX block_by_hash ON block (hash)",
        "CREATE INDEX lot_by_status ON lot_owner (status, project, vintage, first)",
    ]
    /// How many lots begin in each stretch of serials, by owner and status, and by status alone.
    private static let stretches = [
        "DROP TABLE lot_owner",
        """
        CREATE TABLE lot_owner (
            owner INTEGER NOT NULL, status INTEGER NOT NULL, project INTEGER NOT NULL,
            vintage INTEGER NOT NULL, stretch INTEGER NOT NULL, lots INTEGER NOT NULL,
            PRIMARY KEY (owner, status, project, vintage, stretch)) STRICT, WITHOUT ROWID
        """,
        """
        CREATE TABLE lot_status (
            status INTEGER NOT NULL, project INTEGER NOT NULL, vintage INTEGER NOT NULL,
            stretch INTEGER NOT NULL, lots INTEGER NOT NULL,
            PRIMARY KEY (status, project, vintage, stretch)) STRICT, WITHOUT ROWID
        """,
    ]

    private static let lists = [
        // Which items of lists have which value of a facet.
        """
        CREATE TABLE posting (
            facet INTEGER NOT NULL, value INTEGER NOT NULL, item INTEGER NOT NULL,
            PRIMARY KEY (facet, value, item)) STRICT, WITHOUT ROWID
        """,
        // Runs of D-RECs each of which has energy from a device with the facet's value; the runs of
        // a value and a series neither meet nor touch.
        """
        CREATE TABLE source_run (
            facet INTEGER NOT NULL, value INTEGER NOT NULL, project INTEGER NOT NULL,
            vintage INTEGER NOT NULL, first INTEGER NOT NULL, last INTEGER NOT NULL,
            PRIMARY KEY (facet, value, project, vintage, first)) STRICT, WITHOUT ROWID
        """,
        // Sums by kind, country and month; none is 0.
        """
        CREATE TABLE tally (
            topic INTEGER NOT NULL, key INTEGER NOT NULL, value INTEGER NOT NULL,
            PRIMARY KEY (topic, key)) STRICT, WITHOUT ROWID
        """,
    ]
}
