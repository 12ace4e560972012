import Foundation
import GRDB
import Ledger
import Primitives

/// What the portal knows of a key of the ledger.
struct KeyHolder: Sendable {
    enum Kind: Int64, Sendable {
        case person, invitation, token, order
    }

    let kind: Kind
    let name: String
    /// When an invitation or a token stops working. Its key stays on the ledger.
    let ends: UInt64?

    func isExpired(at now: UInt64) -> Bool { ends.map { $0 < now } ?? false }

    var title: String {
        switch kind {
        case .person: name
        case .invitation: "\(name) (invited)"
        case .token: "\(name) (a program)"
        case .order: "A monthly order"
        }
    }
}

extension PortalStore {
    static let keyTables = [
        // A second key of a user with only the roles that uploads need, encrypted with the first.
        """
        CREATE TABLE upload_key (
            owner BLOB PRIMARY KEY, public_key BLOB NOT NULL UNIQUE, seed BLOB NOT NULL
        ) STRICT, WITHOUT ROWID
        """,
        // The names of removed keys, so that Activity can still say who did what.
        """
        CREATE TABLE former_key (
            public_key BLOB PRIMARY KEY, account INTEGER NOT NULL, name TEXT NOT NULL
        ) STRICT, WITHOUT ROWID
        """,
    ]

    private static let holders: SQL = """
        SELECT public_key, account, 0 AS kind, name, NULL AS ends
            FROM person_key JOIN person ON person.id = person
        UNION ALL SELECT public_key, account, 1, name, ends FROM invitation
        UNION ALL SELECT public_key, account, 2, name, ends FROM token
        UNION ALL SELECT public_key, account, 3, '', NULL FROM standing_order
        """

    func holders(of keys: [PublicKey]) async throws -> [PublicKey: KeyHolder] {
        try await holders(where: "public_key IN \(keys.map { Data($0.bytes) })")
    }

    private func holders(where condition: SQL) async throws -> [PublicKey: KeyHolder] {
        let found = try await read("SELECT * FROM (\(PortalStore.holders)) WHERE \(condition)") {
            row -> (PublicKey, KeyHolder)? in
            guard let key = row.key("public_key"), let kind = KeyHolder.Kind(rawValue: row["kind"])
            else { return nil }
            return (key, KeyHolder(kind: kind, name: row["name"], ends: row["ends"]))
        }
        return Dictionary(found) { _, last in last }
    }

    /// The names of an account's keys, also of removed ones. An upload key has its owner's name.
    func names(in account: AccountID) async throws -> [PublicKey: String] {
        let former = try await read("SELECT * FROM former_key WHERE account = \(account)") { row in
            row.key("public_key").map { ($0, "\(row["name"] as String), whose access has ended") }
        }
        var names = try await holders(where: "account = \(account)").mapValues(\.title)
        for (owner, key) in try await uploadKeys(of: Array(names.keys)) {
            names[key] = names[owner]
        }
        return names.merging(former) { current, _ in current }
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
    func retire(_ keys: [PublicKey], of account: AccountID) async throws {
        let names = try await names(in: account)
        for key in keys {
            guard let name = names[key] else { continue }
            try await write("INSERT OR IGNORE INTO former_key VALUES (\(key), \(account), \(name))")
        }
        for key in keys { try await forget(key) }
    }
}
