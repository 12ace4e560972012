import Client
import Foundation
package import GRDB
package import Ledger
import Localization
package import Primitives

/// A notice and its row.
package struct StoredNotice: Sendable {
    package let row: Int64
    package let notice: Notice
}

/// Selects the notices that the holder of a key may see.
package struct NoticeQuery: Sendable {
    package let account: AccountID
    package let key: PublicKey
    package let roles: KeyRoles
    package var client: AccountID?
    package var before: Int64
    /// Leaves out sums that may still grow.
    package var isOnlySent: Bool

    package init(
        account: AccountID, key: PublicKey, roles: KeyRoles, client: AccountID? = nil,
        before: Int64 = .max, isOnlySent: Bool = false
    ) {
        self.account = account
        self.key = key
        self.roles = roles
        self.client = client
        self.before = before
        self.isOnlySent = isOnlySent
    }
}

extension PortalStore {
    /// The least time between two notices of a summed kind.
    static let noticePauseSeconds: UInt64 = 600
    /// The notices of one kind from one sender that are sent singly within an hour.
    private static let singlesPerHour: Int = 10
    private static let hour: UInt64 = 3_600
    package static let noticeSeconds: UInt64 = 90 * Timestamp.secondsPerDay

    /// The accounts that still have a notice of a kind, or whose delegates have.
    package func accounts(notifiedOf kind: NoticeKind) async throws -> Set<AccountID> {
        let sql: SQL = """
            SELECT DISTINCT iif(client > 0, client, account) AS owner FROM notice
            WHERE kind = \(kind.rawValue)
            """
        return Set(try await read(sql) { AccountID($0["owner"] as UInt64) })
    }

    package func nextNoticeEntry() async throws -> UInt64? {
        try await read("SELECT entry FROM notice_position") { $0.unsigned("entry") }.first
    }

    /// Stores notices together with the position, so that a kill neither loses nor repeats one.
    package func add(_ notices: [Notice], nextEntry: UInt64) async throws {
        try await write("REPLACE INTO notice_position VALUES (1, \(nextEntry))", notifying: notices)
    }

    /// Runs statements, and stores the notices about them in the same transaction.
    package func write(_ statements: SQL..., notifying notices: [Notice]) async throws {
        try await queue.write { db in
            for statement in statements { try db.execute(literal: statement) }
            for notice in notices { try Self.add(notice, db) }
        }
    }

    package static func add(_ notice: Notice, _ db: Database) throws {
        let party = notice.party ?? AccountID(0)
        let client = notice.client ?? AccountID(0)
        let time = notice.time.rawValue
        let pace = notice.kind.rule.pace
        let day: UInt64 = Timestamp.secondsPerDay
        var due: UInt64 = pace == .daily ? (time / day + 1) * day : 0
        var amount: UInt64 = min(notice.amount, UInt64(Int64.max))
        var page: PortalURL? = notice.page
        let request: SQLRequest<Row> = """
            SELECT * FROM notice INDEXED BY notice_by_subject WHERE account = \(notice.account)
                AND kind = \(notice.kind.rawValue) AND party = \(party) AND client = \(client)
            ORDER BY id DESC LIMIT \(pace == .singleUntilMany ? singlesPerHour : 1)
            """
        let previous: [Row] = pace == .single ? [] : try request.fetchAll(db)
        if let last = previous.first {
            let lastDue: UInt64 = last.unsigned("due")
            let isSent: Bool = last["sent"]
            let isOpenSum: Bool =
                switch pace {
                case .daily: !isSent && lastDue == due
                case .singleUntilMany: !isSent && lastDue > 0
                case .single, .summed: !isSent
                }
            if isOpenSum {
                due = lastDue
                amount = amount + last.unsigned("amount")
                // A new row moves the sum to the top of the list.
                try db.execute(literal: "DELETE FROM notice WHERE id = \(last["id"] as Int64)")
            } else if pace == .summed {
                due = lastDue + noticePauseSeconds
            } else if previous.count(where: { $0.unsigned("time") + hour > time }) == singlesPerHour
            {
                due = time + hour
            }
            // Such a sum is about several threads, so it leads to their list.
            if pace == .singleUntilMany, due > 0 { page = nil }
        }
        try db.execute(
            literal: """
                INSERT OR IGNORE INTO notice VALUES (NULL, \(notice.account),
                    \(notice.kind.rawValue), \(party), \(client), \(notice.source), \(time),
                    \(Int64(clamping: amount)), \(try notice.name.map(JSONEncoder().encode)),
                    \(notice.clientName), \(notice.user.map { Data($0.bytes) }),
                    \(notice.entry?.rawValue), \(page?.text), \(due), 0)
                """)
    }
    /// Newest first.
    ///
    /// - Returns: also the value of `before` for the next page, if there is one.
    package func notices(_ query: NoticeQuery, limit: Int) async throws -> (
        page: [Notice], next: Int64?
    ) {
        let kinds: [String] = NoticeKind.allCases
            .filter { !$0.rule.roles.isDisjoint(with: query.roles) }.map(\.rawValue)
        let client: SQL = query.client.map { "client = \($0)" } ?? "TRUE"
        let found: [StoredNotice] = try await notices(
            """
            INDEXED BY notice_by_account WHERE account = \(query.account) AND id < \(query.before)
                AND (user = \(query.key) OR user IS NULL AND kind IN \(kinds)) AND \(client)
                AND sent >= \(query.isOnlySent) ORDER BY id DESC LIMIT \(limit + 1)
            """)
        return (found.prefix(limit).map(\.notice), found.count > limit ? found[limit - 1].row : nil)
    }

