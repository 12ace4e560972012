import Client
import Ledger
import LedgerSchema
import PortalCore
import Primitives
import Wire
import Workflows

/// Reminders of the payment for a sale, before and after its delivery.
extension Reminders {
    private static let paymentWarningSeconds: UInt64 = 3 * Timestamp.secondsPerDay
    /// Older notices are deleted, and would then be repeated.
    private static let overdueSeconds: UInt64 = 7 * Timestamp.secondsPerDay

    static func payment(for sale: V1.Sale, at now: Timestamp) -> [Notice] {
        guard now.rawValue + paymentWarningSeconds >= sale.payBy.rawValue,
            now.rawValue < sale.payBy.rawValue + overdueSeconds
        else { return [] }
        let isOverdue: Bool = sale.payBy < now
        return ([sale.buyer] + (isOverdue ? [sale.seller] : [])).map {
            Notice(
                kind: isOverdue ? .paymentOverdue : .paymentDue, account: $0,
                source: sale.entry.urlText, time: now,
                amount: sale.kilowattHours, page: .sale(sale.request)
            )
        }
    }

    func payments(of local: Set<AccountID>, at now: Timestamp) async throws -> [Notice] {
        var notices: [Notice] = []
        for sale in try await recentSales(at: now) {
            for notice in Self.payment(for: sale, at: now) where local.contains(notice.account) {
                let deal: Deal? = try await client.storedDeal(
                    sale.request, for: notice.account, at: now, from: heldDocument)
                if deal?.needsReminder(for: notice.account) == true { notices.append(notice) }
            }
        }
        return notices
    }

    /// The unpaid and delivered sales whose deadlines can still call for a reminder.
    private func recentSales(at now: Timestamp) async throws -> [V1.Sale] {
        let age: UInt64 = LedgerLimits.paymentSeconds.upperBound + Self.overdueSeconds
        var sales: [V1.Sale] = []
        for status in [ProtoSaleStatus.unpaid, .delivered] {
            let newestFirst: ListResource<V1.Sale> = .init(SaleRecord.list, [.saleStatus: status])
            try await client.forEach(newestFirst) { sale in
                sales.append(sale)
                return sale.opened.rawValue + age > now.rawValue
            }
        }
        return sales
    }
}

extension Deal {
    /// Whether a party is to be reminded of the escrow's deadline.
    func needsReminder(for party: AccountID) -> Bool {
        guard let sale else { return false }
        if party == buyer, hasHeldInvoice || isReportedPaid { return false }
        guard let closed = sale.closed else { return true }
        guard thread.isComplete else {
            // Without the contents, any message since the delivery may be about the payment.
            return sale.paid == nil && thread.documents.allSatisfy { $0.header.time <= closed }
        }
        return account.payable.contains { $0.due <= sale.payBy }
    }
}
