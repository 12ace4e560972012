package import Foundation
import GRDB
package import Primitives

/// `registry.sqlite`: off-chain profiles by the root that the chain commits to.
///
/// Erasing a profile erases names, values and salts; the root on the chain then tells nothing, and
/// the chain stays valid.
package struct ProfileStore: Sendable {
    let queue: DatabaseQueue
    /// Profiles that are to be written.
    let waiting = WaitingProfiles()
    private let erasures: ErasureList?

    /// Opens the file, and creates it where it is missing.
    ///
    /// - Throws: ``RegistryError``.
    package init(path: String, erasures: ErasureList? = nil) throws {
        self.erasures = erasures
        queue = try ProfileStore.open(path, ProfileSchema.migrator)
    }

    /// Opens a private file whose deleted contents are overwritten.
    static func open(_ path: String, _ migrator: DatabaseMigrator) throws -> DatabaseQueue {
        ProfileStore.makePrivate(path)
        do {
            let queue = try DatabaseQueue(path: path, configuration: ProfileStore.configuration)
            guard try !queue.read({ try migrator.hasBeenSuperseded($0) }) else {
                throw RegistryError.newer
            }
            try migrator.migrate(queue)
            return queue
        } catch let error as DatabaseError {
            throw RegistryError(error)
        }
    }

    /// Profiles are personal data: only the node's user reads them. SQLite gives a journal the mode
    /// of its file.
    ///
    /// What an operator has opened to the group alone, for backups, stays so.
    private static func makePrivate(_ path: String) {
        let new = Foundation.open(path, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0o600)
        guard new < 0 else {
            Foundation.close(new)
            return
        }
        for file in [path, path + "-journal"] {
            var status = stat()
            if stat(file, &status) == 0, status.st_mode & 0o007 != 0 { chmod(file, 0o600) }
        }
    }

    private static var configuration: Configuration {
        var configuration = Configuration()
        // Backups and the node's own check for damage lock the file from another connection.
        configuration.busyMode = .timeout(10)
        configuration.prepareDatabase { db in
            // Erased values must not survive in free pages.
            try db.execute(sql: "PRAGMA secure_delete = ON")
            try db.execute(sql: "PRAGMA journal_mode = TRUNCATE")
            try db.execute(sql: "PRAGMA synchronous = FULL")
        }
        return configuration
    }

    package func profile(root: Digest) async throws -> Data? {
        try await reading { db in
            try Data.fetchOne(
                db, sql: "SELECT json FROM profile WHERE root = ?",
                arguments: [Data(root.bytes)])
        }
    }

    /// Erases profiles by their owners' orders and remembers these, so that no other member brings
    /// a profile back.
    package func erase(_ orders: [Order]) async throws {
        guard !orders.isEmpty else { return }
        erasures?.add(orders.map(Self.entry))
        try await write { db in
            for order in orders {
                let root = Data(order.root.bytes)
                try db.execute(sql: "DELETE FROM profile WHERE root = ?", arguments: [root])
                try db.execute(
                    sql: "INSERT OR IGNORE INTO erased (root) VALUES (?)", arguments: [root])
                // The first order stays; a second one says the same.
                try db.execute(
                    sql: "UPDATE erased SET key = ?, signature = ? WHERE root = ? AND key IS NULL",
                    arguments: [Data(order.key.bytes), Data(order.signature.bytes), root])
            }
        }
        // Rebuilding a page leaves copies of its cells that secure_delete does not see.
        try await mapping { try await queue.vacuum() }
    }

    package func close() throws {
        try queue.close()
    }

    func reading<Value: Sendable>(
        _ body: @escaping @Sendable (Database) throws -> Value
    ) async throws -> Value {
        try await mapping { try await queue.read { db in try db.explaining { try body(db) } } }
    }

    private func write<Value: Sendable>(
        _ body: @escaping @Sendable (Database) throws -> Value
    ) async throws -> Value {
        try await mapping { try await queue.write { db in try db.explaining { try body(db) } } }
    }

    func mapping<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch let error as DatabaseError {
            throw RegistryError(error)
        }
    }
}
