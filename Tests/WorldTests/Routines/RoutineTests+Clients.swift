import Foundation
import Intake
import PortalCore
import Primitives
import Testing

/// An aggregator reports and sells for its clients.
extension RoutineTests {
    @Test func `kept payments outlast a full disk and a suspension`() async throws {
        try await TestMember.run { member in
            let lamp = try await member.addDevice("lamp", kilowatts: 0.05, "--source payment-event")
            let table = "device,paidAt,days\nlamp,\(member.today),3\nlamp,\(member.ago(-3)),7\n"
            let first = try await member.token(.owner)
            #expect(try await first.post("/v1/acting/A2/payments", table).status < 300)
            try await member.runUntilIdle()
            try await member.failing("INSERT ON payer") {
                try await member.run(at: member.ago(-4).noon)
            }
            try await member.drec("device suspend \(lamp) --reason other", as: .initiative)
            try await member.run(at: member.ago(-7).noon)
            #expect(try await member.readings(of: lamp).count == 1)
            #expect(try await member.notices(.paymentsRefused, of: .owner).count == 1)
            try await member.drec("device reinstate \(lamp)", as: .initiative)
            try await member.run(at: member.ago(-2).noon)
            #expect(try await member.readings(of: lamp).count == 2)
        }
    }

    @Test func `kept payments wait for a new token when theirs has expired`() async throws {
        try await TestMember.run { member in
            let lamp = try await member.addDevice("lamp", kilowatts: 0.05, "--source payment-event")
            let table = "device,paidAt,days\nlamp,\(member.today),3\n"
            let expiring = try await member.token(.owner, days: 1)
            #expect(try await expiring.post("/v1/acting/A2/payments", table).status < 300)
            try await member.runUntilIdle()
            try await member.run(at: member.ago(-4).noon)
            #expect(try await member.readings(of: lamp).isEmpty)
            #expect(try await member.notices(.paymentsRefused, of: .owner).count == 1)
            let next = try await member.token(.owner)
            let later = "device,paidAt,days\nlamp,\(member.today),3\n"
            #expect(try await next.post("/v1/acting/A2/payments", later).status < 300)
            try await member.runUntilIdle()
            #expect(try await member.readings(of: lamp).count == 1)
        }
    }

    @Test func `shares follow a credit note, and a stranger's devices stay off the page`()
        async throws
    {
        try await TestMember.run { member in
            try await member.generate(60)
            try await member.generate(30, for: .neighbour)
            let seller = try await member.token(.aggregator)
            let page: [String: Any] = [
                "name": "Roofs", "devices": "A2/roof, A3/roof", "price": 100, "currency": "EUR",
                "consent": true,
            ]
            for client in [TestAccount.owner, .neighbour] {
                try await seller.act("A5/page-publish", page, status: 422)
                try await member.drec("account delegation set A5 --roles trading", as: client)
            }
            let number = try await seller.act("A5/page-publish", page)["number"] ?? 0
            let sale =
                try await member.token(.buyer).act(
                    "A4/sale-request", ["page": number, "kilowattHours": 30, "billing": "Acme"])[
                    "sale"] ?? 0
            try await seller.act(
                "A5/sale-accept",
                ["sale": sale, "invoiceNumber": "1", "address": "Kisumu", "bank": "KCB"])
            try await member.drec("account delegation end A5", as: .neighbour)
            try await seller.act(
                "A5/sale-credit", ["sale": sale, "invoiceNumber": "2", "amount": "0.10"])
            try await seller.act("A5/sale-deliver", ["sale": sale])
            try await seller.act("A5/sale-receipt", ["sale": sale])
            for (client, left, earned) in [
                (TestAccount.owner, 40, "1.93"), (.neighbour, 20, "0.97"),
            ] {
                #expect(try await member.balance(of: client) == left)
                let shares =
                    try await member.token(client).get("/v1/acting/\(client.id)/earnings").json()[
                        "shares"] as? [[String: String]]
                #expect(shares?.map { $0["received"] } == ["0.00", "0.00", earned])
            }
        }
    }

