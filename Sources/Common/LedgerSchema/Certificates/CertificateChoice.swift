package import Primitives

/// The D-RECs that an amount takes. A registry certifies only whole MWh, which are fixed blocks of
/// 1,000 serial numbers, so the choice keeps those whole.
package struct CertificateChoice: Sendable {
    /// The use of the chosen D-RECs.
    package enum Purpose: Sendable {
        /// The recipient gets each full 1,000 kWh as a whole MWh.
        case transfer
        /// The holder keeps as many whole MWh as possible.
        case redemption
    }

    private static let unit: UInt64 = WattHours.drecsPerEAC

    /// Ascending; fewer than wanted if there are no more.
    package private(set) var ranges: [DRECRange] = []
    /// The same D-RECs in the order of choice: a smaller amount takes the first ones.
    package private(set) var inOrder: [DRECRange] = []
    /// The MWh of which only a part is taken.
    package private(set) var broken: DRECRange?

    /// The oldest vintage goes first.
    ///
    /// - Parameter pieces: a MWh is broken sooner than the ranges exceed this number.
    package init(
        _ kilowattHours: UInt64, from available: [DRECRange], for purpose: Purpose,
        pieces: Int = .max
    ) {
        var missing: UInt64 = kilowattHours
        for (_, held) in Dictionary(grouping: available.merged, by: \.series.vintage).sorted(by: {
            $0.key < $1.key
        }) where missing > 0 {
            let amount: UInt64 = min(missing, held.kilowattHours)
            take(amount, from: held, for: purpose, pieces: pieces)
            missing -= amount
        }
        ranges = inOrder.merged
    }

    private mutating func take(
        _ amount: UInt64, from held: [DRECRange], for purpose: Purpose, pieces: Int
    ) {
        let whole: [DRECRange] = held.wholeMegawattHours.largestFirst
        let loose: [DRECRange] = held.subtracting(held.wholeMegawattHours)
        let ends: [SeriesID: DRECSerial] = .init(
            held.map { ($0.series, $0.last) }, uniquingKeysWith: max)
        // Later energy can complete the MWh at the end of a series.
        let growing: [DRECRange] = loose.filter {
            $0.first.rawValue % Self.unit == 1 && ends[$0.series] == $0.last
        }
        let scraps: [DRECRange] = loose.subtracting(growing).largestFirst
        var inWhole: UInt64 = min(amount - amount % Self.unit, whole.kilowattHours)
        if purpose == .redemption {
            let lacking: UInt64 = amount - min(amount, loose.kilowattHours)
            inWhole = min(inWhole, (lacking + Self.unit - 1) / Self.unit * Self.unit)
        }
        let first: [DRECRange] = whole.first(kilowattHours: inWhole)
        let rest: UInt64 = amount - inWhole
        var others: [DRECRange] = (scraps + growing.largestFirst).first(kilowattHours: rest)
        let fits: Bool = (inOrder + first + others).merged.count < pieces
        if others.kilowattHours < rest || !fits, rest < Self.unit,
            let next = whole.first(kilowattHours: inWhole + Self.unit).merged.subtracting(
                first.merged
            ).first, rest > 0
        {
            broken = next
            others = ((fits ? scraps : []) + [next]).first(kilowattHours: rest)
        }
        inOrder += first + others
    }
}

extension [DRECRange] {
    /// The whole MWh within these ranges, ascending.
    package var wholeMegawattHours: [DRECRange] { merged.compactMap(\.wholeMegawattHours) }

    /// The MWh of which these ranges have any part, ascending.
    package var touchedMegawattHours: [DRECRange] {
        compactMap { DRECRange(series: $0.series, eacs: $0.touchedEACs) }.merged
    }

    fileprivate var largestFirst: [DRECRange] { sorted { ($1.count, $0) < ($0.count, $1) } }
}

extension DRECRange {
    fileprivate var wholeMegawattHours: DRECRange? {
        let size: UInt64 = WattHours.drecsPerEAC
        return DRECRange(
            series: series, first: DRECSerial((first.rawValue + size - 2) / size * size + 1),
            last: DRECSerial(last.rawValue / size * size))
    }
}
