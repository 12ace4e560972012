import FairShares
package import Foundation
package import Gateway
package import Ledger
package import LedgerSchema
package import Primitives
import Replica
import Store
package import Wire

extension NodeGateway {
    /// How long a client waits until the node knows that its state is up to date.
    private static let catchUpMilliseconds = 5_000

    /// Between two looks at whether others have something to do.
    private static let checksAtOnce = 16

    /// A checked transaction, and its place in the request.
    private typealias Ready = (place: Int, submission: Inbox.Submission)

    package func submit(_ transactions: [[UInt8]]) async -> [Result<Digest, any Error>] {
        var results: [Result<Digest, any Error>] = []
        // Handed in together, they are judged and passed on together.
        var ready: [Ready] = []
        // One question to the authorities is enough, however many have keys that nobody knows.
        var caughtUp: Result<Void, any Error>?
        for (place, bytes) in transactions.enumerated() {
            if place % NodeGateway.checksAtOnce == NodeGateway.checksAtOnce - 1 {
                await Task.yield()
            }
            do {
                let transaction = try Transaction(decoding: Data(bytes), network: network.hash)
                results.append(.success(transaction.id))
                if inbox.holds(transaction) { continue }
                // Of those who are known nothing has to be looked up: the driver finds what is
                // final.
                var sender: AccountID? = signers.sender(of: transaction)
                if sender == nil {
                    // One of those before it may register its key.
                    handIn(&ready, &results)
                    let found: Lookup = try await lookUpByNow(transaction, &caughtUp)
                    if found.isFinal { continue }
                    sender = found.signer?.account
                }
                // An id does not cover the signatures, so a known id does not vouch for them.
                let signed: CheckedTransaction = try .init(checking: transaction)
                let account: AccountID = sender ?? Admission.unknownSender
                try await admission.charge(transaction, to: account)
                ready.append((place, (checked.verifyingMeters(signed), account)))
            } catch {
                results[place...] = [.failure(error)]
            }
        }
        handIn(&ready, &results)
        return results
    }

    /// Gives checked transactions to the driver; the results of those that it cannot take are
    /// replaced.
    private func handIn(
        _ ready: inout [Ready],
        _ results: inout [Result<Digest, any Error>]
    ) {
        guard !ready.isEmpty else { return }
        defer { ready = [] }
        if let reason = health.refusesSubmissions {
            for (place, _) in ready {
                results[place] = .failure(GatewayError.unavailable(reason))
            }
            return
        }
        for (_, submission) in ready { checked.remember(submission.transaction) }
        for (item, acceptance) in zip(ready, inbox.submit(ready.map(\.submission))) {
            switch acceptance {
            case .taken, .known: break
            case .full: results[item.place] = .failure(GatewayError.busy)
            case .closed:
                results[item.place] = .failure(GatewayError.unavailable("the node is stopping"))
            }
        }
    }

    /// Whether a transaction is final, and else who has signed it.
    private typealias Lookup = (isFinal: Bool, signer: KnownSigners.Signer?)

    /// As ``lookUp(_:)``; where nobody has signed whom the state knows, in a state that is known
    /// to be up to date.
    private func lookUpByNow(
        _ transaction: Transaction, _ caughtUp: inout Result<Void, any Error>?
    ) async throws -> Lookup {
        do {
            return try await lookUp(transaction)
        } catch let refusal as Refusal where refusal.code == .unknownKey && peering != nil {
            // Registered by a block that another node has, and this one not yet?
            if caughtUp == nil {
                do {
                    try await catchUp()
                    caughtUp = .success(())
                } catch {
                    caughtUp = .failure(error)
                }
            }
            try caughtUp?.get()
            return try await lookUp(transaction)
        }
    }

