import Foundation
import GRDB

extension Site {
    /// The sites in one access to the portal's file, during which every other request waits.
    static let batchSize: Int = 1_000

    /// Saves all but the title, which an erasure may have removed since the site was read.
    func saveLink(_ db: Database) throws {
        let update: Statement = try db.cachedStatement(
            sql: """
                UPDATE site SET zoneName = ?, stage = ?, device = ?, firstDay = ?, cursor = ?,
                    reportedDay = ?, isProbing = ?, due = ?, recheckDay = ?, gapDay = ?,
                    hasNewDays = ?, isRechecked = ?, isSilent = ?, failures = ?, problem = ?,
                    counter = ?
                WHERE id = ?
                """)
        try update.execute(arguments: [
            zoneName, stage, Self.json(device), firstDay, cursor, reportedDay, isProbing, due,
            recheckDay, gapDay, hasNewDays, isRechecked, isSilent, failures, Self.json(problem),
            Self.json(counter), id,
        ])
        if db.changesCount == 0 { throw Self.recordNotFound(db, key: id) }
    }

    private static func json(_ value: (some Encodable)?) throws -> String? {
        try value.map {
            String(decoding: try databaseJSONEncoder(for: "").encode($0), as: UTF8.self)
        }
    }
}
