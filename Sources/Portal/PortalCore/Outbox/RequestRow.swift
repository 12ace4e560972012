import Client
import Foundation
import GRDB
import Ledger
import Primitives

/// What `portal.sqlite` remembers of a request that has a key.
struct RequestRow: Sendable {
    struct Result: Codable, Sendable {
        let entries: [UInt64]
        let number: UInt64?

        init(entries: [LogIndex], number: UInt64?) {
            self.entries = entries.map(\.rawValue)
            self.number = number
        }
    }

    /// A hash of the sender's account, the account acted for, and the key.
    let name: [UInt8]
    /// The roles that the work needs. A key without them cannot take the name away from others.
    let roles: KeyRoles
    let signer: PublicKey
    let input: [UInt8]
    /// See ``JournalKey/number``. It stays that of the first run, also for another token.
    var journal: [UInt8]
    /// Nil until the request is finished.
    var result: Result?
    var isStored: Bool = false

    init(_ request: OperationRequest, from own: AccountID, by signer: Signer, journal: [UInt8]) {
        let sender: CanonicalJSON = [
            .unsigned(own.rawValue), .unsigned(signer.account.rawValue), .string(request.key),
        ]
        let content: CanonicalJSON = [.string(request.key), .string(request.name)]
        name = Digest.sha256(sender.canonicalBytes).bytes
        roles = request.roles
        self.signer = signer.keys[0].publicKey
        input = Digest.sha256(content.canonicalBytes + request.input).bytes
        self.journal = journal
    }
}

extension PortalStore {
    /// - Throws: ``Client/KeyOfOtherRequest``.
    func row(like new: RequestRow) async throws -> RequestRow? {
        let found: [(row: RequestRow, isSame: Bool)] = try await read(
            """
            SELECT * FROM request WHERE name = \(Data(new.name))
                AND (roles = \(new.roles.rawValue) OR signer = \(new.signer))
            """
        ) { stored in
            var row: RequestRow = new
            row.journal = stored.bytes("journal")
            row.result = try (stored["result"] as Data?).map {
                try JSONDecoder().decode(RequestRow.Result.self, from: $0)
            }
            row.isStored = true
            return (row, stored.bytes("input") == new.input)
        }
        if let other = found.first(where: { !$0.isSame }) {
            throw KeyOfOtherRequest(entry: other.row.result?.number.map { LogIndex($0) })
        }
        return found.first?.row
    }

    /// - Parameter statements: run in the same transaction.
    func save(_ row: RequestRow, with statements: [SQL] = []) async throws {
        let result: Data? = try row.result.map { try JSONEncoder().encode($0) }
        let insertion: SQL = """
            INSERT INTO request VALUES (\(Data(row.name)), \(row.roles.rawValue),
                \(row.signer), \(Data(row.input)), \(Data(row.journal)), \(result),
                \(clock.seconds))
            ON CONFLICT DO UPDATE SET result = excluded.result, changed = excluded.changed
            """
        try await queue.write { db in
            for statement in [insertion] + statements { try db.execute(literal: statement) }
        }
    }

    func delete(_ row: RequestRow) async throws {
        try await write(
            "DELETE FROM request WHERE name = \(Data(row.name)) AND roles = \(row.roles.rawValue)")
    }

    /// Requests are remembered as long as the ledger remembers their operations.
    package func forgetOldOperations(at now: UInt64) async throws {
        try await write(
            "DELETE FROM request WHERE changed < \(now) - \(LedgerLimits.operationSeconds)",
            "DELETE FROM sent_form WHERE made < \(now) - 7 * 86400",
            "DELETE FROM outbox WHERE expires < \(now)")
    }
}
