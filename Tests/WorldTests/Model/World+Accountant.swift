import Foundation

/// An accountant compares the parties' books with the bank and with last month's copy.
extension World {
    private struct Books: Decodable {
        let items: [[String: String]]
        let entries: [[String: String]]
    }

    private static func cents(_ text: String?) -> Int {
        text.flatMap { Int($0.replacing(".", with: "")) } ?? 0
    }

    private func books(of seller: String) throws -> Books {
        try decoder.decode(Books.self, from: sign("sale earnings --json", as: seller).output)
    }

    func checkBalance(of sale: Sale) throws {
        struct Statement: Decodable { let balance: String }
        for party in [sale.seller, sale.buyer] {
            let shown = try sign("sale show \(sale.request) --json", as: party)
            let balance = try decoder.decode(Statement.self, from: shown.output).balance
            require(
                Self.cents(balance) == sale.owedCents, .books, "a balance differs from the bank",
                "sale \(sale.request) for \(party): \(balance), not \(sale.owedCents) cents")
        }
    }

    /// Copies the months that are over. An invoice may still become overdue, or be paid.
    func closeBooks() throws {
        let month = String(today.dayText.prefix(7))
        for seller in Set(sales.map(\.seller)).subtracting(suspended).sorted() {
            let books = try books(of: seller)
            let rows = (books.items + books.entries).map { $0.filter { $0.key != "overdue" } }
            func before(_ end: String) -> Set<[String: String]> {
                Set(rows.filter { $0["month", default: ""] < end })
            }
            if let copy = closedBooks[seller] {
                require(
                    before(copy.month) == copy.rows, .books, "a closed month has changed",
                    "\(before(copy.month).symmetricDifference(copy.rows))")
            }
            closedBooks[seller] = (month, before(month))
        }
    }

    func checkEarnings(of seller: String) throws {
        let books = try books(of: seller)
        let own = sales.filter { $0.seller == seller }
        let money = books.entries.filter { ["deposit", "payment", "refund"].contains($0["kind"]) }
            .map { Self.cents($0["total"]) }
        let statement = own.flatMap(\.transfers)
        require(
            money.reduce(0, +) == statement.reduce(0, +), .books, "the books differ from the bank",
            "\(money), not \(statement)")
        for (index, page) in pages.enumerated() where page.owner == seller {
            let rows = books.items.filter { $0["project"] == "Page-\(index)" }
            check(rows, against: own.filter { $0.page === page }, of: page)
        }
    }

    private func check(_ rows: [[String: String]], against own: [Sale], of page: ProjectPage) {
        func compare(_ column: String, _ real: ClosedRange<Int>) {
            let stated = rows.map { Self.cents($0[column]) }.reduce(0, +)
            require(
                real.contains(stated), .sales, "earnings differ from the energy that was sold",
                "page \(page.number), \(column): \(stated), not \(real)")
        }
        func sum(_ parts: [Int]) -> Int { parts.reduce(0, +) }
        let sold = own.filter { $0.stage != .cancelled }
        let wattHours = sum(sold.flatMap(\.invoices))
        let invoiced = sum(sold.map(\.invoicedCents))
        compare("wattHours", wattHours...wattHours)
        compare("invoiced", invoiced...invoiced)
        // The bank does not say which part of a payment is tax, nor which invoice it is for.
        let untaxed = sum(own.filter { !$0.wasEverTaxed }.map(\.paidCents))
        compare("received", untaxed...sum(own.map(\.paidCents)))
        let isPlain = { (sale: Sale) in sale.transfers.isEmpty && sale.discount == 0 }
        let overdue = sum(sold.filter(isPlain).flatMap(overdueCents))
        let open = sum(sold.filter { !isPlain($0) }.map { max(0, $0.owedCents) })
        compare("overdue", overdue...overdue + open)
    }

    /// Each invoice gives 30 days. A sale stays unpaid in escrow if it cannot be delivered.
    private func overdueCents(of sale: Sale) -> [Int] {
        if sale.stage == .unpaid, let due = sale.correctedDue ?? sale.deadline {
            return days(since: due) > 0 ? [sale.invoicedCents] : []
        }
        return zip(sale.invoices, sale.invoiceTimes).filter { days(since: $1) > 30 }
            .map { wattHours, _ in sale.cents(for: wattHours) }
    }
}
