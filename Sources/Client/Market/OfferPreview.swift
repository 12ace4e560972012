import Foundation
import Ledger
package import Primitives
package import Wire

/// The unit and total of an offer, worked out before it is signed.
package struct OfferPreview {
    /// Whether it is sold by the MWh, as certificates are once a registry has issued them.
    package let isByMegawattHour: Bool
    /// µEDM for all of it; nil if that exceeds 64 bits.
    package let total: UInt64?
    /// The programme's price band, and a warning if the price is far from it; nil if it has none.
    package let band: String?
    private let range: DRECRange
    private let price: UInt64

    /// - Parameter typed: the range as the seller wrote it.
    /// - Throws: a refusal if it is named as EACs but would be sold by the kWh.
    package init(
        _ offer: ProtoOffer, of range: DRECRange, typed: String, _ client: NodeClient
    ) async throws {
        let runs = try await client.all("/v1/eacs?series=\(range.series)").filter { item in
            DRECRange(item.text("range")).map { $0.first <= range.last && range.first <= $0.last }
                ?? false
        }
        // The ledger itself refuses a mixture, and EACs that are only requested.
        isByMegawattHour = !runs.isEmpty
        let project = try await client.jsonIfPresent("/v1/projects/\(range.series.project)")
        if !isByMegawattHour, typed.uppercased().contains("EAC"),
            project?.text("kind") == "attested"
        {
            throw ClientFailure.refused(
                "No registry has issued \(range.shortName), so the price would be charged for each "
                    + "kWh. Wait until they are issued, or offer \(range) at a price per kWh.")
        }
        (self.range, price) = (range, offer.price)
        let units = isByMegawattHour ? range.count / WattHours.drecsPerEAC : range.count
        let (sum, overflow) = units.multipliedReportingOverflow(by: price)
        total = overflow ? nil : sum
        band = try await client.priceBand(of: project, price, isByMegawattHour: isByMegawattHour)
    }

    /// `2000 kWh at 85 EDM per MWh, 170 EDM in all`
    package var terms: String {
        "\(range.count) kWh at \(price.millionth) EDM per \(isByMegawattHour ? "MWh" : "kWh"), "
            + (total.map { "\($0.millionth) EDM in all" } ?? "more than exists in all")
    }
}

extension NodeClient {
    /// A price this many times above or below the band probably confuses kWh and MWh.
    private static let implausibleFactor: UInt128 = 100

    /// The indicative prices of the programme behind an offer, and a warning if its price is far
    /// from them.
    package func priceBand(ofOffer offer: CanonicalJSON) async throws -> String? {
        guard let project = DRECRange(offer.text("range"))?.series.project else { return nil }
        return try await priceBand(
            of: try await jsonIfPresent("/v1/projects/\(project)"),
            UInt64(millionth: offer.text("price")) ?? 0,
            isByMegawattHour: offer.text("unit") == "EAC")
    }

    fileprivate func priceBand(
        of project: CanonicalJSON?, _ price: UInt64, isByMegawattHour: Bool
    ) async throws -> String? {
        guard let number = project?.number("programme"),
            let programme = try await programme(number),
            let low = programme.number("lowMicroPerMegawattHour"),
            let high = programme.number("highMicroPerMegawattHour"), high > 0
        else { return nil }
        let prices = low == high ? low.millionth : "\(low.millionth) to \(high.millionth)"
        let band =
            "The indicative price of \(programme.text("code")) is \(prices) "
            + "\(programme.text("currency")) per MWh."
        let perMWh = UInt128(price) * UInt128(isByMegawattHour ? 1 : WattHours.drecsPerEAC)
        let isAbove = perMWh >= UInt128(high) * NodeClient.implausibleFactor
        guard isAbove || perMWh * NodeClient.implausibleFactor < UInt128(low) else { return band }
        let unit = isByMegawattHour ? "MWh" : "kWh"
        return band + " Check the price: \(price.millionth) EDM for each \(unit) is far "
            + "\(isAbove ? "above" : "below") that."
    }
}
