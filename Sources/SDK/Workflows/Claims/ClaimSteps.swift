import Claims
package import Client
package import Intake
import Ledger
import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// Defines, plans, redeems and reports a claim. Each step can be repeated after an interruption.
package struct ClaimSteps: Sendable {
    private typealias Step = Plan.WeighedStep

    let folder: ClaimFolder
    let account: AccountID
    let client: NodeClient
    /// The operator's emission factors.
    package var standardFactors: FactorTable?

    package init(_ folder: ClaimFolder, _ account: AccountID, _ client: NodeClient) {
        (self.folder, self.account, self.client) = (folder, account, client)
    }

    /// The account's redemptions for the beneficiary whose periods overlap the claim's.
    func redemptions(during claim: EnergyClaim) async throws -> [V1.Redemption] {
        try await client.all(.redemptions(account: account, beneficiary: claim.beneficiary))
            .filter { Self.overlaps($0, claim) }
    }

    /// The same, and those that spell the beneficiary differently in a country of the claim.
    /// The country keeps a group's companies apart, which may differ only in their legal form.
    func redemptions(resembling claim: EnergyClaim) async throws -> [V1.Redemption] {
        guard let name = CompanyName(claim.beneficiary) else {
            return try await redemptions(during: claim)
        }
        let countries: Set<String> = .init(claim.sites.map(\.country))
        return try await client.all(.redemptions(account: account)).filter {
            guard Self.overlaps($0, claim) else { return false }
            return $0.beneficiary == claim.beneficiary
                || countries.contains("\($0.location)") && CompanyName($0.beneficiary) == name
        }
    }

    private static func overlaps(_ one: V1.Redemption, _ claim: EnergyClaim) -> Bool {
        one.periodStart < (claim.end - Seconds.zone).timestamp
            && one.periodEnd > (claim.start + Seconds.zone).timestamp
            || claim.covers(
                beneficiary: claim.beneficiary, from: one.periodStart, to: one.periodEnd)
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

    /// Records the claim if the ledger needs that, redeems what is left of the plan, and stores
    /// the claim as a private document.
    ///
    /// - Returns: a warning if the claim could not be stored.
    package func redeem(
        _ plan: ClaimPlan, by signer: Signer, channel: ProtoChannel,
        progress: (_ entry: LogIndex, _ left: Int) -> Void = { _, _ in }
    ) async throws -> Phrase? {
        let business: Business = .init(signer, channel: channel) { $0 }
        let file: ClaimFile = try folder.claim()
        var reported: Int = 0
        func report(_ receipts: [FinalReceipt], left: Int) {
            for receipt in receipts.dropFirst(reported) {
                reported += 1
                progress(receipt.index, left + receipts.count - reported)
            }
        }
        // The ledger shows what is left of a claim, so a repetition needs no key.
        let operation: OperationRequest = .init("redeem-claim", roles: .trading)
        do {
            let done: FinishedOperation<Void> = try await signer.run(operation, channel: channel) {
                round in
                let steps: [Step] = try await steps(of: plan, file, business)
                report(round.earlier, left: steps.count)
                round.add(asManyAsFit: steps)
            }
            report(done.receipts, left: 0)
        } catch {
            // A part may have been redeemed.
            _ = try? await store(file, by: business)
            throw error
        }
        return try await store(file, by: business)
    }

    private func store(_ file: ClaimFile, by business: Business) async throws -> Phrase? {
        guard try await standing(of: file).isKnown else { return nil }
        try folder.keep(file)
        do {
            try await folder.storeCopy(of: ClaimRequest(file.claim), by: business)
            return nil
        } catch let failure as ClientFailure {
            return Phrase(
                "The claim is redeemed, but has no second copy yet: {reason}",
                ["reason": failure.reason.phrase])
        }
    }

    /// All that the ledger lacks of a plan.
    private func steps(of plan: ClaimPlan, _ file: ClaimFile, _ business: Business) async throws
        -> [Step]
    {
        let open: [ClaimPlan.Redemption] = try await remaining(of: plan)
        // A plan that was made without a key has not seen the stored claims.
        try await folder.fetchCopies(of: ClaimRequest(file.claim), from: business)
        let isOutdated: Bool = try folder.keptClaims().contains {
            $0.claim.hasSameSubject(as: file.claim) && !file.includes(claim: $0.id)
        }
        guard !isOutdated else {
            throw ClientFailure.refused(
                Phrase("Another claim is stored for this period. Plan again to count it."))
        }
        let devices: [DeviceID] = open.isEmpty ? [] : plan.devices.joined().map { DeviceID($0) }
        if let device = try await client.suspended(among: devices).min() {
            throw ClientFailure.refused(
                Phrase(
                    "Since planning, {device} or its owner was suspended. Plan again.",
                    ["device": "\(device)"]))
        }
        var steps: [Step] = try await records(for: plan).map {
            (.recordClaim($0), 4 * ($0.redemptions.count + $0.replaces.count) + 64)
        }
        if !steps.isEmpty || !open.isEmpty { try folder.keep(file) }
        for next in open {
            var action: ProtoRedeem = ProtoRedeem()
            action.ranges = next.certificates.map { ProtoRange($0) }
            (action.beneficiary, action.location) = (file.claim.beneficiary, next.location)
            action.purpose = file.purpose(isContribution: next.contribution)
            (action.periodStart, action.periodEnd) = (
                UInt64(file.claim.start), UInt64(file.claim.end)
            )
            steps.append((.redeem(action), Plan.mostWork(ofMoving: next.certificates)))
        }
        return steps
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
