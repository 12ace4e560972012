import Ledger
import LedgerSchema
import Primitives
import Wire

/// Open work on sales and papers. It follows from who wrote last, so no contents are needed.
extension ChainAccess {
    func salesWork(of account: AccountID, at time: Timestamp) throws -> [OpenWork: UInt64] {
        func sales(_ party: Facet, _ status: ProtoSaleStatus) throws -> [UInt64] {
            try items(in: [
                run(party, account.rawValue, descending: true),
                run(.saleStatus, UInt64(status.rawValue), descending: true),
            ]).filter { try !hasFault(sale: LogIndex($0), at: time) }
        }
        let uninvoiced: Int = try sales(.saleSeller, .unpaid).count {
            try !hasReplied(account, in: $0, after: $0)
        }
        let counts: [OpenWork: Int] = [
            .requestsToAnswer: try unansweredRequests(to: account, at: time),
            .salesToInvoice: uninvoiced, .salesToPay: try sales(.saleBuyer, .unpaid).count,
            .salesToDeliver: try sales(.saleSeller, .paid).count,
        ]
        return counts.mapValues { UInt64($0) }
    }

    /// Nobody should invoice, pay for or deliver such a sale.
    private func hasFault(sale entry: LogIndex, at time: Timestamp) throws -> Bool {
        let sale: SaleRecord? = try item(entry.rawValue, at: time)
        return sale?.parts.worst.isFault == true
    }

    private func unansweredRequests(to account: AccountID, at time: Timestamp) throws -> Int {
        let requests: ItemRun = try run(
            .documentKind, UInt64(ProtoDocumentKind.request.rawValue), descending: true)
        // Numbers descend with time, so the search ends at the first expired request.
        let recent: ItemRun = ItemRun { from in
            guard let number = try requests.seek(from),
                let request = try document(LogIndex(number)),
                request.time + LedgerLimits.requestSeconds >= time.rawValue
            else { return nil }
            return number
        }
        return try items(in: [run(.documentParty, account.rawValue, descending: true), recent])
            .count { number in
                guard let request = try document(LogIndex(number)),
                    request.author != account.rawValue,
                    !request.withdrawn, request.sale == 0
                else { return false }
                return try !hasReplied(account, in: number, after: number)
            }
    }

    func papersToReview(by account: AccountID) throws -> UInt64 {
        let papers: [DocumentRecord] = try documents([
            .documentParty: .number(account.rawValue),
            .documentStarts: .number(UInt64(ProtoDocumentKind.evidence.rawValue)),
        ]).filter { $0.author != account && !$0.value.withdrawn }
        let open: Int = try papers.count { paper in
            try !hasReplied(account, in: paper.position, after: paper.value.entry)
                && !entries(.reviewDocument, of: paper.author, after: paper.value.entry)
                    .contains { $0.body.reviewDocument.document == paper.position }
        }
        return UInt64(open)
    }

    private func hasReplied(_ account: AccountID, in number: UInt64, after entry: UInt64) throws
        -> Bool
    {
        try thread(of: LogIndex(number))?.documents.contains {
            $0.author == account && $0.position > entry
        } ?? false
    }
}
