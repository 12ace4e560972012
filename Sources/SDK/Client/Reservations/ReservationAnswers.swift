package import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// An owner's answers to a reservation of its devices.
package struct ReservationAnswers: Sendable {
    private let signer: Signer

    /// - Parameter signer: of the owner, who need not be the account that runs the plan.
    package init(_ signer: Signer) { self.signer = signer }

    /// Adds the steps that give devices, or decline. The plan is not the last if some are left.
    ///
    /// - Parameter chosen: nil for all that are asked for and were not given yet.
    /// - Returns: the devices that this round and the later ones are about.
    @discardableResult
    package func add(to plan: Plan, _ entry: LogIndex, _ chosen: DeviceRanges?, declined: Bool)
        async throws -> DeviceRanges
    {
        let asked: RequestedDevices = try await signer.client.survey.requested(
            of: signer.account, by: entry)
        let answered: DeviceRanges = Self.devices(answeredIn: plan.earlier).intersection(asked.all)
        let open: DeviceRanges = (chosen ?? asked.all).removing(asked.given).removing(answered)
        if answered.count == 0 { try check(chosen, among: asked, declined: declined) }
        try await plan.add(asManyAsFit: steps(for: open, of: entry, declined: declined))
        if !declined, open.overlaps(asked.all.removing(asked.free)), asked.free.count > 0 {
            try await explainRefusal(of: plan, offering: asked.free)
        }
        return open
    }

    package func steps(for devices: DeviceRanges, of entry: LogIndex, declined: Bool) -> [Plan
        .Candidate]
    {
        Array(devices.devices).batched(upTo: LedgerLimits.devicesPerTransaction).map { batch in
            var action: ProtoAnswerReservation = .init()
            action.reservation = entry.rawValue
            action.devices = DeviceRanges(batch).messages
            action.declined = declined
            return Plan.Candidate(.answerReservation(action), by: signer)
        }
    }

    /// The devices that some steps have given or declined.
    package static func devices(answeredIn receipts: [FinalReceipt]) -> DeviceRanges {
        var ranges: [ProtoDeviceRange] = []
        for case .answerReservation(let answer) in receipts.compactMap(\.action) {
            ranges += answer.devices
        }
        return DeviceRanges(merging: ranges)
    }

    /// The ledger takes a no for a device that was given, and changes nothing.
    private func check(_ chosen: DeviceRanges?, among asked: RequestedDevices, declined: Bool)
        throws
    {
        func refusal(_ sentences: Phrase?...) -> ClientFailure {
            .refused(Phrase(sentences: sentences.compactMap(\.self)))
        }
        let release: Phrase? = declined ? Phrase("Only the buyer can release them.") : nil
        let account: String = signer.account.description
        guard let chosen else {
            guard asked.all.removing(asked.given).count == 0 else { return }
            throw asked.all.count == 0
                ? refusal(
                    Phrase("The reservation asks for no device of {account}.", ["account": account])
                )
                : refusal(
                    Phrase(
                        "All requested devices of {account} are already committed.",
                        ["account": account]), release)
        }
        let others: DeviceRanges = chosen.removing(asked.all)
        guard others.count == 0 else {
            throw refusal(
                Phrase(
                    "These devices are not yours, or not asked for: {devices}.",
                    ["devices": others.text]))
        }
        let given: DeviceRanges = chosen.intersection(asked.given)
        if declined ? given.count > 0 : given == chosen {
            throw refusal(
                Phrase("These devices are already committed: {devices}.", ["devices": given.text]),
                release)
        }
    }

    /// The ledger names only the first device that it refuses.
    private func explainRefusal(of plan: Plan, offering free: DeviceRanges) async throws {
        do {
            _ = try await plan.tried()
        } catch ClientFailure.refused(let refusal) where refusal.field?.hasSuffix("devices") == true
        {
            let offer = Phrase("You can commit {devices}.", ["devices": free.text])
            var reason: FailureReason = .init(Phrase(sentences: [refusal.message, offer]))
            reason.number = refusal.number
            throw ClientFailure.refused(reason)
        }
    }
}
