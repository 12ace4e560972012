import Foundation

/// Finds series that may be copies of each other, at any lag, without comparing all pairs.
///
/// Each day-to-day change becomes a symbol, and a run of symbols is a key. Entries are sorted by
/// their key and then by the symbols before it, and each is paired with a few of its successors
/// only. So the work grows with the number of days, however many devices share their weather.
struct PatternIndex {
    /// The day of a device on which a run of symbols ends.
    struct Entry {
        /// The latest symbols, the newest in the highest bits.
        let history: UInt64
        let device: Int32
        let day: Int32
    }

    /// The entries of some keys. All but the latest are in the store.
    private struct Bucket {
        private var chunks: [StoredArray<Entry>] = []
        private var latest: [Entry] = []

        mutating func append(_ entry: Entry, to store: any ScratchStore) throws {
            latest.append(entry)
            guard latest.count == entriesPerChunk else { return }
            chunks.append(try StoredArray(latest, in: store))
            latest.removeAll(keepingCapacity: true)
        }

        func entries(from store: any ScratchStore) throws -> [Entry] {
            var entries: [Entry] = []
            entries.reserveCapacity(chunks.count * entriesPerChunk + latest.count)
            for chunk in chunks { entries += try chunk.read(from: store) }
            entries += latest
            return entries
        }
    }

    /// 20 times rise or not. It survives noise.
    static let directions: PatternIndex = PatternIndex(bits: 1, length: 20) { ratio in
        ratio == 1 ? tie : ratio > 1 ? 1 : 0
    }

    /// Six changes in steps of half a percent. It finds a scaled copy among its many neighbours.
    static let sizes: PatternIndex = PatternIndex(bits: 8, length: 6) { ratio in
        let steps: Int = Int((log(ratio) * 200).rounded())
        return steps == 0 ? tie : UInt8((steps % 251 + 251) % 251)
    }

    private static let tie: UInt8 = 254
    private static let gap: UInt8 = 255
    /// A key with more says too little.
    private static let tieLimit: Int = 4
    private static let successors: Int = 8
    /// Bounds the memory: one bucket is sorted at a time, and a larger fleet has more buckets.
    private static let entriesPerBucket: Int = 2_000_000
    private static let entriesPerChunk: Int = 4_096

    private let bits: Int
    private let length: Int
    private let symbol: @Sendable (_ ratioToDayBefore: Double) -> UInt8

    /// - Parameter visit: gets two entries with the same key, the later one first.
    func forEachPair(in fleet: StoredFleet, _ visit: (Entry, Entry) throws -> Void) throws {
        let sizeBefore: Int = fleet.store.byteCount
        for bucket in try buckets(of: fleet) {
            var entries: [Entry] = try bucket.entries(from: fleet.store)
            entries.sort { $0.history < $1.history }
            try pair(entries, visit)
        }
        try fleet.store.truncate(to: sizeBefore)
    }

    /// Reads each series once, and puts entries with the same key into the same bucket.
    private func buckets(of fleet: StoredFleet) throws -> [Bucket] {
        let changes: Int = fleet.indices.reduce(0) {
            $0 + fleet.dailyDays(of: $1).dropFirst().count
        }
        let count: Int = changes / Self.entriesPerBucket + 1
        var buckets: [Bucket] = .init(repeating: Bucket(), count: count)
        for device in fleet.indices {
            let series: DailySeries = try fleet.daily(of: device)
            try forEachKey(in: symbols(of: series)) { history, index in
                // Spreads the keys evenly: the high half of a hash, scaled to the buckets.
                let hash: UInt64 = (key(of: history) &* 0x9E37_79B9_7F4A_7C15) >> 32
                let bucket: Int = .init((hash * UInt64(count)) >> 32)
                let entry: Entry = .init(
                    history: history, device: Int32(device), day: Int32(series.firstDay + 1 + index)
                )
                try buckets[bucket].append(entry, to: fleet.store)
            }
        }
        return buckets
    }

    private func symbols(of series: DailySeries) -> [UInt8] {
        zip(series.values.dropFirst(), series.values).map { value, before in
            (value / before).isFinite ? symbol(Double(value / before)) : Self.gap
        }
    }

    private func key(of history: UInt64) -> UInt64 { history &>> UInt64(64 - bits * length) }

    private func forEachKey(
        in symbols: [UInt8], _ visit: (_ history: UInt64, _ index: Int) throws -> Void
    ) rethrows {
        var history: UInt64 = 0
        var ties: UInt64 = 0
        var run: Int = 0
        for (index, symbol) in symbols.enumerated() {
            let value: UInt64 = symbol < Self.tie ? UInt64(symbol) : 0
            history = history &>> UInt64(bits) | value &<< UInt64(64 - bits)
            ties = ties >> 1 | (symbol == Self.tie ? 1 << 63 : 0)
            run = symbol == Self.gap ? 0 : run + 1
            if run >= length, (ties &>> UInt64(64 - length)).nonzeroBitCount <= Self.tieLimit {
                try visit(history, index)
            }
        }
    }

    private func pair(_ entries: [Entry], _ visit: (Entry, Entry) throws -> Void) rethrows {
        var first: Int = 0
        while first < entries.count {
            let shared: UInt64 = key(of: entries[first].history)
            let end: Int =
                entries[first...].firstIndex { key(of: $0.history) != shared } ?? entries.count
            // Where many share a key by chance, two thirds of the earlier bits must agree too.
            let tolerance: Int = end - first > 2 * Self.successors ? (64 - bits * length) / 3 : 64
            for index in first..<end {
                let one: Entry = entries[index]
                for other in entries[index + 1..<min(index + 1 + Self.successors, end)]
                where (one.history ^ other.history).nonzeroBitCount <= tolerance {
                    if one.day >= other.day { try visit(one, other) }
                    if one.day <= other.day { try visit(other, one) }
                }
            }
            first = end
        }
    }
}
