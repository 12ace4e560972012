import Client
import Foundation
package import Ledger
package import Primitives
import Synchronization

/// Makes the work of forms, tokens, orders and jobs happen exactly once.
///
/// Every transaction is stored before it is sent. When an operation is requested again, the ledger
/// is asked what became of its transactions, and only then is anything signed. Operations that must
/// also survive a restore from an older backup put a label into their nonce, by which the ledger
/// itself shows them.
package final class Outbox: Sendable {
    /// A piece of work that is done once.
    package struct Operation: Sendable {
        /// At least four random or hashed bytes.
        package var number: [UInt8]
        /// A fingerprint of the input, stored with the transactions.
        package var request: String
        /// Nil for an operation that is not requested again after a restore.
        package var scope: Scope?
        /// How long the operation is remembered.
        package var seconds: UInt64

        package init(
            number: [UInt8], request: String = "", scope: Scope? = nil, seconds: UInt64 = 7 * 86_400
        ) {
            self.number = number
            self.request = request
            self.scope = scope
            self.seconds = seconds
        }

        var label: UInt32 { number.prefix(4).reduce(0) { $0 << 8 | UInt32($1) } }
    }

    /// The part of the ledger in which a labelled transaction is searched for.
    package struct Scope: Sendable {
        package let key: PublicKey
        package let account: AccountID
        package let action: ActionName

        package init(key: PublicKey, account: AccountID, action: ActionName) {
            self.key = key
            self.account = account
            self.action = action
        }

        var text: String { "\(key.hex) \(account) \(action)" }
    }

    /// An earlier attempt of the operation is on the ledger.
    struct Done: Error {
        let entry: LogIndex
        /// Empty if only the ledger remembers the attempt.
        let request: String
    }

    /// A labelled operation was started with another input.
    package struct OtherRequest: Error {}

    /// The result of a request for an operation.
    package enum Outcome<Value: OperationResult> {
        case done(Value)
        /// An earlier request has done it, possibly with another input under the same number.
        case doneBefore(Value, isSameInput: Bool)
        /// Another task runs it, or version 0.6.0 has left it without a result.
        case running

        package var result: Value? {
            switch self {
            case .done(let result), .doneBefore(let result, _): result
            case .running: nil
            }
        }
    }

    private let store: PortalStore
    private let client: NodeClient
    /// Kept in memory only, so that a kill leaves no operation running.
    private let running = Mutex<Set<[UInt8]>>([])

    init(_ store: PortalStore, _ client: NodeClient) {
        self.store = store
        self.client = client
    }

    /// Runs `work` unless the operation is done.
    ///
    /// - Parameter recovered: the result of an attempt that became final without one being stored.
    /// - Throws: ``Client/ClientFailure/unsettled(transaction:_:)`` while an attempt is pending.
    package func once<Value>(
        _ operation: Operation, recovered: (LogIndex) async throws -> Value,
        work: () async throws -> Value
    ) async throws -> Outcome<Value> {
        guard running.withLock({ $0.insert(operation.number).inserted }) else { return .running }
        defer { _ = running.withLock { $0.remove(operation.number) } }
        if let text = try await store.result(of: operation.number) {
            let words: [String] = text.split(separator: " ").map(String.init)
            guard !words.isEmpty, let (result, request) = Value.decode(words) else {
                return .running
            }
            return .doneBefore(result, isSameInput: request == nil || request == operation.request)
        }
        do {
            let result: Value = try await attempt(operation, work)
            try await finish(operation, result, request: operation.request)
            return .done(result)
        } catch let done as Done {
            let result: Value = try await recovered(done.entry)
            let request: String = done.request.isEmpty ? operation.request : done.request
            try await finish(operation, result, request: request)
            return .doneBefore(result, isSameInput: request == operation.request)
        }
    }

    /// - Throws: ``Done``.
    private func attempt<Value>(_ operation: Operation, _ work: () async throws -> Value)
        async throws -> Value
    {
        let journal: OperationJournal = OperationJournal(operation, store, client)
        try await journal.resume()
        do {
            return try await Signer.$journal.withValue(journal) { try await work() }
        } catch let error where operation.scope != nil && !(error is Done) {
            // A node that was behind has caught up before it refuses a transaction.
            if (error as? ClientFailure)?.isRefusal ?? true { try await journal.checkLedger() }
            throw error
        }
    }

    private func finish(_ operation: Operation, _ result: some OperationResult, request: String)
        async throws
    {
        let text: String = result.storedWords(request: request).joined(separator: " ")
        try await store.finish(operation, text, at: store.clock.seconds)
    }

    /// Whether a transaction of the operation is final.
    package func isOnLedger(_ operation: Operation) async throws -> Bool {
        do {
            try await OperationJournal(operation, store, client).checkLedger()
            return false
        } catch is Done {
            return true
        }
    }

    /// Runs work that skips what the ledger already has, such as an import. The transactions of an
    /// interrupted run are settled first, so that none of them becomes final behind its back.
    package func resuming(_ operation: Operation, _ work: () async throws -> Void) async throws {
        let earlier = try await store.attempts(of: operation)
        for bytes in earlier.compactMap(\.bytes) { _ = try await client.resend(bytes) }
        let journal = InFlightJournal(operation: operation, store: store)
        journal.noteDecided(earlier.map(\.id))
        try await Signer.$journal.withValue(journal) { try await work() }
        let ids = try await store.attempts(of: operation).map(\.id)
        try await store.record([], of: operation, replacing: ids, at: store.clock.seconds)
    }
}

/// Stores only the transactions that are on their way.
private final class InFlightJournal: TransactionJournal {
    private let operation: Outbox.Operation
    private let store: PortalStore
    /// Deleted with the next write, which saves a sync.
    private let decided = Mutex<[Digest]>([])

    init(operation: Outbox.Operation, store: PortalStore) {
        self.operation = operation
        self.store = store
    }

    func nonceChoice() -> NonceChoice { .next }

    func record(_ transactions: [SignedBytes]) async throws {
        let old = decided.withLock { ids in
            defer { ids = [] }
            return ids
        }
        try await store.record(transactions, of: operation, replacing: old, at: store.clock.seconds)
    }

    func noteDecided(_ transactions: [Digest]) { decided.withLock { $0 += transactions } }

    func discard(_ transaction: SignedBytes) async throws {
        try await store.discard(transaction.id)
    }
}
