package import Foundation
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// Signed transactions on their way in one request, which is answered with where they became final.
package struct TransactionBatch: Sendable {
    package let path: String
    package let body: [UInt8]
    package let prefer: String
    private let count: Int

    /// - Parameter isMinimal: whether the answers leave out what the transactions did.
    package init(_ transactions: [Data], isMinimal: Bool = true) throws {
        prefer = isMinimal ? "wait=30, return=minimal" : "wait=30"
        count = transactions.count
        if count == 1 {
            path = MemberResource.transactions.path
            body = Array(transactions[0])
        } else {
            path = MemberResource.submissions.path
            let batch = ProtoTransactions.with { $0.transactions = transactions }
            body = try batch.serializedBytes()
        }
    }

    /// For each transaction, in order, what it would have been answered alone.
    package func answers(in whole: NodeClient.Answer) throws -> [NodeClient.Answer] {
        guard count > 1, whole.status == 200 else { return Array(repeating: whole, count: count) }
        let results = try MemberResource.submissions.decode(whole.bytes).results
        guard results.count == count else {
            throw ClientFailure.failed(Phrase("The node's response is incomplete."))
        }
        return results.map { NodeClient.Answer(status: $0.status, bytes: $0.body.canonicalBytes) }
    }
}

extension NodeClient {
    /// Submits several transactions, and waits until they are final; an answer for each, in order.
    package func submit(_ batch: TransactionBatch) async throws -> [Answer] {
        let answer = try await send(
            .post, memberURL + batch.path, body: batch.body, type: "application/protobuf",
            prefer: batch.prefer)
        return try batch.answers(in: answer)
    }
}
