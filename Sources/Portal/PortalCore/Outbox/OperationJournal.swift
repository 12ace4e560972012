import Client
import Foundation
import GRDB
package import Ledger
package import Primitives
import Synchronization

/// The name of some work in the journal. Released versions have stored these numbers.
package struct JournalKey: Sendable {
    /// The part of the ledger in which a labelled transaction is searched for.
    package struct Scope: Sendable {
        let key: PublicKey
        let account: AccountID
        let action: ActionName

        package init(key: PublicKey, account: AccountID, action: ActionName) {
            self.key = key
            self.account = account
            self.action = action
        }

        var text: String { "\(key.hex) \(account) \(action)" }
    }

    /// At least four random or hashed bytes.
    var number: [UInt8]
    /// A fingerprint of the input, or empty.
    var request: String
    /// With a scope, each nonce carries a label by which a restored portal finds the transaction.
    let scope: Scope?
    /// How long the transactions are remembered.
    package var seconds: UInt64 = 7 * 86_400
    /// Numbers each step of a move, whose plan tells from the earlier steps what is left.
    package var stepNumber: (@Sendable (_ number: [UInt8], _ step: Int) -> [UInt8])?

    package init(number: [UInt8], request: String = "", scope: Scope? = nil, isMove: Bool = false) {
        self.number = number
        self.request = request
        self.scope = scope
        guard isMove else { return }
        stepNumber = { $1 == 0 ? $0 : Digest.sha256($0 + Array("\($1)".utf8)).bytes }
    }

    package init(_ name: String) { self.init(number: Digest.sha256(Array(name.utf8)).bytes) }

    fileprivate var label: UInt32 { number.prefix(4).reduce(0) { $0 << 8 | UInt32($1) } }

    /// The steps before the last one.
    fileprivate var leading: JournalKey {
        var key: JournalKey = .init(number: Digest.sha256(number + Array("repeatable".utf8)).bytes)
        key.seconds = seconds
        return key
    }

    fileprivate func step(_ position: Int) -> JournalKey {
        var key: JournalKey = self
        key.number = stepNumber?(number, position) ?? number
        return key
    }
}

/// Stands in for rounds where transactions are sent singly: under rules 10, for operations that
/// began under them, and for work that is no plan.
///
/// Each transaction is stored before it is sent. A repetition first asks the ledger what became
/// of them, and replaces a refused one only under the same nonce.
final class OperationJournal: TransactionJournal {
    /// What earlier runs have done.
    struct Progress {
        /// Nil if they have signed nothing.
        var steps: [SingleStep]?
        /// Set if they have done everything.
        var result: RequestRow.Result?
    }

    /// An attempt of an earlier run has become final since ``resume()``.
    struct Stale: Error {}

    private struct State {
        /// The nonce of an earlier attempt that may still become final.
        var reusedNonce: Nonce?
        /// The transactions of this run.
        var own: Set<Digest> = []
        var finalSteps: Int = 0
        var isLastStep: Bool = true
        var result: LogIndex?
    }

    private let key: JournalKey
    private let store: PortalStore
    private let client: NodeClient
    private let state: Mutex<State> = .init(State())

    init(_ key: JournalKey, _ store: PortalStore, _ client: NodeClient) {
        self.key = key
        self.store = store
        self.client = client
    }

    var hasSteps: Bool { state.withLock { $0.finalSteps > 0 } }
    private var current: JournalKey { key.step(state.withLock { $0.finalSteps }) }

    /// Settles the attempts of earlier runs, so that none becomes final behind a new plan's back.
    ///
    /// - Throws: ``Client/KeyOfOtherRequest``, or that an attempt is pending.
    func resume() async throws -> Progress {
        var steps: [SingleStep] = []
        while let result = try await settle(current) {
            guard key.stepNumber != nil, let entry = result.number else {
                return Progress(result: result)
            }
            steps.append(try await client.singleStep(at: LogIndex(entry)))
            state.withLock { $0.finalSteps += 1 }
        }
        let leading: [Data] = try await store.attempts(of: key.leading).compactMap(\.bytes)
        for bytes in leading {
            guard case .final(let entry) = try await client.resend(bytes) else { continue }
            steps.append(try await client.singleStep(at: entry, signed: bytes))
            state.withLock { $0.finalSteps += 1 }
        }
        let hasBegun: Bool = !leading.isEmpty || state.withLock { $0.reusedNonce != nil }
        return Progress(steps: steps.isEmpty && !hasBegun ? nil : steps)
    }

    func recording<Value>(_ work: () async throws -> Value) async throws -> Value {
        do {
            return try await Signer.$journal.withValue(self) { try await work() }
        } catch let error where key.scope != nil && !(error is Stale) {
            // A node that was behind has caught up before it refuses a transaction.
            if (error as? ClientFailure)?.isRefusal ?? true { try await requireNoEarlierAttempt() }
            throw error
        }
    }

