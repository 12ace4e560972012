package import Foundation
import Ledger
package import Primitives
import SwiftProtobuf
import Wire

/// Stores signed transactions before they are sent, so that a process which was killed can ask the
/// ledger what became of them.
package protocol TransactionJournal: Sendable {
    /// Called before each step of a plan. A final last step shows that the operation is done.
    ///
    /// - Parameter result: the number that the operation answers with, unless it is this step's.
    func willSign(isLast: Bool, result: LogIndex?)
    /// Called before each signature.
    func nonceChoice() -> NonceChoice
    /// It throws if the work turns out to be done already, and then nothing is sent.
    func record(_ transactions: [SignedBytes]) async throws
    /// The node has answered that these are final or refused.
    func noteDecided(_ transactions: [Digest])
    /// The node has refused the transaction and passed it to no other node.
    func discard(_ transaction: SignedBytes) async throws
}

extension TransactionJournal {
    package func willSign(isLast: Bool, result: LogIndex?) {}
}

/// The nonce that the first key of a transaction takes.
package enum NonceChoice: Sendable, Equatable {
    case next
    /// The nonce of an earlier attempt, so that only one of the two can become final.
    case exactly(Nonce)
    /// The next higher nonce whose low 32 bits are the label. The ledger then shows which operation
    /// a transaction belongs to, even to a process that has lost its journal.
    case labelled(UInt32)

    func nonce(from next: Nonce) -> Nonce {
        switch self {
        case .next: next
        case .exactly(let nonce): nonce
        case .labelled(let label):
            Nonce(((next.rawValue &- 1) >> 32 &+ 1) << 32 | UInt64(label))
        }
    }
}

/// A signed transaction, with its id, its expiry and the nonce of its first key.
package struct SignedBytes: Sendable {
    package let bytes: Data
    package let id: Digest
    package let nonce: Nonce
    let notAfter: UInt64

    /// Decodes only the body, because decoding a whole transaction hashes every reading again.
    package init(_ bytes: Data) throws {
        let bodyBytes: Data = try ProtoSignedTransaction(serializedBytes: bytes).body
        let body: ProtoTransactionBody = try .init(serializedBytes: bodyBytes)
        self.bytes = bytes
        id = Digest.tagged(.transaction, Array(bodyBytes))
        nonce = Nonce(body.signers.first?.nonce ?? 0)
        notAfter = body.notAfter
    }

    /// Of a group, or of a plain transaction.
    init(firstStepOf bytes: Data) throws {
        let envelope: ProtoSignedTransaction = try .init(serializedBytes: bytes)
        try self.init(envelope.steps.first?.canonicalBytes ?? bytes)
    }
}

extension NodeClient {
    /// The outcome of sending a stored transaction again.
    package enum Resent: Sendable {
        case final(LogIndex)
        /// Another transaction has used its nonce, so it can never become final.
        case superseded
        /// The rules refuse it now, but another node may still hold it.
        case refused
    }

    /// - Throws: ``ClientFailure/unsettled(transaction:_:)`` while it is pending.
    package func resend(_ bytes: Data) async throws -> Resent {
        do {
            return .final(try await submit(bytes).index)
        } catch is NonceTaken {
            return .superseded
        } catch ClientFailure.refused {
            return .refused
        }
    }
}
