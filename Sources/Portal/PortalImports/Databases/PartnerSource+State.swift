import GRDB
package import PortalCore

extension PartnerSource {
    /// The progress of a source.
    package struct State: Equatable, Sendable {
        /// The time of the next query.
        package var next: UInt64 = 0
        /// The time of the last query whose rows were all processed; 0 before the first.
        package var since: UInt64 = 0
        /// The last result, for the operator's terminal.
        package var note = ""
        package var hasFailed = false
        package var jobWithRefusals: Int64?

        package init() {}
    }
}

extension PortalStore {
    package func state(ofSource name: String) async throws -> PartnerSource.State {
        try await read("SELECT * FROM partner_source WHERE name = \(name)") { row in
            var state = PartnerSource.State()
            state.next = row.unsigned("next")
            state.since = row.unsigned("since")
            state.note = row["note"]
            state.hasFailed = row["failed"]
            state.jobWithRefusals = row["job"]
            return state
        }.first ?? PartnerSource.State()
    }

    package func keep(_ state: PartnerSource.State, ofSource name: String) async throws {
        try await write(
            """
            INSERT OR REPLACE INTO partner_source
            VALUES (\(name), \(state.next), \(state.since), \(state.note), \(state.hasFailed),
                \(state.jobWithRefusals))
            """)
    }

    /// Lets People and Activity name a source's key.
    package func noteKey(of source: PartnerSource) async throws {
        guard let key = source.key else { return }
        try await write(
            "INSERT OR IGNORE INTO source_key VALUES (\(key), \(source.account), \(source.name))")
    }

    package func forget(source name: String) async throws {
        try await write("DELETE FROM partner_source WHERE name = \(name)")
    }
}
