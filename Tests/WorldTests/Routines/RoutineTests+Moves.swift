import Foundation
import Intake
import Ledger
import LedgerSchema
import NIOHTTP1
import PortalAutomation
import PortalCore
import Primitives
import Testing
import Wire
import Workflows

@testable import Client

extension TestMember {
    /// Leaves the owner `count` single D-RECs, of which no two are neighbours.
    fileprivate func scatter(_ count: Int) async throws {
        try await addDevice("farm", kilowatts: 240)
        try await submit("device,start,end,wh\nfarm,\(ago(8)),\(ago(1)),\(2_000 * count)\n")
        let lot = try #require(try await items("/v1/lots?owner=A2").first?["range"] as? String)
        let series = try #require(lot.firstMatch(of: /DREC\d+-\d+/)).output
        let even = (1...count).map { "\(series)-\(2 * $0)" }
        try await drec("transfer --yes --to A3", even, as: .owner)
        #expect(try await items("/v1/lots?owner=A2").count == count)
    }

    /// Starts a token's transfer of 7 kWh in a portal that stops before it submits anything.
    fileprivate func interruptTransfer(by token: TokenCaller) async throws {
        let caller = try #require(try await services.authenticator.tokenClient(token.secret))
        let node = ObservedNode(client: context.client) { request in
            guard request.method == .post else { return }
            withUnsafeCurrentTask { $0?.cancel() }
            throw CancellationError()
        }
        let stopping = try PortalContext(
            folder: context.folder, client: NodeClient(transport: node, clock: clock.wall))
        let work = StoredWork(.transfer, { [.amount: "7", .recipient: "A4"][$0] })
        let request = stopping.outbox.request(
            work, key: "once", roles: .trading, from: caller.account, journal: JournalKey("once"))
        await withDiscardingTaskGroup { group in
            group.addTask {
                _ = try? await work.trade(
                    as: request, by: stopping.signer(caller.account, caller.key), channel: .api)
            }
        }
        #expect(try await balance(of: .buyer) == 0)
        #expect(context.outbox.interrupted().count == 1)
    }
}

