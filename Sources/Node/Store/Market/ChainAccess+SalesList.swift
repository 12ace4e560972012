import GRDB
import Ledger
import LedgerSchema
package import Primitives
import Wire

/// Chooses the rows of an account's list of sales from the index alone. Anybody can send an account
/// requests, which must neither slow its list down nor push the other sales out of sight.
extension ChainAccess {
    /// A page shows so many unanswered requests of one buyer. With more it only counts them.
    private static let requestsPerBuyer: Int = 5
    /// A page ends after so many threads, even if it has room for more rows.
    private static let threadsPerPage: Int = 2_000

    /// One page of an account's purchases and sales, newest first.
    ///
    /// - Parameter buyer: lists only this buyer's, each by itself.
    /// - Returns: the threads to show, the number of unanswered requests of each buyer who has too
    ///   many to show, and the `end` of the next page.
    package func salesList(
        of account: AccountID, buyer: AccountID?, before end: LogIndex?, limit: Int
    ) throws -> (threads: [LogIndex], counted: [AccountID: Int], next: LogIndex?) {
        let numbers: [Int64] = try requests(
            of: account, by: buyer, in: 0..<Int64(clamping: end?.rawValue ?? .max))
        let span: Range<Int64> = (numbers.last ?? 0)..<(numbers.first ?? 0) + 1
        var shown: [Int64] = []
        var counted: [AccountID: Int] = [:]
        var checked: Set<AccountID> = [account]
        var unanswered: [Int64: AccountID] = [:]
        var next: LogIndex?
        for (position, number) in numbers.enumerated() {
            guard shown.count + counted.count < limit, position < Self.threadsPerPage else {
                next = LogIndex(unsigned(number + 1))
                break
            }
            if let author = unanswered[number], let count = counted[author] {
                counted[author] = count + 1
                continue
            }
            shown.append(number)
            guard buyer == nil, let request = try document(LogIndex(unsigned(number))) else {
                continue
            }
            let author: AccountID = AccountID(request.author)
            if checked.insert(author).inserted {
                for thread in try backlog(of: account, from: author, in: span) {
                    unanswered[thread] = author
                }
            }
            let count: Int = shown.count { unanswered[$0] == author }
            if count > Self.requestsPerBuyer {
                counted[author] = count
                shown.removeAll { unanswered[$0] == author }
            }
        }
        return (shown.map { LogIndex(unsigned($0)) }, counted, next)
    }

    /// A buyer's threads with neither a reply nor an escrow; empty if they are few.
    private func backlog(of seller: AccountID, from buyer: AccountID, in span: Range<Int64>) throws
        -> [Int64]
    {
        let threads: [Int64] = try requests(of: seller, by: buyer, in: span, withoutReply: true)
        guard threads.count > Self.requestsPerBuyer else { return [] }
        let sales: [UInt64] = try items(in: [
            run(.saleSeller, seller.rawValue, descending: true),
            run(.saleBuyer, buyer.rawValue, descending: true),
        ])
        var sold: Set<UInt64> = []
        for entry in sales {
            guard let sale = try message(ProtoSaleValue.self, for: .sale(LogIndex(entry))),
                let request = try document(LogIndex(sale.request))
            else { continue }
            sold.insert(
                DocumentRecord(number: LogIndex(sale.request), value: request).thread.rawValue)
        }
        return threads.filter { !sold.contains(unsigned($0)) }
    }

    /// The requests that start an account's threads, newest first, and one more than a page takes.
    private func requests(
        of account: AccountID, by author: AccountID?, in span: Range<Int64>,
        withoutReply: Bool = false
    ) throws -> [Int64] {
        func has(_ facet: Facet, _ value: String, _ table: String = "request") -> String {
            """
            EXISTS (SELECT 1 FROM posting
                WHERE facet = \(facet.rawValue) AND value = \(value) AND item = \(table).item)
            """
        }
        let statement: Statement = try db.cachedStatement(
            sql: """
                SELECT item FROM posting AS request
                WHERE facet = \(Facet.documentParty.rawValue) AND value = ?1
                    AND item >= ?2 AND item < ?3 AND (?4 IS NULL OR \(has(.documentAuthor, "?4")))
                    AND \(has(.documentStarts, "\(ProtoDocumentKind.request.rawValue)"))
                    AND NOT (?5 AND EXISTS (SELECT 1 FROM posting AS reply
                        WHERE facet = \(Facet.documentThread.rawValue) AND value = request.item
                            AND \(has(.documentAuthor, "?1", "reply"))))
                ORDER BY item DESC LIMIT \(Self.threadsPerPage + 1)
                """)
        return try Int64.fetchAll(
            statement,
            arguments: [account.sql, span.lowerBound, span.upperBound, author?.sql, withoutReply])
    }
}
