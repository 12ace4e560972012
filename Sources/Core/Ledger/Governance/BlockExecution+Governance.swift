import Foundation
import Primitives
package import Wire

/// Bounds of the network's parameters: within them no product of rule L4 exceeds 128 bits and a
/// block always has room for a transaction.
package enum ParameterBounds {
    package static let delaySeconds: ClosedRange<UInt64> = 0...31_536_000
    package static let historySeconds: ClosedRange<UInt64> = 0...3_153_600_000
    package static let factorPpm: ClosedRange<UInt64> = 1...10_000_000
    package static let degradationPpb: ClosedRange<UInt64> = 0...500_000_000
    package static let yieldKwhPerKwp: ClosedRange<UInt64> = 1...10_000
    package static let work: ClosedRange<UInt64> = 64...10_000_000
    package static let intervalMilliseconds: ClosedRange<UInt64> = 0...60_000
    package static let heartbeatMilliseconds: ClosedRange<UInt64> = 0...86_400_000

    package static let sigmasPpm: ClosedRange<UInt64> = 0...10_000_000

    /// Of an allowance in Wh, and of a reviewer's watts. JSON carries such a number exactly.
    private static let largestLimit: UInt64 = 1_000_000_000_000_000

    /// Up to which number this program knows the rules.
    package static let rules: ClosedRange<UInt64> = 0...11

    /// The name of the first parameter that is out of bounds, or nil.
    package static func violation(in value: ProtoParameters) -> String? {
        let checks: [(String, UInt64, ClosedRange<UInt64>)] = [
            ("minimum_delay_seconds", value.minimumDelaySeconds, delaySeconds),
            ("history_limit_seconds", value.historyLimitSeconds, historySeconds),
            ("window_factor_ppm", value.windowFactorPpm, factorPpm),
            ("day_factor_ppm", value.dayFactorPpm, factorPpm),
            ("month_factor_ppm", value.monthFactorPpm, factorPpm),
            ("degradation_ppb", value.degradationPpb, degradationPpb),
            ("scaler_ppm", value.scalerPpm, factorPpm),
            ("default_yield_kwh_per_kwp", value.defaultYieldKwhPerKwp, yieldKwhPerKwp),
            ("block_signatures", value.blockSignatures, work),
            ("block_leaves", value.blockLeaves, work),
            ("block_lots", value.blockLots, work),
            ("block_reads", value.blockReads, work),
            (
                "minimum_block_interval_milliseconds", value.minimumBlockIntervalMilliseconds,
                intervalMilliseconds
            ),
            ("heartbeat_milliseconds", value.heartbeatMilliseconds, heartbeatMilliseconds),
            ("rules", value.rules, rules),
            (
                "expectation_sigmas_ppm", value.expectationSigmasPpm,
                Rules(value).holdsUnexpectedEnergy ? sigmasPpm : 0...0
            ),
        ]
        return checks.first { !$0.2.contains($0.1) }?.0 ?? oversightViolation(in: value)
    }

    /// The parameters of approvals and of shared control are 0 until the rules know them.
    private static func oversightViolation(in value: ProtoParameters) -> String? {
        let rules: Rules = .init(value)
        let latest: UInt64 = rules.storesApprovals ? Timestamp.maximum.rawValue : 0
        let largest: UInt64 = rules.storesApprovals ? largestLimit : 0
        let checks: [(name: String, value: UInt64, most: UInt64)] = [
            ("approvals_from", value.approvalsFrom, latest),
            ("account_allowance_wh", value.accountAllowanceWh, largest),
            ("sponsor_allowance_wh", value.sponsorAllowanceWh, largest),
            ("reviewer_watts", value.reviewerWatts, largest),
            ("shared_control", value.sharedControl, rules.allowsSharedControl ? 1 : 0),
        ]
        return checks.first { $0.value > $0.most }?.name
    }

    /// What is wrong with a yield, or nil.
    package static func violation(in value: ProtoYield) -> String? {
        if !yieldKwhPerKwp.contains(value.kwhPerKwp) { return "kwh_per_kwp" }
        let factors = value.monthFactorsPpm
        if !(factors.isEmpty || factors.count == 12)
            || !factors.allSatisfy({ factorPpm.contains($0) })
        {
            return "month_factors_ppm"
        }
        if value.source.isEmpty || value.source.utf8.count > LedgerLimits.sourceBytes {
            return "source"
        }
        return nil
    }
}

extension BlockExecution {
    mutating func setParameters(_ action: ProtoSetParameters, by id: AccountID) throws {
        try requireInitiative(id)
        if let name = ParameterBounds.violation(in: action.parameters) {
            throw Refusal(.parametersInvalid, "parameters.\(name)")
        }
        let key = try freeKey(action.effective) { StateKey.parameters(effective: $0) }
        let effective = key.word0
        try checkRules(action.parameters.rules, from: effective)
        try checkApprovals(action.parameters.approvalsFrom, from: effective)
        let startsSharing: Bool = try checkSharing(action.parameters.sharedControl, from: effective)
        set(action.parameters, for: key)
        if startsSharing {
            try requireSharedQuorum(in: presentAuthorities(), "parameters.shared_control")
        }
        recordGovernance("", effective)
    }

