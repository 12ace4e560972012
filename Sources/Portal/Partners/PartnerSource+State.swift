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

        /// Ends the note of a run with refused rows, before the number of its job.
        static let jobMark = " and in the portal at /my/jobs/"
        var jobWithRefusals: Int64? {
            note.firstRange(of: State.jobMark).flatMap { Int64(note[$0.upperBound...]) }
        }
    }
}

extension PortalStore {
    static let sourceTable = """
        CREATE TABLE partner_source (
            name TEXT PRIMARY KEY, next INTEGER NOT NULL, since INTEGER NOT NULL,
            note TEXT NOT NULL) STRICT, WITHOUT ROWID
        """

    package func state(ofSource name: String) async throws -> PartnerSource.State {
        try await read("SELECT * FROM partner_source WHERE name = \(name)") { row in
            var state = PartnerSource.State()
            (state.next, state.since) = (row.unsigned("next"), row.unsigned("since"))
            state.note = row["note"]
            return state
        }.first ?? PartnerSource.State()
    }

    package func keep(_ state: PartnerSource.State, ofSource name: String) async throws {
        try await write(
            """
            INSERT OR REPLACE INTO partner_source
            VALUES (\(name), \(state.next), \(state.since), \(state.note))
            """)
    }

    package func forget(source name: String) async throws {
        try await write("DELETE FROM partner_source WHERE name = \(name)")
    }
}
