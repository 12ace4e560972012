import Foundation
import GRDB
import Primitives

/// The portal's part of the node's list of erasures.
///
/// An entry is a kind, an id and a random number. The table `erased` has the entries that this
/// database has made or repeated. It is therefore older than any other entry, and repeats each
/// once.
extension PortalStore {
    /// Passes every entry to the node's list: the stored ones now, and new ones at their commit.
    package func listErasures(to add: @escaping @Sendable ([String]) -> Void) throws {
        try queue.inDatabase { db in
            for trigger in ErasureRule.all.compactMap(\.trigger) { try db.execute(sql: trigger) }
            let observer: ErasureObserver = .init(add)
            observer.databaseDidCommit(db)
            db.add(transactionObserver: observer, extent: .databaseLifetime)
        }
    }

    /// Lists an erasure that no trigger sees.
    package func listErasure(_ kind: String, id: String) async throws {
        let entry: String = "\(kind) \(id) \(Seal.random(8).hex)"
        try await write("INSERT INTO erased (entry) VALUES (\(entry))")
    }

    /// Lists that a user has discarded an upload, whose row must still be there.
    package func listErasure(ofJob job: Int64) async throws {
        let query: SQL = "SELECT \(sql: ErasureRule.job) FROM job WHERE id = \(job)"
        for id in try await read(query, { $0[0] as String }) {
            try await listErasure("upload", id: id)
        }
    }

    /// Repeats the erasures that are newer than this database. Call it before
    /// ``listErasures(to:)``.
    ///
    /// - Parameter files: for each kind of data that is in files, a function that deletes them.
    /// - Returns: whether there were any.
    package func repeatErasures(
        _ entries: [String], files: [String: @Sendable (_ id: String) throws -> Void]
    ) async throws -> Bool {
        let rules: [String: [ErasureRule]] = Dictionary(grouping: ErasureRule.all, by: \.kind)
        let count: Int = try await queue.write { db in
            var count: Int = 0
            for entry in entries {
                let words: [String] = entry.split(separator: " ").map(String.init)
                guard words.count == 3, rules[words[0]] != nil || files[words[0]] != nil else {
                    continue
                }
                try db.execute(literal: "INSERT OR IGNORE INTO erased (entry) VALUES (\(entry))")
                guard db.changesCount == 1 else { continue }
                count += 1
                try files[words[0]]?(words[1])
                for sql in rules[words[0], default: []].flatMap(\.statements) {
                    let statement: Statement = try db.cachedStatement(sql: sql)
                    try statement.execute(arguments: sql.contains("?1") ? [words[1]] : [])
                }
            }
            return count
        }
        guard count > 0 else { return false }
        try await removeUnusedPapers()
        try await queue.vacuum()
        return true
    }
}

/// Passes on the rows that a transaction has added to `erased`, before its caller goes on.
private final class ErasureObserver: TransactionObserver {
    private let add: ([String]) -> Void
    private var last: Int64 = 0
    private var hasNew: Bool = true

    init(_ add: @escaping ([String]) -> Void) { self.add = add }

    private func passOn(_ db: Database) throws {
        let rows: [Row] = try Row.fetchAll(
            db, sql: "SELECT id, entry FROM erased WHERE id > ? ORDER BY id", arguments: [last])
        add(rows.map { $0["entry"] })
        last = rows.last?["id"] ?? last
        hasNew = false
    }

    func observes(eventsOfKind kind: DatabaseEventKind) -> Bool { kind.tableName == "erased" }
    func databaseDidChange(with event: DatabaseEvent) { hasNew = true }
    func databaseDidRollback(_ db: Database) {}

    /// After a failure, the next commit tries again.
    func databaseDidCommit(_ db: Database) {
        if hasNew { try? passOn(db) }
    }
}
