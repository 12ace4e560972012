package import Client
package import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// The recurring work on a fleet. Each plan has only what is left to do.
struct FleetSteps: Planner {
    let business: Business
    let plan: Plan

    func closeDevices(_ input: inout RequestReader) async throws -> Summary {
        input.require(.devices)
        guard let devices = input.devices() else { throw input.invalid }
        if isFirstRound { try await business.requireOwn(devices) }
        try await DeviceEditor.close(Array(devices.devices), in: plan, client) { _ in nil }
        return .recorded
    }

    private func consequencesOfSpendingAllowance() async throws -> Phrase {
        let allowance: UInt64 = try await client.get(.account(account)).allowanceWattHours ?? 0
        return Phrase(
            """
            Up to {energy} kWh without an approval are issued now. They keep the lowest grade, \
            Declared, even if their devices are approved later.
            """, ["energy": PhraseValue.number(allowance.thousandth)])
    }

    func issueAll(_ input: inout RequestReader) async throws -> Summary {
        let usesAllowance: Bool = input.flag(.declared) ?? false
        try input.invalid.check()
        if usesAllowance { plan.consequences = try await consequencesOfSpendingAllowance() }
        var reasons: [FailureReason] = try await plan.mint(
            client.readingsToMint(of: account).ready, usesAllowance: usesAllowance)
        reasons += try await plan.issue(client.evidenceToIssue(of: account).attested)
        let pending: [RefusalCode?] = [
            .approvalMissing, .deviceSuspended, .evidenceMinted, .quorumMissing,
        ]
        if let failure = reasons.last(where: { !pending.contains($0.code) }) {
            guard !plan.steps.isEmpty else { throw ClientFailure.refused(failure) }
            // One refused entry does not hold up the others. The next plan reports it.
            plan.isLast = false
        }
        return .recorded
    }

    func answerReservation(_ input: inout RequestReader, declines: Bool) async throws -> Summary {
        let entry: LogIndex = try input.subject(.reservation)
        let devices: DeviceRanges? = input.devices()
        try input.invalid.check()
        try await business.answer(reservation: entry, devices, declined: declines, in: plan)
        return .recorded
    }
}

extension Business {
    /// Plans an owner's answer to a reservation that belongs to no sale.
    ///
    /// - Returns: the devices that are left to answer for.
    @discardableResult
    package func answer(
        reservation entry: LogIndex, _ devices: DeviceRanges?, declined: Bool, in plan: Plan
    ) async throws -> DeviceRanges {
        try await sales.requireNoSale(for: entry)
        plan.result = .entry(entry)
        return try await ReservationAnswers(signer).add(
            to: plan, entry, devices, declined: declined)
    }
}
