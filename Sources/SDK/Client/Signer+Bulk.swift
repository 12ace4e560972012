import Foundation
package import Ledger
import Primitives
import SwiftProtobuf
package import Wire

/// Transactions that do not depend on each other, many in one request: they share a block and its
/// syncs, where one after the other would each wait for their own.
extension Signer {
    /// What one transaction is to do.
    package struct Submission: Sendable {
        var action: ProtoTransactionBody.OneOf_Action
        let reads: [ReadRow]
        var conditions: [ProtoCondition] = []

        package init(action: ProtoTransactionBody.OneOf_Action, reads: [ReadRow] = []) {
            (self.action, self.reads) = (action, reads)
        }
    }

    /// A transaction on its way, and the place of its submission in the list.
    typealias Sent = (place: Int, bytes: Data)

    /// Transactions in one request. The rest of the key's nonces is left to others who use it.
    static let atOnce = Int(LedgerLimits.nonceWindow) / 4

    /// The room for transactions in a request, which a node limits to 1 MiB.
    private static let requestBytes = 1_000_000

    /// How often a list is sent again without a refused item, before its items are sent one by one.
    /// The ledger names only the first refused item, so resending for each would be quadratic.
    static let resends = 3

    /// Submits as many of the first ones as one request takes, and waits until they are decided.
    ///
    /// - Parameters:
    ///   - isMinimal: whether receipts need no events.
    ///   - list: as for a single one.
    ///   - sending: told of transactions before they are sent. Of those with the same place only
    ///     the last one can become final.
    /// - Returns: for each that was sent, in order, what it would have given or thrown alone.
    func submit(
        firstOf submissions: [Submission], channel: ProtoChannel, isMinimal: Bool = false,
        itemsOf list: String? = nil, sending: ([Sent]) throws -> Void = { _ in }
    ) async throws -> [Result<FinalReceipt, any Error>] {
        let submissions = fitting(submissions)
        if submissions.count == 1 {
            return [await submit(submissions[0], channel, itemsOf: list) { try sending([(0, $0)]) }]
        }
        let signed = try await sign(submissions, channel: channel)
        try sending(Array(zip(signed.indices, signed)))
        let journalled = Signer.journal == nil ? [] : try signed.map { try SignedBytes($0) }
        try await Signer.journal?.record(journalled)
        let batch = try TransactionBatch(signed, isMinimal: isMinimal)
        let answers = try await client.sayingWhatFor { try await client.submit(batch) }
        Signer.journal?.noteDecided(
            zip(journalled, answers).filter { $1.status != 202 && $1.status < 500 }.map(\.0.id))
        var results: [Result<FinalReceipt, any Error>] = []
        // A node that has failed one is not waited for again and again.
        var failure: ClientFailure?
        for (place, answer) in answers.enumerated() {
            do {
                if let receipt = try await receipt(
                    of: submissions[place], in: answer, isMinimal: isMinimal, itemsOf: list)
                {
                    results.append(.success(receipt))
                    continue
                }
                if let failure { throw failure }
                let result = await submit(submissions[place], channel, itemsOf: list) {
                    try sending([(place, $0)])
                }
                results.append(.success(try result.get()))
            } catch {
                if let error = error as? ClientFailure, !error.isRefusal { failure = error }
                results.append(.failure(error))
            }
        }
        return results
    }

    private func submit(
        _ one: Submission, _ channel: ProtoChannel, itemsOf list: String?,
        sending: (Data) throws -> Void
    ) async -> Result<FinalReceipt, any Error> {
        do {
            return .success(
                try await submit(
                    one.action, reads: one.reads, conditions: one.conditions, channel: channel,
                    itemsOf: list, sending: sending))
        } catch {
            return .failure(error)
        }
    }

    /// The first submissions, as many as one request takes and at least one.
    private func fitting(_ submissions: [Submission]) -> [Submission] {
        var room = Signer.requestBytes
        let count = submissions.prefix(Signer.atOnce).prefix { one in
            let body = ProtoTransactionBody.with {
                ($0.action, $0.conditions) = (one.action, one.conditions)
            }
            // Upper bounds for the rest of the body, a signer with its signature, and a reading.
            room -= body.canonicalBytes.count + 128 + 128 * keys.count + 48 * one.reads.count
            return room >= 0
        }.count
        return Array(submissions.prefix(max(1, count)))
    }

    private func sign(_ submissions: [Submission], channel: ProtoChannel) async throws -> [Data] {
        let submissions: [Submission] = try await withAllowanceChoice(submissions, channel: channel)
        var body = try await body(for: submissions, channel)
        var next: [Nonce] = []
        for key in keys { next.append(try await nextNonce(of: key)) }
        return try submissions.map { one in
            body.action = one.action
            body.conditions = one.conditions
            let signers: [(key: any AccountKey, nonce: Nonce)] = zip(keys, next).map {
                ($0, Signer.take($1, of: $0.publicKey))
            }
            return try Transaction.sign(body, reads: one.reads, accountKeys: signers)
        }
    }

    /// Nil for one that has to be sent again by itself: another program took its nonce, or its
    /// device has only just changed.
    private func receipt(
        of one: Submission, in answer: NodeClient.Answer, isMinimal: Bool, itemsOf list: String?
    ) async throws -> FinalReceipt? {
        do {
            try client.requireFinal(answer, itemsOf: list)
        } catch is NonceTaken {
            return nil
        } catch {
            guard try await cameTooSoon(one.action, error) else { throw error }
            return nil
        }
        return try FinalReceipt(answer, isMinimal: isMinimal)
    }
}
