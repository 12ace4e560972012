import Client
import Foundation
import Primitives
import Synchronization

/// The journal of one run of an operation. It knows the attempts of earlier runs.
final class OperationJournal: TransactionJournal {
    private struct State {
        /// The nonce of an earlier attempt that may still become final.
        var reusedNonce: Nonce?
        /// The transactions of this run.
        var own: Set<Digest> = []
    }

    private let operation: Outbox.Operation
    private let store: PortalStore
    private let client: NodeClient
    private let state = Mutex(State())

    init(_ operation: Outbox.Operation, _ store: PortalStore, _ client: NodeClient) {
        self.operation = operation
        self.store = store
        self.client = client
    }

    /// The transactions that do not show that the operation is done are stored apart.
    private var repeatableSteps: Outbox.Operation {
        Outbox.Operation(
            number: Digest.sha256(operation.number + Array("repeatable".utf8)).bytes,
            seconds: operation.seconds)
    }

    /// Settles the attempts of earlier runs. It returns only if something must be signed.
    ///
    /// - Throws: ``Outbox/Done``, ``Outbox/OtherRequest``, or that an attempt is pending.
    func resume() async throws {
        let attempts = try await store.attempts(of: operation)
        if operation.scope != nil,
            attempts.contains(where: { !$0.request.isEmpty && $0.request != operation.request })
        {
            throw Outbox.OtherRequest()
        }
        try await checkLedger()
        // The work decides by the ledger what is left, so no step may become final behind its back.
        for bytes in try await store.attempts(of: repeatableSteps).compactMap(\.bytes) {
            _ = try await client.resend(bytes)
        }
        guard let last = attempts.last, let bytes = last.bytes else { return }
        switch try await client.resend(bytes) {
        case .final(let entry): throw Outbox.Done(entry: entry, request: last.request)
        // An older attempt with the same nonce may be the one that used it.
        case .superseded: try await checkLedger()
        case .refused: state.withLock { $0.reusedNonce = last.nonce }
        }
    }

    /// - Throws: ``Outbox/Done`` if an attempt of an earlier run is final, or that one is pending.
    func checkLedger() async throws {
        if let scope = operation.scope { try await findLabelled(in: scope) }
        let own = state.withLock { $0.own }
        var pending: Digest?
        for attempt in try await store.attempts(of: operation) where !own.contains(attempt.id) {
            switch try await client.find(.transaction(attempt.id)) {
            case .pending: pending = attempt.id
            case .final(let record):
                throw Outbox.Done(entry: record.entry, request: attempt.request)
            case .refused, nil: continue
            }
        }
        if let pending {
            throw ClientFailure.unsettled(
                transaction: pending.hex)
        }
    }

    /// Stores the labelled transactions that the ledger has and the portal's file lacks, as it does
    /// after a restore.
    private func findLabelled(in scope: Outbox.Scope) async throws {
        let known = try await store.highestFinalNonce(in: scope)
        let highest = try await client.nextNonce(of: scope.key).rawValue - 1
        // Each labelled transaction raises the high 32 bits.
        guard highest >> 32 > known >> 32 else { return }
        let since = store.clock.seconds - min(operation.seconds, store.clock.seconds)
        var found: [(id: Digest, nonce: Nonce)] = []
        try await client.forEach(.transactions(account: scope.account, action: scope.action)) {
            entry in
            guard entry.time.rawValue >= since else { return false }
            guard let signer = entry.signers.first, signer.publicKey == scope.key else {
                return true
            }
            guard signer.nonce >> 32 > known >> 32 else { return false }
            found.append((entry.id, Nonce(signer.nonce)))
            return true
        }
        try await store.recordFound(
            found, in: scope, until: store.clock.seconds + operation.seconds)
    }

    func nonceChoice() -> NonceChoice {
        if let reused = state.withLock({ $0.reusedNonce.take() }) { return .exactly(reused) }
        return operation.scope == nil ? .next : .labelled(operation.label)
    }

    func record(_ transactions: [SignedBytes]) async throws {
        // The nonce may come from a newer state than the last check saw, and an earlier attempt
        // may be final in that state.
        try await checkLedger()
        try await store.record(
            transactions, of: Signer.isRepeatable ? repeatableSteps : operation,
            at: store.clock.seconds)
        state.withLock { $0.own.formUnion(transactions.map(\.id)) }
    }

    /// They stay stored, since they show a later attempt that the operation is done.
    func noteDecided(_ transactions: [Digest]) {}

    func discard(_ transaction: SignedBytes) async throws {
        try await store.discard(transaction.id)
    }
}
