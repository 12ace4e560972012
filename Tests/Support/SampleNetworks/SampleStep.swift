package import Foundation
package import Ledger
package import Primitives
import SwiftProtobuf
package import Wire

/// A step of a group, with the names of its keys.
package struct SampleStep: Sendable {
    package var body = ProtoTransactionBody()
    package let names: [String]
    package let reads: [ReadRow]

    package init(
        _ action: Action, as account: UInt64, by names: [String], reads: [ReadRow] = [],
        refersBack: UInt32 = 0
    ) {
        (body.action, body.account, body.channel) = (action, account, .api)
        body.refersBack = refersBack
        self.names = names
        self.reads = reads
    }

    /// A group, or one transaction for one step. Steps without an expiry get `notAfter`.
    ///
    /// - Parameter nonces: the highest one of each key, which this counts up.
    package static func sign(
        _ steps: [SampleStep], round: ProtoRound?, conditions: [ProtoCondition], network: Digest,
        notAfter: UInt64, nonces: inout [PublicKey: UInt64]
    ) throws -> Data {
        var steps = steps
        if let round { steps[0].body.round = round }
        steps[0].body.conditions += conditions
        var unsigned: [Transaction.Unsigned] = []
        for var step in steps {
            step.body.network = Data(network.bytes)
            if step.body.notAfter == 0 { step.body.notAfter = notAfter }
            var keys: [(key: any AccountKey, nonce: Nonce)] = []
            for signer in step.names.map({ key($0) }) {
                nonces[signer.publicKey, default: 0] += 1
                keys.append((signer, Nonce(nonces[signer.publicKey, default: 0])))
            }
            unsigned.append(Transaction.Unsigned(step.body, reads: step.reads, keys: keys))
        }
        return try Transaction.sign(steps: unsigned)
    }
}

extension SampleNetwork {
    package static func round(
        _ number: UInt32, of name: String = "operation", role: KeyRoles = .trading,
        isLast: Bool = false
    ) -> ProtoRound {
        .with {
            $0.operation = Data(hash(name).prefix(LedgerLimits.operationIDBytes))
            ($0.role, $0.number, $0.isLast) = (role.rawValue, number, isLast)
        }
    }

    package static func unchanged(
        _ subject: ProtoConditionSubject, _ number: UInt64, since entry: UInt64
    ) -> ProtoCondition {
        .with { ($0.subject, $0.number, $0.readBefore) = (subject, number, entry) }
    }
}
