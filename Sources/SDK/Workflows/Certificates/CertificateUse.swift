import Client
import LedgerSchema
import Localization
import Primitives

/// The use of a holder's D-RECs, which decides the ones that it may take.
enum CertificateUse: Sendable {
    case transfer
    case writeOff
    /// Nil years allow any.
    case redemption(in: CountryCode, years: ClosedRange<UInt32>?)

    /// The way to go on after a redemption was refused for its years.
    static var otherYearAdvice: Phrase {
        Phrase("To redeem energy of another year, name its vintage (the year generated).")
    }

    /// The vintages that it takes unless another is named; nil for all.
    var years: ClosedRange<UInt32>? {
        if case .redemption(_, let years) = self { years } else { nil }
    }

    /// Refuses D-RECs whose year is neither one of ``years`` nor the named one.
    func checkYears(of ranges: [DRECRange], naming vintage: UInt32?) throws {
        guard let years else { return }
        let other: DRECRange? = ranges.first {
            !years.contains($0.series.vintage) && $0.series.vintage != vintage
        }
        guard let other else { return }
        let cause = Phrase(
            "The energy of {range} is from {year}, outside the period of consumption.",
            ["range": other.shortName, "year": "\(other.series.vintage)"])
        throw ClientFailure.refused(Phrase(sentences: [cause, Self.otherYearAdvice]))
    }
}

/// Commands, forms, tokens and monthly orders all choose a holder's D-RECs here.
extension Trading {
    func holdings(of origin: EnergyOrigin, for use: CertificateUse) async throws -> Holdings {
        try await Holdings(of: account, from: origin, in: use.years, client)
    }

    /// A redemption takes energy of the country of consumption if there is enough, or else of its
    /// market.
    ///
    /// - Parameter available: from ``holdings(of:for:)``.
    func choose(_ kilowattHours: UInt64, from available: [DRECRange], for use: CertificateUse)
        async throws -> ChosenRanges
    {
        var stocks: [[DRECRange]] = [available]
        if case .redemption(let location, _) = use {
            let countries: [PoolID: CountryCode] = try await client.countries(
                of: available.map(\.series.project))
            let areas: [Set<String>] = [["\(location)"], ClaimScope.market(of: "\(location)")]
            let near: [[DRECRange]] = areas.map { area in
                available.filter { area.contains(countries[$0.series.project]?.description ?? "") }
            }
            stocks = near + stocks
        }
        let purpose: CertificateChoice.Purpose =
            if case .transfer = use { .transfer } else { .redemption }
        if let chooser { return chooser.choose(kilowattHours, from: stocks, for: purpose) }
        let nearest: [DRECRange]? = stocks.first { $0.kilowattHours >= kilowattHours }
        return ChosenRanges(kilowattHours, from: nearest ?? available, for: purpose)
    }
}
