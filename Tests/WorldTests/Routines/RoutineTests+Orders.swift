import Foundation
import Intake
import Ledger
import LedgerSchema
import PortalCore
import Primitives
import Synchronization
import Testing
import Wire
import Workflows

@testable import Client
@testable import PortalAutomation

private let redemption = [
    "deed": "use", "share": "50", "beneficiary": "The Otieno family", "location": "KEN",
    "purpose": "Our own electricity", "anyYear": "yes",
]

/// Midnight UTC, when orders are due.
private func midnight(_ year: Int, _ month: Int, _ day: Int) throws -> Timestamp {
    try #require(CivilDay(year: year, month: month, day: day)).start
}

extension TestMember {
    fileprivate func order(_ form: [String: String], of account: TestAccount = .owner) async throws
    {
        let reply = try await user(account).post("/my/orders", form)
        try #require(reply.text.contains("each month from now on"), "\(reply.text)")
    }

    fileprivate func orderTransfer(
        _ terms: [String: String], from account: TestAccount = .owner, to other: TestAccount
    ) async throws {
        try await order(
            terms.merging(["deed": "transfer", "to": "\(other.id)"]) { $1 }, of: account)
    }
}

/// Calls a closure before it passes each request to a node.
struct ObservedNode: NodeTransport {
    let client: NodeClient
    let observe: @Sendable (NodeRequest) async throws -> Void

    func send(_ request: NodeRequest) async throws -> NodeClient.Answer {
        try await observe(request)
        let target = request.url.absoluteString.replacing(/^http:..\w+/, with: client.memberURL)
        return try await client.transport.send(
            NodeRequest(
                method: request.method, url: #require(URL(string: target)),
                headers: request.headers, body: request.body))
    }
}

