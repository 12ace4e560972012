import Ledger
import Localization
import Primitives
package import Wire

/// Certificates of official registries.
package enum RegistryActions {
    static let request = Action(
        AnyAction.requestCertificates, Phrase("Request certificates"),
        sentence: Phrase("{who} asked a registry for certificates")
    ) {
        Field("range", "D-RECs", .drecs) {
            ProtoRange(eacs: $0.project, $0.vintage, $0.first, $0.last)
        }
        Field("programme", "Programme", .number) { $0.programme }
    }

    static let anchor = Action(
        AnyAction.anchorCertificates, Phrase("Record registry certificates"),
        sentence: Phrase("{who} recorded a registry’s certificates")
    ) {
        Field("range", "D-RECs", .drecs) {
            ProtoRange(eacs: $0.project, $0.vintage, $0.first, $0.last)
        }
        Field("refused", "Refused", .flag) { $0.refused }
        Field("block", "Block of numbers", .textOrNone) { $0.block }
        Field("number", "First number", .numberOrNone) { $0.number }
        Field("issued", "Issued", .timeOrNone) { $0.issued }
        Field("document", "Registry’s document", .hashOrNone) { $0.document }
    }

    static let anchorRetirement = Action(
        AnyAction.anchorRetirement, Phrase("Record a registry’s retirement"),
        sentence: Phrase("{who} recorded a retirement at its registry")
    ) {
        Field("range", "D-RECs", .drecs) {
            ProtoRange(eacs: $0.project, $0.vintage, $0.first, $0.last)
        }
        Field("id", "Registry’s id", .text) { $0.id }
        Field("retired", "Retired by the registry", .time) { $0.retired }
        Field("document", "Registry’s document", .hash) { $0.document }
    }

    static let moved = Event<ProtoCertificatesMoved>(
        .certificatesMoved, Phrase("Certificates"), .certificate
    ) {
        Field("range", "D-RECs", .drecs) {
            ProtoRange(eacs: $0.project, $0.vintage, $0.first, $0.last)
        }
        Field("programme", "Programme", .number) { $0.programme }
        Field("status", "Status", .choice) { $0.status }
    }
}

/// Offers, purchases and units of account.
package enum MarketActions {
    package static let offer = Action(
        AnyAction.offer, Phrase("Offer for sale"), sentence: Phrase("{who} offered certificates")
    ) {
        Field(
            "range", "D-RECs", .drecs, at: \.range,
            hint: Phrase("One range, such as EAC104-2026-1..2 or DREC104-2026-5001..6000."))
        Field(
            "price", "Price of a unit", .units, at: \.price,
            hint: Phrase("EDM for 1 MWh where a registry has issued them, else for 1 kWh."))
        Field(
            "least", "Minimum units", .number, at: \.least, or: 1,
            hint: Phrase("Minimum units per purchase; 1 if left out."))
        Field("until", "Until", .time, at: \.until, hint: Phrase("When the offer ends."))
        Field(
            "quote", "Price in another currency", .optional(.record(quote)), about: "For display."
        ) {
            $0.hasQuote ? $0.quote : nil
        }
    }

    package static let withdraw = Action(
        AnyAction.withdrawOffer, Phrase("Withdraw an offer"),
        sentence: Phrase("{who} ended an offer")
    ) {
        Field("offer", "Offer", .offer, at: \.offer, hint: Phrase("The offer's number."))
    }

    package static let extend = Action(
        AnyAction.extendOffer, Phrase("Extend an offer"),
        sentence: Phrase("{who} extended an offer")
    ) {
        Field("offer", "Offer", .offer, at: \.offer, hint: Phrase("The offer's number."))
        Field(
            "until", "Until", .time, at: \.until,
            hint: Phrase("Its new end, within a year from now."))
    }

    package static let reduce = Action(
        AnyAction.reduceOffer, Phrase("Reduce an offer"),
        sentence: Phrase("{who} withdrew part of an offer")
    ) {
        Field("offer", "Offer", .offer, at: \.offer, hint: Phrase("The offer's number."))
        Field("units", "Units", .number, at: \.units, hint: Phrase("How many to withdraw."))
    }

    package static let buy = Action(
        AnyAction.buy, Phrase("Buy"), sentence: Phrase("{who} bought certificates")
    ) {
        Field("offer", "Offer", .offer, at: \.offer, hint: Phrase("The offer's number."))
        Field("units", "Units", .number, at: \.units, hint: Phrase("How many."))
        Field(
            "atMost", "Maximum payment", .units, at: \.atMost,
            hint: Phrase("The most you will pay in EDM, including the fee."))
    }

    package static let transfer = Action(
        AnyAction.transferUnits, Phrase("Transfer units of account"),
        sentence: Phrase("{who} transferred units of account")
    ) {
        Field(
            "to", "Recipient", .account, at: \.to, hint: Phrase("The account that receives them."))
        Field("amount", "Amount", .units, at: \.micro, hint: Phrase("EDM, such as 173.4."))
    }

    package static let setRate = Action(
        AnyAction.setRate, Phrase("Publish a rate for EDM"),
        sentence: Phrase("{who} published a rate for EDM")
    ) {
        Field("currency", "Currency", .text) { $0.currency }
        Field("micro", "Value of 1 EDM", .number, scale: .millionths) { $0.micro }
    }

    static let quote = Fields<ProtoQuote>("Quote") {
        Field("currency", "Currency", .text) { $0.currency }
        Field("micro", "Price", .number, scale: .millionths) { $0.micro }
    }

    static let sold = Event<ProtoSold>(.sold, Phrase("Sold"), .sale) {
        Field("offer", "Offer", .offer) { $0.offer }
        Field("seller", "Seller", .account) { $0.seller }
        Field("buyer", "Buyer", .account) { $0.buyer }
        Field("range", "D-RECs", .drecs) { $0.range }
        Field("gross", "Price", .units) { $0.gross }
        Field("buyerFee", "Buyer’s fee", .units) { $0.buyerFee }
        Field("sellerFee", "Seller’s fee", .units) { $0.sellerFee }
        Field("burnt", "Burnt", .units) { $0.burnt }
        Field("treasury", "To the treasury", .units) { $0.treasury }
    }.inHistories { [$0.seller] }

    static let unitsMoved = Event<ProtoUnitsMoved>(
        .unitsMoved, Phrase("Units of account moved"), .sale
    ) {
        Field("from", "Sender", .accountOrNone, about: "Null for newly created units.") {
            $0.from
        }
        Field("to", "Recipient", .account) { $0.to }
        Field("amount", "Amount", .units) { $0.micro }
    }.inHistories { [$0.to] }
}

extension ProtoRange {
    /// The D-RECs of EACs, a thousand each.
    package init(eacs project: UInt64, _ vintage: UInt32, _ first: UInt64, _ last: UInt64) {
        self.init()
        self.project = project
        self.vintage = vintage
        self.first = (first &- 1) &* WattHours.drecsPerEAC &+ 1
        self.last = last &* WattHours.drecsPerEAC
    }
}
