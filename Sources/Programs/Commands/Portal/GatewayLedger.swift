import Gateway
import Ledger
import LedgerSchema
import PortalCore
import Primitives
import Wire

/// Answers the portal's frequent queries from its own node.
struct GatewayLedger: HostLedger {
    private static let pageSize: UInt64 = 200

    let gateway: any LedgerGateway

    func entries(from index: UInt64) async throws -> [TransactionRecord] {
        let status: NodeStatus = try await gateway.status()
        let first: UInt64 = max(index, status.base?.header.logSize ?? 0)
        let end: UInt64 = min(status.logSize, first + Self.pageSize)
        guard first < end else { return [] }
        return try await gateway.list(
            ListQuery<TransactionRecord>(), behind: end, limit: Int(end - first)
        ).items.reversed()
    }

    /// Halves a range that has too many lots for one query, or whose last D-REC is unfinished.
    func holdings(of range: DRECRange) async throws -> [AccountID: UInt64] {
        let (first, last) = (range.first.rawValue, range.last.rawValue)
        do {
            if let lots = try await gateway.lots(holding: range) {
                return lots.reduce(into: [:]) { sums, lot in
                    sums[lot.owner, default: 0] +=
                        min(last, lot.range.last.rawValue) - max(first, lot.range.first.rawValue)
                        + 1
                }
            }
        } catch is RangeTooWideError {}
        guard range.count > 1 else { return [:] }
        var sums: [AccountID: UInt64] = [:]
        for half in range.halves { sums.merge(try await holdings(of: half), uniquingKeysWith: +) }
        return sums
    }

    func accountsAffected(by subject: OversightSubject, isLifted: Bool) async throws -> [AccountID:
        UInt64]
    {
        try await gateway.accountsAffected(by: subject, isLifted: isLifted)
    }

    func accounts(relyingOn ranges: [DRECRange]) async throws -> [AccountID: UInt64] {
        try await gateway.accounts(relyingOn: ranges)
    }

    func members() async throws -> Set<AccountID> {
        let sets: [AuthoritySetRecord] = try await gateway.authoritySets(before: nil, limit: 2)
        return Set(sets.filter(\.isPresent).flatMap(\.set.members).map { AccountID($0.account) })
    }

    func search(_ query: MarketQuery) async throws -> MarketResults {
        try await gateway.market?.search(query) ?? MarketResults()
    }

    func page(_ number: LogIndex) async throws -> MarketListing? {
        try await gateway.market?.page(number)
    }

    func isStalled() async throws -> Bool { try await gateway.operation().stalledBecause != nil }
}
