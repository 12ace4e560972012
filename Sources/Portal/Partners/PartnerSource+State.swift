import Foundation
import GRDB

extension PartnerSource {
    /// How far a source is.
    package struct State: Equatable, Sendable {
        /// When it is asked next.
        package var next: UInt64 = 0
        /// When it was asked the last time that all it gave was recorded; 0 before.
        package var since: UInt64 = 0
        /// What came of the last time.
        package var note = ""

        package init() {}

        static let failure = "failed: "
        var hasFailed: Bool { note.hasPrefix(State.failure) }
    }
}

extension PortalStore {
    static let sourceTable = """
        CREATE TABLE partner_source (
            name TEXT PRIMARY KEY, next INTEGER NOT NULL, since INTEGER NOT NULL,
            note TEXT NOT NULL) STRICT, WITHOUT ROWID
        """

    package func state(ofSource name: String) async throws -> PartnerSource.State {
        try await queue.read { db in
            var state = PartnerSource.State()
            let row = try Row.fetchOne(
                db, sql: "SELECT next, since, note FROM partner_source WHERE name = ?",
                arguments: [name])
            if let row {
                let (next, since): (Int64, Int64) = (row[0], row[1])
                (state.next, state.since, state.note) = (UInt64(next), UInt64(since), row[2])
            }
            return state
        }
    }

    package func keep(_ state: PartnerSource.State, ofSource name: String) async throws {
        try await queue.write { db in
            try db.execute(
                sql: "INSERT OR REPLACE INTO partner_source VALUES (?, ?, ?, ?)",
                arguments: [name, Int64(state.next), Int64(state.since), state.note])
        }
    }

    package func forget(source name: String) async throws {
        try await queue.write { db in
            try db.execute(sql: "DELETE FROM partner_source WHERE name = ?", arguments: [name])
        }
    }
}
