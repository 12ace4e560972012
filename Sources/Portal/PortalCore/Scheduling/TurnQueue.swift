import FairShares
import Synchronization

/// Lets a few tasks at a time work on each subject, in the order of their arrival. Unlike
/// ``Primitives/AsyncLock``, a waiting task can be cancelled.
package final class TurnQueue<Subject: Hashable & Sendable>: Sendable {
    private let width: Int
    private let lastTicket: Atomic<Int> = Atomic(0)
    private let tickets: Mutex<[Subject: [Int]]> = Mutex([:])

    package init(width: Int) { self.width = width }

    func isBusy(_ subject: Subject) -> Bool { tickets.withLock { $0[subject] != nil } }

    func hasWaiting(_ subject: Subject) -> Bool {
        tickets.withLock { $0[subject, default: []].count > width }
    }

    package func run<Value>(_ subject: Subject, _ work: () async throws -> Value) async throws
        -> Value
    {
        let ticket: Int = lastTicket.add(1, ordering: .relaxed).newValue
        tickets.withLock { $0[subject, default: []].append(ticket) }
        defer {
            tickets.withLock { tickets in
                let rest: [Int] = tickets[subject, default: []].filter { $0 != ticket }
                tickets[subject] = rest.isEmpty ? nil : rest
            }
        }
        while !tickets.withLock({ $0[subject, default: []].prefix(width).contains(ticket) }) {
            try await Turn.waiting { try await Task.sleep(for: .milliseconds(50)) }
        }
        return try await work()
    }
}