/// - Returns: the status, and the entries of the response.
private func transfer(_ kilowattHours: Int, by token: TokenCaller, key: String = "once")
    async throws -> (status: Int, entries: [Int])
{
    let reply = try await Reply(
        .POST, "/v1/acting/A2/transfers", port: token.port,
        headers: [
            "Authorization": "Bearer \(token.secret)", "Content-Type": "application/json",
            "Idempotency-Key": key,
        ], body: #"{"kilowattHours": \#(kilowattHours), "to": "A4"}"#)
    let json = try reply.json()
    return (Int(reply.status), json["entries"] as? [Int] ?? [json["entry"] as? Int ?? 0])
}

/// Transfers, redemptions and withdrawals that exceed one transaction.
extension RoutineTests {
    @Test func `commands move one piece more than a transaction takes`() async throws {
        try await TestMember.run { member in
            try await member.scatter(3 * 257)
            let output = try await member.drec("transfer 257kWh --yes --to A4", as: .owner)
            #expect(output.contains("257 D-RECs transferred to A4, in 2 transactions"))
            let claim = "--beneficiary Acme --location KEN --purpose Report --yes"
            try await member.drec(
                "redeem 257kWh \(claim) --year \(member.today.date.year)", as: .owner)
            try await member.drec("write-off 257kWh --reason voluntary --yes", as: .owner)
            #expect(try await member.balance(of: .owner) == 0)
            #expect(try await member.balance(of: .buyer) == 257)
            #expect(try await member.redemptions() == [1, 256])
        }
    }

    @Test func `nothing moves if the last of many ranges belongs to another account`() async throws
    {
        try await TestMember.run { member in
            try await member.scatter(300)
            let own = try await member.items("/v1/lots?owner=A2").map { "\($0["range"] ?? "")" }
            let foreign = try #require(try await member.items("/v1/lots?owner=A3").last?["range"])
            let words = member.words(
                "transfer --yes --to A4", as: .owner, port: member.running.port)
            let outcome = try await member.clock.attempt(words + own + ["\(foreign)"])
            #expect(outcome.code == 1 && outcome.text.contains("cannot move \(foreign)"))
            #expect(try await member.balance(of: .owner) == 300)
        }
    }

    @Test func `a form moves its amount once, in several transactions`() async throws {
        try await TestMember.run { member in
            try await member.scatter(900)
            let user = try member.user(.owner)
            let number = String(repeating: "ab", count: 16)
            let form = ["deed": "transfer", "amount": "400", "to": "A4", "number": number]
            let query = TestUser.encode(form.map { ($0, $1) })
            let review = try await user.get("/my/certificates/review?" + query)
            #expect(review.text.contains("it takes 2 transactions"))
            for _ in 1...2 {
                let receipt = try await user.post("/my/certificates/sign", form).location
                #expect(try await user.text(receipt).contains("moved, in 2 transactions"))
                #expect(try await member.balance(of: .buyer) == 400)
            }
            let changed = form.merging(["to": "A3"]) { $1 }
            let receipt = try await user.post("/my/certificates/sign", changed).location
            #expect(try await user.text(receipt).contains("It was not signed again"))
        }
    }

    @Test func `a key counts for the account, also if the portal could not store its result`()
        async throws
    {
        try await TestMember.run { member in
            try await member.scatter(700)
            let (old, new) = (try await member.token(.owner), try await member.token(.owner))
            try await member.failing("UPDATE ON request") {
                _ = try? await transfer(600, by: old)
            }
            #expect(try await member.balance(of: .buyer) == 600)
            #expect(try await transfer(1, by: new).status == 422)
            let entries = try await transfer(600, by: new).entries
            #expect(entries.count == 3)
            #expect(try await transfer(600, by: old).entries == entries)
            #expect(try await member.balance(of: .buyer) == 600)
            // A refused request leaves its key free.
            #expect(try await transfer(101, by: new, key: "next").status == 422)
            #expect(try await transfer(100, by: new, key: "next").status == 200)
        }
    }

    @Test func `concurrent transfers take the whole stock, and twins get one result`() async throws
    {
        try await TestMember.run { member in
            try await member.generate(80)
            let token = try await member.token(.owner)
            let results = try await withThrowingTaskGroup(of: (status: Int, entries: [Int]).self) {
                group in
                for number in 0..<16 {
                    group.addTask { try await transfer(10, by: token, key: "\(number / 2)") }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            #expect(results.allSatisfy { $0.status == 200 })
            #expect(Set(results.map(\.entries)).count == 8)
            #expect(try await member.balance(of: .buyer) == 80)
        }
    }

    @Test(arguments: [(29, 40, 7), (30, 40, 0), (2, 1, 0)])
    func `an interrupted request is finished while it is young and its token works`(
        days: UInt64, tokenDays: UInt64, moved: Int
    ) async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            try await member.interruptTransfer(by: member.token(.owner, days: tokenDays))
            member.clock.advance(days: days)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .buyer) == moved)
            #expect(member.context.outbox.interrupted().isEmpty)
            #expect(try await transfer(7, by: member.token(.owner)).status == 200)
            #expect(try await member.balance(of: .buyer) == 7)
        }
    }

    @Test func `an interrupted request is finished with the token that repeated it`() async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            try await member.interruptTransfer(by: member.token(.owner, days: 1))
            try await member.interruptTransfer(by: member.token(.owner, days: 40))
            member.clock.advance(days: 2)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .buyer) == 7)
        }
    }

    @Test func `two reviews of an amount can both be confirmed`() async throws {
        try await TestMember.run { member in
            try await member.generate(80)
            let user = try member.user(.owner)
            let form = ["deed": "transfer", "amount": "30", "to": "A4"]
            var confirmations: [[String: String]] = []
            for _ in 1...2 {
                let review = try await user.get(
                    "/my/certificates/review?" + TestUser.encode(form.map { ($0, $1) }))
                var fields = form
                for name in ["number", "drecs", "seen"] { fields[name] = try review.field(name) }
                confirmations.append(fields)
            }
            let outdated = confirmations[0].merging(["seen": "other"]) { $1 }
            let again = try await user.post("/my/certificates/sign", outdated)
            #expect(again.text.contains("confirm again"))
            for fields in confirmations { _ = try await user.post("/my/certificates/sign", fields) }
            #expect(try await member.balance(of: .buyer) == 60)
        }
    }
}
