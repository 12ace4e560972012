package import Foundation
package import Primitives
import SwiftProtobuf
package import Wire

/// Building, signing and encoding transactions, as a client does.
extension Transaction {
    /// A transaction or a group's step before it is signed.
    package struct Unsigned {
        /// Everything but its place in the group.
        package private(set) var body: ProtoTransactionBody
        private let reads: [ReadRow]
        private let keys: [any AccountKey]

        /// - Parameters:
        ///   - body: everything but signers, reads root and count, which are filled in here.
        ///   - keys: the signing keys and their nonces, in the order of the signatures.
        package init(
            _ body: ProtoTransactionBody, reads: [ReadRow] = [],
            keys: [(key: any AccountKey, nonce: Nonce)]
        ) {
            self.body = body
            self.reads = reads
            self.keys = keys.map(\.key)
            self.body.version = 1
            self.body.signers = keys.map { pair in
                var signer: ProtoSigner = .init()
                signer.publicKey = Data(pair.key.publicKey.bytes)
                signer.nonce = pair.nonce.rawValue
                return signer
            }
            guard !reads.isEmpty else { return }
            self.body.readsRoot = Data(readsRoot(of: reads).bytes)
            self.body.readsCount = UInt32(truncatingIfNeeded: reads.count)
        }

        fileprivate func envelope(
            of body: ProtoTransactionBody, signatures: ([UInt8]) throws -> [Signature]
        ) rethrows -> ProtoSignedTransaction {
            var envelope: ProtoSignedTransaction = .init()
            if !reads.isEmpty { envelope.reads = ProtoReadColumns(reads) }
            envelope.body = body.canonicalBytes
            envelope.signatures = try signatures(Array(envelope.body)).map { Data($0.bytes) }
            return envelope
        }

        fileprivate func signed(as body: ProtoTransactionBody) throws -> ProtoSignedTransaction {
            try envelope(of: body) { signed in
                try keys.map { try $0.signature(.transaction, signed) }
            }
        }
    }

    package static func sign(
        _ body: ProtoTransactionBody, reads: [ReadRow] = [],
        keys: [(key: SigningKey, nonce: Nonce)]
    ) -> Data {
        let unsigned: Unsigned = .init(body, reads: reads, keys: keys.map { ($0.key, $0.nonce) })
        return unsigned.envelope(of: unsigned.body) { signed in
            keys.map { $0.key.sign(.transaction, signed) }
        }.canonicalBytes
    }

    /// The same with keys that can fail.
    package static func sign(
        _ body: ProtoTransactionBody, reads: [ReadRow],
        accountKeys keys: [(key: any AccountKey, nonce: Nonce)]
    ) throws -> Data {
        try sign(steps: [Unsigned(body, reads: reads, keys: keys)])
    }

    /// A group, or a plain transaction if there is only one step.
    package static func sign(steps: [Unsigned]) throws -> Data {
        if steps.count == 1 { return try steps[0].signed(as: steps[0].body).canonicalBytes }
        var bodies: [ProtoTransactionBody] = steps.map(\.body)
        for position in bodies.indices {
            bodies[position].group.position = UInt32(position)
            bodies[position].group.steps = UInt32(steps.count)
        }
        let hash: Data = .init(groupHash(of: bodies).bytes)
        for position in bodies.indices { bodies[position].group.hash = hash }
        var group: ProtoSignedTransaction = .init()
        group.steps = try zip(steps, bodies).map { try $0.signed(as: $1) }
        return group.canonicalBytes
    }

    /// The hash that each step of a group signs, so that nobody can drop or mix steps.
    package static func groupHash(of bodies: [ProtoTransactionBody]) -> Digest {
        var payload: [UInt8] = []
        for var body in bodies {
            body.group.hash = Data()
            Digest.sha256(body.canonicalBytes).append(to: &payload)
        }
        return Digest.tagged(.group, payload)
    }
}