    /// Nil if the step has to be signed.
    private func settle(_ step: JournalKey) async throws -> RequestRow.Result? {
        if step.scope == nil, let stored = try await storedResult(of: step) { return stored }
        let attempts: [Attempt] = try await store.attempts(of: step)
        if step.scope != nil, !step.request.isEmpty,
            attempts.contains(where: { !$0.request.isEmpty && $0.request != step.request })
        {
            throw KeyOfOtherRequest()
        }
        var entry: LogIndex? = try await finalEntry(of: step)
        if entry == nil, let last = attempts.last, let bytes = last.bytes {
            switch try await client.resend(bytes) {
            case .final(let final): entry = final
            // An older attempt with the same nonce may be the one that used it.
            case .superseded: entry = try await finalEntry(of: step)
            case .refused: state.withLock { $0.reusedNonce = last.nonce }
            }
        }
        // Each step of a move is known by its own entry.
        let result: UInt64? = step.stepNumber == nil ? attempts.last?.result : nil
        return entry.map { RequestRow.Result(entries: [$0], number: result ?? $0.rawValue) }
    }

    /// Released versions stored “done”, an entry, or a URL with the request's fingerprint.
    private func storedResult(of step: JournalKey) async throws -> RequestRow.Result? {
        guard let words = try await store.sentForm(step.number) else { return nil }
        let result: String? = words.first { $0.contains("/") } ?? words.first
        let number: UInt64? = result?.numberAtEndOfPath.map { UInt64(clamping: $0) }
        if words.count == 2, !step.request.isEmpty, !words.contains(step.request) {
            throw KeyOfOtherRequest(entry: number.map { LogIndex($0) })
        }
        return RequestRow.Result(entries: [], number: number)
    }

    /// - Throws: that an attempt of an earlier run is pending.
    func finalEntry(of step: JournalKey) async throws -> LogIndex? {
        if let scope = step.scope { try await findLabelled(in: scope) }
        let own: Set<Digest> = state.withLock { $0.own }
        var pending: Digest?
        for attempt in try await store.attempts(of: step) where !own.contains(attempt.id) {
            switch try await client.find(.transaction(attempt.id)) {
            case .pending: pending = attempt.id
            case .final(let record): return record.entry
            case .refused, nil: continue
            }
        }
        if let pending { throw ClientFailure.unsettled(transaction: pending.hex) }
        return nil
    }

    private func requireNoEarlierAttempt() async throws {
        guard try await finalEntry(of: current) == nil else { throw Stale() }
    }

    /// Stores the labelled transactions that the ledger has and the portal's file lacks, as it does
    /// after a restore.
    private func findLabelled(in scope: JournalKey.Scope) async throws {
        let known: UInt64 = try await store.highestFinalNonce(in: scope)
        let highest: UInt64 = try await client.nextNonce(of: scope.key).rawValue - 1
        // Each labelled transaction raises the high 32 bits.
        guard highest >> 32 > known >> 32 else { return }
        let now: UInt64 = store.clock.seconds
        var found: [SQL] = []
        try await client.forEach(.transactions(account: scope.account, action: scope.action)) {
            entry in
            guard entry.time.rawValue + key.seconds >= now else { return false }
            guard let signer = entry.signers.first, signer.publicKey == scope.key else {
                return true
            }
            guard signer.nonce >> 32 > known >> 32 else { return false }
            found.append(
                """
                INSERT INTO outbox VALUES (\(Data(entry.id.bytes)), NULL, '', \(scope.text),
                    \(Int64(clamping: signer.nonce)), NULL, 1, \(now + key.seconds), NULL)
                ON CONFLICT (id) DO UPDATE SET is_final = 1
                """)
            return true
        }
        if !found.isEmpty { try await store.write(found.joined(separator: ";\n")) }
    }

    /// For the write that stores the request's result.
    var closingStatements: [SQL] {
        let last: Int = key.stepNumber == nil ? 0 : state.withLock { $0.finalSteps }
        return ((0...last).map(key.step) + [key.leading]).flatMap { step -> [SQL] in
            let number: Data = .init(step.number)
            // If there were several attempts, the next search of the ledger marks the final one.
            let marking: SQL = """
                UPDATE outbox SET bytes = NULL, is_final = is_final
                    OR (SELECT count(*) FROM outbox WHERE operation = \(number)) = 1
                WHERE operation = \(number)
                """
            return ["DELETE FROM outbox WHERE operation = \(number) AND scope IS NULL", marking]
        }
    }

    func nonceChoice() -> NonceChoice {
        if let reused = state.withLock({ $0.reusedNonce.take() }) { return .exactly(reused) }
        return key.scope == nil || isLeading ? .next : .labelled(current.label)
    }

    func willSign(isLast: Bool, result: LogIndex?) {
        state.withLock { ($0.isLastStep, $0.result) = (isLast, result) }
    }

    private var isLeading: Bool { key.stepNumber == nil && state.withLock { !$0.isLastStep } }

    func record(_ transactions: [SignedBytes]) async throws {
        // The nonce may come from a newer state than the last check saw, and an earlier attempt
        // may be final in that state.
        try await requireNoEarlierAttempt()
        try await store.record(
            transactions, of: isLeading ? key.leading : current,
            result: state.withLock { $0.result })
        state.withLock { $0.own.formUnion(transactions.map(\.id)) }
    }

