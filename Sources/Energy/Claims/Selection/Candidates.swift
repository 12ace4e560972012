import Primitives

/// Certificates that could be redeemed, in the order of their axes, with their energy by slot.
struct Candidates: Sendable {
    /// Consecutive units with the same energy. A unit is one D-REC, or a registry's thousand.
    struct Run: Sendable {
        let first: UInt64
        var count: Int
        /// An index of `series`.
        let series: Int32
        let size: Int32
        /// Indices of `shares`. Narrow numbers keep millions of runs small.
        let shares: Range<Int32>

        var end: UInt64 { first + UInt64(count) * UInt64(size) }
    }

    /// The energy of one unit in one slot.
    struct Share: Equatable, Sendable {
        let slot: Int32
        var wattHours: Int32
    }

    private(set) var runs: [Run] = []
    private(set) var series: [SeriesID] = []
    private var shares: [Share] = []
    /// The unit that still lacks energy. It is dropped if any of that is not eligible.
    private var open: (series: SeriesID, first: UInt64, wattHours: Int, shares: [Int: Int])?

    func shares(of run: Run) -> ArraySlice<Share> {
        shares[Int(run.shares.lowerBound)..<Int(run.shares.upperBound)]
    }

    /// - Parameter energy: eligible, and after all that was added before.
    mutating func add(_ energy: ProvedEnergy, to slots: TimeSlots) {
        let size: Int = energy.isRegistered ? Int(WattHours.drecsPerEAC) : 1
        for piece in energy.pieces {
            let each: [(slot: Int, wattHours: Int)] = slots.shares(
                of: piece.wattHours, from: energy
            ).filter { slots.demand[$0.slot] > 0 }
            var (serial, left): (UInt64, Int) = (piece.serial, piece.count)
            while left > 0 {
                let position: Int = Int((serial - 1) % UInt64(size))
                let (first, count): (UInt64, Int) = (
                    serial - UInt64(position), min(left, size - position)
                )
                let repeats: Int = count == size ? left / size : 1
                if open?.series != energy.series || open?.first != first {
                    open = (energy.series, first, 0, [:])
                }
                open?.wattHours += count * piece.wattHours
                for (slot, share) in each { open?.shares[slot, default: 0] += count * share }
                if let open, open.wattHours == size * Int(WattHours.perDREC) {
                    append(open.series, first: first, count: repeats, size: size, open.shares)
                }
                serial += UInt64(count * repeats)
                left -= count * repeats
            }
        }
    }

    private mutating func append(
        _ id: SeriesID, first: UInt64, count: Int, size: Int, _ bySlot: [Int: Int]
    ) {
        let new: [Share] = bySlot.map { Share(slot: Int32($0), wattHours: Int32($1)) }.sorted {
            $0.slot < $1.slot
        }
        if series.last != id {
            series.append(id)
        } else if let last = runs.last, last.end == first, last.size == size,
            shares(of: last) == new[...]
        {
            runs[runs.count - 1].count += count
            return
        }
        runs.append(
            Run(
                first: first, count: count, series: Int32(series.count - 1), size: Int32(size),
                shares: Int32(shares.count)..<Int32(shares.count + new.count)))
        shares += new
    }

    /// The most that any selection can match.
    func bound(for unmet: [Int]) -> Int {
        var supply: [Int] = unmet.map { _ in 0 }
        for run in runs {
            for share in shares(of: run) {
                supply[Int(share.slot)] += Int(share.wattHours) * run.count
            }
        }
        return zip(supply, unmet).reduce(0) { $0 + min($1.0, $1.1) }
    }

    /// The first units of each run, with neighbours joined.
    func ranges(_ counts: [Int]) -> [DRECRange] {
        var ranges: [DRECRange] = []
        for (run, count) in zip(runs, counts) where count > 0 {
            let id: SeriesID = series[Int(run.series)]
            let joins: Bool =
                ranges.last?.series == id && ranges.last?.last.rawValue == run.first - 1
            let first: DRECSerial = joins ? ranges.removeLast().first : DRECSerial(run.first)
            if let range = DRECRange(
                series: id, first: first,
                last: DRECSerial(run.first + UInt64(count) * UInt64(run.size) - 1))
            {
                ranges.append(range)
            }
        }
        return ranges
    }
}
