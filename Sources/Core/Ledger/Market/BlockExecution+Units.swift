import Primitives
import Wire

/// Units of account: after their founding there is only transfer and burning (L29).
extension BlockExecution {
    mutating func transferUnits(_ action: ProtoTransferUnits, of id: AccountID) throws {
        try authorise(.trading, for: id)
        let recipient = AccountID(action.to)
        guard recipient != id, try state.account(recipient)?.status == .active else {
            throw Refusal(.recipientInvalid, "to")
        }
        guard action.micro > 0 else { throw Refusal(.quantityInvalid, "micro") }
        try charge(action.micro, to: id)
        try pay(action.micro, to: recipient)
        recordUnits(action.micro, from: id, to: recipient)
    }

    mutating func pay(_ micro: UInt64, to id: AccountID) throws {
        guard micro > 0 else { return }
        var balance = try state.message(ProtoBalanceValue.self, for: .balance(id)) ?? .init()
        balance.micro = try checkedSum(balance.micro, micro, "micro")
        set(balance, for: .balance(id))
    }

    private mutating func charge(_ micro: UInt64, to id: AccountID) throws {
        var balance = try state.message(ProtoBalanceValue.self, for: .balance(id)) ?? .init()
        guard balance.micro >= micro else {
            throw Refusal(
                .unitsMissing, "account",
                "It has \(balance.micro.millionth) EDM of \(micro.millionth).",
                limit: balance.micro, excess: micro - balance.micro)
        }
        let bond = try lockedBond(of: id)
        guard balance.micro - micro >= bond else {
            let free = balance.micro - min(balance.micro, bond)
            throw Refusal(
                .unitsMissing, "account",
                "\(bond.millionth) EDM are its attestor's bond; it can spend \(free.millionth).",
                limit: free, excess: micro - free)
        }
        balance.micro -= micro
        setUnlessEmpty(balance, for: .balance(id))
    }

    /// - Parameter from: nil where they come into being.
    mutating func recordUnits(_ micro: UInt64, from: AccountID?, to: AccountID) {
        var event = ProtoUnitsMoved()
        event.from = from?.rawValue ?? 0
        event.to = to.rawValue
        event.micro = micro
        record(.unitsMoved(event))
    }

    /// Pays a purchase: fees go to the treasury, but for what is burnt.
    mutating func settle(
        _ gross: UInt64, from buyer: AccountID, to seller: AccountID, atMost: UInt64
    ) throws -> Settlement {
        let policy = try state.routePolicy(at: context.time)
        var supply = try state.message(ProtoSupplyValue.self, for: .supply) ?? .init()
        let settlement = policy.settlement(of: gross, supply: supply.founded - supply.burnt)
        let price = try checkedSum(gross, settlement.buyerFee, "units")
        guard price <= atMost else {
            throw Refusal(
                .aboveLimit, "at_most", "It costs \(price.millionth) EDM.", limit: price,
                excess: price - atMost)
        }
        try charge(price, to: buyer)
        try pay(gross - settlement.sellerFee, to: seller)
        try pay(settlement.treasury, to: AccountID(policy.treasury))
        if settlement.burnt > 0 {
            supply.burnt += settlement.burnt
            set(supply, for: .supply)
        }
        return settlement
    }
}
