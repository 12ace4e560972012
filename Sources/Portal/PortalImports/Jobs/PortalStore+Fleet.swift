import Foundation
import GRDB
package import Ledger
package import PortalCore
package import Primitives

/// An uploaded file, as lists across accounts show it.
package struct FileSummary: Sendable {
    package let id: Int64
    package let account: AccountID
    package let name: String
    package let state: Job.State
    package let refused: Int
    package let uploaded: Timestamp

    package var path: PortalURL { .job(id) }
}

/// Queries across an account and its clients.
extension PortalStore {
    /// The keys of clients' first users who have not joined yet.
    package func firstPersonKeys(sponsoredBy sponsor: AccountID) async throws -> Set<PublicKey> {
        Set(
            try await read("SELECT public_key FROM first_person WHERE sponsor = \(sponsor)") {
                $0.key("public_key")
            })
    }

    // MARK: Files

    /// Each account's latest file, or its latest stopped one: a later upload does not resume that.
    package func latestFiles(
        of roles: [AccountID: KeyRoles], since start: UInt64
    ) async throws -> [AccountID: FileSummary] {
        let stopped = Job.State.stopped.rawValue
        let latest = try await files(
            """
            id IN (
                SELECT coalesce(max(id) FILTER (WHERE state = \(stopped)), max(id))
                FROM job WHERE \(Self.visible(to: roles)) AND made >= \(start) GROUP BY account)
            """)
        return Dictionary(latest.map { ($0.account, $0) }) { $1 }
    }

    /// For each client, its refused rows in the latest file that served several clients.
    package func sharedFiles(
        of roles: [AccountID: KeyRoles], since start: UInt64
    ) async throws -> [AccountID: (job: Int64, refused: Int)] {
        // SQLite takes `refused` from the row that has the maximum.
        let latest = try await read(
            """
            SELECT account, max(job) AS job, refused FROM job_client
            WHERE job IN (SELECT id FROM job WHERE \(Self.visible(to: roles)) AND made >= \(start))
            GROUP BY account
            """
        ) { ($0.account("account"), (job: $0["job"] as Int64, refused: $0["refused"] as Int)) }
        return Dictionary(latest) { $1 }
    }

    /// The newest files whose names contain a text, and the number of all.
    package func files(
        named text: String, of roles: [AccountID: KeyRoles], offset: Int, limit: Int
    ) async throws -> (files: [FileSummary], total: Int) {
        let matches: SQL = "\(Self.visible(to: roles)) AND \(Self.nameContains(text))"
        return (
            try await files("\(matches) ORDER BY id DESC LIMIT \(limit) OFFSET \(offset)"),
            try await count("job WHERE \(matches)")
        )
    }

    private func files(_ condition: SQL) async throws -> [FileSummary] {
        try await read("SELECT * FROM job WHERE \(condition)") { row in
            Job.State(rawValue: row["state"]).map {
                FileSummary(
                    id: row["id"], account: row.account("account"), name: row["name"], state: $0,
                    refused: row["refused"], uploaded: Timestamp(row.unsigned("made")))
            }
        }
    }

    /// Uploads hold private data, so only users who could have sent one may see it.
    static func visible(to roles: [AccountID: KeyRoles]) -> SQL {
        let kinds = [Job.Kind.reads, .devices].map { kind -> SQL in
            let accounts = roles.filter { !$0.value.isDisjoint(with: kind.roles) }.map(\.key)
            return "kind = \(kind.rawValue) AND \(isAmong(accounts))"
        }
        return "(\(kinds.joined(separator: " OR ")))"
    }

    func count(_ rows: SQL) async throws -> Int {
        try await read("SELECT count(*) FROM \(rows)") { $0[0] as Int }.first ?? 0
    }

    static func isAmong(_ accounts: [AccountID]) -> SQL {
        "account IN \(accounts.map { Int64(bitPattern: $0.rawValue) })"
    }

    /// `LIKE` is much faster than the alternative, but ignores the case of ASCII only, and refuses
    /// very long patterns.
    static func nameContains(_ text: String) -> SQL {
        // A bound text ends at its first NUL, and the empty rest would match every name.
        guard !text.utf8.contains(0) else { return "FALSE" }
        guard text.utf8.count < 1_000, text.allSatisfy(\.isASCII) else {
            return "instr(\(Column("name").lowercased), \(text.lowercased())) > 0"
        }
        let escaped = text.map { "%_\\".contains($0) ? "\\\($0)" : "\($0)" }.joined()
        return "name LIKE \("%\(escaped)%") ESCAPE '\\'"
    }
}
