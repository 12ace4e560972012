import Foundation
import GRDB
import Ledger
package import Primitives

extension PortalStore {
    static let holders: SQL = """
        SELECT public_key, account, 0 AS kind, name, NULL AS ends
            FROM person_key JOIN person ON person.id = person
        UNION ALL SELECT public_key, account, 1, name, ends FROM invitation
        UNION ALL SELECT public_key, account, 2, name, ends FROM token
        UNION ALL SELECT public_key, account, iif(next = \(Timestamp.maximum.rawValue), 5, 3),
            '', NULL FROM standing_order
        UNION ALL SELECT publicKey, accountNumber, 4, name, NULL FROM connection
        UNION ALL SELECT public_key, account, 4, name, NULL FROM source_key
        """

    func holders(of keys: [PublicKey]) async throws -> [PublicKey: KeyHolder] {
        try await holders(where: "public_key IN \(keys.map { Data($0.bytes) })")
    }

    private func holders(where condition: SQL) async throws -> [PublicKey: KeyHolder] {
        try await holders(in: "SELECT * FROM (\(PortalStore.holders)) WHERE \(condition)")
    }

    private func holders(in query: SQL) async throws -> [PublicKey: KeyHolder] {
        let found = try await read(query) { row -> (PublicKey, KeyHolder)? in
            guard let key = row.key("public_key"), let kind = KeyHolder.Kind(rawValue: row["kind"])
            else { return nil }
            let holder = KeyHolder(
                kind: kind, name: row["name"],
                expiry: (row["ends"] as UInt64?).map { Timestamp($0) },
                isUploadKey: row["uploads"] ?? false, isFormer: row["former"] ?? false)
            return (key, holder)
        }
        return Dictionary(found) { _, last in last }
    }

    /// The holders of an account's keys, including upload keys and removed keys.
    package func keyHolders(in account: AccountID) async throws -> [PublicKey: KeyHolder] {
        let former = try await holders(
            in: "SELECT *, 1 AS former FROM former_key WHERE account = \(account)")
        var current = try await holders(where: "account = \(account)")
        for (owner, key) in try await uploadKeys(of: Array(current.keys)) {
            current[key] = current[owner]
            current[key]?.isUploadKey = true
        }
        return current.merging(former) { current, _ in current }
    }

    /// Also true of such a token's upload key.
    package func isOfExpiredToken(_ key: PublicKey, at now: Timestamp) async throws -> Bool {
        try await holders(
            where: """
                public_key = \(key)
                OR public_key IN (SELECT owner FROM upload_key WHERE public_key = \(key))
                """
        ).values.contains { $0.kind == .token && $0.isExpired(at: now) }
    }

    /// Upload keys by their owners' keys.
    func uploadKeys(of owners: [PublicKey]) async throws -> [PublicKey: PublicKey] {
        let found = try await read(
            "SELECT * FROM upload_key WHERE owner IN \(owners.map { Data($0.bytes) })"
        ) { row in row.key("owner").flatMap { owner in row.key("public_key").map { (owner, $0) } } }
        return Dictionary(found) { _, last in last }
    }

    func uploadKey(of owner: PublicKey) async throws -> [UInt8]? {
        try await read("SELECT seed FROM upload_key WHERE owner = \(owner)") { $0.bytes("seed") }
            .first
    }

    /// Does nothing if the owner has one already.
    func addUploadKey(_ key: PublicKey, seed: [UInt8], of owner: PublicKey) async throws {
        try await write("INSERT OR IGNORE INTO upload_key VALUES (\(owner), \(key), \(Data(seed)))")
    }

    func forgetUploadKey(of owner: PublicKey) async throws {
        try await write("DELETE FROM upload_key WHERE owner = \(owner)")
    }

    /// Forgets keys that were removed from the ledger, except for their names.
    package func retire(_ keys: [PublicKey], of account: AccountID) async throws {
        try await rememberNames(of: keys, in: account)
        for key in keys { try await forget(key) }
    }

    /// Lets Activity name the holders of keys after their removal.
    package func rememberNames(of keys: [PublicKey], in account: AccountID) async throws {
        let holders = try await keyHolders(in: account)
        for key in keys {
            guard let holder = holders[key] else { continue }
            try await write(
                """
                INSERT OR IGNORE INTO former_key VALUES (\(key), \(account), \(holder.name),
                    \(holder.kind.rawValue), \(holder.isUploadKey))
                """)
        }
    }
}