    @Test func `a correction of future energy lowers only its own client's share`() async throws {
        try await TestMember.run { member in
            let seller = try await member.token(.aggregator)
            for client in [TestAccount.owner, .neighbour] {
                try await member.drec("account delegation set A5 --roles trading", as: client)
            }
            let sale = try await member.requestFutureEnergy(of: "D1..2", from: .aggregator)
            func invoiceNextMonth(_ number: String) async throws {
                try await member.pass(days: 31)
                let fields = ["invoiceNumber": number, "address": "Kisumu", "bank": "KCB"]
                try await seller.act("A5/sale-invoice", sale.merging(fields) { $1 })
            }
            try await seller.act("A5/sale-accept", sale)
            try await member.pass(days: 4)
            let day = member.ago(1)
            try await member.generate(40)
            try await invoiceNextMonth("1")
            try await member.drec("transfer 40kWh --to A2", as: .buyer)
            try member.write(TestMember.table(day, kilowattHours: 10), to: "lower.csv")
            try await member.drec("readings submit @lower.csv --replace --yes", as: .owner)
            try await member.generate(50, for: .neighbour)
            try await invoiceNextMonth("2")
            for (client, invoiced) in [
                (TestAccount.owner, ["4.00", "-3.00"]), (.neighbour, ["5.00"]),
            ] {
                let shares =
                    try await member.token(client).get("/v1/acting/\(client.id)/earnings").json()[
                        "shares"] as? [[String: String]]
                #expect(shares?.compactMap { $0["invoiced"] } == invoiced)
            }

            try await seller.act("A5/sale-receipt", sale.merging(["amount": "6.00"]) { $1 })
            try await member.drec("device close D1 --yes", as: .owner)
            try await member.drec("device close D2 --yes", as: .neighbour)
            let deposit = [
                "deposit": "1", "invoiceNumber": "3", "address": "Kisumu", "bank": "KCB",
            ]
            let refusal = try await seller.act(
                "A5/sale-invoice", sale.merging(deposit) { $1 }, status: 422)
            #expect(
                (refusal["fields"] as? [String: String])?["deposit"]?.contains("closed") == true)
        }
    }

    @Test func `a sale whose only device has closed cannot be accepted`() async throws {
        try await TestMember.run { member in
            let seller = try await member.token(.owner)
            let sale = try await member.requestFutureEnergy(of: "D1", from: .owner)
            try await member.drec("device close D1 --yes", as: .owner)
            try await seller.act("A2/sale-accept", sale, status: 409)
            #expect(try await member.items("/v1/documents?kind=message").isEmpty)
            try await seller.act("A2/sale-cancel", sale)
        }
    }

    @Test func `a token redeems energy of another year only if it names that year`() async throws {
        try await TestMember.run { member in
            try await member.generate(40)
            try await member.run(at: member.ago(-80).noon)
            try await member.generate(10)
            let token = try await member.token(.owner)
            var body: [String: Any] = [
                "kilowattHours": 11, "beneficiary": "Acme", "location": "KEN", "purpose": "Shop",
                "period": "2028",
            ]
            try await token.act("A2/redemptions", body, status: 422)
            body["kilowattHours"] = 10
            try await token.act("A2/redemptions", body)
            body["vintage"] = 2027
            try await token.act("A2/redemptions", body)
            let used = try await member.items("/v1/redemptions").map { $0["ranges"] as? [String] }
            #expect(used == [["DREC101-2027-1..10"], ["DREC101-2028-1..10"]])
        }
    }

    @Test func `a token redeems energy of the country of consumption first`() async throws {
        try await TestMember.run { member in
            try await member.generate(40)
            try await member.addDevice("lake", "--country UGA --latitude 0.35 --longitude 32.58")
            try await member.submit(TestMember.table(member.ago(1), kilowattHours: 20, of: "lake"))
            try await member.token(.owner).act(
                "A2/redemptions",
                [
                    "kilowattHours": 20, "beneficiary": "Acme", "location": "UGA",
                    "purpose": "Shop", "period": "2027",
                ])
            let left = try await member.numbers("kilowattHours", in: "/v1/lots?status=active")
            #expect(left == [40])
        }
    }

    @Test func `a token answers a reservation`() async throws {
        try await TestMember.run { member in
            try await member.drec(
                """
                reservation ask --devices D1..2 --quantity 0 --from \(member.ago(5)) --through \
                \(member.ago(-30)) --yes
                """,
                as: .buyer)
            let entry = try await member.numbers("entry", in: "/v1/reservations")[0]
            try await member.token(.owner).act(
                "A2/reservation-accept", ["reservation": entry, "devices": "roof"])
            try await member.token(.neighbour).act("A3/reservation-decline", ["reservation": entry])
            try await member.generate(40)
            try await member.generate(30, for: .neighbour)
            #expect(try await member.balance(of: .buyer) == 40)
        }
    }
}

extension TestMember {
    /// The buyer asks for 200 kWh of the next four months, at 100 EUR for a MWh.
    ///
    /// - Returns: the field that names the sale.
    fileprivate func requestFutureEnergy(of devices: String, from seller: TestAccount) async throws
        -> [String: Any]
    {
        let page = try await token(seller).act(
            "\(seller.id)/page-publish",
            [
                "name": "Roofs", "devices": devices, "price": 100, "currency": "EUR",
                "consent": true, "forward": true,
            ])
        let request = try await token(.buyer).act(
            "A4/sale-request",
            [
                "page": page["number"] ?? 0, "kilowattHours": 200, "billing": "Acme",
                "firstDay": "\(ago(-1))", "lastDay": "\(ago(-120))",
            ])
        return ["sale": request["sale"] ?? 0]
    }
}
