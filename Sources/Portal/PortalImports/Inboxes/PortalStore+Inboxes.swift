import Client
package import GRDB
package import PortalCore
package import Primitives

/// An inbox is a connection. Its sites are series of samples, or the accounts that payments name.
extension PortalStore {
    package func inbox(withSecret secret: String) async throws -> Connection? {
        try await read(
            """
            SELECT * FROM connection
            WHERE json_extract(inbox, '$.secretHash') = \(Inbox.hash(ofSecret: secret))
            """
        ) { try Connection(row: $0) }.first
    }

    /// Erased series stay, or the next write would bring their names back.
    static func forgettingSeries(where condition: SQL) -> SQL {
        """
        DELETE FROM site
        WHERE stage = 'unlinked' AND latestValue IS NOT NULL AND NOT isErased AND \(condition)
        """
    }

    /// A logger's other series have the same tags as the counter of an erased device.
    package static func forgettingSeries(beside nameHash: Digest) -> SQL {
        forgettingSeries(
            where: """
                connection IN (
                    SELECT connection FROM site
                    WHERE json_extract(device, '$.nameHash') = \(nameHash.hex))
                """)
    }
}

extension Database {
    /// Runs a frequent statement without compiling it again.
    @discardableResult
    func cached(_ statement: SQL) throws -> [Row] {
        try SQLRequest<Row>(literal: statement, cached: true).fetchAll(self)
    }
}
