import Foundation
import Ledger
import Primitives
import Wire

/// Signs transactions with keys by their names; each key's nonces are counted here alone.
struct Pen {
    /// A step of a group, and the name of its key.
    struct Step {
        var body: ProtoTransactionBody = .init()
        let name: String

        init(_ action: ProtoTransactionBody.OneOf_Action, as account: UInt64, by name: String) {
            body.action = action
            body.account = account
            self.name = name
        }
    }

    let network: Digest
    private var nonces: [String: UInt64] = [:]

    init(network: Digest) { self.network = network }

    /// Signs with the next nonces of the named keys.
    mutating func sign(
        _ action: ProtoTransactionBody.OneOf_Action, as account: UInt64, by names: [String],
        reads: [ReadRow] = []
    ) -> Data {
        var body = ProtoTransactionBody()
        body.account = account
        body.action = action
        return Transaction.sign(
            completed(body), reads: reads, keys: names.map { (World.key($0), nonce(of: $0)) })
    }

    /// A group, or one transaction for one step.
    mutating func sign(_ steps: [Step]) throws -> Data {
        var unsigned: [Transaction.Unsigned] = []
        for step in steps {
            let next: Nonce = nonce(of: step.name)
            unsigned.append(.init(completed(step.body), keys: [(World.key(step.name), next)]))
        }
        return try Transaction.sign(steps: unsigned)
    }

    private mutating func nonce(of name: String) -> Nonce {
        nonces[name, default: 0] += 1
        return Nonce(nonces[name, default: 0])
    }

    private func completed(_ partial: ProtoTransactionBody) -> ProtoTransactionBody {
        var body: ProtoTransactionBody = partial
        body.network = Data(network.bytes)
        body.notAfter = World.beginning / 1_000 + 12 * 3_600
        body.channel = .api
        return body
    }
}