/// Standing orders.
extension RoutineTests {
    @Test func `an order runs once on the fifth, and makes up missed months`() async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            try await member.order(redemption)
            try await member.run(at: midnight(2027, 12, 1))
            try await member.run(at: Timestamp(midnight(2027, 12, 5).rawValue - 3_600))
            #expect(try await member.redemptions() == [])
            try await member.run(at: midnight(2027, 12, 5))
            #expect(try await member.redemptions() == [40])
            try await member.run(at: midnight(2028, 1, 4))
            #expect(try await member.redemptions() == [40])
            try await member.run(at: midnight(2028, 2, 5))
            #expect(try await member.redemptions() == [10, 20, 40])
            #expect(try await member.notices(.orderDone, of: .owner).count == 3)
            #expect(
                try await member.user(.owner).text("/my/orders").contains("January 2028: 10 kWh"))
        }
    }

    @Test func `an order leaves energy of another year alone, unless asked`() async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            try await member.order(redemption.filter { $0.key != "anyYear" })
            try await member.run(at: midnight(2027, 12, 5))
            try await member.run(at: midnight(2028, 2, 5))
            #expect(try await member.redemptions() == [20, 40])
        }
    }

    @Test func `an order's form refuses mistakes, counts once, and the order can be ended`()
        async throws
    {
        try await TestMember.run { member in
            let user = try member.user(.owner)
            let order = redemption.merging(["number": String(repeating: "1f", count: 16)]) { $1 }
            let mistakes = [
                "Please fill this in": ["beneficiary": ""], "No country": ["location": "Atlantis"],
                "Leave this empty": ["to": "A5"],
                "No account has": ["deed": "transfer", "to": "Nobody"],
                "own account": ["deed": "transfer", "to": "A2"],
                "no account A999": ["deed": "transfer", "to": "A999"],
                "not negative": ["deed": "transfer", "to": "A4", "most": "-1"],
            ]
            for (message, changes) in mistakes {
                let reply = try await user.post("/my/orders", order.merging(changes) { $1 })
                #expect(reply.status == 422 && reply.body.contains(message), "\(message)")
            }
            func review(_ changes: [String: String]) async throws -> String {
                let query = TestUser.encode(order.merging(changes) { $1 }.map { ($0, $1) })
                return try await user.get("/my/orders/review?" + query).body
            }
            let transfer = try await review(["deed": "transfer", "to": "a5"])
            #expect(transfer.contains("to <bdi>aggregator</bdi> (A5)"))
            #expect(transfer.contains("Today that would be"))
            #expect(
                try await review([:]).contains(/<dd>Kenya<\/dd>.*\n.*<dd><bdi>Our own electricity/))
            for message in ["each month from now on", "already done"] {
                #expect(try await user.post("/my/orders", order).text.contains(message))
            }
            #expect(try await member.store.orders(of: TestAccount.owner.id).count == 1)

            try await member.generate(9)
            try await member.run(at: midnight(2027, 12, 5))
            let page = try await user.get("/my/orders")
            #expect(page.text.contains("4 kWh redeemed for The Otieno family"))
            let beneficiaries = try await member.items("/v1/redemptions").map {
                $0["beneficiary"] as? String
            }
            #expect(beneficiaries == ["The Otieno family"])
            let key = try page.field("end")
            #expect(
                try await user.post("/my/orders", ["end": key]).text.contains("The order has ended")
            )
            #expect(try await member.context.client.validKey(#require(PublicKey(hex: key))) == nil)
            try await member.run(at: midnight(2028, 1, 5))
            #expect(try await member.redemptions() == [4])
        }
    }

    @Test func `the shares of orders are of one whole, also after a crash before their notes`()
        async throws
    {
        try await TestMember.run { member in
            try await member.generate(80)
            for terms in [["share": "25"], ["share": "50"], ["most": "7"], ["share": "100"]] {
                try await member.orderTransfer(terms, to: .buyer)
            }
            func transfers() async throws -> [Substring?] {
                try await member.items("/v1/transactions?account=A2&action=trade").reversed().map {
                    let ranges = ($0["action"] as? [String: Any])?["ranges"] as? [String]
                    return ranges?.first?.split(separator: "-").last
                }
            }
            let expected: [Substring?] = ["1..20", "21..60", "61..67", "68..80"]
            try await member.failing("UPDATE ON standing_order") {
                try await member.run(at: midnight(2027, 12, 5))
            }
            #expect(try await transfers() == expected)
            try await member.retry()
            #expect(try await transfers() == expected)
            let notes = try await member.user(.owner).text("/my/orders")
            #expect(notes.matches(of: /(\d+) kWh transferred/).map(\.1) == ["20", "40", "7", "13"])
        }
    }

    @Test func `two halves make a whole, and a transfer of the same day changes neither`()
        async throws
    {
        try await TestMember.run { member in
            try await member.generate(30)
            try await member.generate(80, for: .neighbour)
            try await member.orderTransfer(["share": "100"], to: .neighbour)
            for _ in 1...2 { try await member.order(redemption, of: .neighbour) }
            try await member.run(at: midnight(2027, 12, 5))
            #expect(try await member.redemptions() == [40, 40])
            #expect(try await member.balance(of: .neighbour) == 30)
        }
    }

    @Test func `an order that fails delays no other account's, and is retried`() async throws {
        try await TestMember.run { member in
            try await member.generate(30)
            try await member.generate(80, for: .neighbour)
            try await member.order(redemption)
            try await member.order(redemption, of: .neighbour)
            let key = try await member.store.orders(of: TestAccount.owner.id)[0].publicKey
            try await member.failing("INSERT ON request", when: "new.signer = x'\(key.hex)'") {
                try await member.run(at: midnight(2027, 12, 5))
                #expect(try await member.redemptions() == [40])
                try await member.run(at: midnight(2028, 1, 5))
                #expect(try await member.redemptions() == [20, 40])
            }
            try await member.retry()
            #expect(try await member.redemptions() == [7, 15, 20, 40])
        }
    }

    @Test func `an order that loses its D-RECs to a transfer chooses others`() async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            try await member.order(redemption)
            member.clock.advance(
                seconds: try midnight(2027, 12, 5).rawValue - member.clock.now.rawValue)
            let signer = try member.signer(.owner)
            let isFirst = Mutex(true)
            let node = ObservedNode(client: member.context.client) { request in
                guard request.method == .post, isFirst.withLock({ exchange(&$0, with: false) })
                else { return }
                _ = try await TransferRequest(
                    .amount(5, EnergyOrigin()), to: .account(AccountID(4))
                )
                .run(as: OperationRequest("transfer"), by: signer, channel: .api) { _ in }
            }
            let client = NodeClient(transport: node, clock: member.clock.wall)
            let routine = RunOrders(
                try PortalContext(folder: member.context.folder, client: client))
            let now = member.clock.now
            for _ in 1...2 { try await routine.run(routine.due(at: now)[0], at: now) }
            #expect(try await member.balance(of: .buyer) == 5)
            #expect(try await member.redemptions() == [40])
        }
    }

    @Test func `orders with different due times stay one item while they run`() async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            for _ in 1...2 {
                try await member.order(redemption)
                member.clock.advance(days: 30)
            }
            let now = member.clock.now
            let observed = Mutex<RunOrders?>(nil)
            let seen = Mutex<Set<RunOrders.Item>>([])
            let node = ObservedNode(client: member.context.client) { _ in
                guard let routine = observed.withLock({ $0 }) else { return }
                let due = try await routine.due(at: now)
                seen.withLock { $0.formUnion(due) }
            }
            let client = NodeClient(transport: node, clock: member.clock.wall)
            let routine = RunOrders(
                try PortalContext(folder: member.context.folder, client: client))
            try await routine.run(routine.due(at: now)[0], at: now)
            let execution = try await routine.due(at: now)[0]
            observed.withLock { $0 = routine }
            try await routine.run(execution, at: now)
            observed.withLock { $0 = nil }
            #expect(try await member.redemptions() == [40, 40])
            #expect(seen.withLock { $0 } == [execution])
        }
    }

    @Test func `a refused order is a warning, and runs again next month`() async throws {
        try await TestMember.run { member in
            let user = try member.user(.owner)
            try await member.generate(9)
            try await member.orderTransfer(["share": "100"], to: .buyer)
            try await member.drec("account suspend A4", as: .initiative)
            try await member.run(at: midnight(2027, 12, 5))
            let orders = try await user.text("/my/orders")
            #expect(orders.contains("Not done"))
            #expect(orders.contains(": The recipient must be an active account. A4"))
            let tasks = try await user.get("/my").body.components(separatedBy: "</li>")
            #expect(
                tasks.contains {
                    $0.contains("order has failed") && $0.contains("must be an active account")
                })
            try await member.drec("account approve A4", as: .initiative)
            try await member.retry()
            #expect(try await member.balance(of: .buyer) == 0)
            try await member.run(at: midnight(2028, 1, 5))
            #expect(try await member.balance(of: .buyer) == 9)
        }
    }

    @Test func `whole megawatt-hours are requested once, at the chosen frequency`() async throws {
        try await TestMember.run { member in
            let user = try member.user(.buyer)
            try await member.addDevice("FARM", kilowatts: 100, "--country IND")
            #expect(
                try await user.text("/my/reservations").contains("Request registry certificates"))
            func reservation(_ issuance: String, programme: String = "1") -> TestUser.Form {
                [
                    ("country", "IND"), ("from", "2026-01-01"), ("to", "2027-12-31"),
                    ("amount", "0"), ("programme", programme), ("issuance", issuance),
                ]
            }
            func reserve(_ fields: TestUser.Form) async throws -> String {
                try await user.post("/my/reservations", fields: fields).text
            }
            #expect(try await reserve(reservation("daily")).contains("Choose weekly"))
            #expect(
                try await reserve(reservation("weekly", programme: "3"))
                    .contains("Choose one of the listed programmes"))
            #expect(try await member.items("/v1/reservations").isEmpty)
            let review = "/my/reservations/review?" + TestUser.encode(reservation("weekly"))
            #expect(try await user.get(review).body.contains("<dd>Each Monday ("))
            for frequency in ["weekly", "quarterly"] {
                #expect(
                    try await reserve(reservation(frequency)).contains("requests its certificates"))
            }
            let weekly = try #require(
                try await member.numbers("entry", in: "/v1/reservations").min())
            try await member.drec("reservation accept \(weekly)", as: .owner)

            let runs = [
                (3, 2_500_000, "1..2", try midnight(2027, 11, 29)),
                (4, 700_000, "3", try midnight(2027, 12, 6)),
            ]
            for (month, energy, requested, monday) in runs {
                try await member.submit(
                    "device,start,end,wh\nFARM,2026-0\(month)-01,2026-0\(month + 1)-01,\(energy)\n")
                let next = try await member.store.orders(of: TestAccount.buyer.id).map(\.next)
                #expect(try next == [monday.rawValue, midnight(2028, 1, 5).rawValue])
                try await member.run(at: monday)
                #expect(try await user.text("/my/orders").contains("-2026-\(requested) requested"))
            }
            try await member.run(at: midnight(2028, 1, 5))
            let next = try await member.store.orders(of: TestAccount.buyer.id).map(\.next)
            #expect(try next == [midnight(2028, 1, 10).rawValue, midnight(2028, 4, 5).rawValue])
            let requests = try await member.items("/v1/eacs").map { "\($0["eacs"] ?? "")" }
            #expect(requests.map { $0.split(separator: "-").last } == ["1..2", "3"])
        }
    }
}
