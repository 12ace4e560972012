import Client
import Foundation
import GRDB
import Primitives
import Testing

@testable import PortalCore

/// A sale from the owner to the buyer, at EUR 100 a MWh.
struct TestSale {
    static let bank = "--address Kisumu --bank KCB-1234"

    let member: TestMember
    let page: Int
    let number: Int

    var path: String { "/my/sales/\(number)" }

    init(_ member: TestMember, _ order: String = "--quantity 50") async throws {
        self.member = member
        try await member.generate(60)
        page = try await member.number(
            "project publish --name Schools --devices D1 --price 100 --currency EUR "
                + "--future-energy yes --consent yes", as: .owner)
        number = try await member.number(
            "sale request --project \(page) --billing Acme --order-number PO-7 \(order)",
            as: .buyer)
    }

    @discardableResult
    func step(_ name: String, _ options: String = "", as account: TestAccount = .owner)
        async throws -> String
    {
        try await member.drec("sale \(name) \(number) \(options)", as: account)
    }

    func accept(_ options: String = "") async throws {
        try await step("accept", "--invoice-number N-1 \(Self.bank) \(options)")
    }

    func refuses(_ name: String, _ options: String = "", saying words: String) async throws {
        try await member.refuses("sale \(name) \(number) \(options)", saying: words)
    }

    func text(for account: TestAccount) async throws -> String {
        try await member.user(account).text(path)
    }

    /// Looks for the amount's deadline, since the checklist always has the step's title.
    func isBuyersTask() async throws -> Bool {
        try await member.user(.buyer).text("/my").contains(" is due by ")
    }

    func invoicePage() async throws -> String {
        let body = try await member.user(.buyer).get(path).body
        let link = try #require(body.firstMatch(of: /\/my\/invoices\/\d+/))
        return try await member.user(.buyer).text(String(link.output))
    }
}

extension TestMember {
    func number(_ line: String, as account: TestAccount) async throws -> Int {
        let output = try await drec(line, as: account)
        return try #require(output.firstMatch(of: /\(number (\d+)\)/).flatMap { Int($0.1) })
    }

    /// Checks that the owner's command is explained, and records nothing.
    fileprivate func refuses(_ line: String, saying reason: String) async throws {
        let before = try await context.client.get(.status).logSize
        let outcome = try await clock.attempt(words(line, as: .owner, port: running.port))
        #expect(outcome.code == 1 && outcome.text.contains(reason), "\(line): \(outcome.text)")
        #expect(try await context.client.get(.status).logSize == before)
    }

    /// The date, kind and total of each row of the owner's export.
    func entries() async throws -> [String] {
        try await drec("sale earnings --csv", as: .owner).split(whereSeparator: \.isNewline)
            .dropFirst().map { line in
                let cells = line.split(separator: ",", omittingEmptySubsequences: false)
                return "\(cells[7]) \(cells[8]) \(cells[16])"
            }
    }
}

