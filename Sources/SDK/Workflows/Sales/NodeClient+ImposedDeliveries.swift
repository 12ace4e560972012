package import Client
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Deliveries that the initiative decided. The state of a sale does not name who delivered it.
extension NodeClient {
    /// The same threads, with those deliveries marked where the books depend on it.
    package func markingImposedDeliveries(in threads: [DocumentThread]) async throws
        -> [DocumentThread]
    {
        let times: Set<Timestamp> = .init(threads.compactMap(\.deliveryThatMayPay?.closed))
        guard !times.isEmpty else { return threads }
        let imposed: Set<LogIndex> = try await imposedDeliveries(at: times)
        return threads.map { thread in
            var marked: DocumentThread = thread
            marked.isDeliveryImposed = thread.sales.contains { imposed.contains($0.entry) }
            return marked
        }
    }

    private func imposedDeliveries(at times: Set<Timestamp>) async throws -> Set<LogIndex> {
        var sales: [LogIndex] = try await all(
            .transactions(account: .initiative, action: .settleSale)
        ).flatMap { $0.events.all(V1.SaleChanged.self) }
            .filter { $0.status == .delivered && $0.seller != .initiative }.map(\.sale)
        // Under shared control, a quorum decides instead.
        for proposal in try await all(.carriedOutProposals)
        where proposal.ended.map(times.contains) == true {
            guard case .settleSale(let settlement) = try await find(.entry(proposal.entry))?.action
            else { continue }
            if settlement.step == .deliver { sales.append(settlement.sale) }
        }
        return Set(sales)
    }
}

extension DocumentThread {
    /// An unpaid sale that was delivered, if release 0.12.0 or earlier wrote for its seller.
    fileprivate var deliveryThatMayPay: V1.Sale? {
        guard let sale = sales.first, sale.status == .delivered, sale.paid == nil,
            documents.contains(where: { $0.header.author == sale.seller && !$0.sale.statesPayments }
            )
        else { return nil }
        return sale
    }
}
