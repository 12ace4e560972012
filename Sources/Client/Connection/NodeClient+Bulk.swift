package import Foundation
import NIOHTTP1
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
            path = "/v1/transactions"
            body = Array(transactions[0])
        } else {
            path = "/v1/submissions"
            let batch = ProtoTransactions.with { $0.transactions = transactions }
            body = try batch.serializedBytes()
        }
    }

    /// For each transaction, in order, what it would have been answered alone.
    package func answers(in whole: NodeClient.Answer) throws -> [NodeClient.Answer] {
        guard count > 1, whole.status == 200 else { return Array(repeating: whole, count: count) }
        let results = try NodeClient.json(whole.bytes, path)["results"]?.array ?? []
        guard results.count == count else {
            throw ClientFailure.failed("the node's answer is not one for each transaction")
        }
        return try results.map { result in
            guard let status = result["status"]?.integer.flatMap({ UInt(exactly: $0) }),
                let body = result["body"]
            else { throw ClientFailure.failed("the node's answer has no status in it") }
            return NodeClient.Answer(status: status, bytes: body.canonicalBytes)
        }
    }
}

extension NodeClient {
    /// Submits several transactions, and waits until they are final; an answer for each, in order.
    package func submit(_ batch: TransactionBatch) async throws -> [Answer] {
        let answer = try await send(
            .POST, memberURL + batch.path, body: batch.body, type: "application/protobuf",
            prefer: batch.prefer)
        return try batch.answers(in: answer)
    }
}
