import Ledger
import Primitives

/// Transactions that wait for a block, in the order of their arrival; bounded by count and bytes.
struct Mempool: Sendable {
    struct Entry {
        let transaction: CheckedTransaction
        /// A client of this node waits for the answer.
        var isOwn: Bool
        /// Others may have it: whether it becomes final is not this node's alone to say.
        var isShared: Bool
        /// The last question before it came, see ``Freshness``.
        let question: UInt64

        /// Whether some node has tried it already, and another trial would take long.
        var isPresumedValid: Bool {
            isShared && transaction.transaction.bytes.count >= ReplicaLimits.bulkyBytes
        }
    }

    let countLimit: Int
    let byteLimit: Int
    private(set) var byteCount = 0
    /// By arrival; nil where one has left.
    private var queue: [Entry?] = []
    /// Nothing is left in the queue before this place.
    private var start = 0
    private var places: [Digest: Int] = [:]

    init(countLimit: Int, byteLimit: Int) {
        self.countLimit = countLimit
        self.byteLimit = byteLimit
    }

    var count: Int { places.count }
    var isEmpty: Bool { places.isEmpty }
    func contains(_ id: Digest) -> Bool { places[id] != nil }

    /// In the order of arrival.
    var entries: some Sequence<Entry> { queue[start...].lazy.compactMap(\.self) }

    subscript(id: Digest) -> Entry? { places[id].flatMap { queue[$0] } }

    /// Whether there was room.
    ///
    /// - Parameter question: the last one that the others were asked.
    mutating func insert(
        _ transaction: CheckedTransaction, isOwn: Bool, question: UInt64 = 0
    ) -> Bool {
        let size = transaction.transaction.bytes.count
        guard places[transaction.id] == nil, count < countLimit, byteCount + size <= byteLimit
        else { return false }
        places[transaction.id] = queue.count
        queue.append(
            Entry(transaction: transaction, isOwn: isOwn, isShared: !isOwn, question: question))
        byteCount += size
        return true
    }

    /// A client of this node waits for it, too.
    mutating func markOwn(_ id: Digest) {
        if let place = places[id] { queue[place]?.isOwn = true }
    }

    mutating func markShared(_ id: Digest) {
        if let place = places[id] { queue[place]?.isShared = true }
    }

    @discardableResult
    mutating func remove(_ id: Digest) -> Entry? {
        guard let place = places.removeValue(forKey: id), let entry = queue[place] else {
            return nil
        }
        queue[place] = nil
        byteCount -= entry.transaction.transaction.bytes.count
        while start < queue.count, queue[start] == nil { start += 1 }
        if queue.count > 2 * places.count + 64 { compact() }
        return entry
    }

    private mutating func compact() {
        queue.removeAll { $0 == nil }
        start = 0
        for (place, entry) in queue.enumerated() {
            if let entry { places[entry.transaction.id] = place }
        }
    }
}