    /// Whether these very bytes are final; the same answer as when they became so.
    ///
    /// - Throws: a refusal where nobody has signed whom the state knows.
    private func lookUp(_ transaction: Transaction) async throws -> Lookup {
        let vouched = transaction.signers.contains { inbox.hasSigner($0.key) }
        let count = signers.changeCount
        let found = try await read { access -> Lookup in
            if let index = try access.index(of: transaction.id) {
                let isSame: Bool = try zip(index.rawValue..., transaction.steps).allSatisfy {
                    try access.transactionBytes(at: LogIndex($0)) == $1.bytes
                }
                return (isSame, nil)
            }
            do {
                return (false, try KnownSigners.require(of: transaction, access))
            } catch is Refusal where vouched {
                return (false, nil)
            }
        }
        if let signer = found.signer { signers.remember(signer, seenAt: count) }
        return found
    }

    /// Waits until the state has all that is final by now.
    package func catchUp() async throws {
        let verdict = PendingDecision()
        inbox.put(.inquired(verdict))
        let decision = await verdict.decision(
            withinMilliseconds: NodeGateway.catchUpMilliseconds, inbox.deadlines)
        guard let decision else {
            throw GatewayError.unavailable(
                "too few authorities answer for this node to know whether it is up to date")
        }
        _ = try decision.get()
    }

    package func settled(
        _ id: Digest, withinMilliseconds limit: Int
    ) async throws -> SettledTransaction? {
        // What waits is not in the store, and what was decided lately is remembered.
        guard let verdict = inbox.verdict(of: id) else { return try await stored(id) }
        let decision = await Turn.waiting {
            await verdict.decision(withinMilliseconds: limit, inbox.deadlines)
        }
        switch decision {
        case .success(let settled): return settled
        case .failure(let error):
            // It may have become final on another way all the same.
            if let settled = try await stored(id) { return settled }
            throw error
        case nil: return nil
        }
    }

    private func stored(_ id: Digest) async throws -> SettledTransaction? {
        try await read { access in
            try access.place(of: id).map { SettledTransaction(id: id, place: $0) }
        }
    }

    package func isPending(_ id: Digest) async -> Bool {
        inbox.isPending(id) || inbox.verdict(of: id)?.openUntil.map { now <= $0 } == true
    }

    package func refusal(of id: Digest) async -> Refusal? { inbox.verdict(of: id)?.refusal }

    package func operationState(_ id: Data, of key: PublicKey) async throws -> OperationState {
        try await readNow { try $0.operationState(id, of: key, at: $1) }
    }

    package func dryRun(steps: [UnsignedStep]) async throws -> [ProtoReceipt] {
        let network: Digest = network.hash
        return try await readNow { try $0.dryRun(steps: steps, network: network, at: $1) }
            .map(\.receipt)
    }

    package func dryRun(
        reads: [ReadRow], of account: AccountID, replacing replaced: [ProtoReplacedReads] = [],
        isDeferred: Bool = false, takesEvidence: Bool = false
    ) async throws -> ReadsDryRun {
        let network = network.hash
        let time = now
        return try await read { access in
            guard var parameters = try access.parameters(at: time) else {
                return ReadsDryRun(refusals: [])
            }
            // The expected generation only decides whether deferred rows wait for a review.
            if isDeferred { parameters.expectationSigmasPpm = 0 }
            var execution = BlockExecution(
                context: BlockContext(
                    network: network, height: Height(0), time: time, parameters: parameters,
                    logSize: 0), over: access)
            let refusals: [RowRefusal] = try execution.dryRun(
                reads: reads, of: account, replacing: replaced, takesEvidence: takesEvidence)
            return ReadsDryRun(refusals: refusals, lostWattHours: execution.lostWattHours)
        }
    }

    package func dryRun(grading rows: [ReadRow], of account: AccountID, spent: UInt64) async throws
        -> [RowOutcome]
    {
        let time: Timestamp = now
        return try await read { access in
            var trial: BlockExecution = try access.trial(at: time)
            return try trial.dryRun(grading: rows, of: account, spent: spent)
        }
    }

    package func dryRun(devices: [ProtoDeviceRegistration], of account: AccountID) async throws
        -> [RowRefusal]
    {
        let time: Timestamp = now
        return try await read { access in
            var trial: BlockExecution = try access.trial(at: time)
            return try trial.dryRun(devices: devices, of: account)
        }
    }
}