    /// Shared control is never unset (L56).
    ///
    /// - Returns: whether this change starts it.
    private func checkSharing(_ value: UInt64, from effective: UInt64) throws -> Bool {
        let field: String = "parameters.shared_control"
        let before: UInt64 = try state.parameters(at: Timestamp(effective))?.sharedControl ?? 0
        let later: UInt64? = try parameters(after: effective)?.value.sharedControl
        guard value >= before, value <= later ?? value else {
            throw Refusal(
                .parametersInvalid, field,
                "Shared control is never switched off, by this change or by a pending one.")
        }
        guard value > before else { return false }
        // The next set is past the point at which it could be refused.
        guard try !state.openAuthorityChanges().contains(where: { $0.value.status == .fixed })
        else { throw Refusal(.changeFixed, field) }
        return true
    }

    /// What rules have made stays, so none is ever switched off (L13).
    private func checkRules(_ rules: UInt64, from effective: UInt64) throws {
        let before = try state.parameters(at: Timestamp(effective))?.rules ?? 0
        let later = try parameters(after: effective)?.value.rules
        guard rules >= before, rules <= later ?? rules else {
            throw Refusal(
                .parametersInvalid, "parameters.rules", "Rules are never switched off.",
                limit: before)
        }
    }

    /// Once approvals are announced they come, and once they are required they stay (L48).
    private func checkApprovals(_ start: UInt64, from effective: UInt64) throws {
        func keeps(_ old: UInt64, _ new: UInt64, at time: UInt64) -> Bool {
            old == 0 || new > 0 && (old > time || new <= time)
        }
        let before: UInt64 = try state.parameters(at: Timestamp(effective))?.approvalsFrom ?? 0
        let later = try parameters(after: effective)
        guard keeps(before, start, at: effective),
            later.map({ keeps(start, $0.value.approvalsFrom, at: $0.effective) }) ?? true
        else {
            throw Refusal(
                .parametersInvalid, "parameters.approvals_from",
                "Approvals are never switched off, by this change or by a pending one.")
        }
    }

    private func parameters(after time: UInt64) throws -> (
        effective: UInt64, value: ProtoParameters
    )? {
        try state.first(atOrAfter: .parameters(effective: time), upTo: .parameters(effective: .max))
            .map { ($0.key.word0, try state.decode(ProtoParameters.self, $0.value, $0.key)) }
    }

    mutating func setYield(_ action: ProtoSetYield, by id: AccountID) throws {
        try requireInitiative(id)
        let country = try country(action.country, "country")
        if let name = ParameterBounds.violation(in: action.yield) {
            throw Refusal(.yieldInvalid, "yield.\(name)")
        }
        try checkText(action.yield.source, limit: LedgerLimits.sourceBytes, "yield.source")
        let key = try freeKey(action.effective) { StateKey.yield(country, effective: $0) }
        let effective = key.word1
        set(action.yield, for: key)
        recordGovernance(action.country, effective)
    }

    mutating func cancelPending(_ action: ProtoCancelPending, by id: AccountID) throws {
        try requireInitiative(id)
        let key =
            action.country.isEmpty
            ? StateKey.parameters(effective: action.effective)
            : StateKey.yield(
                try country(action.country, "country"), effective: action.effective)
        guard action.effective > context.time.rawValue, try state.value(for: key) != nil else {
            throw Refusal(.changeUnknown, "effective")
        }
        state.set(nil, for: key)
        recordGovernance(action.country, action.effective, cancelled: true)
    }

    /// The leaf of a change, which must not exist yet. Where no time was asked for, a change of the
    /// same second moves the new one on by a second.
    func freeKey(
        _ requested: UInt64, _ key: (UInt64) -> StateKey
    ) throws -> StateKey {
        // A proposal has had its notice, and its time means "not before".
        let isDue: Bool = decision?.stage == .approved && requested <= context.time.rawValue
        let effective = isDue ? context.time.rawValue : try effectiveTime(requested)
        let last =
            requested == 0 || isDue ? effective + LedgerLimits.changeShiftSeconds : effective
        for time in effective...last where try state.value(for: key(time)) == nil {
            return key(time)
        }
        throw Refusal(.changeExists, "effective")
    }

    /// When a change takes effect; 0 asks for the earliest time that the network permits.
    func effectiveTime(_ requested: UInt64) throws -> UInt64 {
        let delay: UInt64 =
            decision?.stage == .approved ? 0 : context.parameters.minimumDelaySeconds
        let earliest = try checkedSum(context.time.rawValue, delay, "effective")
        guard
            requested == 0
                || (earliest...max(earliest, Timestamp.maximum.rawValue))
                    .contains(requested)
        else {
            throw Refusal(
                .tooSoon, "effective", "Not before \(Timestamp(earliest)).", limit: earliest)
        }
        return requested == 0 ? earliest : requested
    }

    private mutating func recordGovernance(
        _ country: String, _ effective: UInt64, cancelled: Bool = false
    ) {
        var event = ProtoGovernanceChanged()
        event.country = country
        event.effective = effective
        event.cancelled = cancelled
        record(.governanceChanged(event))
    }
}
