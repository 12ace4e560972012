import LedgerSchema
package import Primitives
package import Wire

/// A producer's available D-RECs, from which replacements are chosen.
package struct ReplacementStock: Sendable {
    /// The facts about a pool that decide what its D-RECs can replace.
    package struct Pool: Sendable {
        let country: CountryCode?
        let grade: ProtoGrade
        let isFacility: Bool

        package init(country: CountryCode?, grade: ProtoGrade, isFacility: Bool) {
            self.country = country
            self.grade = grade
            self.isFacility = isFacility
        }
    }

    /// Ascending. No range spans two lots.
    package private(set) var lots: [DRECRange]
    private let pools: [PoolID: Pool]

    package init(_ lots: [DRECRange] = [], pools: [PoolID: Pool] = [:]) {
        self.lots = lots.sorted()
        self.pools = pools
    }

    /// The higher it is, the fewer D-RECs can replace those of the series.
    func rank(of series: SeriesID) -> (grade: ProtoGrade, vintage: UInt32, pool: PoolID) {
        (pools[series.project]?.grade ?? .declared, series.vintage, series.project)
    }

    /// Removes the replacements for some debts in one recalled series.
    ///
    /// - Returns: each debt's D-RECs, divided where their lots end; fewer if too few fit.
    package mutating func take(_ amounts: [UInt64], replacing series: SeriesID) -> [[DRECRange]] {
        var given: [[DRECRange]] = amounts.map { _ in [] }
        for sources in sources(for: series) {
            // Holders get each full 1,000 kWh as a whole MWh. The rest spares the producer's MWh.
            for purpose in [CertificateChoice.Purpose.transfer, .redemption] {
                let unit: UInt64 = purpose == .transfer ? WattHours.drecsPerEAC : 1
                let wanted: [UInt64] = zip(amounts, given).map {
                    ($0 - $1.kilowattHours) / unit * unit
                }
                var chosen: ArraySlice<DRECRange> = remove(
                    wanted.reduce(0, +), from: sources, for: purpose)[...]
                for (debt, amount) in wanted.enumerated() { given[debt] += chosen.take(amount) }
            }
        }
        return given
    }

    /// - Returns: whole MWh first.
    private mutating func remove(
        _ amount: UInt64, from sources: Set<SeriesID>, for purpose: CertificateChoice.Purpose
    ) -> [DRECRange] {
        guard amount > 0 else { return [] }
        let fitting: [DRECRange] = lots.filter { sources.contains($0.series) }
        let chosen: [DRECRange] = CertificateChoice(amount, from: fitting, for: purpose).ranges
        let whole: [DRECRange] = chosen.wholeMegawattHours
        lots = lots.subtracting(chosen)
        return fitting.intersecting(whole) + fitting.intersecting(chosen.subtracting(whole))
    }

    /// The series that fit, in groups that are used up in turn, the weakest grade first. A
    /// facility's energy is replaced by a facility's where possible, so that it can be certified.
    private func sources(for old: SeriesID) -> [Set<SeriesID>] {
        let recalled: Pool? = pools[old.project]
        let fitting: Set<SeriesID> = Set(lots.map(\.series)).filter {
            pools[$0.project]?.country == recalled?.country && $0.vintage >= old.vintage
                && rank(of: $0).grade >= rank(of: old).grade
        }
        let alike: Set<SeriesID> = fitting.filter {
            pools[$0.project]?.isFacility == recalled?.isFacility
        }
        return [alike, fitting.subtracting(alike)].flatMap { group in
            Dictionary(grouping: group) { rank(of: $0).grade }.sorted { $0.key < $1.key }
                .map { Set($0.value) }
        }
    }
}

extension ArraySlice<DRECRange> {
    /// Removes the first kWh, and returns them; fewer if there are no more.
    mutating func take(_ kilowattHours: UInt64) -> [DRECRange] {
        var taken: [DRECRange] = []
        var missing: UInt64 = kilowattHours
        while missing > 0, let range = first {
            let part: [DRECRange] = [range].first(kilowattHours: missing)
            taken += part
            missing -= part.kilowattHours
            if let rest = [range].subtracting(part).first {
                self[startIndex] = rest
            } else {
                removeFirst()
            }
        }
        return taken
    }
}
