import Foundation
import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Finds readings for attestors, which are those that offers name, by their claim ids.
///
/// Hashing and indexing a reading costs about as much as recording it, so no block waits for that.
/// The index has its own file, follows the chain later, and is made again if it is lost.
package struct ClaimIndex: Sendable {
    /// The readings of one step, unless a single entry has more.
    private static let stepReadings = 20_000

    private let store: ChainStore
    private let network: Digest
    private let path: String

    package init(of store: ChainStore, network: Digest) {
        self.store = store
        self.network = network
        path =
            URL(filePath: store.pool.path).deletingLastPathComponent()
            .appending(path: "claims.sqlite").path
    }

    /// Indexes the next entries.
    ///
    /// - Returns: whether the index has reached the end of the chain.
    /// - Throws: ``StoreError``.
    package func advance() async throws -> Bool {
        // A network without attested readings needs no file.
        guard try await store.read({ try $0.evidence(from: 0) }) != nil else { return true }
        // A node that started from a snapshot holds fewer readings than one with the whole chain.
        let source = "\(network) \(store.base?.header.height ?? 0)"
        let first = try await write { db in
            if let next = try Int64.fetchOne(
                db, sql: "SELECT next FROM progress WHERE source = ?", arguments: [source])
            {
                return next
            }
            try db.execute(
                sql: "DELETE FROM claim; DELETE FROM progress; INSERT INTO progress VALUES (?, 0)",
                arguments: [source])
            return 0
        }
        let step = try await store.read { try claims(from: first, in: $0) }
        guard step.next > first else { return true }
        try await write { db in
            let insert = try db.makeStatement(sql: "INSERT OR IGNORE INTO claim VALUES (?, ?)")
            for claim in step.claims { try insert.execute(arguments: [claim.head, claim.entry]) }
            try db.execute(literal: "UPDATE progress SET next = max(next, \(step.next))")
        }
        return step.claims.count < ClaimIndex.stepReadings
    }

    /// The latest indexed reading with a claim id.
    ///
    /// - Throws: ``StoreError``.
    package func reading(_ id: Digest) async throws -> ReadRecord? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        let entries = try await write { db in
            try Int64.fetchAll(
                db, sql: "SELECT entry FROM claim WHERE head = ? ORDER BY entry DESC",
                arguments: [id.head])
        }
        return try await store.read { access in
            for entry in entries {
                let rows = try access.reads(
                    by: LogIndex(UInt64(clamping: entry)), from: 0, limit: .max)
                if let found = rows?.first(where: { $0.window.claimID(network: network) == id }) {
                    return found
                }
            }
            return nil
        }
    }

    private func claims(
        from first: Int64, in access: ChainAccess
    ) throws -> (claims: [(head: Int64, entry: Int64)], next: Int64) {
        var claims: [(head: Int64, entry: Int64)] = []
        var next = first
        while claims.count < ClaimIndex.stepReadings, let entry = try access.evidence(from: next) {
            let rows = try access.reads(by: LogIndex(UInt64(entry)), from: 0, limit: .max) ?? []
            let windows = rows.map(\.window).filter { $0.start < $0.end }
            claims += ReadWindow.claimIDs(of: windows, network: network).map { ($0.head, entry) }
            next = entry + 1
        }
        // In order, the rows change fewer pages.
        return (claims.sorted { $0.head < $1.head }, next)
    }

    /// Runs one transaction. A damaged file is removed, so that the next call starts anew.
    private func write<Value: Sendable>(
        _ body: @escaping @Sendable (Database) throws -> Value
    ) async throws -> Value {
        var configuration = Configuration()
        configuration.busyMode = .timeout(10)
        do {
            return try await DatabaseQueue(path: path, configuration: configuration).write { db in
                // The head is the first 8 bytes of the id.
                try db.execute(
                    sql: """
                        CREATE TABLE IF NOT EXISTS claim (
                            head INTEGER NOT NULL, entry INTEGER NOT NULL,
                            PRIMARY KEY (head, entry)) STRICT, WITHOUT ROWID;
                        CREATE TABLE IF NOT EXISTS progress (
                            source TEXT NOT NULL, next INTEGER NOT NULL) STRICT
                        """)
                return try body(db)
            }
        } catch let error as DatabaseError {
            if [.SQLITE_CORRUPT, .SQLITE_NOTADB].contains(error.resultCode) {
                try? FileManager.default.removeItem(atPath: path)
            }
            throw StoreError.unreadable("claims.sqlite: \(error.message ?? "")")
        }
    }
}

extension ChainAccess {
    /// The first entry with readings for attestors, at or after an index.
    fileprivate func evidence(from first: Int64) throws -> Int64? {
        try Int64.fetchOne(
            db,
            sql: "SELECT min(item) FROM posting WHERE facet = ? AND value = ? AND item >= ?",
            arguments: [Facet.action.rawValue, ActionName.submitEvidence.rawValue, first])
    }
}
