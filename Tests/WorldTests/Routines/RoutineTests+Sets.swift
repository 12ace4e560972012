import Ledger
import PortalCore
import Primitives
import Testing
import Wire

@testable import Client

extension TestMember {
    /// Gives the owner 40 D-RECs, and returns a transfer to the buyer for each.
    fileprivate func transfers() async throws -> [(subject: Int, submission: Signer.Submission)] {
        try await generate(40)
        let text = try #require(try await items("/v1/lots?owner=A2").first?["range"] as? String)
        let lot = ProtoRange(try #require(DRECRange(text)))
        return (0..<40).map { index in
            var range = lot
            range.first += UInt64(index)
            range.last = range.first
            var action = ProtoTrade()
            action.ranges = [range]
            action.to = TestAccount.buyer.id.rawValue
            return (index, Signer.Submission(action: .trade(action)))
        }
    }
}

/// Operations on many independent items.
extension RoutineTests {
    @Test func `each item of a set gets one result, however many are refused`() async throws {
        try await TestMember.run { member in
            let twice = try await member.transfers().prefix(20).flatMap { [$0, $0] }
            var done: [Int] = []
            var refused: [Int] = []
            try await member.signer(.owner).run(set: OperationRequest("set")) { set in
                try await set.submit(each: twice, channel: .cli) { index, result in
                    if case .done = result { done.append(index) } else { refused.append(index) }
                }
            }
            #expect(done == Array(0..<20))
            #expect(refused == done)
            #expect(try await member.balance(of: .buyer) == 20)
        }
    }

    @Test func `a repetition of a set tries its refused items again`() async throws {
        try await TestMember.run { member in
            let items = try await member.transfers()
            let signer = try member.signer(.owner)
            let request = OperationRequest("set", key: "once")
            for attempt in [[items[0], items[0]], [items[1]]] {
                let earlier = try await signer.run(set: request) { set in
                    try await set.submit(each: attempt, channel: .cli) { _, _ in }
                }
                #expect(earlier == nil)
            }
            #expect(try await member.balance(of: .buyer) == 2)
            #expect(try await signer.run(set: request) { _ in }?.count == 2)
        }
    }

    @Test func `single steps whose last response was lost keep their operation's number`()
        async throws
    {
        try await TestMember.run { member in
            let items = try await member.transfers()
            let key = try #require(member.signer(.owner).keys.first)
            func run(in context: PortalContext) async throws -> FinishedOperation<Void> {
                let owner = TestAccount.owner.id
                let signer = Signer(
                    client: context.client, account: owner, keys: [key], path: member.folder + "/k")
                let request = context.outbox.request(
                    "two", key: "once", roles: .trading, from: owner)
                return try await signer.run(request, channel: .api) { plan in
                    plan.result = .step(plan.add(items[0].submission.action))
                    plan.add(items[1].submission.action)
                }
            }
            let cut = FaultyLine.Break(
                after: 1, countsOnlySubmissions: true, losesOnlyResponse: true)
            let line = FaultyLine(to: member.running.port, holds: false, cut, hidesOperations: true)
            try await line.run { port in
                let node = "http://127.0.0.1:\(port)"
                let client = NodeClient(publicURL: node, memberURL: node, clock: member.clock.wall)
                let stopping = try PortalContext(folder: member.context.folder, client: client)
                await #expect(throws: ClientFailure.self) { _ = try await run(in: stopping) }
            }
            let entries = try await member.numbers("entry", in: "/v1/transactions?account=A2")
                .sorted()
            #expect(try await member.balance(of: .buyer) == 2)
            let repeated = try await run(in: member.context)
            #expect(repeated.number.map { Int($0.rawValue) } == entries.dropLast().last)
        }
    }

    @Test func `a set sends nothing that it chose before a round of its twin`() async throws {
        try await TestMember.run { member in
            let items = try await member.transfers()
            let signer = try member.signer(.owner)
            let request = OperationRequest("set", key: "once")
            let failure = await #expect(throws: ClientFailure.self) {
                try await signer.run(set: request) { set in
                    try await signer.run(set: request) { twin in
                        twin.leaveUnfinished()
                        try await twin.submit(each: [items[0]], channel: .cli) { _, _ in }
                    }
                    try await set.submit(each: [items[1]], channel: .cli) { _, _ in }
                }
            }
            #expect(failure?.isRefusal == false)
            #expect(try await member.balance(of: .buyer) == 1)
            try await signer.run(set: request) { set in
                try await set.submit(each: [items[1]], channel: .cli) { _, _ in }
            }
            #expect(try await member.balance(of: .buyer) == 2)
        }
    }
}
