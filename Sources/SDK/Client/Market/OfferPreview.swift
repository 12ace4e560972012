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
    /// The price in the programme's currency, and how it compares with the programme's band.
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
        band = try await client.programme(of: project).flatMap { [isByMegawattHour, price] in
            PriceCheck(price, isByMegawattHour: isByMegawattHour, in: $0, at: $0.rate).phrase
        }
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
