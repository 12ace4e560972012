import Claims
package import Client
package import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// Defines, plans, redeems and reports a claim. Each step can be repeated after an interruption.
package struct ClaimSteps: Sendable {
    let folder: ClaimFolder
    let account: AccountID
    let client: NodeClient
    /// The operator's emission factors.
    package var standardFactors: FactorTable?
    /// The folder's file with the unredeemed claim to which a file is added.
    package var draftName: String = ReportFiles.claim

    package init(_ folder: ClaimFolder, _ account: AccountID, _ client: NodeClient) {
        (self.folder, self.account, self.client) = (folder, account, client)
    }

    /// The account's redemptions for the beneficiary whose periods overlap the claim's.
    func redemptions(during claim: EnergyClaim) async throws -> [V1.Redemption] {
        try await client.all(.redemptions(account: account, beneficiary: claim.beneficiary)).filter
        {
            $0.periodStart < (claim.end - Seconds.zone).timestamp
                && $0.periodEnd > (claim.start + Seconds.zone).timestamp
                || claim.covers(beneficiary: $0.beneficiary, from: $0.periodStart, to: $0.periodEnd)
        }
    }

    /// The parts of the account's lots that are neither spent nor for sale, ascending.
    func held() async throws -> [Standing.Part] {
        try await (client.parts(of: account, .plain) + client.parts(of: account, .official))
            .sorted { $0.range < $1.range }
    }

    /// The plan's transactions that are not on the ledger yet.
    ///
    /// - Throws: a refusal if the plan is outdated.
    package func remaining(of plan: ClaimPlan) async throws -> [ClaimPlan.Redemption] {
        let file: ClaimFile = try folder.claim()
        guard plan.forecast.claim == file.id else { throw ClaimPlan.missing }
        let known: Set<UInt64> = Set(plan.known)
        let new: [V1.Redemption] = try await redemptions(during: file.claim).filter {
            !known.contains($0.entry.rawValue)
        }
        let done: Set<[DRECRange]> = Set(
            new.filter { $0.purpose.hasSuffix(file.binding) }.map(\.ranges))
        let open: [ClaimPlan.Redemption] = plan.redemptions.filter {
            !done.contains($0.certificates)
        }
        guard !open.isEmpty else { return [] }
        guard new.count == plan.redemptions.count - open.count else {
            throw ClientFailure.refused(
                Phrase(
                    "Other certificates were redeemed for this period since planning. Plan again."))
        }
        let lost: UInt64 = open.flatMap(\.certificates).merged.subtracting(
            try await held().filter { $0.verdict == .available }.map(\.range).merged
        ).kilowattHours
        guard lost == 0 else {
            throw ClientFailure.refused(
                Phrase(
                    """
                    Your holdings have changed since planning: {amount} kWh are no longer \
                    available. Plan again.
                    """,
                    ["amount": lost]))
        }
        return open
    }

    /// Records the claim if the ledger needs that, and redeems what is left of the plan.
    ///
    /// A repeated transaction names the same D-RECs, so the ledger takes each one only once.
    package func redeem(
        _ plan: ClaimPlan, by signer: Signer, channel: ProtoChannel,
        progress: (_ entry: LogIndex, _ left: Int) -> Void = { _, _ in }
    ) async throws {
        var open: ArraySlice<ClaimPlan.Redemption> = try await remaining(of: plan)[...]
        let devices: [DeviceID] = open.isEmpty ? [] : plan.devices.joined().map { DeviceID($0) }
        if let device = try await client.suspended(among: devices).min() {
            throw ClientFailure.refused(
                Phrase(
                    "Since planning, {device} or its owner was suspended. Plan again.",
                    ["device": "\(device)"]))
        }
        let redemptions: Int = open.count
        try await record(plan, by: signer, channel: channel) { progress($0, $1 + redemptions) }
        guard !open.isEmpty else { return }
        let file: ClaimFile = try folder.claim()
        try folder.keep(file)
        while let next = open.popFirst() {
            var action: ProtoRedeem = ProtoRedeem()
            action.ranges = next.certificates.map { ProtoRange($0) }
            (action.beneficiary, action.location) = (file.claim.beneficiary, next.location)
            action.purpose = file.purpose(isContribution: next.contribution)
            (action.periodStart, action.periodEnd) = (
                UInt64(file.claim.start), UInt64(file.claim.end)
            )
            do {
                progress(
                    try await signer.submit(.redeem(action), channel: channel).index, open.count)
            } catch let failure as ClientFailure where failure.isRefusal {
                // The same transaction of an interrupted run may have arrived meanwhile.
                open = try await remaining(of: plan)[...]
                if open.first?.ranges == next.ranges { throw failure }
            }
        }
    }
}

extension ClaimFile {
    /// Whether its report includes a redemption.
    func counts(_ redemption: V1.Redemption) -> Bool {
        claim.covers(
            beneficiary: redemption.beneficiary, from: redemption.periodStart,
            to: redemption.periodEnd) && redemption.claim.map(includes) ?? true
    }
}