/// The account of a sale, its pages and its mail.
extension RoutineTests {
    @Test func `bad amounts, days and numbers are explained before anything is sent`() async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            for price in ["350.000", "350,000"] {
                try await sale.refuses("counter", "--price \(price)", saying: "350000 or 350")
            }
            #expect(try await sale.step("counter", "--price 350").contains("EUR 350.00 per MWh"))
            #expect(try await sale.step("agree", as: .buyer).contains("(number \(sale.number))"))
            try await sale.accept()
            try await sale.refuses("receipt", "--amount 17.51", saying: "Only EUR 17.50 is left")
            try await sale.refuses("receipt", "--amount 1.000", saying: "two ways")
            try await sale.refuses("receipt", "--on \(member.ago(-2))", saying: "Enter a day from")
            try await sale.step("receipt", "--amount 10")
            try await sale.refuses(
                "refund", "--amount 10.01", saying: "Only EUR 10.00 was received")
            try await sale.refuses("credit", "--invoice-number n-1", saying: "has this number")
            try await sale.refuses("credit", "--invoice-number C --amount 18", saying: "EUR 17.50")
            try await sale.step("credit", "--invoice-number C")
            try await sale.refuses(
                "invoice", "--invoice-number C \(TestSale.bank)", saying: "has this number")
            try await sale.refuses(
                "invoice", "--invoice-number N-2 --payment-days 0 \(TestSale.bank)",
                saying: "7 to 59")
        }
    }

    @Test func `doubted energy in escrow is neither invoiced nor delivered`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept()
            try await sale.step("credit", "--invoice-number C")
            #expect(try await member.user(.buyer).text("/my").contains("until you pay"))
            try await member.drec("device suspend D1 --reason false-data", as: .initiative)
            #expect(try await !member.user(.buyer).text("/my").contains("until you pay"))
            try await member.runUntilIdle()
            #expect(try await member.notices(.certificatesDoubted, of: .buyer) == [50])
            let page = try await sale.text(for: .buyer)
            #expect(page.contains("should not pay") && page.contains("On hold"))
            #expect(try await !sale.text(for: .owner).contains("Deliver the certificates"))
            let invoice = "--invoice-number N-2 \(TestSale.bank)"
            try await sale.refuses("invoice", invoice, saying: "doubted")
            try await sale.refuses("deliver", saying: "doubted")
            try await member.drec("device reinstate D1", as: .initiative)
            try await sale.step("invoice", invoice)
            try await sale.step("deliver")
            #expect(try await member.balance(of: .buyer) == 50)
        }
    }

    @Test func `a delivered sale gets no new invoice while its energy is doubted`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept()
            try await sale.step("deliver")
            try await sale.step("credit", "--invoice-number C")
            try await member.drec("device suspend D1 --reason duplicate", as: .initiative)
            let invoice = "--invoice-number N-2 --tax-rate 16 \(TestSale.bank)"
            try await sale.refuses("invoice", invoice, saying: "doubted")
            let page = try await sale.text(for: .owner)
            #expect(page.contains("are doubted") && !page.contains("Send the invoice"))
            try await member.drec("device reinstate D1", as: .initiative)
            try await sale.step("invoice", invoice)
            #expect(try await sale.isBuyersTask())
            try await member.drec("device suspend D1 --reason duplicate", as: .initiative)
            #expect(try await !sale.isBuyersTask())
        }
    }

    @Test func `money that crosses a credit note is recorded once it is confirmed`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept()
            try await sale.step("credit", "--invoice-number C")
            try await sale.refuses("receipt", "--amount 5", saying: "--overpaid")
            #expect(try await sale.text(for: .owner).contains("has paid more than is open"))
            let form = [
                "do": "sale-receipt", "sale": "\(sale.number)", "amount": "5", "overpaid": "yes",
            ]
            try await member.user(.owner).post(sale.path, form)
            try await sale.step("invoice", "--invoice-number N-2 --tax-rate 16 \(TestSale.bank)")
            try await sale.step("receipt", "--amount 1 --overpaid yes")
            try await sale.step("deliver")
            #expect(try await sale.text(for: .buyer).contains("Balance, owed to you 0.20"))
            try await sale.step("refund")
            #expect(
                try await member.entries().map { $0.dropFirst(11) } == [
                    "invoice 5.00", "credit -5.00", "payment 5.00", "invoice 5.80", "payment 1.00",
                    "refund -0.20",
                ])
        }
    }

    @Test func `a forward sale takes no deposit in a suspension, and no credit for lost energy`()
        async throws
    {
        try await TestMember.run { member in
            let period = "--from \(member.today) --through \(member.ago(-90))"
            let sale = try await TestSale(member, "--quantity 500 \(period)")
            try await sale.step("accept")
            member.clock.advance(seconds: 2 * Timestamp.secondsPerDay)
            try await member.generate(70)
            member.clock.advance(seconds: 33 * Timestamp.secondsPerDay)
            try await sale.step("invoice", "--invoice-number N-1 \(TestSale.bank)")
            #expect(try await sale.isBuyersTask())
            try await sale.step("receipt")
            #expect(try await !sale.isBuyersTask())
            #expect(try await sale.text(for: .owner).contains("Ask for a deposit"))
            try await member.drec("device suspend D1 --reason false-data", as: .initiative)
            #expect(try await !sale.text(for: .owner).contains("Ask for a deposit"))
            try await sale.refuses(
                "invoice", "--invoice-number D --deposit 1 \(TestSale.bank)", saying: "suspended")
            try await sale.refuses(
                "credit", "--invoice-number C --amount 1", saying: "credit the whole invoice")
        }
    }

    @Test func `a seller is told whose terms it accepts, and a partial credit has its own line`()
        async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.step("counter", "--price 120")
            let said = try await sale.step(
                "accept", "--invoice-number N-1 --tax-rate 16 \(TestSale.bank)")
            #expect(said.contains("not your counter-offer") && said.contains("EUR 100.00 per MWh"))
            try await sale.step("credit", "--invoice-number C --amount 1.16")
            #expect(try await member.drec("sale list", as: .buyer).contains("balance EUR 4.64"))
            let latest = try await member.context.client.get(.status).logSize - 1
            let note = try await member.user(.buyer).text("/my/invoices/\(latest)")
            #expect(note.contains("Reduction of invoice N-1") && !note.contains("Delivery date"))
        }
    }

    @Test func `a delivery books what the buyer reported, not a later invoice`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept()
            try await sale.step("paid", as: .buyer)
            try await sale.step("credit", "--invoice-number C")
            try await sale.step("invoice", "--invoice-number N-2 --tax-rate 16 \(TestSale.bank)")
            try await sale.step("deliver")
            try await sale.refuses("receipt", "--amount 1", saying: "Only EUR 0.80 is left")
        }
    }

    @Test func `a seller who holds money cancels only after a refund`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept("--payment-days 7")
            let form = ["do": "sale-receipt", "sale": "\(sale.number)", "amount": "2"]
            try await member.user(.owner).post(sale.path, form)
            #expect(try await sale.text(for: .buyer).contains("Pay EUR 3.00 by"))
            member.clock.advance(seconds: 100 * Timestamp.secondsPerDay)
            try await sale.refuses("cancel", saying: "You have received EUR 2.00")
            #expect(try await !sale.text(for: .owner).contains("Cancel the sale"))
            try await sale.step("refund", "--amount 2")
            #expect(try await sale.text(for: .owner).contains("Cancel the sale"))
            try await sale.step("cancel")
            #expect(
                try await member.entries().map { $0.dropFirst(11) } == [
                    "invoice 5.00", "payment 2.00", "refund -2.00", "cancellation -5.00",
                ])
        }
    }

    @Test func `entries fall into the seller's months, and a closed month takes no late payment`()
        async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            let first = member.today
            try await sale.accept()
            // An hour after midnight in Nairobi.
            let next = CivilMonth(member.clock.now).next
            member.clock.advance(
                seconds: next.start.rawValue - 2 * 3_600 - member.clock.now.rawValue)
            try await sale.step("receipt", "--on \(first)")
            try await sale.step("cancel", as: .buyer)
            let day = next.start.description.prefix(10)
            #expect(
                try await member.entries() == [
                    "\(first) invoice 5.00", "\(day) payment 5.00", "\(day) cancellation -5.00",
                ])
            #expect(try await sale.text(for: .owner).contains("Refund the buyer"))
            #expect(try await sale.text(for: .buyer).contains("Balance, owed to you 5.00"))
        }
    }

    @Test func `a device that joins the page after the request gives nothing to the sale`()
        async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            let shed = try await member.addDevice("shed", kilowatts: 20)
            try await member.submit(TestMember.table(member.ago(1), kilowattHours: 60, of: "shed"))
            try await member.drec(
                "project publish --project \(sale.page) --devices D1,\(shed) --consent yes",
                as: .owner)
            try await member.drec("transfer 20kWh --yes --to A3", as: .owner)
            try await sale.refuses(
                "accept", "--invoice-number 1 \(TestSale.bank)", saying: "Only 40 of the 50 kWh")
        }
    }

    @Test func `a forward sale is answered only as a sale, and its deposit is deducted`()
        async throws
    {
        try await TestMember.run { member in
            let period = "--from \(member.today) --through \(member.ago(-90))"
            let sale = try await TestSale(member, "--quantity 500 \(period)")
            let reservation = try #require(
                try await member.numbers("entry", in: "/v1/reservations").first)
            let owner = try member.user(.owner)
            for verb in ["accept", "decline"] {
                try await member.refuses(
                    "reservation \(verb) \(reservation)", saying: "sale \(sale.number)")
            }
            let answer = try await owner.post(
                "/my/reservations/\(reservation)", ["do": "give", "sure": "yes"])
            #expect(answer.text.contains("Answer it there") && !answer.text.contains("Your answer"))
            let overview = try await owner.text("/my")
            #expect(overview.contains("asks for your certificates"))
            #expect(!overview.contains("asks for your devices"))
            try await sale.step("accept", "--after-deposit yes")
            try await sale.step(
                "invoice", "--invoice-number D-1 --deposit 2.32 --tax-rate 16 \(TestSale.bank)")
            #expect(try await sale.invoicePage().contains("Deposit request D-1"))
            try await sale.step("receipt")
            try await sale.step("accept")
            member.clock.advance(seconds: 2 * Timestamp.secondsPerDay)
            try await member.generate(70)
            member.clock.advance(seconds: 33 * Timestamp.secondsPerDay)
            try await sale.step("invoice", "--invoice-number N-1 --tax-rate 16 \(TestSale.bank)")
            #expect(
                try await sale.invoicePage().contains("Received EUR -2.32 Left to pay EUR 5.80"))
        }
    }

    @Test func `the invoice says what was sold, and mail names the event, amount and deadline`()
        async throws
    {
        try await TestMember.run { member in
            try member.write("#!/bin/sh\ncat >>\"$0.log\"\n", to: "sendmail")
            try FileManager.default.setAttributes(
                [.posixPermissions: 0o700], ofItemAtPath: member.folder + "/sendmail")
            try await member.store.write("UPDATE mailbox SET address = account || '@hill.example'")
            let sale = try await TestSale(member)
            try await sale.step("counter", "--price 120")
            try await sale.step("agree", as: .buyer)
            #expect(try await !sale.text(for: .owner).contains("its own price"))
            try await sale.accept("--tax-rate 16 --tax-note Zero-rated --payment-days 7")
            try await member.runUntilIdle()
            let invoice = try await sale.invoicePage()
            for words in [
                "Energy attribute certificates (D-RECs)", "-1..50", "Vintage", "PO-7", "Zero-rated",
                "Sale \(sale.number)", "Total with tax EUR 6.96",
            ] {
                #expect(invoice.contains(words), "\(words) in \(invoice)")
            }
            try await sale.step("receipt")
            // The reminders follow the ledger, which may not know of the receipt.
            try await member.pass(days: 9)
            let mail = try String(contentsOfFile: member.folder + "/sendmail.log", encoding: .utf8)
            for news in [
                "owner made a counter-offer", "buyer agreed to the counter-offer",
                "owner invoiced EUR 6.96", "owner received EUR 6.96",
            ] {
                #expect(
                    mail.contains("Subject: Sale \(sale.number): \(news)"), "\(news) in \(mail)")
            }
            #expect(mail.contains("EUR 6.96 is due by") && !mail.contains("overdue"))
        }
    }
}
