import Foundation
import Ledger
package import Localization
package import Primitives
package import Wire

/// The unit and total of an offer, worked out before it is signed.
package struct OfferPreview {
    /// Whether it is sold by the MWh, as certificates are once a registry has issued them.
    package let isByMegawattHour: Bool
    /// µEDM for all of it; nil if that exceeds 64 bits.
    package let total: UInt64?
    /// The programme's price band, and a warning if the price is far from it; nil if it has none.
    package let band: Phrase?
    private let range: DRECRange
    private let price: UInt64

    /// - Parameter typed: the range as the seller wrote it.
    /// - Throws: a refusal if it is named as EACs but would be sold by the kWh.
    package init(
        _ offer: ProtoOffer, of range: DRECRange, typed: String, _ client: NodeClient
    ) async throws {
        let runs = try await client.all(.certificates(series: range.series)).filter {
            $0.range.intersection(range) != nil
        }
        // The ledger itself refuses a mixture, and EACs that are only requested.
        isByMegawattHour = !runs.isEmpty
        let project = try await client.find(.project(range.series.project))
        if !isByMegawattHour, typed.uppercased().contains("EAC"),
            project?.kind == .attested
        {
            throw ClientFailure.refused(
                Phrase(
                    """
                    No registry has issued {certificates}, so the price would be charged for \
                    each kWh. Wait until they are issued, or offer {range} at a price per \
                    kWh.
                    """, ["certificates": range.shortName, "range": "\(range)"]))
        }
        (self.range, price) = (range, offer.price)
        let units = isByMegawattHour ? range.count / WattHours.drecsPerEAC : range.count
        let (sum, overflow) = units.multipliedReportingOverflow(by: price)
        total = overflow ? nil : sum
        band = try await client.priceBand(of: project, price, isByMegawattHour: isByMegawattHour)
    }

    /// `2000 kWh at 85 EDM per MWh, 170 EDM in all`
    package var terms: Phrase {
        let (price, unit) = (PhraseValue.number(price.millionth), isByMegawattHour ? "MWh" : "kWh")
        guard let total else {
            return Phrase(
                "{energy} kWh at {price} EDM per {unit}, more than exists in all",
                ["energy": range.count, "price": price, "unit": unit])
        }
        return Phrase(
            "{energy} kWh at {price} EDM per {unit}, {total} EDM in all",
            [
                "energy": range.count, "price": price, "unit": unit,
                "total": PhraseValue.number(total.millionth),
            ])
    }
}

extension NodeClient {
    /// A price this many times above or below the band probably confuses kWh and MWh.
    private static let implausibleFactor: UInt128 = 100

    /// The indicative prices of the programme behind an offer, and a warning if its price is far
    /// from them.
    package func priceBand(of offer: V1.Offer) async throws -> Phrase? {
        try await priceBand(
            of: find(.project(offer.range.series.project)), offer.price.micro,
            isByMegawattHour: offer.unit == .eac)
    }

    fileprivate func priceBand(of project: V1.Project?, _ price: UInt64, isByMegawattHour: Bool)
        async throws -> Phrase?
    {
        guard let number = project?.programme, let programme = try await programme(number),
            programme.highMicroPerMegawattHour > 0
        else { return nil }
        let (low, high) = (programme.lowMicroPerMegawattHour, programme.highMicroPerMegawattHour)
        let prices: KeyValuePairs<String, any PhraseArgument> = [
            "programme": PhraseValue.user(programme.code), "currency": programme.currency ?? "",
            "low": PhraseValue.number(low.millionth), "high": PhraseValue.number(high.millionth),
        ]
        let band =
            low == high
            ? Phrase("The indicative price of {programme} is {low} {currency} per MWh.", prices)
            : Phrase(
                "The indicative price of {programme} is {low} to {high} {currency} per MWh.", prices
            )
        let perMWh = UInt128(price) * UInt128(isByMegawattHour ? 1 : WattHours.drecsPerEAC)
        let isAbove = perMWh >= UInt128(high) * NodeClient.implausibleFactor
        guard isAbove || perMWh * NodeClient.implausibleFactor < UInt128(low) else { return band }
        let asked: KeyValuePairs<String, any PhraseArgument> = [
            "price": PhraseValue.number(price.millionth), "unit": isByMegawattHour ? "MWh" : "kWh",
        ]
        let warning =
            isAbove
            ? Phrase("Check the price: {price} EDM for each {unit} is far above that.", asked)
            : Phrase("Check the price: {price} EDM for each {unit} is far below that.", asked)
        return Phrase(sentences: [band, warning])
    }
}
