import Client
import Foundation
import GRDB
import Ledger
import Localization
import Primitives
import Wire

/// The way of one request through the ``Outbox``.
struct KeyedRequest: OperationStore {
    /// The request ended while its resumption waited, or its sender has lost access.
    struct Ended: Error {}

    let outbox: Outbox
    let own: AccountID
    let journal: JournalKey
    var work: StoredWork?
    /// Whether the portal runs it by itself.
    var isResumption: Bool = false

    private var store: PortalStore { outbox.store }

    func run<Value>(
        _ request: OperationRequest, by signer: Signer, channel: ProtoChannel,
        confirm: (Phrase) async throws -> Void, _ procedure: (Plan) async throws -> Value
    ) async throws -> FinishedOperation<Value> {
        try await inTurn(request, by: signer) { row, journal, progress in
            if let result = row.result {
                RepetitionLog.current?.add(isRepeated: true)
                return try await outbox.client.finishedOperation(
                    entries: result.entries.map { LogIndex($0) },
                    number: result.number.map { LogIndex($0) })
            }
            if row.isStored, let late = try await outbox.awaitedTransaction(of: row.name) {
                throw ClientFailure.unsettled(transaction: late.hex)
            }
            var request: OperationRequest = request
            request.isResumed = row.isStored
            request.singleSteps = progress
            var isPartlyDone: Bool = false
            var unkept: StoredWork? = work
            let wasPromised: Bool = outbox.isUnfinished(row)
            do {
                let done: FinishedOperation<Value> = try await signer.run(
                    request, channel: channel, confirm: confirm
                ) { plan in
                    isPartlyDone = !plan.earlier.isEmpty
                    let value: Value = try await procedure(plan)
                    try await save(&row)
                    if let work = unkept.take() {
                        try outbox.keep(
                            work, of: row, request, from: own, by: signer, channel: channel)
                    }
                    return value
                }
                row.result = .init(
                    entries: done.receipts.map(\.index), number: done.number?.rawValue)
                try await finish(row, journal)
                RepetitionLog.current?.add(isRepeated: done.value == nil)
                return done
            } catch let failure as ClientFailure where !failure.isRefusal {
                if case .unsettled(let transaction, _) = failure, row.isStored {
                    try await outbox.note(late: transaction, of: row)
                }
                throw interrupted(row, by: failure, mustGoOn: wasPromised || isPartlyDone)
            } catch let error where Self.isOfStorage(error) && (wasPromised || isPartlyDone) {
                // A full disk is no refusal, so work that has begun is resumed later.
                throw error
            } catch let error where !(error is CancellationError || error is OperationJournal.Stale)
            {
                outbox.forgetWork(of: row)
                // A request that has changed nothing leaves its key free.
                let isUsed: Bool = isPartlyDone || journal.hasSteps || row.result != nil
                if row.isStored, !isUsed { try await store.delete(row) }
                throw error
            }
        }
    }

    func once(_ request: OperationRequest, by signer: Signer, _ work: () async throws -> UInt64?)
        async throws -> UInt64?
    {
        try await inTurn(request, by: signer) { row, journal, _ in
            RepetitionLog.current?.add(isRepeated: row.result != nil)
            if let result = row.result { return result.number }
            row.result = .init(entries: [], number: try await work())
            try await finish(row, journal)
            return row.result?.number
        }
    }

    /// Waits for other runs of the request, and settles what they have left.
    private func inTurn<Value>(
        _ request: OperationRequest, by signer: Signer,
        _ body: (inout RequestRow, OperationJournal, [SingleStep]?) async throws -> Value
    ) async throws -> Value {
        let new: RequestRow = .init(request, from: own, by: signer, journal: journal.number)
        return try await outbox.turns.run(new.name.hex) {
            var row: RequestRow = try await store.row(like: new) ?? new
            if isResumption, !row.isStored || row.result != nil || !outbox.isUnfinished(row) {
                throw Ended()
            }
            var key: JournalKey = journal
            key.number = row.journal
            // The row has compared the request already.
            if row.isStored { key.request = "" }
            while true {
                let journal: OperationJournal = .init(key, store, outbox.client)
                let progress: OperationJournal.Progress =
                    row.result == nil ? try await journal.resume() : .init()
                if let result = progress.result {
                    row.result = result
                    try await finish(row, journal)
                }
                do {
                    return try await journal.recording {
                        try await body(&row, journal, progress.steps)
                    }
                } catch is OperationJournal.Stale {
                    continue
                }
            }
        }
    }

    /// Runs after a plan is made, so that an invalid request costs no write, and before anything
    /// is signed.
    private func save(_ row: inout RequestRow) async throws {
        if !row.isStored { try await store.save(row) }
        row.isStored = true
        // Access can end while a request waits for its turn, or between its rounds.
        if isResumption, try await !outbox.isPermitted(row.signer) { throw Ended() }
    }

    private static func isOfStorage(_ error: any Error) -> Bool {
        error is DatabaseError || error is POSIXError || error is CocoaError
    }

    private func finish(_ row: RequestRow, _ journal: OperationJournal) async throws {
        try await store.save(row, with: journal.closingStatements)
        outbox.forgetWork(of: row)
    }

    /// The portal goes on only with work that has begun, and says so. The user of any other
    /// request has been told that it failed, and may make a new one.
    private func interrupted(_ row: RequestRow, by failure: ClientFailure, mustGoOn: Bool)
        -> ClientFailure
    {
        guard outbox.isUnfinished(row) else { return failure }
        if case .unsettled = failure { return failure }
        guard mustGoOn || Task.isCancelled else {
            outbox.forgetWork(of: row)
            return failure
        }
        let promise: Phrase = Phrase("The portal will finish this request, so make no new one.")
        return .failed(Phrase(sentences: [failure.reason.phrase, promise]))
    }
}
