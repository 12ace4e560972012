package import Client
package import LedgerSchema
package import Localization
package import Primitives

/// Something that a party did in a sale. The timeline and mail use the same sentences.
package struct SaleEvent: Sendable {
    /// The deed, whichever document or transaction carried it.
    package enum Kind: Equatable, Sendable {
        case requested, countered, agreed, declined, accepted, wrote
        case invoiced(Money)
        case askedForDeposit(Money)
        case credited(Money)
        case received(Money)
        case refunded(Money)
        case escrowed(UInt64)
        case reportedPayment
        case deliveringUnpaid
        case delivered(UInt64)
        case cancelled
        /// Its document cannot be read, or is not valid.
        case unknown
    }

    package let kind: Kind
    /// Nil if the ledger's record does not say who it was.
    package let actor: AccountID?
    package let time: Timestamp
    package var document: OpenedDocument?
    /// Whole sentences.
    package var details: [Phrase] = []

    /// A headline without a full stop.
    ///
    /// - Parameter name: the actor's; nil if the reader is the actor.
    package func title(by name: String?) -> Phrase {
        name.map { title(byOther: .user($0)) } ?? ownTitle ?? title(byOther: .user(""))
    }

    private func title(byOther name: PhraseValue) -> Phrase {
        switch kind {
        case .requested: Phrase("{name} asks to buy certificates", ["name": name])
        case .countered: Phrase("{name} made a counter-offer", ["name": name])
        case .agreed: Phrase("{name} agreed to the counter-offer", ["name": name])
        case .declined: Phrase("{name} declined the request", ["name": name])
        case .accepted: Phrase("{name} accepted the terms", ["name": name])
        case .wrote: Phrase("{name} wrote a message", ["name": name])
        case .invoiced(let amount):
            Phrase("{name} invoiced {amount}", ["name": name, "amount": amount])
        case .askedForDeposit(let amount):
            Phrase("{name} asked for a deposit of {amount}", ["name": name, "amount": amount])
        case .credited(let amount):
            Phrase("{name} credited {amount}", ["name": name, "amount": amount])
        case .received(let amount):
            Phrase("{name} received {amount}", ["name": name, "amount": amount])
        case .refunded(let amount):
            Phrase("{name} refunded {amount}", ["name": name, "amount": amount])
        case .escrowed(let amount):
            Phrase("{name} set {amount} kWh aside", ["name": name, "amount": amount])
        case .reportedPayment: Phrase("{name} says it has paid", ["name": name])
        case .deliveringUnpaid: Phrase("{name} delivers before it is paid", ["name": name])
        case .delivered(let amount):
            Phrase("Certificates for {amount} kWh were delivered", ["amount": amount])
        case .cancelled: Phrase("The sale was cancelled")
        case .unknown: Phrase("{name} sent a document", ["name": name])
        }
    }

    private var ownTitle: Phrase? {
        switch kind {
        case .requested: Phrase("You asked to buy certificates")
        case .countered: Phrase("You made a counter-offer")
        case .agreed: Phrase("You agreed to the counter-offer")
        case .declined: Phrase("You declined the request")
        case .accepted: Phrase("You accepted the terms")
        case .wrote: Phrase("You wrote a message")
        case .invoiced(let amount): Phrase("You invoiced {amount}", ["amount": amount])
        case .askedForDeposit(let amount):
            Phrase("You asked for a deposit of {amount}", ["amount": amount])
        case .credited(let amount): Phrase("You credited {amount}", ["amount": amount])
        case .received(let amount): Phrase("You received {amount}", ["amount": amount])
        case .refunded(let amount): Phrase("You refunded {amount}", ["amount": amount])
        case .escrowed(let amount): Phrase("You set {amount} kWh aside", ["amount": amount])
        case .reportedPayment: Phrase("You reported your payment")
        case .deliveringUnpaid: Phrase("You deliver before you are paid")
        case .unknown: Phrase("You sent a document")
        case .delivered, .cancelled: nil
        }
    }
}
