package import Ledger
package import LedgerSchema
package import Primitives

/// Queries that the portal makes for every entry or every page, and therefore without HTTP.
package protocol HostLedger: Sendable {
    /// The next few final entries in order. History that the node does not hold is skipped.
    func entries(from index: UInt64) async throws -> [TransactionRecord]

    /// The number of a range's D-RECs that each account holds or has redeemed.
    func holdings(of range: DRECRange) async throws -> [AccountID: UInt64]

    /// The kWh that a suspension puts in doubt now, or no longer once it is lifted, by holder,
    /// buyer in escrow and registrar.
    func accountsAffected(by subject: OversightSubject, isLifted: Bool) async throws -> [AccountID:
        UInt64]

    /// The same for any D-RECs.
    func accounts(relyingOn ranges: [DRECRange]) async throws -> [AccountID: UInt64]

    /// The accounts with a seat among the authorities.
    func members() async throws -> Set<AccountID>

    func search(_ query: MarketQuery) async throws -> MarketResults

    func page(_ number: LogIndex) async throws -> MarketListing?

    /// Whether transactions cannot become final now.
    func isStalled() async throws -> Bool
}
