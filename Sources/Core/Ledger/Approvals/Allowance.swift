package import Primitives
package import Wire

/// The energy that an owner may still have issued without an approval (L48).
package struct Allowance {
    fileprivate let ownKey: StateKey
    fileprivate let sponsorKey: StateKey
    package internal(set) var left: UInt64 = 0
    fileprivate var spent: UInt64 = 0

    /// A row is issued whole or not at all.
    mutating func take(_ wattHours: UInt64) -> Bool {
        guard wattHours <= left else { return false }
        left -= wattHours
        spent += wattHours
        return true
    }
}

extension StateReader {
    /// Nil if declared energy has no limit.
    package func allowance(of owner: AccountID, _ parameters: ProtoParameters, at time: Timestamp)
        throws -> Allowance?
    {
        guard parameters.requiresApprovals(at: time) else { return nil }
        let number: UInt64 = try account(owner)?.sponsor ?? 0
        let sponsor: AccountID = number == 0 ? .initiative : AccountID(number)
        var allowance: Allowance = .init(
            ownKey: .limit(of: owner, year: 0),
            sponsorKey: .limit(of: sponsor, year: CivilDay(time).year))
        let used: ProtoLimitValue =
            try message(ProtoLimitValue.self, for: allowance.ownKey) ?? .init()
        let isWaived: Bool = used.waived && !Rules(parameters).spendsAllowanceOnRequest
        // Nobody has approved an intermediary, so anybody could make more of them.
        guard !isWaived, let giver = try account(sponsor), giver.kind != .intermediary,
            giver.status == .active
        else { return allowance }
        let sponsored: UInt64 =
            try message(ProtoLimitValue.self, for: allowance.sponsorKey)?.sponsoredWattHours ?? 0
        let own: UInt64 = parameters.accountAllowanceWh
        let shared: UInt64 = parameters.sponsorAllowanceWh
        allowance.left = min(own - min(own, used.ownWattHours), shared - min(shared, sponsored))
        return allowance
    }
}

extension BlockExecution {
    /// Whether a transaction of the owner's side spends allowance.
    func spendsAllowance(isRequested: Bool) throws -> Bool {
        if isRequested { try requireRules(\.spendsAllowanceOnRequest, "uses_allowance") }
        return isRequested || !rules.spendsAllowanceOnRequest
    }

    mutating func spend(_ allowance: Allowance) throws {
        guard allowance.spent > 0 else { return }
        var own: ProtoLimitValue = try limit(allowance.ownKey)
        own.ownWattHours += allowance.spent
        set(own, for: allowance.ownKey)
        var shared: ProtoLimitValue = try limit(allowance.sponsorKey)
        shared.sponsoredWattHours += allowance.spent
        set(shared, for: allowance.sponsorKey)
    }

    mutating func waiveAllowance(of id: AccountID) throws {
        try authorise(.metering, for: id)
        var own: ProtoLimitValue = try limit(.limit(of: id, year: 0))
        guard !own.waived else { throw Refusal(.alreadySo, "account") }
        own.waived = true
        set(own, for: .limit(of: id, year: 0))
    }
}
