package import Foundation
package import Ledger
package import Primitives
package import Wire

/// A block as it travelled, with its header decoded and its transactions still as they came, so
/// that they can be decoded and checked in parts on all cores.
package struct BlockEnvelope: Sendable {
    package let header: ProtoHeader
    let headerBytes: Data
    /// As they were submitted: the steps of a group are joined again.
    package let transactionBytes: [Data]

    /// - Throws: ``ReplicaError/malformedBlock``.
    package init(decoding bytes: Data) throws(ReplicaError) {
        guard bytes.count <= LedgerLimits.blockBytes, let block = BlockEnvelope.parts(of: bytes),
            let header = try? ProtoHeader(
                canonical: block.header, limit: LedgerLimits.headerBytes),
            let submissions = Transaction.submissions(ofEntries: block.transactions)
        else { throw .malformedBlock }
        self.header = header
        headerBytes = block.header
        transactionBytes = submissions
    }

    /// Nil unless the bytes are a canonical `Block`.
    private static func parts(of bytes: Data) -> (header: Data, transactions: [Data])? {
        bytes.withUnsafeBytes { buffer in
            var reader = MessageReader(buffer)
            let header = reader.bytes(1)
            var transactions: [Data] = []
            while let content = reader.content(2) { transactions.append(Data(content)) }
            return reader.isComplete ? (header, transactions) : nil
        }
    }

    /// Some of the transactions, decoded and well-formed.
    ///
    /// - Parameters:
    ///   - range: positions within ``transactionBytes``.
    ///   - checkingSignatures: whether each signature is verified too, which is expensive.
    /// - Throws: ``ReplicaError/invalidTransaction(_:_:)`` with the first position that is refused.
    package func transactions(
        _ range: Range<Int>, network: Digest, checkingSignatures: Bool = false
    ) throws(ReplicaError) -> [Transaction] {
        var result: [Transaction] = []
        result.reserveCapacity(range.count)
        for index in range {
            do throws(Refusal) {
                let transaction = try Transaction(
                    decoding: transactionBytes[index], network: network)
                if checkingSignatures { try transaction.checkSignatures() }
                result.append(transaction)
            } catch {
                throw .invalidTransaction(index, error)
            }
        }
        return result
    }
}
