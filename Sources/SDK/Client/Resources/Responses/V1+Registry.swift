import LedgerSchema
package import Primitives
package import Wire

extension V1 {
    /// An account's public statements.
    package struct Declaration: Response {
        package let ownAttributes: Bool?
        package let notTraded: Bool?
        package let time: Timestamp?
        package let tradeAccount: String?
        package var creditAddsUp: Bool?
    }

    /// The statements that one entry changes.
    package struct Declare: Response {
        package let ownAttributes: Bool?
        package let notTraded: Bool?
        package let tradeAccount: String?
        package var creditAddsUp: Bool?
    }

    /// The facility of a device from a time on.
    package struct FacilityTie: Response {
        package let from: Timestamp
        package let pool: PoolID?
    }

    /// A step that an account has yet to take at a registry.
    package struct RegistryTask: Response {
        package let step: ProtoRegistryStep
        package let account: AccountID
        package var range: DRECRange
        package let programme: UInt64
        package let party: AccountID?
        package let tradeAccount: String?
        package let redemption: LogIndex?
        package let document: LogIndex?
        package let since: Timestamp?
    }
}

extension V1.Account {
    package var declared: ProtoDeclarationValue {
        var value: ProtoDeclarationValue = .init()
        value.ownAttributes = ProtoAnswer(declaration?.ownAttributes)
        value.notTraded = ProtoAnswer(declaration?.notTraded)
        value.creditAddsUp = ProtoAnswer(declaration?.creditAddsUp)
        value.time = declaration?.time?.rawValue ?? 0
        value.tradeAccount = declaration?.tradeAccount ?? ""
        return value
    }
}
