import Ledger
import LedgerSchema
import Primitives
import Wire

extension ReadImport {
    /// Rows before an approval's first day wait for good, and must not slow down every import.
    private static let readyEntries: Int = 20

    /// The pools among some whose energy is declared although approvals are required.
    func declaredPools(among pools: Set<PoolID>) async throws -> Set<PoolID> {
        let declared: [PoolID] = try await signer.client.projects(pools.sorted()).values.filter {
            $0.grade == .declared
        }.map(\.id)
        guard !declared.isEmpty, try await signer.client.requiresApprovals() else { return [] }
        return Set(declared)
    }

    /// Issues the account's latest rows that waited and are covered now, for instance because their
    /// reviewer or device was reinstated. Deferred readings are left to `drec issue`, since their
    /// owner chose to wait.
    ///
    /// - Returns: the Wh that were issued.
    func issueReady(after totals: ReadTotals) async throws -> UInt64 {
        guard !plan.isDryRun, !plan.isDeferred, recorded.clients == nil, totals.accepted > 0,
            totals.waitingForApproval == 0,
            try await signer.client.totals(TotalsQuery(signer.account)).work[.waitingReadings] ?? 0
                > 0
        else { return 0 }
        let entries: [V1.DeferredEvidence] = try await signer.client
            .readingsToMint(of: signer.account).ready.filter { $0.waitingRows != nil }
            .suffix(Self.readyEntries)
        // Only entries of payments may be marked as derived, whatever this file is.
        let channel: ProtoChannel = recorded.source == .paymentEvent ? .api : recorded.source
        // A request for declared energy concerns only the rows of this import.
        var issuer: Signer = signer
        issuer.usesAllowance = false
        // A refused entry goes on waiting, and its rows are reported on their devices' pages.
        try await issuer.run(set: OperationRequest("readings-issue", roles: .metering)) {
            try await $0.mint(entries, channel: channel) { _, _ in }
        }
        var issued: UInt64 = 0
        for entry in entries {
            let before: UInt64 = entry.waitingWattHours ?? 0
            let after: UInt64? = try await signer.client.get(.deferredEvidence(entry.entry))
                .waitingWattHours
            issued += before - min(before, after ?? 0)
        }
        return issued
    }
}
