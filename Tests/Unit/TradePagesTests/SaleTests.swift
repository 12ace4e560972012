import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Testing
import Wire

@testable import PortalAutomation
@testable import PortalCore
@testable import TradePages
@testable import Workflows

@Suite struct SaleTests {
    private static let day: UInt64 = 86_400
    private static let start = 1_800_000_000 as UInt64
    private let terms = ["currency": "EUR", "line.0.wattHours": "5000000", "line.0.price": "2450"]

    /// A3 buys from A2.
    private func document(_ number: UInt64, by author: UInt64, _ fields: [String: String]) throws
        -> OpenedDocument
    {
        let kind: ProtoDocumentKind = fields["type"] == nil ? .request : .message
        let contents = try #require(
            Document(kind, fields: fields, attachments: [], salt: UInt8.salt))
        let header: CanonicalJSON = [
            "number": .unsigned(number), "entry": .unsigned(number), "thread": 1,
            "kind": .string("\(kind)"),
            "author": .string("A\(author)"), "readers": [.string("A\(5 - author)")],
            "withdrawn": false,
            "commitment": .string(
                contents.commitment(network: .zero, author: AccountID(author)).hex),
            "time": .string(Timestamp(Self.start).description),
        ]
        return OpenedDocument(try header.decoded(), contents.profile.json, network: .zero)
    }

    private func deal(_ documents: OpenedDocument..., days: UInt64 = 0) throws -> Deal {
        try #require(
            DocumentThread(documents).flatMap {
                Deal($0, at: Timestamp(Self.start + days * Self.day))
            })
    }

    private func invoice(_ fields: [String: String]) -> [String: String] {
        fields.merging(["type": "invoice", "due": Timestamp(Self.start + 7 * Self.day).description])
        { $1 }
    }

    @Test("The history of a sale has the seller's days, also for the buyer's messages")
    func historyDays() throws {
        let inHawaii = invoice(terms.merging(["utcOffset": "-36000"]) { $1 })
        let sale = try deal(
            document(1, by: 3, terms), document(2, by: 2, inHawaii),
            document(3, by: 3, ["type": "note"]))
        #expect(sale.events.count >= 3)
        #expect(Set(sale.events.map { sale.day(of: $0).text }) == ["2027-01-14"])
    }

    @Test("A buyer cannot write the seller's receipt or credit note")
    func forgedMessages() throws {
        let (request, sent) = (
            try document(1, by: 3, terms), try document(2, by: 2, invoice(terms))
        )
        for type in ["receipt", "credit"] {
            let open = try [3, 2].map {
                try deal(request, sent, document(3, by: $0, ["type": type, "refers": "2"]))
                    .invoices[0].isOpen
            }
            #expect(open == [true, false])
        }
    }

    @Test("A payment counts once through any number of corrections")
    func corrections() throws {
        let taxed = invoice(terms.merging(["taxRate": "1000"]) { $1 })
        let steps: [([String: String], invoiced: Int128, received: Int128)] = [
            (invoice(terms), 12_250, 0), (["type": "receipt", "refers": "2"], 12_250, 12_250),
            (["type": "credit", "refers": "2"], 0, 12_250), (taxed, 12_250, 12_250),
            (["type": "credit", "refers": "5"], 0, 12_250), (taxed, 12_250, 12_250),
            (["type": "receipt", "refers": "7"], 12_250, 12_250),
        ]
        var documents = [try document(1, by: 3, terms)]
        for (fields, invoiced, received) in steps {
            documents.append(try document(UInt64(documents.count + 1), by: 2, fields))
            let now = Timestamp(Self.start)
            let sale = try #require(DocumentThread(documents).flatMap { Deal($0, at: now) })
            #expect(
                Earnings([sale], at: now).rows.map { [$0.invoiced.minor, $0.received.minor] } == [
                    [invoiced, received]
                ])
        }
    }

    @Test("A refund, a discount and a corrected rate leave the earlier entries as they were")
    func entries() throws {
        let taxed = invoice(terms.merging(["taxRate": "1600"]) { $1 })
        let steps: [([String: String], balance: String)] = [
            (taxed, "142.10"), (["type": "payment", "refers": "2", "amount": "10000"], "42.10"),
            (["type": "receipt", "refers": "2"], "0.00"),
            (["type": "credit", "refers": "2"], "-142.10"), (invoice(terms), "-19.60"),
            (["type": "credit", "refers": "6", "amount": "250"], "-22.10"),
            (["type": "refund", "amount": "2210"], "0.00"),
        ]
        var documents = [try document(1, by: 3, terms)]
        var earlier: [[String: String]] = []
        for (fields, balance) in steps {
            documents.append(try document(UInt64(documents.count + 1), by: 2, fields))
            let sale = try #require(
                DocumentThread(documents).flatMap { Deal($0, at: Timestamp(Self.start)) })
            #expect(sale.account.balance.decimal == balance)
            let entries = sale.account.entries.map(BookEntry.fields.cells)
            #expect(Array(entries.dropLast()) == earlier)
            earlier = entries
        }
        #expect(
            earlier.map { $0["net"] } == [
                "122.50", "86.21", "36.29", "-122.50", "122.50", "-2.50", "-2.50",
            ])
    }

    @Test(
        "A delivery books a payment only if it was reported, or an earlier release promised that",
        arguments: [
            (payments: ["stated"], isReported: false, isImposed: false, balance: "122.50"),
            (payments: ["stated"], isReported: true, isImposed: false, balance: "0.00"),
            (payments: [""], isReported: false, isImposed: false, balance: "0.00"),
            (payments: [""], isReported: false, isImposed: true, balance: "122.50"),
            (payments: [""], isReported: true, isImposed: true, balance: "0.00"),
            (payments: ["", "stated"], isReported: false, isImposed: false, balance: "122.50"),
        ])
    func delivery(payments: [String], isReported: Bool, isImposed: Bool, balance: String) throws {
        let time = CanonicalJSON.string(Timestamp(Self.start).description)
        let escrow: CanonicalJSON = [
            "entry": 2, "request": 1, "seller": "A2", "buyer": "A3", "status": "delivered",
            "kilowattHours": 5_000, "ranges": [], "opened": time, "closed": time,
            "payBy": .string(Timestamp(Self.start + 7 * Self.day).description),
            "paid": isReported ? time : .null,
        ]
        var documents = [try document(1, by: 3, terms)]
        for (fields, marker) in zip([invoice(terms), ["type": "unpaidDelivery"]], payments) {
            let marked = fields.merging(marker.isEmpty ? [:] : ["payments": marker]) { $1 }
            documents.append(try document(UInt64(documents.count + 2), by: 2, marked))
        }
        // Neither a message after the delivery nor the buyer's report changes the books.
        documents.append(
            try document(8, by: 2, ["type": "note", "payments": "stated", "closed": "yes"]))
        documents.append(try document(9, by: 3, ["type": "paid"]))
        var thread = DocumentThread(documents, sales: [try escrow.decoded()])
        thread?.isDeliveryImposed = isImposed
        let sale = try #require(thread.flatMap { Deal($0, at: Timestamp(Self.start)) })
        #expect(sale.account.balance.decimal == balance)
        #expect(sale.needsReminder(for: sale.seller) == (balance != "0.00"))
    }

    @Test("Mail about a document that is held elsewhere has the ledger's facts, and no sums")
    func mailWithoutContents() throws {
        let sent = try document(3, by: 2, invoice(terms))
        let escrow: CanonicalJSON = [
            "entry": 2, "request": 1, "seller": "A2", "buyer": "A3", "status": "unpaid",
            "kilowattHours": 5_000, "ranges": [], "opened": "2027-01-15T08:00:00Z",
            "payBy": "2027-01-22T08:00:00Z",
        ]
        let notice = Notice(
            kind: .saleMessage, account: AccountID(3), source: "", time: Timestamp(Self.start),
            name: Phrase(verbatim: "Solar"), entry: LogIndex(3))
        let mails = try [sent, OpenedDocument(sent.header, nil, network: .zero)].map { held in
            let thread = DocumentThread(
                [try document(1, by: 3, terms), held], sales: [try escrow.decoded()])
            let deal = try #require(thread.flatMap { Deal($0, at: notice.time) })
            return try #require(SaleMail(notice, about: deal))
        }
        #expect(
            mails.map(\.headline.description) == [
                "Sale 1: Solar invoiced EUR 122.50", "Sale 1: Solar sent a document",
            ])
        #expect(
            mails[1].details.map { $0.description.prefix(35) } == [
                "The payment for 5000 kWh is due by "
            ])
    }

    @Test("Altered contents are not shown, and a request expires after 30 days")
    func alteredAndExpired() throws {
        let request = try document(1, by: 3, terms)
        let other = try document(1, by: 3, terms).contents?.profile.json
        #expect(OpenedDocument(request.header, other, network: .zero).status == .unavailable)
        #expect(try [30, 31].map { try deal(request, days: $0).stage } == [.requested, .expired])
    }

    @Test("Earnings by project add up to the invoice, which is rounded once and becomes overdue")
    func earnings() throws {
        var fields = ["currency": "EUR"]
        for line in 0..<3 {
            for (name, value) in ["wattHours": "1000", "price": "2500", "name": "\(line)"] {
                fields["line.\(line).\(name)"] = value
            }
        }
        let sale = try deal(document(1, by: 3, fields), document(2, by: 2, invoice(fields)))
        #expect(sale.invoices.map(\.total.decimal) == ["0.08"])
        let overdue = [7, 8].map {
            Earnings([sale], at: Timestamp(Self.start + $0 * Self.day)).rows.map(\.overdue.minor)
        }
        #expect(overdue == [[0, 0, 0], [3, 2, 3]])
    }

    @Test(
        "Terms beyond the limits are unreadable",
        arguments: [
            ("line.0.price", "100000000001"), ("line.0.wattHours", "18446744073709551615"),
            ("line.0.wattHours", "0"),
            ("currency", "XYZ"), ("line.0.country", "Atlantis"),
        ])
    func limits(name: String, value: String) {
        #expect(SaleTerms(terms) != nil)
        #expect(SaleTerms(terms.merging([name: value]) { $1 }) == nil)
    }

    @Test("A pending recovery is recalled on days 7 and 13")
    func recoveryReminders() throws {
        let json: CanonicalJSON = [
            "id": "A2", "channel": "web", "country": "KEN", "delegates": [], "keys": [],
            "kind": "buyer", "status": "active",
            "recovery": [
                "allowed": true, "due": .string(Timestamp(Self.start + 14 * Self.day).description),
            ],
        ]
        var sources: Set<String> = []
        let days = try (0...15).filter { day in
            try Reminders.recovery(of: json.decoded(), at: Timestamp(Self.start + day * Self.day))
                .map { sources.insert($0.source).inserted } ?? false
        }
        #expect(days == [7, 13])
    }

    @Test("The buyer hears of a payment before its deadline, and both parties after it")
    func paymentReminders() throws {
        let json: CanonicalJSON = [
            "entry": 2, "request": 1, "seller": "A2", "buyer": "A3", "status": "unpaid",
            "kilowattHours": 5, "ranges": [],
            "opened": .string(Timestamp(Self.start).description),
            "payBy": .string(Timestamp(Self.start + 10 * Self.day).description),
        ]
        let notices = try [6, 7, 11].map { day in
            try Reminders.payment(for: json.decoded(), at: Timestamp(Self.start + day * Self.day))
                .map { "\($0.account) \($0.kind)" }
        }
        #expect(notices == [[], ["A3 paymentDue"], ["A3 paymentOverdue", "A2 paymentOverdue"]])
    }

    @Test("Invoice numbers count on")
    func numbers() {
        #expect(["2027-009", "99", "draft"].map(SaleView.number) == ["2027-010", "100", ""])
    }
}
