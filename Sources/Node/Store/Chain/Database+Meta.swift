import Foundation
import GRDB

/// The table `meta`, which both files have: single values by name.
extension Database {
    func meta(_ name: String) throws -> Data? {
        let statement = try direct("SELECT value FROM meta WHERE name = ?")
        statement.bind(1, name)
        return try statement.first { $0.data(0) }
    }

    func setMeta(_ name: String, _ value: Data) throws {
        let statement = try direct("INSERT OR REPLACE INTO meta (name, value) VALUES (?, ?)")
        statement.bind(1, name)
        statement.bind(2, value)
        try statement.run()
    }
}
