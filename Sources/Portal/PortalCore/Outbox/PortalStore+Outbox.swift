import Client
import Foundation
import GRDB
import Primitives

/// The transactions and results of ``Outbox``.
extension PortalStore {
    /// One transaction that was signed for an operation.
    struct Attempt: Sendable {
        let id: Digest
        let request: String
        let nonce: Nonce
        /// Nil once it is known to be final.
        let bytes: Data?
    }

    /// The oldest first.
    func attempts(of operation: Outbox.Operation) async throws -> [Attempt] {
        try await read(
            """
            SELECT rowid, * FROM outbox WHERE operation = \(Data(operation.number))
            UNION ALL
            SELECT rowid, * FROM outbox WHERE scope = \(operation.scope?.text)
                AND nonce & 4294967295 = \(operation.label) AND operation IS NULL
            ORDER BY 1
            """
        ) { row in
            Digest(bytes: row.bytes("id")).map {
                Attempt(
                    id: $0, request: row["request"], nonce: Nonce(row.unsigned("nonce")),
                    bytes: row["bytes"])
            }
        }
    }

    /// - Parameter replacing: transactions that are deleted in the same write.
    func record(
        _ transactions: [SignedBytes], of operation: Outbox.Operation, replacing: [Digest] = [],
        at now: UInt64
    ) async throws {
        let number = Data(operation.number)
        try await queue.write { db in
            for id in replacing {
                try db.execute(literal: "DELETE FROM outbox WHERE id = \(Data(id.bytes))")
            }
            for transaction in transactions {
                try db.execute(
                    literal: """
                        INSERT OR REPLACE INTO outbox VALUES (\(Data(transaction.id.bytes)),
                            \(number), \(operation.request), \(operation.scope?.text),
                            \(Int64(clamping: transaction.nonce.rawValue)), \(transaction.bytes),
                            0, \(now + operation.seconds))
                        """)
            }
        }
    }

    func discard(_ transaction: Digest) async throws {
        try await write("DELETE FROM outbox WHERE id = \(Data(transaction.bytes))")
    }

    func recordFound(
        _ found: [(id: Digest, nonce: Nonce)], in scope: Outbox.Scope, until expires: UInt64
    ) async throws {
        guard !found.isEmpty else { return }
        try await queue.write { db in
            for (id, nonce) in found {
                try db.execute(
                    literal: """
                        INSERT INTO outbox VALUES (\(Data(id.bytes)), NULL, '', \(scope.text),
                            \(Int64(clamping: nonce.rawValue)), NULL, 1, \(expires))
                        ON CONFLICT (id) DO UPDATE SET is_final = 1
                        """)
            }
        }
    }

    /// Up to this nonce, the file has all labelled transactions of the scope.
    func highestFinalNonce(in scope: Outbox.Scope) async throws -> UInt64 {
        try await read(
            """
            SELECT coalesce(max(nonce), 0) AS nonce FROM outbox
            WHERE scope = \(scope.text) AND is_final = 1
            """
        ) { $0.unsigned("nonce") }.first ?? 0
    }

    /// Empty for an operation that version 0.6.0 began and did not finish.
    func result(of number: [UInt8]) async throws -> String? {
        try await read("SELECT answer FROM sent_form WHERE number = \(Data(number))") {
            $0["answer"] as String
        }.first
    }

    func finish(_ operation: Outbox.Operation, _ result: String, at now: UInt64) async throws {
        let number = Data(operation.number)
        try await write(
            "INSERT OR REPLACE INTO sent_form VALUES (\(number), \(result), \(now))",
            "DELETE FROM outbox WHERE operation = \(number) AND scope IS NULL",
            // If there were several attempts, the next search of the ledger marks the final one.
            """
            UPDATE outbox SET bytes = NULL,
                is_final = is_final OR (SELECT count(*) FROM outbox WHERE operation = \(number)) = 1
            WHERE operation = \(number)
            """)
    }

    package func forgetOldOperations(at now: UInt64) async throws {
        try await write(
            "DELETE FROM sent_form WHERE made < \(now) - 7 * 86400",
            "DELETE FROM outbox WHERE expires < \(now)")
    }
}
