import Client
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// A seller's entries, and their sums before tax by month, project and currency.
package struct Earnings: Described {
    /// One line of the table.
    package struct Row: Sendable {
        package let month: CivilMonth
        /// Empty for energy without a page.
        package let project: String
        /// Negative if more was credited than invoiced.
        package var wattHours: Int128 = 0
        package var invoiced: Money
        package var received: Money
        /// The part of the month's invoices that is overdue today. Only this can still change.
        package var overdue: Money

        fileprivate static let fields: Fields<Row> = .init("EarningsRow") {
            Field("month", .month) { $0.month }
            Field("project", .text, "The project's name; empty without a page.") { $0.project }
            Field("currency", .currency) { $0.invoiced.currency }
            Field("wattHours", .digits, "The Wh invoiced, less those credited.") { $0.wattHours }
            Field("invoiced", .money, "Before tax, less credit notes.") { $0.invoiced }
            Field("received", .money, "Before tax, less refunds.") { $0.received }
            Field("overdue", .money, "The invoiced part that is overdue today.") { $0.overdue }
        }
    }

    /// An entry with its sale.
    private struct Item: Sendable {
        let entry: BookEntry
        let sale: LogIndex
        let buyer: AccountID
        /// For each of the entry's shares.
        var overdue: [Int128] = []

        var rows: [Row] {
            entry.shares.enumerated().map { index, share in
                row(
                    share.project, wattHours: share.wattHours, net: share.net,
                    overdue: overdue.isEmpty ? 0 : overdue[index])
            }
        }

        var whole: Row {
            let projects: [String] = Set(entry.shares.map(\.project)).subtracting([""]).sorted()
            return row(
                projects.joined(separator: "; "),
                wattHours: entry.shares.reduce(0) { $0 + $1.wattHours }, net: entry.net.minor,
                overdue: overdue.reduce(0, +))
        }

        private func row(_ project: String, wattHours: Int128, net: Int128, overdue: Int128) -> Row
        {
            let currency: Currency = entry.total.currency
            return Row(
                month: CivilMonth(entry.day.start), project: project, wattHours: wattHours,
                invoiced: Money(entry.kind.countsAsInvoiced ? net : 0, currency),
                received: Money(entry.kind.countsAsReceived ? net : 0, currency),
                overdue: Money(overdue, currency))
        }
    }

    private typealias Line = (item: Item, sums: Row, buyerName: String)

    private static let lineFields: Fields<Line> = .init("EarningsEntry") {
        Row.fields.of { (line: Line) in line.sums }
        BookEntry.fields.of { (line: Line) in line.item.entry }
        Field("sale", .text, "The sale's number; for EDM its entry.") { $0.item.sale.urlText }
        Field("buyer", .account) { $0.item.buyer.rawValue }
        Field("buyerName", .text, "The buyer's legal name, or empty.") { $0.buyerName }
    }

    package static let fields: Fields<Earnings> = .init("Earnings") {
        Field("items", .list(.record(Row.fields)), "The sums, the latest month first.") { $0.rows }
        Field("entries", .list(.record(lineFields)), "Oldest first.") { $0.entries }
        Field("shares", .list(.record(ShareStatement.lineFields)), "Of sales across clients.") {
            $0.statements.flatMap(\.lines)
        }
        Field("incompleteSales", .small, "The number of sales with unavailable documents.") {
            $0.incomplete
        }
    }

    private static let columns: [String] = [
        "month", "project", "currency", "wattHours", "invoiced", "received", "overdue", "date",
        "kind", "sale", "number", "invoice", "buyer", "buyerName", "net", "tax", "total",
        "bankDate", "document",
    ]
    /// The columns that hold users' text.
    private static let textColumns: Set<String> = ["project", "number", "invoice", "buyerName"]

    private var items: [Item] = []
    /// Of its own sales across clients, and of those in which it is a client.
    package fileprivate(set) var statements: [ShareStatement]
    package fileprivate(set) var names: [AccountID: String] = [:]
    /// The number of sales with documents that could not be fetched.
    package fileprivate(set) var incomplete: Int = 0

    package init(_ sales: [Deal], at now: Timestamp) {
        statements = sales.flatMap(\.statements)
        incomplete = sales.count { !$0.thread.isComplete }
        for deal in sales.reversed() {
            for entry in deal.account.entries {
                var item: Item = Item(entry: entry, sale: deal.thread.number, buyer: deal.buyer)
                let late: Invoice? = deal.invoices.first {
                    $0.document.header.number == entry.document?.header.number && $0.due < now
                }
                if let late { item.overdue = late.shares(of: late.beforeTax(late.balance.minor)) }
                items.append(item)
            }
        }
    }

    /// The latest month first.
    package var rows: [Row] {
        var sums: [[String]: Row] = [:]
        for row in items.flatMap(\.rows) {
            let key: [String] = [row.month.text, row.project, row.invoiced.currency.code]
            guard var sum = sums[key] else {
                sums[key] = row
                continue
            }
            sum.wattHours += row.wattHours
            sum.invoiced.minor += row.invoiced.minor
            sum.received.minor += row.received.minor
            sum.overdue.minor += row.overdue.minor
            sums[key] = sum
        }
        return sums.values.sorted {
            ($1.month, $0.project, $0.invoiced.currency.code) < (
                $0.month, $1.project, $1.invoiced.currency.code
            )
        }
    }

    /// Oldest first.
    private var entries: [Line] {
        items.sorted { $0.entry.day < $1.entry.day }.map { ($0, $0.whole, names[$0.buyer] ?? "") }
    }

    /// A header and one row for each entry, safe to open in a spreadsheet.
    package var table: [[String]] {
        let body: [[String]] = entries.map(Self.lineFields.cells).map { fields in
            Self.columns.map { column in
                let cell: String = fields[column] ?? ""
                return Self.textColumns.contains(column) ? SpreadsheetCell.guarded(cell) : cell
            }
        }
        return [Self.columns] + body
    }

    fileprivate var buyers: Set<AccountID> { Set(items.map(\.buyer)) }

    /// Counts after the seller's fee.
    fileprivate mutating func add(_ sale: V1.Sold, in transaction: V1.Transaction) {
        let amount: Int128 = Int128(sale.gross.micro - sale.sellerFee.micro)
        let share: BookEntry.Share = BookEntry.Share(
            project: "", wattHours: Int128(sale.range.count * WattHours.perDREC), net: amount)
        let entry: BookEntry = BookEntry(
            kind: .market, day: CivilDay(transaction.time), total: Money(amount, .edm),
            shares: [share])
        items.append(Item(entry: entry, sale: transaction.entry, buyer: sale.buyer))
    }
}

extension Sales {
    package func earnings() async throws -> Earnings {
        // Only the seller's messages make entries, so strangers' requests are not even opened.
        let written: [V1.DocumentHeader] = try await client.all(
            .documents(author: account, kind: .message))
        let sales: [Deal] = try await business.outlines(Set(written.map(\.thread)).sorted())
            .compactMap { Deal($0, at: now) }.filter { $0.seller == account }
        var earnings: Earnings = Earnings(sales, at: now)
        for entry in try await client.all(.transactions(account: account, action: .buy)) {
            for sale in entry.events.all(V1.Sold.self) where sale.seller == account {
                earnings.add(sale, in: entry)
            }
        }
        let received: (statements: [ShareStatement], missing: Int) = try await receivedStatements()
        earnings.statements += received.statements
        earnings.incomplete += received.missing
        earnings.names = try await client.accounts(
            earnings.buyers.union(earnings.statements.flatMap { [$0.seller, $0.producer] })
        ).compactMapValues(\.legalName)
        return earnings
    }
}
