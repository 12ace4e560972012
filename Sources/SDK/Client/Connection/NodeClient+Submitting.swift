import Foundation
import Ledger
import Localization
package import Primitives
import SwiftProtobuf
import Wire

extension NodeClient {
    /// Submits a signed transaction and waits until it is final.
    ///
    /// - Parameter list: the field whose items are sent, such as `devices`.
    /// - Throws: ``ItemRefused`` if one of those items is refused, ``NonceTaken``, or
    ///   ``ClientFailure``.
    func submit(_ bytes: Data, itemsOf list: String? = nil) async throws -> FinalReceipt {
        let answer = try await post(transaction: bytes)
        try requireFinal(answer, itemsOf: list)
        return try FinalReceipt(answer)
    }

    func post(transaction bytes: Data) async throws -> Answer {
        try await sayingWhatFor {
            try await send(
                .post, memberURL + MemberResource.transactions.path, body: Array(bytes),
                type: "application/protobuf", prefer: "wait=30")
        }
    }

    /// - Throws: the errors of ``submit(_:itemsOf:)``, unless the transaction is final.
    func requireFinal(_ answer: Answer, itemsOf list: String? = nil) throws {
        if answer.status == 200 { return }
        if answer.status == 202, let pending: V1.PendingTransaction = answer.decoded() {
            throw ClientFailure.unsettled(transaction: pending.id.hex, pending.reason)
        }
        let failure = failure(answer, MemberResource.transactions.path)
        if let number = failure.reason.repeatedProposal {
            throw AlreadyProposed(number: number, reason: failure.reason)
        }
        if [.nonceUsed, .nonceTooOld].contains(failure.reason.code) {
            throw NonceTaken(failure: failure)
        }
        if let list, let index = failure.reason.index(in: list), failure.isRefusal {
            throw ItemRefused(index: index, reason: failure.reason)
        }
        throw failure
    }
}

extension V1.PendingTransaction {
    /// Names no remedy: a second attempt could make the action happen twice.
    fileprivate var reason: FailureReason {
        if let problem {
            return FailureReason(
                Phrase("Transaction {id} is received, but not final yet.", ["id": id.hex]),
                advice: "\(problem.title) \(problem.detail)")
        }
        return FailureReason(
            Phrase("Transaction {id} is received, but not final within 30 s.", ["id": id.hex]),
            advice:
                """
                It waits up to an hour, in the nodes' memory: see “drec show” with this \
                id, and retry only if the ledger does not know it.
                """)
    }
}

/// Another transaction of the key used the nonce meanwhile, so this one can never become final.
struct NonceTaken: Error {
    let failure: ClientFailure
}

/// The action equals an open proposal.
struct AlreadyProposed: Error, CustomStringConvertible {
    let number: LogIndex
    let reason: FailureReason

    var description: String { "it is already proposed as \(number)" }
}

/// A transaction that is refused for one of its items; the others may be valid.
struct ItemRefused: Error {
    let index: Int
    let reason: FailureReason
}

/// A transaction that became final, with the ids that the ledger assigned.
package struct FinalReceipt: Sendable {
    package let id: String
    package let index: LogIndex
    package let events: V1.Events
    /// The node's response, untouched.
    package let bytes: [UInt8]
    /// Whether it is that of an earlier, equal proposal, so that nothing new was recorded.
    package internal(set) var isRepeated: Bool = false

    /// - Parameter isMinimal: whether the response was requested without its events.
    init(_ answer: NodeClient.Answer, isMinimal: Bool = false) throws {
        let receipt = try MemberResource.transactions.decode(answer.bytes)
        guard receipt.events != nil || isMinimal else {
            throw ClientFailure.failed(Phrase("The node's response is incomplete."))
        }
        id = receipt.id.hex
        index = receipt.entry
        events = receipt.events ?? V1.Events()
        bytes = answer.bytes
    }

    /// What was recorded, for a caller that did not plan it; nil in a minimal response.
    package var transaction: V1.Transaction? { try? Resource.entry(index).decode(bytes) }

    package var action: V1.Action? { transaction?.action }

    /// The log index with its mark: `#12`.
    package var entry: String { index.description }
}
