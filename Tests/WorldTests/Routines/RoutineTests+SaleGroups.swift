import Client
import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Testing
import Wire
import Workflows

@testable import PortalCore

extension TestMember {
    /// Sends only the first steps of a procedure's plan, as an interruption does under rules 10.
    fileprivate func start(
        _ procedure: Procedure, _ fields: [RequestField: String], steps: Int = 1,
        as account: TestAccount
    ) async throws {
        let signer = try signer(account)
        let business = Business(signer, channel: .cli) { $0 }
        let whole = try await signer.preview {
            try await business.fill($0, for: procedure, { fields[$0] }, [])
        }.plan.steps
        try #require(whole.count > steps)
        _ = try await signer.run(OperationRequest("start"), channel: .cli) { plan in
            for step in whole.prefix(steps) {
                if let draft = step.document?.draft {
                    try plan.add(draft)
                } else {
                    plan.add(step.action, by: step.signer)
                }
            }
        }
    }

    fileprivate func count(_ kind: String) async throws -> Int {
        try await items("/v1/documents?kind=\(kind)").count
    }

    fileprivate func blocks(of body: () async throws -> Void) async throws -> UInt64 {
        let before = try await context.client.get(.status).height
        try await body()
        return try await context.client.get(.status).height.rawValue - before.rawValue
    }

    fileprivate var forwardOrder: String {
        "--quantity 100 --from \(ago(-1)) --through \(ago(-120))"
    }
}

/// The steps of a sale apply together, and finish what single steps have left half done.
extension RoutineTests {
    @Test func `an aggregator accepts and cancels in one block each, with its clients' statements`()
        async throws
    {
        try await TestMember.run { member in
            try await member.generate(60)
            try await member.generate(30, for: .neighbour)
            for client in [TestAccount.owner, .neighbour] {
                try await member.drec("account delegation set A5 --roles trading", as: client)
            }
            let page = try await member.number(
                "project publish --name Roofs --devices D1..2 --price 100 --currency EUR "
                    + "--consent yes", as: .aggregator)
            let sale = try await member.number(
                "sale request --project \(page) --quantity 30 --billing Acme", as: .buyer)
            let accept = "sale accept \(sale) --invoice-number 1 \(TestSale.bank)"
            #expect(try await member.blocks { try await member.drec(accept, as: .aggregator) } == 1)
            #expect(try await member.balance(of: .owner) == 40)
            #expect(try await member.count("share") == 2)

            try await member.run(at: member.ago(-40).noon)
            let cancel = "sale cancel \(sale) --note Unpaid"
            #expect(try await member.blocks { try await member.drec(cancel, as: .aggregator) } == 1)
            #expect(try await member.balance(of: .owner) == 60)
            #expect(try await member.balance(of: .neighbour) == 30)
            #expect(try await member.count("share") == 4)
            // The statements were written before their steps applied, and still match the books.
            let share = "sale share \(sale)"
            #expect(try await member.blocks { try await member.drec(share, as: .aggregator) } == 0)
        }
    }

    @Test func `repeating a half-done acceptance, receipt or dispute adds only its missing step`()
        async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            let number = "\(sale.number)"
            try await member.start(
                .accept, [.sale: number, .invoiceNumber: "N-1", .address: "Kisumu", .bank: "KCB"],
                as: .owner)
            try await sale.accept()
            #expect(try await member.count("message") == 1)

            try await member.start(.receipt, [.sale: number, .amount: "2"], as: .owner)
            try await sale.step("receipt", "--amount 2")
            #expect(try await member.entries().count { $0.hasSuffix("payment 2.00") } == 1)
            #expect(try await member.items("/v1/sales").map { $0["status"] as? String } == ["paid"])

            let cases = try await member.count("case")
            try await member.start(.dispute, [.sale: number, .note: "Late"], as: .buyer)
            try await sale.step("dispute", "--note Late", as: .buyer)
            #expect(try await member.count("case") == cases + 1)
            #expect(try await member.count("message") == 3)
        }
    }

    @Test func `a reservation without its request is used once`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            let fields: [RequestField: String] = [
                .page: "\(sale.page)", .kilowattHours: "100", .billing: "Acme",
                .firstDay: "\(member.ago(-1))", .lastDay: "\(member.ago(-120))",
            ]
            try await member.start(.request, fields, as: .buyer)
            for count in 1...2 {
                try await member.drec(
                    "sale request --project \(sale.page) --billing Acme \(member.forwardOrder)",
                    as: .buyer)
                #expect(try await member.items("/v1/reservations").count == count)
            }
        }
    }

    @Test func `a reservation belongs to its first order, which binds once it is accepted`()
        async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member, member.forwardOrder)
            let buyer = try member.signer(.buyer)
            let first = try await Business(buyer, channel: .cli) { $0 }
                .document(LogIndex(UInt64(sale.number)))
            let copy = try await buyer.run(OperationRequest("copy"), channel: .cli) {
                try $0.add(DocumentDraft(.request, first.fields, readers: first.header.readers))
            }
            let second = ["sale": try #require(copy.number).rawValue]
            try await member.token(.owner).act("A2/sale-accept", second, status: 409)
            try await sale.step("accept")
            try await member.token(.owner).act("A2/sale-accept", second, status: 409)
            try await member.token(.buyer).act("A4/sale-cancel", second)
            try await member.token(.buyer).act(
                "A4/document-withdraw", ["document": sale.number], status: 409)
            try await member.pass(days: 4)
            try await member.generate(40)
            #expect(try await member.balance(of: .buyer) == 40)
        }
    }

    @Test func `invoice numbers are found after the chain has gone back behind their index`()
        async throws
    {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept()
            var configuration = Configuration()
            configuration.busyMode = .timeout(60)
            try await DatabaseQueue(
                path: member.folder + "/node/documents.sqlite", configuration: configuration
            ).write {
                try $0.execute(
                    sql: "INSERT INTO invoice_number VALUES (2, 9999, zeroblob(32), zeroblob(32))")
            }
            try await sale.refuses("credit", "--invoice-number N-1", saying: "has this number")
        }
    }

    @Test func `a page's form keeps what a colleague has changed since it was opened`() async throws
    {
        try await TestMember.run { member in
            let page = try await TestSale(member).page
            let user = try member.user(.owner)
            let path = "/my/projects/\(page)"
            let shown = try await user.get(path).body.matches(of: /name="shown" value="([^"]+)"/)
            func publish(name: String, price: String) async throws -> Reply {
                let form: TestUser.Form = [
                    ("do", "page-publish"), ("page", "\(page)"), ("name", name), ("devices", "D1"),
                    ("price", price), ("currency", "EUR"), ("consent", "yes"),
                ]
                return try await user.post(path, fields: form + shown.map { ("shown", "\($0.1)") })
            }
            try await member.drec(
                "project publish --project \(page) --price 120 --consent yes", as: .owner)
            #expect(try await publish(name: "Schools", price: "90").text.contains("“120.00”"))
            #expect(try await publish(name: "Clinics", price: "100.00").status == 303)
            let listing = try await member.context.client.get(.page(LogIndex(UInt64(page))))
            #expect(listing.name == "Clinics" && listing.price == 12_000)
        }
    }
}
