package import Client
import FairShares
import Foundation
import GRDB
package import Intake
import Ledger
import Localization
package import PortalCore
package import Primitives
import Wire

extension PortalStore {
    /// The most column mappings that are remembered for an account.
    private static let mappingLimit = 100
    /// A guess at the time that a large file takes to be recorded.
    private static let recordingSeconds: UInt64 = 60

    /// - Returns: the new job's number.
    /// - Throws: ``FairShares/ShareExceeded``.
    func upload(
        _ name: String, _ kind: Job.Kind, size: Int, for account: AccountID, _ key: PublicKey,
        _ choices: ReadChoices, evidence: LogIndex? = nil, channel: ProtoChannel = .csv,
        at now: UInt64
    ) async throws -> Int64 {
        try await queue.write { db in
            let used = try Row.fetchOne(
                db,
                SQLRequest<Row>(
                    literal: """
                        SELECT count(*) AS files, coalesce(sum(size), 0) AS bytes,
                            coalesce(sum(state = \(Job.State.waiting.rawValue)), 0) AS recording
                        FROM job WHERE account = \(account) AND state != 2
                        """))
            // A fleet's history arrives faster than it is recorded, and only has to wait.
            let recording: Int = used?["recording"] as Int? ?? 0
            let wait: UInt64? = recording > 0 ? Self.recordingSeconds : nil
            try shares.check(stored: (used?["files"] as Int? ?? 0) + 1, of: .uploads, freeIn: wait)
            try shares.check(
                stored: (used?["bytes"] as Int? ?? 0) + size, of: .uploadFiles, freeIn: wait)
            try db.execute(
                literal: """
                    INSERT INTO job VALUES (NULL, \(account), \(key), NULL, \(kind.rawValue),
                        \(name), \(try choices.text()), 0, 0, \(size), 0, 0, 0, '', \(now), NULL, 0,
                        \(evidence.map { Int64(bitPattern: $0.rawValue) }), NULL,
                        \(channel.rawValue), 0, 0, 0, 0, 0, NULL)
                    """)
            return db.lastInsertedRowID
        }
    }

    /// Has a job done, by a key that is closed by the node's own.
    func start(
        _ id: Int64, seed: [UInt8], _ choices: ReadChoices, replaces: Bool = false
    ) async throws {
        try await write(
            """
            UPDATE job SET seed = \(Data(seed)), choices = \(try choices.text()),
                replaces = \(replaces), state = 1, done = 0, reason = '', problem = NULL
            WHERE id = \(id) AND state IN (0, 3)
            """)
    }

    package func job(_ id: Int64) async throws -> Job? {
        try await jobs("WHERE id = \(id)").first
    }

    package func jobs(_ query: JobQuery, offset: Int = 0, limit: Int) async throws -> [Job] {
        let order: SQL = query.isOldestFirst ? "ASC" : "DESC"
        return try await jobs(
            "\(query.condition) ORDER BY id \(order) LIMIT \(limit) OFFSET \(offset)")
    }

    package func jobCount(_ query: JobQuery) async throws -> Int {
        try await read("SELECT count(*) FROM job \(query.condition)") { $0[0] as Int }.first ?? 0
    }

    /// Each account's oldest job that waits or runs, the oldest first.
    func nextJobs() async throws -> [Job] {
        try await jobs(
            "WHERE id IN (SELECT min(id) FROM job WHERE state = 1 GROUP BY account) ORDER BY id")
    }

    func jobs(_ clause: SQL) async throws -> [Job] {
        try await read("SELECT * FROM job \(clause)") { row in
            guard let publicKey = row.key("public_key"), let kind = Job.Kind(rawValue: row["kind"]),
                let state = Job.State(rawValue: row["state"])
            else { return nil }
            return Job(
                id: row["id"], account: row.account("account"), publicKey: publicKey,
                seed: (row["seed"] as Data?).map { Array($0) }, kind: kind, name: row["name"],
                choices: ReadChoices(text: row["choices"]), state: state, done: row["done"],
                size: row["size"],
                counts: Job.Counts(
                    recorded: row["recorded"], known: row["known"], refused: row["refused"],
                    held: row["held"], unattested: row["unattested"], stillHeld: row["still_held"],
                    waiting: row["waiting"], declaredWattHours: row["declared"]),
                problem: ImportProblem(stored: row["problem"], reason: row["reason"]),
                channel: (row["channel"] as Int?).flatMap { ProtoChannel(rawValue: $0) } ?? .csv,
                made: row.unsigned("made"), replaces: row["replaces"],
                evidence: (row["evidence"] as Int64?).map { LogIndex(UInt64(bitPattern: $0)) },
                result: (row["result"] as String?).flatMap {
                    try? JSONDecoder().decode(ImportResult.self, from: Data($0.utf8))
                })
        }
    }

    package func report(_ id: Int64, done: Int64, _ counts: Job.Counts) async throws {
        try await write(
            """
            UPDATE job SET done = \(done), recorded = \(counts.recorded), known = \(counts.known),
                refused = \(counts.refused), held = \(counts.held),
                unattested = \(counts.unattested), still_held = \(counts.stillHeld),
                waiting = \(counts.waiting), declared = \(counts.declaredWattHours)
            WHERE id = \(id)
            """)
    }

