import Foundation
import GRDB
import Ledger
import Primitives

/// A stored API token. Its secret, which is not stored, decrypts its own signing key.
struct Token: Sendable {
    let id: [UInt8]
    let key: PersonKey
    let name: String
    /// Nil if the token is valid until it is revoked.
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

    /// Returns nil if the token is unknown or expired.
    func token(_ id: [UInt8], at now: UInt64) async throws -> Token? {
        try await read(
            "SELECT * FROM token WHERE id = \(Data(id)) AND coalesce(ends, \(now)) >= \(now)"
        ) { row in
            row.personKey.map { Token(id: id, key: $0, name: row["name"], ends: row["ends"]) }
        }.first
    }
}
