import Client
import Ledger
import Localization
import PortalCore
import Primitives
import Synchronization
import Wire
import Workflows

/// Signs the approvals that reviewers' standing approvals call for.
final class ApproveProductLines: Routine {
    /// What a standing approval has dealt with.
    private struct Progress {
        let logSize: UInt64
        /// The latest entry of each action that concerns it.
        let entries: [LogIndex?]
    }

    /// Other refusals, such as that of an expired transaction, are tried again.
    private static let lasting: [RefusalCode?] = [
        .reviewerLimitReached, .reviewerNotIndependent, .keyRemoved,
    ]

    let schedule: Schedule = .init(
        "order", step: "standing approvals", every: .seconds(3), atOnce: 2,
        timeLimit: .seconds(3_600))
    private let context: PortalContext
    private let progress: Mutex<[Int64: Progress]> = .init([:])

    init(_ context: PortalContext) { self.context = context }

    func due(at now: Timestamp) async throws -> [Int64] {
        let orders: [StandingOrder] = try await context.store.standingApprovals().filter {
            $0.result == nil
        }
        guard !orders.isEmpty else { return [] }
        let logSize: UInt64 = try await context.client.get(.status).logSize
        return orders.filter { order in progress.withLock { $0[order.id]?.logSize } != logSize }
            .map(\.id)
    }

    func run(_ id: Int64, at now: Timestamp) async throws {
        guard let order = try await context.store.standingApprovals().first(where: { $0.id == id }),
            order.result == nil, let line = order.terms.productLine
        else { return }
        let logSize: UInt64 = try await context.client.get(.status).logSize
        let entries: [LogIndex?] = try await latestEntries(
            about: line.owner, reviewer: order.account)
        // Its key may not be final yet.
        if progress.withLock({ $0[id]?.entries }) != entries || line.until <= now,
            try await context.client.find(.key(order.publicKey)) != nil
        {
            do {
                try await approve(line, order)
            } catch ClientFailure.refused(let reason) where Self.lasting.contains(reason.code) {
                try await stop(order, line, because: reason.phrase)
            } catch let end as ProductLine.Ended {
                try await stop(order, line, because: end.reason)
            }
        }
        progress.withLock { $0[id] = Progress(logSize: logSize, entries: entries) }
    }

    private func stop(_ order: StandingOrder, _ line: ProductLine, because reason: Phrase)
        async throws
    {
        let delegates: [AccountID] = try await context.client.get(.account(line.owner)).delegates
        try await context.store.stop(
            order, on: LogIndex(line.papers), because: reason,
            notifying: Set(delegates + [order.account, line.owner]))
    }

    private func latestEntries(about owner: AccountID, reviewer: AccountID) async throws
        -> [LogIndex?]
    {
        let own: [ActionName] = [
            .registerDevices, .updateDevice, .reviewDocument, .suspendDevice, .suspendAccount,
            .recall,
        ]
        var entries: [LogIndex?] = []
        for (party, action) in own.map({ (owner, $0) }) + [
            (nil, .inspect), (reviewer, .changeKeys),
        ] as [(AccountID?, ActionName)] {
            entries.append(
                try await context.client.first(.transactions(account: party, action: action))?.entry
            )
        }
        return entries
    }

    private func approve(_ line: ProductLine, _ order: StandingOrder) async throws {
        guard
            let key = try await context.keys.open(
                order.seed, at: StandingOrder.place(order.publicKey)),
            try await context.client.validKey(order.publicKey) != nil
        else {
            throw ClientFailure.refused(
                FailureReason(.keyRemoved))
        }
        let business: Business = .init(
            context.signer(order.account, key), channel: .web, preparePhoto: PhotoEncoder.prepare)
        // The plan has only what the ledger lacks, so no run needs the key of an earlier one.
        _ = try await business.signer.run(OperationRequest("approve-product-line"), channel: .web) {
            try await ReviewSteps(business: business, plan: $0).approveNewDevices(of: line)
        }
    }
}
