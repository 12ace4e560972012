import Claims
import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Verifier
import Wire

/// The difference between a claim and the ledger's record of it.
struct ClaimStanding {
    let file: ClaimFile
    /// Whether the ledger knows the claim.
    let isKnown: Bool
    /// The restated claims that the ledger still has as current.
    let unreplaced: [Digest]
}

/// The ledger's record of a claim.
extension ClaimSteps {
    /// - Throws: a refusal if the claim, or one that it restates, has a successor that it lacks.
    func standing(of file: ClaimFile) async throws -> ClaimStanding {
        let loader: ProofLoader = try await ProofLoader(client)
        var isKnown: Bool = false
        var unreplaced: [Digest] = []
        for id in file.digests {
            let claim: ProvenClaim? = try await loader.claim(id, of: account)
            if let successor = claim?.successor,
                id.hex == file.id || !file.includes(claim: successor.hex)
            {
                throw ClientFailure.refused(
                    Phrase(
                        """
                        Claim {claim} has been replaced by claim {successor}. Only the latest \
                        report can be restated: plan again, and give its ZIP file as the earlier \
                        report.
                        """,
                        ["claim": id.hex, "successor": successor.hex]))
            }
            if id.hex == file.id {
                isKnown = claim != nil
            } else if claim?.successor == nil {
                unreplaced.append(id)
            }
        }
        return ClaimStanding(file: file, isKnown: isKnown, unreplaced: unreplaced)
    }

    /// The transactions that the ledger lacks for a plan, apart from its redemptions.
    func records(for plan: ClaimPlan) async throws -> [ProtoRecordClaim] {
        let file: ClaimFile = try folder.claim()
        let standing: ClaimStanding = try await standing(of: file)
        let known: Set<UInt64> = Set(plan.known)
        let planned: [V1.Redemption] = try await redemptions(during: file.claim).filter {
            known.contains($0.entry.rawValue)
        }
        let counted: [V1.Redemption] = planned.filter(file.counts)
        guard
            Set(counted.map(\.entry.rawValue)).isSuperset(
                of: plan.forecast.redemptions.map(\.entry))
        else {
            throw ClientFailure.refused(
                Phrase("Since planning, another claim has taken a redemption. Plan again."))
        }
        return standing.records(counting: counted, isRedeeming: !plan.redemptions.isEmpty)
    }

    /// Whether confirming a plan would record something, even if it redeems nothing.
    package func hasRecords(for plan: ClaimPlan) async throws -> Bool {
        try await !records(for: plan).isEmpty
    }
}

extension ClaimStanding {
    /// - Parameter isRedeeming: whether a redemption follows, which records a new claim by itself.
    func records(counting counted: [V1.Redemption], isRedeeming: Bool) -> [ProtoRecordClaim] {
        // A claim without any energy must not take the place of another.
        guard isRedeeming || !counted.isEmpty, let id = Digest(hex: file.id) else { return [] }
        var unbound: ArraySlice<UInt64> = counted.filter { $0.claim == nil }.map(\.entry.rawValue)
            .sorted()[...]
        var actions: [ProtoRecordClaim] = []
        var isNeeded: Bool = !unreplaced.isEmpty || !isKnown && !isRedeeming
        while isNeeded || !unbound.isEmpty {
            var action: ProtoRecordClaim = ProtoRecordClaim()
            action.claim = Data(id.bytes)
            if actions.isEmpty { action.replaces = unreplaced.map { Data($0.bytes) } }
            action.redemptions = Array(unbound.prefix(LedgerLimits.bindingsAtOnce))
            unbound = unbound.dropFirst(LedgerLimits.bindingsAtOnce)
            actions.append(action)
            isNeeded = false
        }
        return actions
    }
}

extension V1.Redemption {
    /// The id of the claim that it belongs to. One from before rules 9 names it in its purpose.
    var claim: String? { boundClaim?.hex ?? ClaimFile.id(in: purpose) }
}

extension ClaimFile {
    var digests: [Digest] { ids.compactMap { Digest(hex: $0) } }
}
