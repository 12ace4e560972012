import Client
import Foundation
import GRDB
import Intake
import Ledger
import Primitives

/// A file on its way into the ledger; it goes on when the browser is closed and the node restarted.
struct Job: Sendable {
    enum Kind: Int64, Sendable {
        case reads = 1
        case devices = 2
        /// An attestor's own readings, which are compared and never recorded.
        case comparison = 3

        /// One of these is needed to upload such a file.
        var roles: KeyRoles {
            switch self {
            case .reads: .metering
            case .devices: .devices
            case .comparison: [.attesting, .metering]
            }
        }
    }

    enum State: Int64, Sendable {
        /// Uploaded, and looked at by its owner.
        case preview = 0
        case waiting = 1
        case done = 2
        /// It stopped; the reason says why.
        case stopped = 3
    }

    /// How many rows came to what.
    struct Counts: Equatable, Sendable {
        var recorded = 0
        var known = 0
        var refused = 0
    }

    let id: Int64
    let account: AccountID
    let publicKey: PublicKey
    /// The signing key, closed by the node's own; nil before its owner has said yes.
    let seed: [UInt8]?
    let kind: Kind
    /// The file's name where it came from.
    let name: String
    let choices: ReadChoices
    let state: State
    /// Bytes of the file.
    let done: Int64
    let size: Int64
    let counts: Counts
    let reason: String
    let made: UInt64
    /// Whether what is recorded gives way to what the file says.
    let replaces: Bool
    /// The readings that an attestor compares with the file.
    let evidence: LogIndex?

    /// Uploads hold private data, so only users who could have sent one may see or discard it.
    func isOpen(to roles: KeyRoles) -> Bool { !roles.isDisjoint(with: kind.roles) }

    static func place(_ id: Int64) -> Seal.Place { Seal.Place(table: "job", id: "\(id)") }
}

extension PortalStore {
    /// - Returns: the new job's number.
    /// - Throws: ``UploadQuota/Exceeded``.
    func upload(
        _ name: String, _ kind: Job.Kind, size: Int, for account: AccountID, _ key: PublicKey,
        _ choices: ReadChoices, evidence: LogIndex? = nil, at now: UInt64
    ) async throws -> Int64 {
        try await queue.write { db in
            let used = try Row.fetchOne(
                db,
                SQLRequest<Row>(
                    literal: """
                        SELECT count(*) AS files, coalesce(sum(size), 0) AS bytes FROM job
                        WHERE account = \(account) AND state != 2
                        """))
            guard (used?["files"] as Int? ?? 0) < UploadQuota.files,
                (used?["bytes"] as Int64? ?? 0) + Int64(size) <= UploadQuota.bytes
            else { throw UploadQuota.Exceeded() }
            try db.execute(
                literal: """
                    INSERT INTO job VALUES (NULL, \(account), \(key), NULL, \(kind.rawValue),
                        \(name), \(try choices.text()), 0, 0, \(size), 0, 0, 0, '', \(now), NULL, 0,
                        \(evidence.map { Int64(bitPattern: $0.rawValue) }))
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
                replaces = \(replaces), state = 1, done = 0, reason = ''
            WHERE id = \(id) AND state IN (0, 3)
            """)
    }

    func job(_ id: Int64) async throws -> Job? {
        try await jobs("WHERE id = \(id)").first
    }

    /// The latest ones that a user with these roles may see.
    func jobs(of account: AccountID, openTo roles: KeyRoles) async throws -> [Job] {
        try await jobs("WHERE account = \(account) ORDER BY id DESC LIMIT 50")
            .filter { $0.isOpen(to: roles) }
    }

    func nextJob() async throws -> Job? {
        try await jobs("WHERE state = 1 ORDER BY id LIMIT 1").first
    }

    private func jobs(_ clause: SQL) async throws -> [Job] {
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
                    recorded: row["recorded"], known: row["known"], refused: row["refused"]),
                reason: row["reason"], made: row.unsigned("made"), replaces: row["replaces"],
                evidence: (row["evidence"] as Int64?).map { LogIndex(UInt64(bitPattern: $0)) })
        }
    }

    func report(_ id: Int64, done: Int64, _ counts: Job.Counts) async throws {
        try await write(
            """
            UPDATE job SET done = \(done), recorded = \(counts.recorded), known = \(counts.known),
                refused = \(counts.refused) WHERE id = \(id)
            """)
    }

    /// Deletes the jobs that were uploaded before `end` and then never started, or stopped.
    func forgetJobs(before end: UInt64) async throws {
        try await write("DELETE FROM job WHERE state IN (0, 3) AND made < \(end)")
    }

    /// Whether a job's files are still needed: it exists, and was not done before `end`.
    func keepsFiles(ofJob id: Int64, doneSince end: UInt64) async throws -> Bool {
        try await !read("SELECT 1 FROM job WHERE id = \(id) AND (state != 2 OR ended >= \(end))") {
            _ in true
        }.isEmpty
    }

    func forget(job id: Int64) async throws {
        try await write("DELETE FROM job WHERE id = \(id)")
    }

    /// Ends a job; the key that signed for it is gone with that.
    func end(_ id: Int64, _ state: Job.State, reason: String, at now: UInt64) async throws {
        try await write(
            """
            UPDATE job SET state = \(state.rawValue), reason = \(reason), ended = \(now),
                seed = NULL WHERE id = \(id)
            """)
    }

    // MARK: Names of devices

    /// Keeps what an account calls some of its devices.
    func remember(_ names: [(id: ExternalID, spelled: String)], of account: AccountID) async throws
    {
        guard !names.isEmpty else { return }
        try await queue.write { db in
            for (id, spelled) in names {
                let hash = Data(DeviceNaming.hash(of: id, owner: account).bytes)
                try db.execute(
                    literal: """
                        INSERT OR IGNORE INTO device_name
                        VALUES (\(hash), \(account), \(String(spelled.prefix(100))))
                        """)
            }
        }
    }

    /// Names that a field for a device suggests: not all of somebody who has thousands.
    func suggestions(for account: AccountID) async throws -> [String] {
        Array(try await deviceNames(of: account).values.sorted().prefix(500))
    }

    /// Names of devices by the hashes that the ledger has, in hexadecimal digits.
    func deviceNames(of account: AccountID) async throws -> [String: String] {
        let query: SQL = "SELECT * FROM device_name WHERE account = \(account) AND name != ''"
        let names = try await read(query) { row in
            (row.bytes("hash").hex, row["name"] as String)
        }
        return Dictionary(names) { _, last in last }
    }
}

extension ReadChoices {
    /// As the portal's file keeps them.
    fileprivate func text() throws -> String {
        String(decoding: try JSONEncoder().encode(self), as: UTF8.self)
    }

    fileprivate init(text: String) {
        self = (try? JSONDecoder().decode(ReadChoices.self, from: Data(text.utf8))) ?? .init()
    }
}
