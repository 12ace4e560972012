import Foundation
import GRDB
package import Primitives

extension ProfileStore {
    /// Those of some roots that are neither here nor erased, in their order.
    ///
    /// - Throws: ``RegistryError``.
    package func missing(among roots: [Digest]) async throws -> [Digest] {
        try await reading { db in
            let statement = try db.makeStatement(
                sql: """
                    SELECT 1 FROM profile WHERE root = ?1
                    UNION ALL SELECT 1 FROM erased WHERE root = ?1
                    """)
            return try roots.filter { try statement.run(root: $0) == nil }
        }
    }
}
