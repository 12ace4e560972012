import Foundation
import Primitives
import Testing

@testable import FairShares

@Suite struct ShareTests {
    private let ann = Consumer.account(AccountID(2))
    private let bob = Consumer.account(AccountID(3))
    private let noon = Timestamp(1_800_000_000)

    @Test func `a rate allows its whole share at once, and says when the next fits`() throws {
        let book = ShareBook()
        for _ in 0..<200 { try book.spend(of: .documents, for: ann, at: noon) }
        let refusal = #expect(throws: ShareExceeded.self) {
            try book.spend(of: .documents, for: ann, at: noon)
        }
        #expect(
            refusal?.description
                == "You have reached the limit of 200 documents a day. Try again in 8 minutes.")
        try book.spend(of: .documents, for: bob, at: noon)
        try book.spend(of: .documents, for: ann, client: AccountID(9), at: noon)
        #expect(throws: ShareExceeded.self) {
            try book.spend(of: .documents, for: ann, at: Timestamp(noon.rawValue + 431))
        }
        try book.spend(of: .documents, for: ann, at: Timestamp(noon.rawValue + 432))
    }

    @Test func `a share is whole again after a fast clock is corrected`() throws {
        let book = ShareBook()
        try book.spend(of: .documents, for: ann, at: Timestamp(noon.rawValue + 400 * 86_400))
        for _ in 0..<200 { try book.spend(of: .documents, for: ann, at: noon) }
        #expect(throws: ShareExceeded.self) { try book.spend(of: .documents, for: ann, at: noon) }
    }

    @Test func `a limit of one is singular, and a long wait is in hours`() {
        let refusal = ShareExceeded(
            share: .documents, limit: 1, isCommon: false, retrySeconds: 86_400)
        #expect(
            refusal.description
                == "You have reached the limit of 1 document a day. Try again in 24 hours.")
    }

    @Test func `many visitors reach a common limit, and no account does`() throws {
        let book = ShareBook()
        for visitor in 0..<500 {
            try book.spend(of: .confirmationMails, for: .visitor(visitor), at: noon)
        }
        let refusal = #expect(throws: ShareExceeded.self) {
            try book.spend(of: .confirmationMails, for: .visitor(500), at: noon)
        }
        #expect(refusal?.isCommon == true)
        try book.spend(of: .confirmationMails, for: ann, at: noon)
    }

    @Test func `a small user is served when large ones hold all memory`() throws {
        let book = ShareBook()
        let first = try book.hold(250_000_000, of: .arrivingFiles, for: ann)
        let second = try book.hold(250_000_000, of: .arrivingFiles, for: bob)
        #expect(throws: ShareExceeded.self) { try first.add(1) }
        let third = try book.hold(10_000_000, of: .arrivingFiles, for: .account(AccountID(4)))
        #expect(throws: ShareExceeded.self) { try third.add(10_000_000) }
        second.release()
        try third.add(10_000_000)
        withExtendedLifetime(first) {}
    }

    @Test func `a consumer without other requests never waits behind a backlog`() {
        var queue = FairQueue(width: 2)
        let now = ContinuousClock.now
        #expect((1...100).filter { queue.add($0, of: ann, at: now) } == [1, 2])
        let later = now + .milliseconds(1)
        #expect([101, 102].map { queue.add($0, of: bob, at: later) } == [true, false])
        queue.remove(1, of: ann)
        #expect(queue.next(at: later) == nil)
        // Backlogs now leave half of the width free.
        queue.remove(101, of: bob)
        #expect(queue.next(at: later) == nil)
        queue.remove(2, of: ann)
        #expect([queue.next(at: later), queue.next(at: later)] == [3, nil])
        // Slow requests stop counting, and the whole width is back.
        let last = now + .seconds(2)
        #expect(Set([queue.next(at: last), queue.next(at: last)]) == [4, 102])
    }

    @Test func `visitors together stay within the width, and take turns`() {
        var queue = FairQueue(width: 2)
        let now = ContinuousClock.now
        let started = (1...9).filter {
            queue.add($0, of: .visitor($0 < 9 ? Int($0 % 2) : 9), at: now + .milliseconds($0))
        }
        #expect(started == [1, 2])
        var order: [UInt64] = []
        var running: (ticket: UInt64, visitor: Int) = (1, 1)
        for step in 1...3 {
            queue.remove(running.ticket, of: .visitor(running.visitor))
            let next = queue.next(at: now + .milliseconds(10 * step)) ?? 0
            order.append(next)
            running = (next, next == 9 ? 9 : 1)
        }
        #expect(order == [3, 9, 5])
    }
}
