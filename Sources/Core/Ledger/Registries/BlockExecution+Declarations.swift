package import Primitives
package import Wire

extension StateReader {
    package func declaration(of account: AccountID) throws -> ProtoDeclarationValue? {
        try message(ProtoDeclarationValue.self, for: StateKey(.declaration, account.rawValue))
    }
}

extension ProtoDeclare {
    /// Stands in place of a trade account that is to be removed.
    package static let noTradeAccount: String = "none"
}

extension String {
    /// Whether a registry could have given it as the code of an account or a facility.
    package var isRegistryCode: Bool {
        (1...64).contains(utf8.count)
            && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) }
    }
}

/// An account's public statements about its energy, and its trade account (L77).
extension BlockExecution {
    mutating func declare(_ action: ProtoDeclare, by id: AccountID) throws {
        let answers: Set<ProtoAnswer> = [
            action.ownAttributes, action.notTraded, action.creditAddsUp,
        ]
        try authorise(answers == [.unspecified] ? [.devices, .trading] : .devices, for: id)
        guard answers.isSubset(of: ProtoAnswer.allCases) else {
            throw Refusal(.textInvalid, "own_attributes", "An answer is yes or no.")
        }
        let old: ProtoDeclarationValue = try state.declaration(of: id) ?? .init()
        var value: ProtoDeclarationValue = old
        if action.ownAttributes != .unspecified { value.ownAttributes = action.ownAttributes }
        if action.notTraded != .unspecified { value.notTraded = action.notTraded }
        if value != old { value.time = context.time.rawValue }
        if action.creditAddsUp != .unspecified { value.creditAddsUp = action.creditAddsUp }
        if action.tradeAccount == ProtoDeclare.noTradeAccount {
            value.tradeAccount = ""
        } else if !action.tradeAccount.isEmpty {
            guard action.tradeAccount.isRegistryCode else {
                throw Refusal(.textInvalid, "trade_account", "It is not a registry's code.")
            }
            value.tradeAccount = action.tradeAccount
        }
        guard value != old else { throw Refusal(.alreadySo, "account") }
        setUnlessEmpty(value, for: StateKey(.declaration, id.rawValue))
    }

    func requireDeclaration(of id: AccountID) throws {
        let value: ProtoDeclarationValue? = try state.declaration(of: id)
        guard value?.ownAttributes == .yes, value?.notTraded == .yes else {
            throw Refusal(
                .notEligible, "account",
                "Its owner must declare that it owns the attributes, and does not trade the energy."
            )
        }
    }
}