    func report(_ id: Int64, _ result: ImportResult) async throws {
        try await write(
            """
            UPDATE job SET result = \(try result.text()), recorded = \(result.recorded)
            WHERE id = \(id)
            """)
    }

    /// Deletes the jobs that were uploaded before `end` and then never started, or stopped.
    package func forgetJobs(before end: UInt64) async throws {
        try await write("DELETE FROM job WHERE state IN (0, 3) AND made < \(end)")
    }

    /// Whether a job's files are still needed: it exists, and was not done before `end`.
    package func keepsFiles(ofJob id: Int64, doneSince end: UInt64) async throws -> Bool {
        try await !read("SELECT 1 FROM job WHERE id = \(id) AND (state != 2 OR ended >= \(end))") {
            _ in true
        }.isEmpty
    }

    /// An account's recorded jobs that have refused rows, the newest first.
    func jobsWithRefusals(of account: AccountID) async throws -> [Int64] {
        try await read(
            """
            SELECT id FROM job WHERE account = \(account) AND state = 2 AND refused > 0
            ORDER BY id DESC
            """
        ) { $0["id"] }
    }

    func forget(job id: Int64) async throws {
        try await write("DELETE FROM job WHERE id = \(id)")
    }

    /// Ends a job; the key that signed for it is gone with that.
    package func end(
        _ id: Int64, _ state: Job.State, problem: ImportProblem? = nil, notice: Notice? = nil,
        at now: UInt64
    )
        async throws
    {
        try await write(
            """
            UPDATE job SET state = \(state.rawValue), reason = \(problem?.description ?? ""),
                problem = \(try problem?.text()), ended = \(now), seed = NULL WHERE id = \(id)
            """, notifying: notice.map { [$0] } ?? [])
    }

    /// Notes whose devices a file mentions, so that their erasures reach it.
    ///
    /// - Parameter refused: the number of refused rows so far, by client.
    package func note(clients: [AccountID], refused: [AccountID: Int] = [:], ofJob id: Int64)
        async throws
    {
        try await queue.write { db in
            for client in Set(clients).union(refused.keys) {
                try db.execute(
                    literal: """
                        INSERT INTO job_client
                        SELECT id, \(client), \(refused[client] ?? 0) FROM job
                        WHERE id = \(id) AND account != \(client)
                        ON CONFLICT DO UPDATE SET refused = coalesce(\(refused[client]), refused)
                        """)
            }
        }
    }

    /// Whether a file has turned out to mention devices of its sender's clients.
    package func mentionsClients(job id: Int64) async throws -> Bool {
        try await count("job_client WHERE job = \(id)") > 0
    }

    // MARK: Column mappings

    /// The choices that an account last confirmed, by the signature of a file's columns.
    package func columnMappings(of account: AccountID) async throws -> [String: ReadChoices] {
        let rows = try await read("SELECT * FROM column_mapping WHERE account = \(account)") {
            ($0["signature"] as String, ReadChoices(text: $0["choices"]))
        }
        return Dictionary(rows) { $1 }
    }

    /// Confirming a file without any choice forgets the mapping.
    package func remember(
        _ choices: ReadChoices, forColumns signature: String, of account: AccountID
    )
        async throws
    {
        try await write(
            "DELETE FROM column_mapping WHERE account = \(account) AND signature = \(signature)",
            """
            INSERT INTO column_mapping
            SELECT \(account), \(signature), \(try choices.mapping.text())
            WHERE \(choices.mapping != ReadChoices())
            """,
            """
            DELETE FROM column_mapping WHERE rowid IN (
                SELECT rowid FROM column_mapping WHERE account = \(account)
                ORDER BY rowid DESC LIMIT -1 OFFSET \(Self.mappingLimit))
            """)
    }
}

extension JobQuery {
    fileprivate var condition: SQL {
        let kinds = Job.Kind.allCases.filter {
            !roles.isDisjoint(with: $0.roles) && (kind == nil || $0 == kind)
        }
        return """
            WHERE account = \(account) AND kind IN \(kinds.map(\.rawValue))
                AND state = coalesce(\(state?.rawValue), state)
                AND instr(lower(name), lower(\(text))) > 0
            """
    }
}

extension ImportProblem {
    fileprivate init?(stored json: String?, reason: String) {
        guard !reason.isEmpty else { return nil }
        self =
            json.flatMap { try? JSONDecoder().decode(Self.self, from: Data($0.utf8)) }
            ?? ImportProblem(Phrase(verbatim: reason))
    }
}

extension Encodable {
    fileprivate func text() throws -> String {
        String(decoding: try JSONEncoder().encode(self), as: UTF8.self)
    }
}

extension ReadChoices {
    fileprivate init(text: String) {
        self = (try? JSONDecoder().decode(ReadChoices.self, from: Data(text.utf8))) ?? .init()
    }
}

extension ReadChoices {
    /// The choices that hold for every file with the same columns.
    package var mapping: ReadChoices {
        var choices = self
        choices.device = nil
        choices.interval = nil
        choices.sheet = nil
        choices.languageCode = nil
        choices.servesClients = nil
        choices.usesAllowance = nil
        return choices
    }
}
