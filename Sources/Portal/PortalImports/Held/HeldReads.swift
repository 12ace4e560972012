import Client
import Foundation
import GRDB
import Ledger
package import PortalCore
package import Primitives

/// Readings of an upload that await a review, with the key that will issue their certificates.
struct HeldReads: Sendable {
    let entry: LogIndex
    let account: AccountID
    /// Encrypted with `portal.key`.
    let seed: [UInt8]

    static func place(_ entry: LogIndex) -> Seal.Place {
        Seal.Place(table: "held", id: "\(entry.rawValue)")
    }
}

extension PortalContext {
    /// Lets a key issue the held readings of the keys that it replaces.
    func handOverHeldReads(from replaced: Set<PublicKey>, to key: SigningKey) async throws {
        guard !replaced.isEmpty else { return }
        var moved: [HeldReads] = []
        for held in try await store.heldReads() {
            let place: Seal.Place = HeldReads.place(held.entry)
            guard let old = keys.publicKey(of: held.seed, at: place), replaced.contains(old) else {
                continue
            }
            moved.append(
                HeldReads(entry: held.entry, account: held.account, seed: keys.seal(key, at: place))
            )
        }
        try await store.add(moved)
    }

    /// An administrator's key is not stored for that long. Its owner issues on the review's page.
    package func issueOnRelease(_ entries: [LogIndex], of account: AccountID, with key: SigningKey)
        async throws
    {
        guard !entries.isEmpty, let record = try await client.validKey(key.publicKey),
            !record.roles.contains(.admin)
        else { return }
        try await store.add(
            entries.map {
                HeldReads(
                    entry: $0, account: account, seed: keys.seal(key, at: HeldReads.place($0)))
            })
    }
}

extension PortalStore {
    func add(_ entries: [HeldReads]) async throws {
        try await queue.write { db in
            let insert: Statement = try db.cachedStatement(
                sql: "INSERT OR REPLACE INTO held_reads VALUES (?, ?, ?)")
            for held in entries {
                try insert.execute(arguments: [
                    held.entry.rawValue, held.account.rawValue, Data(held.seed),
                ])
            }
        }
    }

    func heldReads() async throws -> [HeldReads] { try await heldReads(where: "TRUE") }

    func heldReads(_ entry: LogIndex) async throws -> HeldReads? {
        try await heldReads(where: "entry = \(entry.rawValue)").first
    }

    private func heldReads(where condition: SQL) async throws -> [HeldReads] {
        try await read("SELECT * FROM held_reads WHERE \(condition) ORDER BY entry") { row in
            HeldReads(
                entry: LogIndex(row.unsigned("entry")), account: row.account("account"),
                seed: row.bytes("seed"))
        }
    }

    func forget(_ entry: LogIndex) async throws {
        try await write("DELETE FROM held_reads WHERE entry = \(entry.rawValue)")
    }
}
