import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The recurring work on a fleet. Each step can be repeated, and then does only what is left.
extension Business {
    func closeDevices(_ input: inout RequestReader) async throws -> Outcome {
        input.require(.devices)
        guard let devices = input.devices() else { throw input.invalid }
        try await requireOwn(devices)
        let open: [DeviceID] = try await client.devices(devices.devices).values.filter {
            $0.status == .active
        }.map(\.id)
        try await DeviceEditor(signer, channel: channel).close(open.sorted(), from: nil)
        return try await outcome(ofLatest: open.isEmpty ? nil : .closeDevice)
    }

    /// Nil unless the request spends allowance.
    func consequences(ofIssuing input: inout RequestReader) async throws -> Phrase? {
        guard input.flag(.declared) == true else { return nil }
        let allowance: UInt64 = try await client.get(.account(account)).allowanceWattHours ?? 0
        return Phrase(
            """
            Up to {energy} kWh without an approval are issued now. They keep the lowest grade, \
            Declared, even if their devices are approved later.
            """, ["energy": PhraseValue.number(allowance.thousandth)])
    }

    func issueAll(_ input: inout RequestReader) async throws -> Outcome {
        var issuer: Signer = signer
        issuer.usesAllowance = input.flag(.declared) ?? false
        try input.invalid.check()
        var latest: LogIndex = .init(0)
        var failure: FailureReason?
        let pending: [RefusalCode?] = [
            .approvalMissing, .deviceSuspended, .evidenceMinted, .quorumMissing,
        ]
        func note(_: LogIndex, _ result: BulkResult) {
            switch result {
            case .done(let receipt): latest = max(latest, receipt.index)
            case .refused(let reason): if !pending.contains(reason.code) { failure = reason }
            }
        }
        try await issuer.mint(
            client.readingsToMint(of: account).ready, channel: channel, report: note)
        try await signer.issue(
            client.evidenceToIssue(of: account).0, channel: channel, report: note)
        if let failure { throw ClientFailure.refused(failure) }
        return Self.outcome(latest)
    }

    func answerReservation(_ input: inout RequestReader, declines: Bool) async throws -> Outcome {
        let entry: LogIndex = try input.subject(.reservation)
        let devices: DeviceRanges? = input.devices()
        try input.invalid.check()
        try await sales.requireNoSale(for: entry)
        _ = try await ReservationAnswers(signer, channel: channel).answer(
            entry, devices, declined: declines)
        return Self.outcome(entry)
    }

    private func outcome(ofLatest action: ActionName?) async throws -> Outcome {
        guard let action,
            let entry = try await client.first(.transactions(account: account, action: action))?
                .entry
        else { return Self.outcome(LogIndex(0)) }
        return Self.outcome(entry)
    }

    private static func outcome(_ entry: LogIndex) -> Outcome {
        Outcome(
            number: entry,
            message: entry.rawValue == 0
                ? Phrase("Nothing has changed.") : Phrase("It is on the ledger."))
    }
}
