import Foundation
import Ledger
import Primitives
import Wire

/// The transactions of a client's current step. It takes the next one when they are final.
struct ClientScript {
    /// One transaction of a step.
    struct Submission {
        let action: Action
        /// The first key's account acts, unless `account` names another key.
        let signers: [String]
        var account: String?
        var reads: [ReadRow] = []
        /// False if it races with another one or breaks a rule.
        var isValid: Bool = true
    }

    private var pending: [(id: Digest, bytes: Data)] = []

    func open(isFinal: (Digest) -> Bool) -> [Data] {
        pending.filter { !isFinal($0.id) }.map(\.bytes)
    }

    /// The log indexes of the step's valid transactions.
    func entries(_ view: Governor.View) -> [UInt64] {
        pending.compactMap { view.place($0.id)?.index.rawValue }
    }

    /// Starts the next step.
    mutating func sign(_ next: [Submission], _ view: Governor.View, pen: inout Pen) throws -> [Data]
    {
        pending = []
        return try next.map { one in
            let bytes: Data = pen.sign(
                one.action, as: try view.account(one.account ?? one.signers[0]), by: one.signers,
                reads: one.reads)
            if one.isValid {
                pending.append((try Transaction(decoding: bytes, network: pen.network).id, bytes))
            }
            return bytes
        }
    }
}

extension Governor.View {
    /// The account of a named key; 0 if it has none yet.
    func account(_ name: String) throws -> UInt64 {
        try state.message(ProtoKeyValue.self, for: .key(World.key(name).publicKey))?.account ?? 0
    }
}
