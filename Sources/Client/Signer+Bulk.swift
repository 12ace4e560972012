import Foundation
import Ledger
import Primitives
package import Wire

/// Transactions that do not depend on each other, many in one request: they share a block and its
/// syncs, where one after the other would each wait for their own.
extension Signer {
    /// What one transaction is to do.
    struct Submission {
        let action: ProtoTransactionBody.OneOf_Action
        var reads: [ReadRow] = []
    }

    /// A transaction on its way, and the place of its submission in the list.
    typealias Sent = (place: Int, bytes: Data)

    /// Transactions in one request. The rest of the key's nonces is left to others who use it.
    static let atOnce = Int(LedgerLimits.nonceWindow) / 4

    /// Submits the first ``atOnce`` in one request, and waits until they are decided.
    ///
    /// - Parameters:
    ///   - submissions: with no more reads in all than one transaction may have, so that the
    ///     request is within a node's limit.
    ///   - isMinimal: whether receipts need no events.
    ///   - list: as for a single one.
    ///   - sending: told of transactions before they are sent. Of those with the same place only
    ///     the last one can become final.
    /// - Returns: for each that was sent, in order, what it would have given or thrown alone.
    func submit(
        firstOf submissions: [Submission], channel: ProtoChannel, isMinimal: Bool = false,
        itemsOf list: String? = nil, sending: ([Sent]) throws -> Void = { _ in }
    ) async throws -> [Result<FinalReceipt, any Error>] {
        let signed = try await sign(firstOf: submissions, channel: channel)
        try sending(Array(zip(signed.indices, signed)))
        try await Signer.journal?.record(signed.map { try SignedBytes($0) })
        let batch = try TransactionBatch(signed, isMinimal: isMinimal)
        let answers = try await client.sayingWhatFor { try await client.submit(batch) }
        var results: [Result<FinalReceipt, any Error>] = []
        // A node that has failed one is not waited for again and again.
        var failure: ClientFailure?
        for (place, answer) in answers.enumerated() {
            do {
                if let receipt = try receipt(in: answer, isMinimal: isMinimal, itemsOf: list) {
                    results.append(.success(receipt))
                    continue
                }
                if let failure { throw failure }
                let one = submissions[place]
                let receipt = try await submit(
                    one.action, reads: one.reads, channel: channel, itemsOf: list
                ) { try sending([(place, $0)]) }
                results.append(.success(receipt))
            } catch {
                if let error = error as? ClientFailure, !error.isRefusal { failure = error }
                results.append(.failure(error))
            }
        }
        return results
    }

    /// Submits independent actions, and stops after the request in which one fails.
    package func submit(
        all actions: [ProtoTransactionBody.OneOf_Action], channel: ProtoChannel
    ) async throws {
        for start in stride(from: 0, to: actions.count, by: Signer.atOnce) {
            let part = actions[start...].prefix(Signer.atOnce).map { Submission(action: $0) }
            for result in try await submit(firstOf: part, channel: channel, isMinimal: true) {
                _ = try result.get()
            }
        }
    }

    private func sign(
        firstOf submissions: [Submission], channel: ProtoChannel
    ) async throws -> [Data] {
        var body = try await body(for: Array(submissions.prefix(Signer.atOnce)), channel)
        var next: [Nonce] = []
        for key in keys { next.append(try await client.nextNonce(of: key.publicKey)) }
        return submissions.prefix(Signer.atOnce).map { one in
            body.action = one.action
            let signers = zip(keys, next).map { ($0, Signer.take($1, of: $0.publicKey)) }
            return Transaction.sign(body, reads: one.reads, keys: signers)
        }
    }

    /// Nil for one that has to be sent again by itself: another program took its nonce, or the node
    /// is too old to take several.
    private func receipt(
        in answer: NodeClient.Answer, isMinimal: Bool, itemsOf list: String?
    ) throws -> FinalReceipt? {
        guard answer.status != 404 else { return nil }
        do {
            try client.requireFinal(answer, itemsOf: list)
        } catch is NonceTaken {
            return nil
        }
        return try FinalReceipt(answer, isMinimal: isMinimal)
    }
}
