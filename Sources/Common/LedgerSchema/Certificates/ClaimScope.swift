package import Localization
package import Primitives

/// Whether redeemed energy was generated in the market and the period of its use.
///
/// The ledger accepts every redemption. Clients warn with this type before they sign, and
/// statements word their sentence by it.
package struct ClaimScope: Sendable {
    /// Markets of several countries, as RE100's technical criteria of 2022 draw them. Every other
    /// country is a market of its own.
    private static let sharedMarkets: [Set<String>] = [
        ["CAN", "USA"],
        [
            "AUT", "BEL", "CHE", "CZE", "DEU", "DNK", "ESP", "EST", "FIN", "FRA", "GRC", "HRV",
            "HUN", "ITA", "LTU", "LUX", "LVA", "NLD", "NOR", "PRT", "SVK", "SVN", "SWE",
        ],
    ]

    package static func market(of country: String) -> Set<String> {
        sharedMarkets.first { $0.contains(country) } ?? [country]
    }

    /// The most that a local clock differs from UTC.
    package static let zoneSeconds: UInt64 = 14 * 3_600

    /// The year in which a reading begins. Within ``zoneSeconds`` of New Year it is the old year,
    /// unless the reading reaches well into the new one.
    package static func earliestYear(from start: Timestamp, to end: Timestamp) -> UInt32 {
        let latestStart = start.rawValue + zoneSeconds
        let earliestEnd = max(end.rawValue, zoneSeconds + 1) - zoneSeconds - 1
        return UInt32(CivilDay(Timestamp(min(latestStart, earliestEnd))).year)
    }

    package let isOutsideMarket: Bool
    package let isOutsidePeriod: Bool
    /// The vintages and the later years of generation, ascending.
    package let years: [UInt32]

    /// - Parameters:
    ///   - countries: where the energy was generated, ISO 3166-1 alpha-3.
    ///   - location: where it is used.
    ///   - end: the first moment after the period of use. A vintage is inside the period if the
    ///     period touches that year.
    ///   - laterYears: years after their vintages from which some D-RECs got energy.
    package init(
        of ranges: [DRECRange], generatedIn countries: [String], usedIn location: String,
        from start: Timestamp, to end: Timestamp, laterYears: Set<UInt32> = []
    ) {
        isOutsideMarket = !ClaimScope.market(of: location).isSuperset(of: countries)
        years = laterYears.union(ranges.map(\.series.vintage)).sorted()
        let last = end > start ? Timestamp(end.rawValue - 1) : start
        let period = CivilDay(start).year...CivilDay(last).year
        isOutsidePeriod = years.contains { !period.contains(Int($0)) }
    }

    /// The sentence that names the mismatch; nil if the energy is inside market and period.
    package var mismatch: Phrase? {
        switch (isOutsideMarket, isOutsidePeriod) {
        case (true, true):
            Phrase(
                "Energy in this redemption was generated outside the market and period of its use.")
        case (true, false):
            Phrase("Energy in this redemption was generated outside the market of its use.")
        case (false, true):
            Phrase("Energy in this redemption was generated outside the period of its use.")
        case (false, false): nil
        }
    }

    /// The warning before a signature; nil if none is needed.
    package var warning: Phrase? {
        let consequence = Phrase(
            "The public statement will say so, and most reporting standards will not count it.")
        return mismatch.map { Phrase(sentences: [$0, consequence]) }
    }
}
