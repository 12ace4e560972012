package import Primitives
import Synchronization

/// Counts what each account and visitor uses, and refuses what exceeds its ``Share``.
///
/// The counts are in memory, so no file identifies a visitor, and a restart resets the rates.
package final class ShareBook: Sendable {
    /// An amount that is in use until this object is released.
    package final class Lease: Sendable {
        private let book: ShareBook
        private let share: Share
        private let consumer: Consumer
        private let amount: Atomic<Int> = Atomic(0)

        fileprivate init(_ book: ShareBook, _ share: Share, _ consumer: Consumer) {
            self.book = book
            self.share = share
            self.consumer = consumer
        }

        deinit { release() }

        package func add(_ more: Int) throws(ShareExceeded) {
            try book.take(more, of: share, for: consumer)
            amount.add(more, ordering: .relaxed)
        }

        package func release() {
            book.giveBack(amount.exchange(0, ordering: .relaxed), of: share, for: consumer)
        }
    }

    private enum Party: Hashable {
        case one(Consumer)
        /// An account that signs for a client.
        case delegate(Consumer, client: AccountID)
        case all(areVisitors: Bool)
    }

    private struct Key: Hashable {
        let share: Share
        let party: Party
    }

    private struct State {
        var held: [Key: Int] = [:]
        /// The second at which each spent share is whole again (GCRA, ITU-T I.371).
        var recent: [Key: Double] = [:]
        var older: [Key: Double] = [:]
    }

    /// Rates are remembered for at least so many consumers, the latest ones.
    private static let rememberedLimit: Int = 100_000
    /// A consumer that holds less than this part of its share is served even if others have used
    /// up the common limit.
    private static let reservedPart: Int = 20

    private let settings: [Share: Int]
    private let state: Mutex<State> = Mutex(State())

    /// - Parameter settings: the operator's limits, which replace those of ``Share/rule``.
    package init(_ settings: [Share: Int] = [:]) { self.settings = settings }

    /// A setting replaces the limit of an account, else that of a visitor, else the common one.
    package func rule(of share: Share) -> Share.Rule {
        var rule: Share.Rule = share.rule
        guard let limit = settings[share] else { return rule }
        if rule.account != nil {
            rule.account = limit
        } else if rule.visitor != nil {
            rule.visitor = limit
        } else {
            rule.allVisitors = limit
        }
        return rule
    }

    /// Takes an amount for as long as the lease exists.
    package func hold(_ amount: Int = 1, of share: Share, for consumer: Consumer)
        throws(ShareExceeded) -> Lease
    {
        let lease: Lease = Lease(self, share, consumer)
        try lease.add(amount)
        return lease
    }

    /// Takes an amount that comes back with time. A refusal takes nothing.
    ///
    /// - Parameter client: gives the consumer a separate share for each account that it acts for.
    package func spend(
        _ amount: Int = 1, of share: Share, for consumer: Consumer, client: AccountID? = nil,
        at time: Timestamp
    ) throws(ShareExceeded) {
        let rule: Share.Rule = rule(of: share)
        guard case .seconds(let seconds) = rule.span else { return }
        let now: Double = Double(time.rawValue)
        let span: Double = Double(seconds)
        try state.withLock { state throws(ShareExceeded) in
            var spent: [Key: Double] = [:]
            for (party, limit) in Self.limits(rule, consumer, client: client) {
                let key: Key = Key(share: share, party: party)
                var whole: Double = state.recent[key] ?? state.older[key] ?? 0
                // Only a clock that was set back leaves a share spent for longer than its span.
                if whole > now + span + 1 { whole = now }
                let next: Double =
                    max(now, whole) + span * Double(amount) / Double(limit * rule.unit)
                // Sums of fractions are not exact.
                let excess: Double = next - now - span - 0.001
                guard excess <= 0 else {
                    throw Self.exceeded(key, limit, retry: UInt64(min(excess, span).rounded(.up)))
                }
                spent[key] = next
            }
            if state.recent.count >= Self.rememberedLimit {
                state.older = state.recent
                state.recent = [:]
            }
            state.recent.merge(spent) { $1 }
        }
    }

    /// Checks an amount that a file or a table has counted, including the new part.
    ///
    /// For visitors it is the amount of all of them, since nothing stored identifies one.
    ///
    /// - Parameter seconds: the time until a part expires, if one does.
    package func check(stored amount: Int, of share: Share, freeIn seconds: UInt64? = nil)
        throws(ShareExceeded)
    {
        let rule: Share.Rule = rule(of: share)
        guard let limit = rule.account ?? rule.allVisitors, amount > limit * rule.unit else {
            return
        }
        throw ShareExceeded(
            share: share, limit: limit, isCommon: rule.account == nil, retrySeconds: seconds)
    }

    private func take(_ amount: Int, of share: Share, for consumer: Consumer) throws(ShareExceeded)
    {
        let rule: Share.Rule = rule(of: share)
        try state.withLock { state throws(ShareExceeded) in
            let own: Int = state.held[Key(share: share, party: .one(consumer)), default: 0] + amount
            // Visitors have no such reserve of memory, since anybody can be many of them.
            let reserve: Int? =
                consumer.isVisitor ? (rule.unit == 1 ? rule.visitor : nil) : rule.account
            let isReserved: Bool = own <= (reserve ?? 0) * rule.unit / Self.reservedPart
            for (party, limit) in Self.limits(rule, consumer) where !isReserved {
                let key: Key = Key(share: share, party: party)
                guard state.held[key, default: 0] + amount <= limit * rule.unit else {
                    throw Self.exceeded(key, limit, retry: 5)
                }
            }
            Self.change(&state, by: amount, of: share, for: consumer)
        }
    }

    private func giveBack(_ amount: Int, of share: Share, for consumer: Consumer) {
        state.withLock { Self.change(&$0, by: -amount, of: share, for: consumer) }
    }

    private static func change(
        _ state: inout State, by amount: Int, of share: Share, for consumer: Consumer
    ) {
        for party in [Party.one(consumer), .all(areVisitors: consumer.isVisitor)] {
            let key: Key = Key(share: share, party: party)
            let held: Int = state.held[key, default: 0] + amount
            state.held[key] = held > 0 ? held : nil
        }
    }

    private static func limits(_ rule: Share.Rule, _ consumer: Consumer, client: AccountID? = nil)
        -> [(party: Party, limit: Int)]
    {
        var limits: [(party: Party, limit: Int)] = []
        if let own = consumer.isVisitor ? rule.visitor : rule.account {
            limits.append((client.map { .delegate(consumer, client: $0) } ?? .one(consumer), own))
        }
        if let common = consumer.isVisitor ? rule.allVisitors : rule.allAccounts {
            limits.append((.all(areVisitors: consumer.isVisitor), common))
        }
        return limits
    }

    private static func exceeded(_ key: Key, _ limit: Int, retry: UInt64) -> ShareExceeded {
        let isCommon: Bool = if case .all = key.party { true } else { false }
        return ShareExceeded(
            share: key.share, limit: limit, isCommon: isCommon, retrySeconds: retry)
    }
}
