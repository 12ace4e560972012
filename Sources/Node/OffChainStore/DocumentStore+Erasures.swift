import Foundation
import GRDB
import Primitives

/// An author may upload the same contents again, so an entry covers only rows that are as old as
/// the erased one.
extension DocumentStore {
    private static let erasureKind: String = "document"

    /// Nil if the version is not stored.
    static func entry(for key: Key, _ db: Database) throws -> String? {
        try UInt64.fetchOne(
            db, sql: "SELECT stored FROM document WHERE id = \(id)", arguments: key.arguments
        ).map { "\(erasureKind) \(key.author.rawValue) \(key.commitment.hex) \($0)" }
    }

    /// Erases the versions that entries of an ``ErasureList`` name, with their files.
    package func repeatErasures(_ entries: [String]) async throws {
        try await write { db in
            let statement: Statement = try db.makeStatement(
                sql: "DELETE FROM document WHERE author = ? AND commitment = ? AND stored <= ?")
            for ids in ErasureList.ids(of: Self.erasureKind, in: entries) where ids.count == 3 {
                guard let commitment = Digest(hex: ids[1]) else { continue }
                try statement.execute(
                    arguments: [Int64(ids[0]), Data(commitment.bytes), Int64(ids[2])])
            }
        }
    }
}
