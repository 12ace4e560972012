import Foundation
import GRDB
package import Primitives
package import Workflows

/// A purchase that is not sent yet.
package struct BasketItem: Sendable {
    package var id: String
    package var purchase: Purchase
    /// Set once the buyer has confirmed it. It is then sent as it is, exactly once.
    package var isConfirmed: Bool

    package init(id: String = Seal.random(12).hex, purchase: Purchase, isConfirmed: Bool = false) {
        self.id = id
        self.purchase = purchase
        self.isConfirmed = isConfirmed
    }
}

extension PortalStore {
    package func basket(of account: AccountID) async throws -> [BasketItem] {
        try await read("SELECT * FROM basket WHERE account = \(account) ORDER BY rowid") { row in
            guard
                let terms = SaleTerms(
                    try JSONDecoder().decode([String: String].self, from: row["terms"]))
            else { return nil }
            let period: Period? = (row["start"] as UInt64?).map {
                Period(start: Timestamp($0), end: Timestamp(row.unsigned("end")))
            }
            return BasketItem(
                id: row["id"],
                purchase: Purchase(seller: row.account("seller"), terms: terms, period: period),
                isConfirmed: row["confirmed"])
        }
    }

    /// Does nothing if one of the old items is gone, as after a double click.
    package func replace(inBasketOf account: AccountID, _ old: [String], with new: [BasketItem])
        async throws
    {
        try await queue.write { db in
            let rows: SQL = "FROM basket WHERE account = \(account) AND id IN \(old)"
            guard try SQLRequest<Int>(literal: "SELECT count(*) \(rows)").fetchOne(db) == old.count
            else { return }
            try db.execute(literal: "DELETE \(rows)")
            for item in new {
                let purchase = item.purchase
                let period = item.purchase.period
                try db.execute(
                    literal: """
                        INSERT INTO basket VALUES (\(account), \(item.id), \(purchase.seller),
                            \(try JSONEncoder().encode(purchase.terms.fields)),
                            \(period?.start.rawValue), \(period?.end.rawValue), \(item.isConfirmed))
                        """)
            }
        }
    }
}
