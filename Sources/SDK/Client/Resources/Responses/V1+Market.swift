package import Primitives
package import Wire

extension V1 {
    /// Certificates that are for sale.
    package struct Offer: Response {
        package let entry: LogIndex
        package let least: UInt64
        package let price: Units
        package let quote: Quote?
        package let range: DRECRange
        /// The value of 1 EDM in the programme's currency, when the offer was made.
        package let rate: Quote?
        package let seller: AccountID
        package let unit: OfferUnit?
        package let units: UInt64
        package let until: Timestamp
        let standing: Standing.Verdict?
        let standingParts: [Standing.Part]?
    }

    /// An indicative price in a currency.
    package struct Quote: Response {
        package let currency: String
        package let micro: UInt64
    }

    /// The price and fees of a purchase.
    package struct Quotation: Response {
        package let buyerFee: Units
        package let gross: Units
        package let sellerFee: Units
        package let total: Units
        package let units: UInt64
    }

    /// A registry's programme.
    package struct Programme: Response {
        package let attested: Bool
        package let cadence: ProtoCadence
        package let code: String
        package let country: CountryCode?
        package let currency: String?
        package let effective: Timestamp
        package let highMicroPerMegawattHour: UInt64
        package let lowMicroPerMegawattHour: UInt64
        package let maximumWatts: UInt64?
        package let number: UInt64
        package let priceMode: ProtoPriceMode
        /// The value of 1 EDM in the programme's currency.
        package let rate: Quote?
        package let region: String?
        package let registrars: [AccountID]
        package let registry: String
        package let source: String?
        package let title: String
    }

    /// A run of registry certificates, issued or requested.
    package struct Certificate: Response {
        package let entry: LogIndex
        package let block: String?
        package let document: Digest?
        package let eacs: String
        package let issued: Timestamp?
        package let number: UInt64?
        package let programme: UInt64
        package let range: DRECRange
        package let retirement: String?
        let standing: Standing.Verdict?
        let standingParts: [Standing.Part]?
    }

    /// Certificates that their registry has cancelled.
    package struct Cancellation: Response {
        package let entry: LogIndex
        package let block: String?
        package let lastNumber: UInt64
        package let number: UInt64
        package let range: DRECRange
        package let time: Timestamp
    }

    /// The readings behind whole MWh.
    package struct EAC: Response {
        package let range: DRECRange
        package let records: [Granule]
        package let truncated: Bool?
        package let verified: VerifiedEnergy?
        let standing: Standing.Verdict?
        let standingParts: [Standing.Part]?
    }

    /// A reading's part of one MWh.
    package struct Granule: Response {
        package let id: String
        package let device: DeviceID?
        package let end: Timestamp?
        package let kind: GranuleKind?
        package let registryId: String?
        package let start: Timestamp?
        package let time: Timestamp
        package let wattHours: UInt64
    }
}