    /// They stay stored, since they show a later run what is done.
    func noteDecided(_ transactions: [Digest]) {
        state.withLock { $0.finalSteps += transactions.count }
    }

    func discard(_ transaction: SignedBytes) async throws {
        try await store.discard(transaction.id)
    }
}

extension Outbox {
    /// Whether the first step of some work was sent singly, and is final.
    package func hasSingleSteps(_ key: JournalKey) async throws -> Bool {
        try await OperationJournal(key, store, client).finalEntry(of: key.step(0)) != nil
    }

    /// Runs work that skips what the ledger already has, such as an import. The transactions of an
    /// interrupted run are settled first, so that none of them becomes final behind its back.
    package func resuming(_ key: JournalKey, _ work: () async throws -> Void) async throws {
        let earlier: [Attempt] = try await store.attempts(of: key)
        for bytes in earlier.compactMap(\.bytes) { _ = try await client.resend(bytes) }
        let journal: InFlightJournal = .init(key: key, store: store)
        journal.noteDecided(earlier.map(\.id))
        try await Signer.$journal.withValue(journal) { try await work() }
        try await store.record([], of: key, replacing: store.attempts(of: key).map(\.id))
    }
}

/// Stores only the transactions that are on their way.
private final class InFlightJournal: TransactionJournal {
    private let key: JournalKey
    private let store: PortalStore
    /// Deleted with the next write, which saves a sync.
    private let decided: Mutex<[Digest]> = .init([])

    init(key: JournalKey, store: PortalStore) {
        self.key = key
        self.store = store
    }

    func nonceChoice() -> NonceChoice { .next }

    func record(_ transactions: [SignedBytes]) async throws {
        let old: [Digest] = decided.withLock { ids in
            defer { ids = [] }
            return ids
        }
        try await store.record(transactions, of: key, replacing: old)
    }

    func noteDecided(_ transactions: [Digest]) { decided.withLock { $0 += transactions } }

    func discard(_ transaction: SignedBytes) async throws {
        try await store.discard(transaction.id)
    }
}

/// One transaction that was signed for a step.
private struct Attempt: Sendable {
    let id: Digest
    let request: String
    let nonce: Nonce
    /// Nil once it is known to be final.
    let bytes: Data?
    /// The number that its operation answers with; nil for its own entry.
    let result: UInt64?
}

extension PortalStore {
    /// The oldest first.
    fileprivate func attempts(of key: JournalKey) async throws -> [Attempt] {
        try await read(
            """
            SELECT rowid, * FROM outbox WHERE operation = \(Data(key.number))
            UNION ALL
            SELECT rowid, * FROM outbox WHERE scope = \(key.scope?.text)
                AND nonce & 4294967295 = \(key.label) AND operation IS NULL
            ORDER BY 1
            """
        ) { row in
            Digest(bytes: row.bytes("id")).map {
                Attempt(
                    id: $0, request: row["request"], nonce: Nonce(row.unsigned("nonce")),
                    bytes: row["bytes"], result: row["result"])
            }
        }
    }

    /// - Parameter replacing: transactions that are deleted in the same write.
    fileprivate func record(
        _ transactions: [SignedBytes], of key: JournalKey, replacing: [Digest] = [],
        result: LogIndex? = nil
    ) async throws {
        let expiry: UInt64 = clock.seconds + key.seconds
        try await queue.write { db in
            for id in replacing {
                try db.execute(literal: "DELETE FROM outbox WHERE id = \(Data(id.bytes))")
            }
            for transaction in transactions {
                try db.execute(
                    literal: """
                        INSERT OR REPLACE INTO outbox VALUES (\(Data(transaction.id.bytes)),
                            \(Data(key.number)), \(key.request), \(key.scope?.text),
                            \(Int64(clamping: transaction.nonce.rawValue)), \(transaction.bytes),
                            0, \(expiry), \(result?.rawValue))
                        """)
            }
        }
    }

    fileprivate func discard(_ transaction: Digest) async throws {
        try await write("DELETE FROM outbox WHERE id = \(Data(transaction.bytes))")
    }

    /// Up to this nonce, the file has all labelled transactions of the scope.
    fileprivate func highestFinalNonce(in scope: JournalKey.Scope) async throws -> UInt64 {
        try await read(
            """
            SELECT coalesce(max(nonce), 0) AS nonce FROM outbox
            WHERE scope = \(scope.text) AND is_final = 1
            """
        ) { $0.unsigned("nonce") }.first ?? 0
    }

    /// The words that are stored under a number.
    package func sentForm(_ number: [UInt8]) async throws -> [String]? {
        try await read("SELECT answer FROM sent_form WHERE number = \(Data(number))") {
            ($0["answer"] as String).split(separator: " ").map(String.init)
        }.first
    }
}

extension String {
    /// The number of the entry or job that this URL names.
    package var numberAtEndOfPath: Int64? { split(separator: "/").last.flatMap { Int64($0) } }
}
