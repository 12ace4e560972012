import Foundation
import GRDB
package import Primitives

/// The index of invoice numbers. It has a row for each of an author's messages up to the latest
/// that was searched, and can be rebuilt from the chain and the documents.
extension DocumentStore {
    /// A message in the index.
    package struct IndexedMessage: Equatable, Sendable {
        package let document: LogIndex
        package let commitment: Digest
        /// The hash of its invoice number; nil while this node lacks the contents.
        package let numberHash: Digest?

        package init(document: LogIndex, commitment: Digest, numberHash: Digest?) {
            self.document = document
            self.commitment = commitment
            self.numberHash = numberHash
        }
    }

    package func latestIndexedMessage(of author: AccountID) async throws -> IndexedMessage? {
        try await indexedMessages(of: author, "ORDER BY document DESC LIMIT 1").first
    }

    /// - Parameter hash: nil for the messages that are not read yet.
    package func indexedMessages(of author: AccountID, numberHash hash: Digest?) async throws
        -> [IndexedMessage]
    {
        try await indexedMessages(of: author, "AND hash IS ?", [hash.map { Data($0.bytes) }])
    }

    package func index(_ messages: [IndexedMessage], of author: AccountID) async throws {
        guard !messages.isEmpty else { return }
        try await write { db in
            let statement: Statement = try db.makeStatement(
                sql: "INSERT OR REPLACE INTO invoice_number VALUES (?, ?, ?, ?)")
            for message in messages {
                try statement.execute(arguments: [
                    author.rawValue, message.document.rawValue, Data(message.commitment.bytes),
                    message.numberHash.map { Data($0.bytes) },
                ])
            }
        }
    }

    package func deleteIndex(of author: AccountID) async throws {
        try await write {
            try $0.execute(
                sql: "DELETE FROM invoice_number WHERE author = ?", arguments: [author.rawValue])
        }
    }

    private func indexedMessages(of author: AccountID, _ clause: String, _ values: [Data?] = [])
        async throws -> [IndexedMessage]
    {
        try await read { db in
            try Row.fetchAll(
                db, sql: "SELECT * FROM invoice_number WHERE author = ? \(clause)",
                arguments: [author.rawValue] + StatementArguments(values)
            ).compactMap { row in
                guard let commitment = Digest(bytes: row["commitment"] as Data) else { return nil }
                return IndexedMessage(
                    document: LogIndex(row["document"] as UInt64), commitment: commitment,
                    numberHash: (row["hash"] as Data?).flatMap { Digest(bytes: $0) })
            }
        }
    }
}
