import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

extension Plan {
    /// Signs the steps as one round.
    ///
    /// - Parameters:
    ///   - round: nil for a key that has no account to keep an operation in.
    ///   - entries: the size of the log before the procedure began to read.
    ///   - nextNonce: asked once for each key.
    func signed(
        as round: ProtoRound?, readBefore entries: UInt64, channel: ProtoChannel,
        nextNonce: (PublicKey) async throws -> Nonce
    ) async throws -> Data {
        let steps: [Content] = self.steps
        var common: ProtoTransactionBody = .init()
        for (_, own) in Dictionary(grouping: steps, by: \.signer.account) {
            common = try await own[0].signer.body(for: own.map(\.submission), channel)
        }
        var nonces: [PublicKey: Nonce] = [:]
        var unsigned: [Transaction.Unsigned] = []
        for (position, var step) in steps.enumerated() {
            if step.signer.usesAllowance {
                step.action = step.action.requestingAllowance ?? step.action
            }
            var body: ProtoTransactionBody = step.body(at: position, from: common)
            if position == 0 {
                if let round { body.round = round }
                body.conditions = subjects.map { $0.condition(readBefore: entries) }
            }
            var keys: [(key: any AccountKey, nonce: Nonce)] = []
            for key in step.signer.keys {
                let first: Nonce =
                    if let known = nonces[key.publicKey] { known } else {
                        try await nextNonce(key.publicKey)
                    }
                nonces[key.publicKey] = first
                keys.append((key, Signer.take(first, of: key.publicKey)))
            }
            unsigned.append(Transaction.Unsigned(body, reads: step.reads, keys: keys))
        }
        return try Transaction.sign(steps: unsigned)
    }
}

extension Plan.Content {
    var submission: Signer.Submission { .init(action: action, reads: reads) }

    func body(at position: Int, from common: ProtoTransactionBody) -> ProtoTransactionBody {
        var body: ProtoTransactionBody = common
        body.account = signer.account.rawValue
        body.action = action
        if let channel { body.channel = channel }
        body.refersBack = reference.map { UInt32(position - $0.position) } ?? 0
        return body
    }
}

extension Plan.Subject {
    func condition(readBefore entries: UInt64) -> ProtoCondition {
        var condition: ProtoCondition = .init()
        condition.readBefore = entries
        (condition.subject, condition.number) =
            switch self {
            case .thread(let entry): (.thread, entry.rawValue)
            case .reservation(let entry): (.reservation, entry.rawValue)
            case .device(let device): (.device, device.rawValue)
            case .documents(let author): (.documents, author.rawValue)
            }
        return condition
    }
}
