import Ledger
import Localization
package import Primitives
package import Wire

/// Energy that is for sale.
package struct OfferRecord: Sendable {
    package let entry: LogIndex
    package let value: ProtoOfferValue
    /// The facts that the state adds to the offer, such as frozen energy.
    package var findings: [Standing.Fact] = []

    package init(entry: LogIndex, value: ProtoOfferValue) {
        self.entry = entry
        self.value = value
    }

    package var parts: [Standing.Part] {
        guard let range = DRECRange(value.terms.range) else { return [] }
        return Standing(of: range, facts: [.verdict(.offered, range)] + findings).parts
    }
}

extension OfferRecord {
    /// Nil if there was no rate when the offer was made.
    package var convertedPrice: ConvertedPrice? {
        guard value.hasRate else { return nil }
        return ConvertedPrice(
            value.terms.price, isByMegawattHour: value.whole, currency: value.rate.currency,
            rate: value.rate.micro)
    }
}

extension OfferRecord: NumberedItem {
    package static let fields = Fields<OfferRecord>("OpenOffer") {
        Field("entry", "Offer", .offer) { $0.entry.rawValue }
        Field("seller", "Seller", .account) { $0.value.seller }
        Field("unit", "Unit", .word(["EAC", "DREC"])) { $0.value.whole ? "EAC" : "DREC" }
        Field("units", "Units left", .number) { $0.value.units }
        MarketActions.offer.fields.of { $0.value.terms }
        Standing.fields.of { (offer: Self) in offer.parts }
        Field(
            "rate", "Value of 1 EDM", .later(.record(MarketActions.quote)),
            about: "In the programme's currency, when the offer was made."
        ) { (offer: Self) in offer.value.hasRate ? offer.value.rate : nil }
    }

    package static let list = ListDescription<OfferRecord>(
        "offers", Phrase("Market"), verb: "offer list",
        count: { Phrase("{count} offer", plural: "{count} offers", count: $0) },
        note: Phrase(
            "EDM is the market’s own currency, issued by the initiative."),
        filters: [
            Filter(
                .offerSeller, "seller", "Seller", .account, about: "Only what this account sells."
            ) {
                [.number($0.value.seller)]
            },
            Filter(.offerVintage, "vintage", "Year generated", .year) {
                [.number(UInt64($0.value.terms.range.vintage))]
            },
        ]
    )

    package static let numbers = ItemNumbers.leaves(.offer)
    package var position: UInt64 { entry.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> OfferRecord? {
        let entry = LogIndex(number)
        guard let value = try records.message(ProtoOfferValue.self, for: .offer(entry)),
            let range = DRECRange(value.terms.range)
        else { return nil }
        var offer = OfferRecord(entry: entry, value: value)
        offer.findings = try records.findings(
            about: LotRecord(
                range: range, owner: AccountID(value.seller), status: .listed, entry: entry))
        return offer
    }
}
