import Merkle

/// A market's hours or months, with the demand and the eligible energy in each.
struct TimeSlots: Sendable {
    /// Each slot's start, and the end of the last.
    let bounds: [Int]
    /// Longer rows and readings count for no slot: spreading a day would claim sunshine at night.
    let longest: Int
    var demand: [Int]
    var eligible: [Int]

    init(bounds: [Int], longest: Int) {
        (self.bounds, self.longest) = (bounds, longest)
        demand = Array(repeating: 0, count: bounds.count - 1)
        eligible = demand
    }

    func matched(_ slot: Int) -> Int { min(demand[slot], eligible[slot]) }

    var matched: Int { demand.indices.reduce(0) { $0 + matched($1) } }
    var unmet: [Int] { demand.indices.map { demand[$0] - matched($0) } }

    func shares(of wattHours: Int, in time: Range<Int>) -> [(slot: Int, wattHours: Int)] {
        guard time.count <= longest else { return [] }
        var slot: Int = max(0, bounds.partitionPoint { $0 <= time.lowerBound } - 1)
        var found: [(slot: Int, wattHours: Int)] = []
        while slot < demand.count, bounds[slot] < time.upperBound {
            let share: Int = time.share(of: wattHours, in: bounds[slot]..<bounds[slot + 1])
            if share > 0 { found.append((slot, share)) }
            slot += 1
        }
        return found
    }

    /// A piece of a long reading shows no more about its time than the reading does.
    func shares(of wattHours: Int, from energy: ProvedEnergy) -> [(slot: Int, wattHours: Int)] {
        energy.readingSeconds <= longest ? shares(of: wattHours, in: energy.time) : []
    }

    /// The demand of some rows, by slot.
    func demand(of rows: [ConsumptionSite.Row]) -> [Int: Int] {
        Dictionary(rows.flatMap { shares(of: $0.demand, in: $0.time) }, uniquingKeysWith: +)
    }

    /// Each D-REC is rounded by itself, so that its worth does not depend on its neighbours.
    mutating func add(_ energy: ProvedEnergy) {
        for piece in energy.pieces {
            for (slot, share) in shares(of: piece.wattHours, from: energy) {
                eligible[slot] += share * piece.count
            }
        }
    }
}

extension Range<Int> {
    /// The part of this interval's energy that falls into another, by seconds.
    func share(of wattHours: Int, in other: Range<Int>) -> Int {
        let common: Range<Int> = other.clamped(to: self)
        guard common != self else { return wattHours }
        return wattHours.scaled(by: common.upperBound - lowerBound, over: count)
            - wattHours.scaled(by: common.lowerBound - lowerBound, over: count)
    }
}

extension Int {
    /// Rounded down, without overflow; 0 if the divisor is.
    func scaled(by factor: Int, over divisor: Int) -> Int {
        divisor == 0 ? 0 : divisor.dividingFullWidth(multipliedFullWidth(by: factor)).quotient
    }
}
