import Ledger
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
