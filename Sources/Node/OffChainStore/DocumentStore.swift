package import FairShares
import Foundation
import GRDB
package import Primitives

/// `documents.sqlite`: the fields and files of documents, in chunks.
///
/// The file may have gigabytes, so it cannot be vacuumed after each erasure. Instead each chunk
/// starts with a page of zeros. That keeps its contents in overflow pages, which SQLite never
/// copies and which `secure_delete` overwrites.
package struct DocumentStore: Sendable {
    /// One version of a document.
    package struct Key: Hashable, Sendable {
        package let author: AccountID
        package let commitment: Digest

        package init(_ author: AccountID, _ commitment: Digest) {
            (self.author, self.commitment) = (author, commitment)
        }

        var arguments: StatementArguments {
            [Int64(clamping: author.rawValue), Data(commitment.bytes)]
        }
    }

    /// A stored version, and the entry that was seen to commit to it.
    package struct Held: Sendable {
        package let key: Key
        package let stored: Timestamp
        package let entry: UInt64?
        package let number: UInt64?
        /// The document itself, also if ``key`` names an encrypted copy of it.
        package let original: Key
        /// The TLS keys of the nodes that have its second copy.
        package let holders: [PublicKey]
    }

    /// The number of the part that holds the fields. The caller numbers the files.
    package static let fieldsPart: Int = 0
    /// Parts from this number on are not part of the document.
    package static let firstCachedPart: Int = 100
    static let padding: Int = 4_096
    static let id: String = "(SELECT id FROM document WHERE author = ? AND commitment = ?)"

    private let queue: DatabaseQueue
    private let shares: ShareBook
    private let erasures: ErasureList?

    /// - Throws: ``RegistryError``.
    package init(
        path: String, shares: ShareBook = ShareBook(), erasures: ErasureList? = nil
    ) throws {
        self.erasures = erasures
        queue = try ProfileStore.open(path, DocumentSchema.migrator)
        self.shares = shares
    }

    package func close() throws { try queue.close() }

    /// Stores a document's fields durably, and reserves room for its files.
    ///
    /// - Parameters:
    ///   - isUpload: false for a copy from another member.
    ///   - original: the commitment of the document, if this is an encrypted copy or its key.
    /// - Throws: also ``FairShares/ShareExceeded``.
    package func add(
        _ fields: [UInt8], as key: Key, fileBytes: Int, isPublic: Bool, isUpload: Bool,
        copyOf original: Digest? = nil, at now: Timestamp
    ) async throws {
        try await write { db in
            guard try Int.fetchOne(db, sql: "SELECT \(Self.id)", arguments: key.arguments) == nil
            else { return }
            if isUpload { try countUpload(by: key.author, at: now, db) }
            let bytes: Int = Self.padding + fields.count + fileBytes
            // Second copies count apart, or other members could use up an author's room here.
            let used: Int? = try Int.fetchOne(
                db,
                sql: """
                    SELECT sum(bytes) FROM document
                    WHERE author = ? AND is_public = ? AND (original IS NULL) = ?
                    """, arguments: [key.author.rawValue, isPublic, original == nil])
            try shares.check(
                stored: (used ?? 0) + bytes, of: isPublic ? .publicDocuments : .privateDocuments)
            try db.execute(
                sql: "INSERT INTO document VALUES (NULL, ?, ?, ?, ?, ?, NULL, NULL, ?, NULL)",
                arguments: key.arguments + [
                    isPublic, bytes, now.rawValue, original.map { Data($0.bytes) },
                ])
            try Self.insert([0: fields], part: Self.fieldsPart, of: key, db)
        }
    }

    private func countUpload(by author: AccountID, at now: Timestamp, _ db: Database) throws {
        try db.execute(
            sql: "DELETE FROM upload WHERE author = ? AND time <= ? - 86400",
            arguments: [author.rawValue, now.rawValue])
        let times: [UInt64] = try UInt64.fetchAll(
            db, sql: "SELECT time FROM upload WHERE author = ? ORDER BY time",
            arguments: [author.rawValue])
        let free: UInt64 = (times.first ?? 0) + Timestamp.secondsPerDay
        try shares.check(
            stored: times.count + 1, of: .documents, freeIn: free - min(free, now.rawValue))
        try db.execute(
            sql: "INSERT INTO upload VALUES (?, ?)", arguments: [author.rawValue, now.rawValue])
    }

    /// Stores chunks by their offsets, unless the document was erased meanwhile. Stored chunks
    /// are never overwritten.
    package func add(_ chunks: [Int: [UInt8]], part: Int, of key: Key) async throws {
        try await write { try Self.insert(chunks, part: part, of: key, $0) }
    }

    private static func insert(
        _ chunks: [Int: [UInt8]], part: Int, of key: Key, _ db: Database
    ) throws {
        for (offset, bytes) in chunks {
            try db.execute(
                sql: "INSERT OR IGNORE INTO chunk SELECT id, ?, ?, ? FROM \(id)",
                arguments: [part, offset, Data(count: padding) + bytes] + key.arguments)
        }
    }

    /// A part's chunks joined, or only the one at an offset; empty if there is none.
    package func read(part: Int, of key: Key, at offset: Int? = nil) async throws -> [UInt8] {
        try await read { db in
            try Data.fetchAll(
                db,
                sql: """
                    SELECT data FROM chunk WHERE document = \(Self.id) AND part = ?
                    AND offset BETWEEN ? AND ? ORDER BY offset
                    """, arguments: key.arguments + [part, offset ?? 0, offset ?? Int.max]
            ).reduce(into: []) { $0 += $1.dropFirst(Self.padding) }
        }
    }

    /// The number of bytes that are stored of a part.
    package func size(part: Int, of key: Key) async throws -> Int {
        try await read { db in
            try Int.fetchOne(
                db,
                sql: """
                    SELECT sum(length(data) - \(Self.padding)) FROM chunk
                    WHERE document = \(Self.id) AND part = ?
                    """, arguments: key.arguments + [part]) ?? 0
        }
    }

    /// Replaces all chunks of a part in one transaction.
    package func replace(part: Int, of key: Key, by chunks: [Int: [UInt8]]) async throws {
        try await write { db in
            try db.execute(
                sql: "DELETE FROM chunk WHERE document = \(Self.id) AND part = ?",
                arguments: key.arguments + [part])
            try Self.insert(chunks, part: part, of: key, db)
        }
    }

    /// The versions of some documents and all that no entry is known for; everything for nil.
    package func held(of numbers: [LogIndex]?) async throws -> [Held] {
        let condition: String? = numbers.map {
            """
            WHERE number IS NULL OR number IN (SELECT value FROM \
            json_each('\($0.map(\.rawValue))'))
            """
        }
        return try await held(where: condition ?? "")
    }

    func held(where condition: String, _ values: [Data] = []) async throws -> [Held] {
        try await read { db in
            try Row.fetchAll(
                db, sql: "SELECT * FROM document \(condition)",
                arguments: StatementArguments(values)
            ).compactMap { row in
                let author: AccountID = AccountID(row["author"] as UInt64)
                let holders: [UInt8] = Array(row["holders"] as Data? ?? Data())
                let original: Digest? = (row["original"] as Data?).flatMap { Digest(bytes: $0) }
                guard let commitment = Digest(bytes: row["commitment"] as Data) else { return nil }
                return Held(
                    key: Key(author, commitment), stored: Timestamp(row["stored"] as UInt64),
                    entry: row["entry"], number: row["number"],
                    original: Key(author, original ?? commitment),
                    holders: stride(from: 0, to: holders.count, by: 32).compactMap {
                        PublicKey(bytes: Array(holders[$0...].prefix(32)))
                    })
            }
        }
    }

    /// Records which versions the chain commits to, and erases others with their files.
    ///
    /// - Parameter expired: those of the erased versions that go only because of their age. They
    ///   are not listed, so that a backup can still undo the work of a wrong clock.
    package func update(
        committed: [Key: (number: UInt64, entry: UInt64)], erasing erased: [Key] = [],
        expired: Set<Key> = []
    ) async throws {
        guard !committed.isEmpty || !erased.isEmpty else { return }
        try await write { db in
            for (key, place) in committed {
                try db.execute(
                    sql: "UPDATE document SET number = ?, entry = ? WHERE id = \(Self.id)",
                    arguments: [place.number, place.entry] + key.arguments)
            }
            let entries: [String] = try erased.filter { !expired.contains($0) }
                .compactMap { try Self.entry(for: $0, db) }
            if !entries.isEmpty { erasures?.add(entries) }
            for key in erased {
                try db.execute(
                    sql: "DELETE FROM document WHERE id = \(Self.id)", arguments: key.arguments)
            }
        }
    }

    func read<Value: Sendable>(
        _ body: @escaping @Sendable (Database) throws -> Value
    ) async throws -> Value {
        do { return try await queue.read(body) } catch let error as DatabaseError {
            throw RegistryError(error)
        }
    }

    func write(_ body: @escaping @Sendable (Database) throws -> Void) async throws {
        do {
            try await queue.write { db in try db.explaining { try body(db) } }
        } catch let error as DatabaseError {
            throw RegistryError(error)
        }
    }
}
