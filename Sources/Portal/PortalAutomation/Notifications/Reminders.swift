import Client
import GRDB
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire

/// Notices that follow from the time passing: deadlines and waiting work.
struct Reminders: Chore {
    private static let tokenWarningSeconds: UInt64 = 7 * Timestamp.secondsPerDay
    private static let duties: [OpenWork: NoticeKind] = [
        .reviewsToDecide: .reviewsWaiting, .verificationsToAttest: .attestationsWaiting,
        .registryRequests: .registryRequestsWaiting,
    ]

    let schedule: Schedule = Schedule("notifications", step: "reminders", every: .seconds(600))
    let store: PortalStore
    let client: NodeClient
    /// The contents of a document, if this node has them.
    let heldDocument: @Sendable (LogIndex) async throws -> Document?

    /// Can be repeated: a token is reported once, and waiting work once a day.
    func run(at now: Timestamp) async throws {
        var notices: [Notice] = try await store.read(
            """
            SELECT * FROM token
            WHERE ends BETWEEN \(now.rawValue) AND \(now.rawValue + Self.tokenWarningSeconds)
            """
        ) { row in
            Notice(
                kind: .tokenExpiring, account: row.account("account"),
                source: row.bytes("public_key").hex, time: now,
                name: Phrase(value: .user(row["name"])))
        }
        let local: Set<AccountID> = try await store.accountsInUse()
        notices += try await sales(of: local, at: now)
        notices += try await registrySteps(of: local, at: now)
        notices += try await votes(of: local, at: now)
        notices += try await approvals(of: local, at: now)
        notices += try await Self.registryDeadlines(of: local, at: now, client)
        for (id, account) in try await client.accounts(local) {
            if let pending = Self.recovery(of: account, at: now) { notices.append(pending) }
            let kind: ProtoAccountKind = account.kind
            let own: [OpenWork] =
                (kind.mayReview ? [.reviewsToDecide] : [])
                + (kind.attests == nil ? [] : [.verificationsToAttest])
                + (kind == .registry ? [.registryRequests] : [])
            guard !own.isEmpty else { continue }
            let totals: AccountTotals = try await client.totals(TotalsQuery(id))
            for (work, kind) in Self.duties where own.contains(work) {
                guard let count = totals.work[work], count > 0 else { continue }
                let day: String = "\(CivilDay(now))"
                notices.append(
                    Notice(kind: kind, account: id, source: day, time: now, amount: count))
            }
        }
        try await store.write(notifying: notices)
    }
}
