/// Decides which items of one routine may start. Times are milliseconds since 1970.
struct RoutineQueue<Item: Hashable & Sendable>: Sendable {
    private let schedule: Schedule
    private var waiting: ArraySlice<Item> = []
    private var running: Set<Item> = []
    /// Items that have ignored their cancellation so far. They no longer occupy a place.
    private var overdue: Set<Item> = []
    /// The number of users who are changing each item.
    private var holds: [Item: Int] = [:]
    /// An item that stays due would otherwise run again without a pause.
    private var startedThisRound: Set<Item> = []
    private var backoffs: [Item: Backoff] = [:]
    /// When items whose key is paused are tried again. They have not failed.
    private var postponed: [Item: UInt64] = [:]

    init(_ schedule: Schedule) { self.schedule = schedule }

    var hasWaiting: Bool { !waiting.isEmpty }
    var isIdle: Bool { waiting.isEmpty && running.isEmpty }
    /// The most failures in a row of any item.
    var failures: Int { backoffs.values.map(\.failures).max() ?? 0 }

    mutating func startRound() { startedThisRound = [] }

    /// The due items that are neither running, held nor pausing.
    func startable(among due: [Item], at now: UInt64) -> [Item] {
        due.filter { item in
            !running.contains(item) && holds[item] == nil && !startedThisRound.contains(item)
                && backoffs[item]?.isOver(at: now) != false && postponed[item, default: 0] <= now
        }
    }

    /// Items that are waiting already keep their turn, so that a long list is worked to its end.
    ///
    /// - Parameter ready: the items that were startable before the wait for the node.
    mutating func update(due: [Item], ready: [Item], at now: UInt64) {
        let all: Set<Item> = Set(due)
        backoffs = backoffs.filter { all.contains($0.key) || running.contains($0.key) }
        postponed = postponed.filter { $0.value > now }
        startedThisRound.formIntersection(all)
        waiting = waiting.filter(all.contains)[...]
        var queued: Set<Item> = Set(waiting)
        waiting += startable(among: ready, at: now).filter { queued.insert($0).inserted }
    }

    /// Nil if no item is waiting, or all places are taken.
    mutating func startNext() -> Item? {
        guard running.count - overdue.count < schedule.atOnce, let item = waiting.popFirst() else {
            return nil
        }
        running.insert(item)
        startedThisRound.insert(item)
        return item
    }

    mutating func markOverdue(_ item: Item) { overdue.insert(item) }

    mutating func fail(_ item: Item, at now: UInt64) -> Backoff {
        let backoff: Backoff = Backoff(after: backoffs[item], within: schedule.pauses, at: now)
        backoffs[item] = backoff
        return backoff
    }

    mutating func postpone(_ item: Item, until time: UInt64) { postponed[item] = time }

    mutating func resumePostponed() { postponed = [:] }

    mutating func forgetFailures(of item: Item) { backoffs[item] = nil }

    mutating func end(_ item: Item) {
        running.remove(item)
        overdue.remove(item)
    }

    mutating func hold(_ item: Item) {
        holds[item, default: 0] += 1
        waiting.removeAll { $0 == item }
    }

    /// The user's change may have mended the cause of its failures, so it runs without a pause.
    mutating func release(_ item: Item) {
        let rest: Int = holds[item, default: 1] - 1
        holds[item] = rest > 0 ? rest : nil
        postponed[item] = nil
        backoffs[item] = nil
    }
}
