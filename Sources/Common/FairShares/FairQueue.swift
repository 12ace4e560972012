/// Decides whose request a node works on next. It has no clock of its own.
///
/// The node works on `width` requests at a time, and consumers take turns. A consumer with no other
/// request starts at once, so its wait does not depend on how much the others have sent. While such
/// a consumer is about, backlogs get only half of the width, which leaves it a processor.
struct FairQueue {
    /// A request that works or waits.
    private struct Entry {
        let ticket: UInt64
        let consumer: Consumer
        let since: ContinuousClock.Instant
    }

    /// A request that takes longer no longer counts, and one that waits longer gets priority.
    static let patience: Duration = .seconds(1)

    private let width: Int
    private var working: [Entry] = []
    private var waiting: [Consumer: [Entry]] = [:]
    /// The time at which each waiting consumer last started a request.
    private var served: [Consumer: ContinuousClock.Instant] = [:]
    /// The time at which a request last started ahead of a backlog.
    private var overtaken: ContinuousClock.Instant?

    init(width: Int) { self.width = width }

    /// - Returns: whether the request may start. Otherwise ``next(at:)`` names it later.
    mutating func add(_ ticket: UInt64, of consumer: Consumer, at now: ContinuousClock.Instant)
        -> Bool
    {
        let entry: Entry = Entry(ticket: ticket, consumer: consumer, since: now)
        forgetSlowRequests(at: now)
        if waiting[consumer] == nil, working.count < width || mayExceedWidth(consumer) {
            if !waiting.isEmpty { overtaken = now }
            working.append(entry)
            return true
        }
        if waiting[consumer] == nil { served[consumer] = now }
        waiting[consumer, default: []].append(entry)
        return false
    }

    /// Removes a request, whether it works or waits.
    mutating func remove(_ ticket: UInt64, of consumer: Consumer) {
        if let index = working.firstIndex(where: { $0.ticket == ticket }) {
            working.remove(at: index)
        } else if let index = waiting[consumer]?.firstIndex(where: { $0.ticket == ticket }) {
            removeWaiting(at: index, of: consumer)
        }
    }

    /// A waiting request that starts now; nil if none may.
    mutating func next(at now: ContinuousClock.Instant) -> UInt64? {
        forgetSlowRequests(at: now)
        let isYielding: Bool = overtaken.map { now - $0 < Self.patience } ?? false
        let places: Int = isYielding ? max(1, width / 2) : width
        let ready: [Consumer: ContinuousClock.Instant] = served.filter {
            working.count < places || now - $0.value >= Self.patience && mayExceedWidth($0.key)
        }
        let first: Consumer? = ready.min {
            (count(of: $0.key), $0.value) < (count(of: $1.key), $1.value)
        }?.key
        guard let first, let ticket = waiting[first]?.first?.ticket else { return nil }
        served[first] = now
        removeWaiting(at: 0, of: first)
        working.append(Entry(ticket: ticket, consumer: first, since: now))
        return ticket
    }

    /// Anybody can have many addresses, so all visitors together stay within the width.
    private func mayExceedWidth(_ consumer: Consumer) -> Bool {
        count(of: consumer) == 0
            && (!consumer.isVisitor || working.count(where: \.consumer.isVisitor) < width)
    }

    private func count(of consumer: Consumer) -> Int { working.count { $0.consumer == consumer } }

    private mutating func forgetSlowRequests(at now: ContinuousClock.Instant) {
        working.removeAll { now - $0.since >= Self.patience }
    }

    private mutating func removeWaiting(at index: Int, of consumer: Consumer) {
        waiting[consumer]?.remove(at: index)
        guard waiting[consumer]?.isEmpty == true else { return }
        waiting[consumer] = nil
        served[consumer] = nil
    }
}
