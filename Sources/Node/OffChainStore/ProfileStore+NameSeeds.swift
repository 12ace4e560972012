import Foundation
import GRDB
package import Primitives

/// The seeds of owners' name secrets. None is ever erased, since devices would lose their names.
extension ProfileStore {
    package func nameSeeds() async throws -> Set<Digest> {
        try await reading { db in
            let seeds: [Data] = try Data.fetchAll(db, sql: "SELECT seed FROM name_seed")
            return Set(seeds.compactMap { Digest(bytes: $0) })
        }
    }

    package func add(nameSeeds seeds: Set<Digest>) async throws {
        try await mapping {
            try await queue.write { db in
                for seed in seeds {
                    try db.execute(
                        sql: "INSERT OR IGNORE INTO name_seed VALUES (?)",
                        arguments: [Data(seed.bytes)])
                }
            }
        }
    }
}
