package import Localization
import Primitives
package import Wire

/// An account's public statements, and the waiver of its allowance.
enum DeclarationActions {
    static let declare: Action<ProtoDeclare> = .init(
        AnyAction.declare, Phrase("Declaration"), sentence: Phrase("{who} made a declaration")
    ) {
        Field("ownAttributes", "Owns the attributes", .optional(.flag)) { $0.ownAttributes.isYes }
        Field("notTraded", "Energy is not traded", .optional(.flag)) { $0.notTraded.isYes }
        Field("tradeAccount", "Trade account", .textOrNone) { $0.tradeAccount }
        Field("creditAddsUp", "Credit adds up", .later(.flag)) { $0.creditAddsUp.isYes }
    }

    static let waiveAllowance: Action<ProtoWaiveAllowance> = .init(
        AnyAction.waiveAllowance, Phrase("Waive the allowance"),
        sentence: Phrase("{who} lets its energy wait for an approval")
    ) {
        [Field<ProtoWaiveAllowance>]()
    }

    static let value: Fields<ProtoDeclarationValue> = .init("Declaration") {
        Field("ownAttributes", "Owns the attributes", .optional(.flag)) { $0.ownAttributes.isYes }
        Field("notTraded", "Energy is not traded", .optional(.flag)) { $0.notTraded.isYes }
        Field("time", "Time", .timeOrNone) { $0.time }
        Field("tradeAccount", "Trade account", .textOrNone) { $0.tradeAccount }
        Field("creditAddsUp", "Credit adds up", .later(.flag)) { $0.creditAddsUp.isYes }
    }
}

extension ProtoAnswer {
    package init(_ isYes: Bool?) {
        self = isYes.map { $0 ? .yes : .no } ?? .unspecified
    }

    package var isYes: Bool? { self == .unspecified ? nil : self == .yes }
}

extension ProtoDeclarationValue {
    package var isComplete: Bool { ownAttributes == .yes && notTraded == .yes }

    /// The two answers as sentences, with their day.
    package var sentences: Phrase {
        let attributes: Phrase =
            switch ownAttributes {
            case .yes: Phrase("The attributes are the owner’s, and certified nowhere else.")
            case .no: Phrase("The attributes are not the owner’s.")
            default: Phrase("Ownership of the attributes: not declared.")
            }
        let trade: Phrase =
            switch notTraded {
            case .yes: Phrase("The energy is not traded in electricity markets.")
            case .no: Phrase("The energy is traded in electricity markets.")
            default: Phrase("Trade in electricity markets: not declared.")
            }
        guard time > 0 else { return Phrase("Owner’s declaration: Not declared.") }
        return Phrase(sentences: [
            Phrase("Owner’s declaration of {day}:", ["day": CivilDay(Timestamp(time))]), attributes,
            trade,
        ])
    }
}

extension Phrase {
    /// - Parameter reviewer: the name of the account that checked a company's papers.
    package static func companyCheck(by reviewer: String?) -> Phrase {
        guard let reviewer else { return Phrase("Company not checked") }
        return Phrase("Company checked by {name}", ["name": PhraseValue.user(reviewer)])
    }
}