    package func notices(dueAt now: UInt64) async throws -> [StoredNotice] {
        try await notices("WHERE sent = 0 AND due <= \(now) ORDER BY due, id LIMIT 200")
    }

    /// Queues the messages of notices. From then on `due` is the time of sending.
    package func markSent(_ sent: [(row: Int64, deliveries: [Delivery])], at now: UInt64)
        async throws
    {
        try await queue.write { db in
            for (row, deliveries) in sent {
                try db.execute(
                    literal: "UPDATE notice SET sent = 1, due = \(now) WHERE id = \(row)")
                // A larger sum may have replaced the row.
                guard db.changesCount == 1 else { continue }
                for delivery in deliveries { try Self.add(delivery, db) }
            }
        }
    }

    package func forgetOldNotices(at now: UInt64) async throws {
        try await write("DELETE FROM notice WHERE sent = 1 AND due < \(now - Self.noticeSeconds)")
    }

    /// The accounts with a user or a token here, and those whose last user has just left.
    package func accountsInUse() async throws -> Set<AccountID> {
        let query: SQL = """
            SELECT account FROM person_key UNION SELECT account FROM token
            UNION SELECT account FROM mailbox EXCEPT SELECT 0
            """
        return Set(try await read(query) { $0.account("account") })
    }

    /// A notice for the user or token with a key, in that key's own account. None for other keys.
    package func notice(_ kind: NoticeKind, for key: PublicKey, at time: Timestamp) async throws
        -> Notice?
    {
        let query: SQL = """
            SELECT account FROM person_key WHERE public_key = \(key)
            UNION ALL SELECT account FROM token WHERE public_key = \(key)
            """
        return try await read(query) { $0.account("account") }.first.map {
            Notice(kind: kind, account: $0, source: Seal.random(16).hex, time: time, user: key)
        }
    }

    /// The notice about a change of a user's login or application.
    func notices(_ kind: NoticeKind, forPerson id: Int64) async throws -> [Notice] {
        try await keys(of: id).map {
            Notice(
                kind: kind, account: $0.account, source: Seal.random(16).hex,
                time: clock.now, user: $0.publicKey)
        }
    }

    private func notices(_ clause: SQL) async throws -> [StoredNotice] {
        try await read("SELECT * FROM notice \(clause)") { row in
            guard let kind = NoticeKind(rawValue: row["kind"]) else { return nil }
            func account(_ column: String) -> AccountID? {
                row.unsigned(column) == 0 ? nil : row.account(column)
            }
            let name: Data? = row["name"]
            let notice: Notice = Notice(
                kind: kind, account: row.account("account"), source: row["source"],
                time: Timestamp(row.unsigned("time")), amount: row.unsigned("amount"),
                party: account("party"),
                name: try name.map { try JSONDecoder().decode(Phrase.self, from: $0) },
                client: account("client"), clientName: row["client_name"],
                user: (row["user"] as Data?).flatMap { PublicKey(bytes: $0) },
                entry: (row["entry"] as UInt64?).map { LogIndex($0) },
                page: (row["page"] as String?).map(PortalURL.init(known:)))
            return StoredNotice(row: row["id"], notice: notice)
        }
    }
}
