import Client
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire

/// Reminders of recoveries, invoices and registries. Their sources make each one unique.
extension Reminders {
    /// On days 7 and 13 of a pending change, or as soon after as the portal runs.
    static func recovery(of account: V1.Account, at now: Timestamp) -> Notice? {
        guard let due = account.recovery?.due, due > now else { return nil }
        let days: UInt64 = (due.rawValue - now.rawValue - 1) / Timestamp.secondsPerDay + 1
        guard days <= 7 else { return nil }
        return Notice(
            kind: .recoveryPending, account: account.id, source: "\(due) \(days == 1)", time: now,
            amount: days)
    }

    /// Also those of the clients that let it sell.
    private func reservations(soldBy seller: AccountID) async throws -> [V1.Reservation] {
        guard try await client.first(.documents(author: seller, kind: .message)) != nil else {
            return []
        }
        var found: [V1.Reservation] = try await client.all(.reservations(owner: seller))
        for other in try await client.clients(TotalsQuery(seller))
        where other.roles.contains(.trading) {
            found += try await client.all(.reservations(owner: other.account.id))
        }
        return found
    }

    /// A buyer sends its request right after reserving, to the account that invoices.
    private func seller(of reservation: V1.Reservation) async throws -> AccountID? {
        let newestFirst: [V1.DocumentHeader] = try await client.all(
            .documents(author: reservation.buyer, kind: .request))
        let request: V1.DocumentHeader? = newestFirst.last {
            $0.number > reservation.entry && $0.thread == $0.number
        }
        return request?.readers.first
    }

    /// A month and a week before Evident's next deadline, or as soon after as the portal runs.
    static func registryDeadlines(
        of accounts: Set<AccountID>, at now: Timestamp, _ client: NodeClient
    ) async throws -> [Notice] {
        guard let next = EvidentDeadline.upcoming(at: now).first else { return [] }
        let days: Int = next.daysLeft(at: now)
        guard days <= EvidentDeadline.warningDays else { return [] }
        var notices: [Notice] = []
        for account in accounts {
            if try await client.evidentDeadlines(of: account, at: now).isEmpty { continue }
            notices.append(
                Notice(
                    kind: .registryDeadline, account: account, source: "\(next.text) \(days <= 7)",
                    time: now, amount: UInt64(days), name: next.phrase))
        }
        return notices
    }

    /// Every 30 days from the announcement, and in the last week.
    func approvals(of local: Set<AccountID>, at now: Timestamp) async throws -> [Notice] {
        guard !local.isEmpty, try await client.parametersInForce().approvalsFrom > now.rawValue
        else { return [] }
        var notices: [Notice] = []
        for owner in local {
            guard let due = try await client.approvalDeadline(of: owner, at: now) else { continue }
            let days: UInt64 = (due.rawValue - now.rawValue - 1) / Timestamp.secondsPerDay
            notices.append(
                Notice(
                    kind: .approvalsAnnounced, account: owner,
                    source: "\(due) \(days / 30) \(days < 7)", time: now,
                    name: Phrase(value: CivilDay(due).phraseValue)))
        }
        return notices
    }

    /// Once for each proposal whose voting has opened. Older notices are deleted, and would then
    /// be repeated.
    func votes(of local: Set<AccountID>, at now: Timestamp) async throws -> [Notice] {
        guard !local.isEmpty else { return [] }
        let opened: [V1.Proposal] = try await client.all(.openProposals).filter {
            $0.opens <= now && now.rawValue < $0.opens.rawValue + 7 * Timestamp.secondsPerDay
        }
        guard !opened.isEmpty, let set = try await client.first(.authorities) else { return [] }
        return Set(set.authorities.map(\.account)).intersection(local).flatMap { member in
            opened.filter { !$0.approvals.contains(member) }.map {
                Notice(
                    kind: .votingOpen, account: member, source: $0.entry.urlText, time: now,
                    amount: 1)
            }
        }
    }

    func sales(of local: Set<AccountID>, at now: Timestamp) async throws -> [Notice] {
        guard !local.isEmpty else { return [] }
        var notices: [Notice] = try await payments(of: local, at: now)
        // The portal cannot read documents without a user, so it goes by the reservations.
        guard CivilDay(now).day <= 7 else { return notices }
        let month: CivilMonth = CivilMonth(ordinal: CivilMonth(now).ordinal - 1)
        for owner in local {
            for reservation in try await reservations(soldBy: owner)
            where reservation.givenDevices > 0 && reservation.end > month.start
                && reservation.start < month.end
            {
                guard
                    try await client.first(
                        .documents(party: owner, author: reservation.buyer, kind: .request)) != nil,
                    try await seller(of: reservation) == owner,
                    try await client.all(.reservedMonths(of: reservation.entry)).contains(where: {
                        $0.month == month
                    })
                else { continue }
                notices.append(
                    Notice(
                        kind: .invoiceDue, account: owner, source: month.text, time: now,
                        page: .sales.with("stage", "agreed")))
                break
            }
        }
        return notices
    }
}
