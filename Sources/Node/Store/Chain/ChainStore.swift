import Foundation
import GRDB
package import Ledger
package import Merkle
import Primitives
import Wire

/// `chain.sqlite`: blocks, log, state and read models, one transaction for each height.
///
/// A sendable handle with named operations; callers see no SQL.
package struct ChainStore: Sendable {
    let pool: DatabasePool
    /// The block of a snapshot after which this file's chain begins; nil where it has all blocks.
    package let base: FinalHeader?
    /// Whether commits wait for the disk.
    let isDurable: Bool
    /// Whether the file had no write-ahead log when it was opened for writing.
    private(set) var wasOneFile: Bool = false
    /// From which proofs are made.
    package let proofTree = ProofTree()

    /// Opens the chain of a network.
    ///
    /// - Parameters:
    ///   - path: the file.
    ///   - genesis: the network's founding document.
    ///   - creating: whether the file must not exist yet and is founded here, or must exist.
    ///   - durable: false only for copies that can be made again.
    ///   - progress: gets the percentage that a long migration has done.
    /// - Throws: ``StoreError``.
    package init(
        path: String, genesis: GenesisDocument, creating: Bool, durable: Bool = true,
        progress: @escaping @Sendable (Int) -> Void = { _ in }
    ) throws {
        let exists = FileManager.default.fileExists(atPath: path)
        isDurable = durable
        wasOneFile = try exists && !ChainStore.hasLog(path)
        guard creating || exists else { throw StoreError.missing(path) }
        guard !creating || !exists else { throw StoreError.exists(path) }
        do {
            if creating { try ChainStore.create(path, genesis) }
            guard try ChainStore.isFounded(path) else {
                throw StoreError.damaged("founding was cut short")
            }
            pool = try DatabasePool(path: path, configuration: ChainStore.configuration())
            try ChainSchema.requireKnown(pool)
            try ChainStore.setDurability(durable ? .full : .off, of: pool)
            try pool.read { try HistoryMigration.requireSpace($0, free: Self.freeBytes(at: path)) }
            try ChainSchema.migrator(HistoryMigration(progress: progress)).migrate(pool)
            let network = try pool.read { db in try db.meta("network") }
            guard network == Data(genesis.hash.bytes) else { throw StoreError.otherNetwork }
            base = try pool.read { db in try ChainAccess(db).base() }
        } catch let error as DatabaseError {
            throw StoreError(error)
        }
    }

    /// Page caches, KiB for each connection.
    private static let writerCacheKiB = 65_536
    private static let readerCacheKiB = 8_192

    /// SQLite's levels: what a commit waits for.
    enum Durability: Int {
        /// Nothing, ever.
        case off = 0
        /// Nothing; the file is whole after a crash, without the last commits.
        case normal = 1
        /// That it is on the disk.
        case full = 2
    }

    /// Set on the one connection that writes, after the pool was made: making it sets `normal`.
    static func setDurability(_ level: Durability, of pool: DatabasePool) throws {
        try pool.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA synchronous = \(level.rawValue)")
            guard try Int.fetchOne(db, sql: "PRAGMA synchronous") == level.rawValue else {
                throw StoreError.damaged("the level of durability cannot be set")
            }
        }
    }

    /// The write-ahead log is moved into the file when it holds about ``logCommits`` commits,
    /// within 16 and 128 MB. Clients wait for each move, so it is short where blocks are small.
    /// Large ones change most pages of the state tree each time: a long log spares them most moves.
    static let logPages = 4_000...32_000
    static let logCommits = 16

    static func configuration(readonly: Bool = false) -> Configuration {
        var configuration = GatheredLog.configuration()
        configuration.readonly = readonly
        configuration.maximumReaderCount = 8
        configuration.busyMode = .timeout(5)
        // A batch of blocks is one transaction over several calls.
        configuration.allowsUnsafeTransactions = true
        configuration.prepareDatabase { db in
            // The one writer holds what a block changes; readers find the rest in the system's.
            let cache = db.configuration.readonly ? readerCacheKiB : writerCacheKiB
            try db.execute(sql: "PRAGMA cache_size = -\(cache)")
            try db.execute(sql: "PRAGMA temp_store = MEMORY")
            // Debian's SQLite overwrites what is deleted. All of this file is public.
            try db.execute(sql: "PRAGMA secure_delete = OFF")
            try db.execute(sql: "PRAGMA wal_autocheckpoint = \(logPages.upperBound)")
            try db.execute(sql: "PRAGMA journal_size_limit = 134217728")
        }
        return configuration
    }

    /// Founds the chain in a file beside the path and then gives it its name: a crash in between
    /// leaves nothing at the path.
    private static func create(_ path: String, _ genesis: GenesisDocument) throws {
        let draft = path + ".founding"
        for suffix in ["", "-journal"] {
            try? FileManager.default.removeItem(atPath: draft + suffix)
        }
        // With a rollback journal SQLite's own default is FULL.
        let queue = try DatabaseQueue(path: draft, configuration: configuration())
        try ChainSchema.migrator.migrate(queue)
        try found(genesis, in: queue)
        try queue.close()
        try FileManager.default.moveItem(atPath: draft, toPath: path)
        try DurableFile.keepName(of: path)
    }

    private static func isFounded(_ path: String) throws -> Bool {
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        return (attributes[.size] as? NSNumber)?.intValue ?? 0 > 0
    }

    // MARK: Founding and loading

    private static func found(_ genesis: GenesisDocument, in queue: DatabaseQueue) throws {
        let changes = genesis.state.changes
        let tree = try StateTree()
        let overlay = try tree.update(
            changes.map { change in
                StateChange(
                    key: change.key.path,
                    valueHash: change.value.map { Digest.sha256($0) })
            }, bucket: { _ in [] })
        try queue.write { db in
            let access = ChainAccess(db)
            try db.setMeta("network", Data(genesis.hash.bytes))
            try db.setMeta("frontier", Data(count: 8))
            try db.setMeta("founded", Data(String(genesis.founded.rawValue).utf8))
            try access.write(changes)
            try access.write(overlay.changedBuckets)
            try access.writeBucketCount(overlay.bucketCount)
            try access.indexState()
        }
    }

    /// What the chain ends with, and the state tree's upper levels.
    package func load() throws -> (head: ChainHead, tree: StateTree, authorities: AuthoritySet) {
        try mapping {
            try pool.read { db in
                let access = ChainAccess(db)
                let tree = try access.tree()
                let frontier = try access.frontier()
                let head = try access.head(frontier: frontier, stateRoot: tree.root)
                return (head, tree, try access.latestAuthorities())
            }
        }
    }

    /// The latest set of authorities, without the state tree that ``load()`` takes seconds for.
    ///
    /// Only for a node's start: called from tasks, it blocks the threads that other readers need.
    package func authorities() throws -> AuthoritySet {
        try mapping { try pool.read { try ChainAccess($0).latestAuthorities() } }
    }

    // MARK: The driver's access

    /// One transaction of the driver: reads the final state, writes what became final, and commits
    /// durably before it returns. An error rolls everything back.
    ///
    /// - Throws: ``StoreError``; what the closure throws.
    package func advance<Result>(
        _ body: (ChainAccess) throws -> Result
    ) throws -> Result {
        try mapping {
            try pool.write { db in try body(ChainAccess(db, followedBy: proofTree)) }
        }
    }

    /// One look of the driver at the final state, on the connection that writes, whose pages and
    /// statements are at hand; within an open transaction, at what that has written. Nothing may be
    /// written in it.
    ///
    /// - Throws: ``StoreError``; what the closure throws.
    package func inspect<Result>(_ body: (ChainAccess) throws -> Result) throws -> Result {
        try mapping {
            try pool.writeWithoutTransaction { db in
                if db.isInsideTransaction { return try body(ChainAccess(db)) }
                // Most looks read nothing, and begin no transaction.
                return try db.endingReading { try body(ChainAccess(db, for: .look)) }
            }
        }
    }

    /// A consistent view for queries.
    package func read<Result: Sendable>(
        _ body: @Sendable @escaping (ChainAccess) throws -> Result
    ) async throws -> Result {
        do {
            // GRDB's own read would parse the statements around it each time.
            return try await pool.unsafeRead { db in
                try db.explaining {
                    try db.consistently { try body(ChainAccess(db, for: .question)) }
                }
            }
        } catch let error as DatabaseError {
            throw StoreError(error)
        }
    }

    /// A consistent view, for tools that have nothing else to do.
    package func readNow<Result>(_ body: (ChainAccess) throws -> Result) throws -> Result {
        try mapping { try pool.read { db in try db.explaining { try body(ChainAccess(db)) } } }
    }

    /// Translates what SQLite reports of the connection that writes.
    func mapping<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch let error as DatabaseError {
            throw StoreError(
                error, systemError: pool.unsafeReentrantWrite { $0.systemError })
        }
    }
}
