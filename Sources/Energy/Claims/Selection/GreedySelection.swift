import HeapModule
import Primitives

/// Takes the certificates that match the most, and then fills up in as few ranges as it can.
struct GreedySelection {
    private struct Offer: Comparable {
        /// Matched Wh for a thousand D-RECs of this kind.
        let gain: Int32
        let run: Int32

        static func < (left: Offer, right: Offer) -> Bool {
            (right.gain, left.run) < (left.gain, right.run)
        }
    }

    private static let unit: Int = Int(WattHours.drecsPerEAC)

    /// For each run, the number of its first units that are chosen.
    private(set) var taken: [Int]
    private(set) var gained: Int = 0
    private let candidates: Candidates
    private var unmet: [Int]
    private var left: Int
    /// Taking more single D-RECs would leave a rest that no registry certificate fits.
    private var singlesLeft: Int

    /// Exceeds `kilowattHours` only if it takes a registry's whole certificate to reach them.
    init(_ kilowattHours: Int, of candidates: Candidates, unmet: [Int]) {
        let singles: Int = candidates.runs.reduce(0) { $0 + ($1.size == 1 ? $1.count : 0) }
        left = min(kilowattHours, candidates.runs.reduce(0) { $0 + $1.count * Int($1.size) })
        if singles < left % Self.unit { left += Self.unit - left % Self.unit }
        singlesLeft = singles - (singles - left % Self.unit) % Self.unit
        (self.candidates, self.unmet, taken) = (candidates, unmet, candidates.runs.map { _ in 0 })
        takeByGain()
        for run in gaps.joined() { take(room(in: run), of: run) }
        for run in taken.indices { take(room(in: run), of: run) }
    }

    private func offer(_ index: Int) -> Offer {
        let run: Candidates.Run = candidates.runs[index]
        let gain: Int = candidates.shares(of: run).reduce(0) {
            $0 + min(Int($1.wattHours), unmet[Int($1.slot)])
        }
        return Offer(gain: Int32(gain * Self.unit / Int(run.size)), run: Int32(index))
    }

    private func room(in index: Int) -> Int {
        let run: Candidates.Run = candidates.runs[index]
        return min(
            run.count - taken[index], left / Int(run.size), run.size == 1 ? singlesLeft : .max)
    }

    /// Gains only fall, so an offer that is still the same when it reaches the top is the best.
    private mutating func takeByGain() {
        var heap: Heap<Offer> = Heap(taken.indices.map(offer))
        while left > 0, let top = heap.popMin(), top.gain > 0 {
            let index: Int = Int(top.run)
            if offer(index) == top {
                let alike: Int =
                    candidates.shares(of: candidates.runs[index]).filter { unmet[Int($0.slot)] > 0 }
                    .map { unmet[Int($0.slot)] / Int($0.wattHours) }.min() ?? 1
                take(min(room(in: index), max(1, alike)), of: index)
            }
            let next: Offer = offer(index)
            if next.gain > 0, room(in: index) > 0 { heap.insert(next) }
        }
    }

    private mutating func take(_ count: Int, of index: Int) {
        let run: Candidates.Run = candidates.runs[index]
        taken[index] += count
        left -= count * Int(run.size)
        if run.size == 1 { singlesLeft -= count }
        for share in candidates.shares(of: run) {
            let matched: Int = min(unmet[Int(share.slot)], count * Int(share.wattHours))
            unmet[Int(share.slot)] -= matched
            gained += matched
        }
    }

    /// The runs whose remaining units would join two chosen ranges, the smallest gap first.
    private var gaps: [Range<Int>] {
        var found: [(size: Int, runs: Range<Int>)] = []
        var open: (first: Int, size: Int)?
        for (index, run) in candidates.runs.enumerated() {
            if index > 0,
                candidates.runs[index - 1].series != run.series
                    || candidates.runs[index - 1].end != run.first
            {
                open = nil
            }
            if taken[index] > 0 {
                if let open, open.size > 0 { found.append((open.size, open.first..<index)) }
                open = (index, 0)
            }
            open?.size += (run.count - taken[index]) * Int(run.size)
        }
        return found.sorted { ($0.size, $0.runs.lowerBound) < ($1.size, $1.runs.lowerBound) }.map(
            \.runs)
    }
}
