import Foundation
package import GRDB
package import Primitives

/// What is interpolated into an `SQL` is bound as a value, and never becomes part of its text.
extension PortalStore {
    /// Runs statements in one transaction.
    package func write(_ statements: SQL...) async throws {
        try await queue.write { db in
            for statement in statements { try db.execute(literal: statement) }
        }
    }

    /// What a query finds, without the rows of which nothing can be made.
    package func read<Value: Sendable>(
        _ query: SQL, _ make: @escaping @Sendable (Row) throws -> Value?
    ) async throws -> [Value] {
        try await queue.read { db in
            try Row.fetchAll(db, SQLRequest<Row>(literal: query)).compactMap(make)
        }
    }
}

extension SQLInterpolation {
    package mutating func appendInterpolation(_ account: AccountID) {
        appendInterpolation(Int64(bitPattern: account.rawValue))
    }

    package mutating func appendInterpolation(_ key: PublicKey) {
        appendInterpolation(Data(key.bytes))
    }
}

extension Row {
    package func bytes(_ column: String) -> [UInt8] { Array(self[column] as Data) }
    package func unsigned(_ column: String) -> UInt64 { UInt64(clamping: self[column] as Int64) }
    package func key(_ column: String) -> PublicKey? { PublicKey(bytes: bytes(column)) }

    package func account(_ column: String) -> AccountID {
        AccountID(UInt64(bitPattern: self[column] as Int64))
    }

    /// The key in a row of a person, an invitation or a token.
    var personKey: PersonKey? {
        key("public_key").map {
            PersonKey(publicKey: $0, account: account("account"), seed: bytes("seed"))
        }
    }
}
