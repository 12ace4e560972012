package import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension ChainAccess: ProgressQueries {
    /// An overview names only one of them.
    private static let latestSales: Int = 5
    /// These keep an overview's cost the same however much an account has bought.
    private static let searchedPurchases: Int = 50
    private static let openedPurchases: Int = 10

    package var ledgerState: any StateReader { self }

    package func progress(of owner: AccountID, among devices: DeviceRanges?, at time: Timestamp)
        throws -> [DeviceProgress]
    {
        var reader: ProgressReader = try .init(of: owner, self, at: time)
        return try reader.read(among: devices)
    }

    package func papers(of party: AccountID) throws -> [DocumentRecord] {
        try documents([
            .documentParty: .number(party.rawValue),
            .documentKind: .number(UInt64(ProtoDocumentKind.evidence.rawValue)),
        ])
    }

    package func milestones(of account: AccountID, at time: Timestamp) throws -> AccountMilestones {
        func latest(_ role: Facet, _ facet: Facet, _ value: Int, limit: Int = 1) throws -> [UInt64]
        {
            try items(
                in: [
                    run(role, account.rawValue, descending: true),
                    run(facet, UInt64(value), descending: true),
                ], limit: limit)
        }

        func hasSigned(_ action: ActionName) throws -> Bool {
            try !entries(action, of: account, after: 0, limit: 1).isEmpty
        }
        var found: AccountMilestones = .init()
        found.hasProject = try hasProject(account)
        if let sponsor = try self.account(account).map({ AccountID($0.sponsor) }) {
            found.sellsThroughSponsor =
                try sells(sponsor, for: account, at: time) && hasProject(sponsor)
        }
        found.hasSold =
            try !latest(.saleSeller, .saleStatus, ProtoSaleStatus.delivered.rawValue).isEmpty
            || entries(.answerReservation, of: account, after: 0, limit: Self.latestSales).contains
            { !$0.body.answerReservation.declined }
        if found.sellsThroughSponsor,
            try !latest(.documentParty, .documentKind, ProtoDocumentKind.share.rawValue).isEmpty
        {
            found.hasSold = true
        }
        found.hasReport = try hasSigned(.recordClaim)
        found.hasReviewed =
            try !latest(.documentParty, .documentKind, ProtoDocumentKind.evidence.rawValue).isEmpty
            && hasSigned(.reviewDocument)
        found.hasSponsored = try !sums(.sponsored, of: account).isEmpty
        found.isRegistrar = try !programmes(of: account).isEmpty
        found.hasAnsweredRequest = try hasSigned(.anchorCertificates)
        found.networkHasReviewer = try [ProtoAccountKind.auditor, .meteringOperator].contains {
            kind in
            try items(in: [run(.accountKind, UInt64(kind.rawValue), descending: true)]).contains {
                try standing(ofReviewer: AccountID($0)) == .active
            }
        }
        let sales: [LogIndex] = try latest(
            .documentParty, .documentStarts, ProtoDocumentKind.request.rawValue,
            limit: Self.latestSales
        )
        .map { LogIndex($0) }
        found.unreturnedSales = Set(
            try sales.filter { try isUnreturned(sale: $0, by: account, at: time) })
        found.openSales = try sales.filter {
            try found.unreturnedSales.contains($0) || mayBeOpen(sale: $0, at: time)
        }
        let purchases: [UInt64] = try latest(
            .documentAuthor, .documentStarts, ProtoDocumentKind.request.rawValue,
            limit: Self.searchedPurchases + 1)
        let invoiced: [LogIndex] = try mayBePayable(purchases, by: account)
        found.invoicedPurchases = Array(invoiced.prefix(Self.openedPurchases))
        found.hasOlderPurchases =
            purchases.count > Self.searchedPurchases || invoiced.count > Self.openedPurchases
        return found
    }

    /// Those that the ledger does not count as unpaid, by the seller's last message, latest first.
    private func mayBePayable(_ purchases: [UInt64], by buyer: AccountID) throws -> [LogIndex] {
        var found: [(number: LogIndex, lastMessage: UInt64)] = []
        for number in purchases.map({ LogIndex($0) }) {
            guard let thread = try thread(of: number) else { continue }
            if let sale = thread.sales.first, ![.paid, .delivered].contains(sale.value.status) {
                continue
            }
            // A single message is an acceptance, or an invoice that the buyer has marked as paid.
            let messages: [DocumentRecord] = thread.documents.filter { $0.author != buyer }
            let isDeliveredUnpaid: Bool = thread.sales.first?.value.paid == 0
            if messages.count > 1 || isDeliveredUnpaid, let last = messages.last {
                found.append((number, last.position))
            }
        }
        return found.sorted { $0.lastMessage > $1.lastMessage }.map(\.number)
    }

    private func hasProject(_ author: AccountID) throws -> Bool {
        try items(in: [
            run(.documentAuthor, author.rawValue, descending: true),
            run(.documentKind, UInt64(ProtoDocumentKind.page.rawValue), descending: true),
        ])
        .contains { try document(LogIndex($0))?.withdrawn == false }
    }

    private func isUnreturned(sale number: LogIndex, by seller: AccountID, at time: Timestamp)
        throws -> Bool
    {
        // The state drops the ranges of a sale that has ended.
        guard let sale = try thread(of: number)?.sales.first, sale.value.status == .cancelled,
            sale.value.seller == seller.rawValue,
            let opening = try transaction(at: sale.entry)?.body.openSale
        else { return false }
        let others: [DRECRange] = try ranges(opening.ranges.compactMap(DRECRange.init)) {
            $0.owner != seller.rawValue
        }
        return try !others.isEmpty
            && !available(to: seller, at: time).intersecting(others.merged).isEmpty
    }

    private func mayBeOpen(sale number: LogIndex, at time: Timestamp) throws -> Bool {
        guard let thread = try thread(of: number), let last = thread.documents.last else {
            return false
        }
        if let sale = thread.sales.first { return [.unpaid, .paid].contains(sale.value.status) }
        return time.rawValue <= last.value.time + LedgerLimits.requestSeconds
    }
}
