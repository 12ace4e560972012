import Foundation
import GRDB
import Ledger
import Primitives

/// What a program of an account shows instead of a login: it opens a signing key of its own.
struct Token: Sendable {
    let id: [UInt8]
    let key: PersonKey
    let name: String
    /// Nil for one that holds until somebody ends it.
    let ends: UInt64?

    static func place(_ key: PublicKey) -> Seal.Place { Seal.Place(table: "token", id: key.hex) }
}

extension PortalStore {
    func add(_ token: Token, at now: UInt64) async throws {
        let key = token.key
        try await write(
            """
            INSERT INTO token VALUES (\(Data(token.id)), \(key.account), \(key.publicKey),
                \(Data(key.seed)), \(token.name), \(token.ends), \(now))
            """)
    }

    /// Nil where there is none, or it has ended.
    func token(_ id: [UInt8], at now: UInt64) async throws -> Token? {
        try await read(
            "SELECT * FROM token WHERE id = \(Data(id)) AND coalesce(ends, \(now)) >= \(now)"
        ) { row in
            row.personKey.map { Token(id: id, key: $0, name: row["name"], ends: row["ends"]) }
        }.first
    }

    static let tokenTable = """
        CREATE TABLE token (
            id BLOB PRIMARY KEY, account INTEGER NOT NULL, public_key BLOB NOT NULL UNIQUE,
            seed BLOB NOT NULL, name TEXT NOT NULL, ends INTEGER, made INTEGER NOT NULL
        ) STRICT, WITHOUT ROWID
        """
}
