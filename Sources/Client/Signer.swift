package import Foundation
package import Ledger
package import Primitives
import Synchronization
package import Wire

/// Who signs, for which account, and by which node: builds transactions and sees them through.
package struct Signer: Sendable {
    package let client: NodeClient
    package let account: AccountID
    /// The first one is the account's; the others sign too.
    package let keys: [SigningKey]
    /// The path that files are kept beside which must outlast this process.
    package let path: String

    /// How often a transaction is signed anew because its nonce was used by another one.
    private static let tries = 12
    /// Transactions in one request. The rest of the key's nonces is left to others who use it.
    private static let atOnce = Int(LedgerLimits.nonceWindow) / 4

    /// The highest nonces that this process has sent. What the ledger does not have yet may still
    /// become final: the next transaction of the same key takes a later one, so that both can.
    private static let sent = Mutex<[PublicKey: Nonce]>([:])

    package init(
        client: NodeClient, account: AccountID, keys: [SigningKey], path: String
    ) {
        self.client = client
        self.account = account
        self.keys = keys
        self.path = path
    }

    /// The same with another key that signs too, as the ledger wants of new ones.
    package func joined(by key: SigningKey) -> Signer {
        Signer(client: client, account: account, keys: keys + [key], path: path)
    }

    /// Builds, signs and submits one action, and waits until it is final.
    ///
    /// - Parameters:
    ///   - list: whose items are sent; one that is refused for itself throws ``ItemRefused``.
    ///   - sending: told of a transaction's bytes before they are sent. Where there are several,
    ///     only the last one can become final.
    package func submit(
        _ action: ProtoTransactionBody.OneOf_Action, reads: [ReadRow] = [],
        channel: ProtoChannel = .cli, itemsOf list: String? = nil,
        sending: (Data) throws -> Void = { _ in }
    ) async throws -> FinalReceipt {
        var body = try await body(channel)
        body.action = action
        var gap: UInt64 = 0
        var tries = 0
        while true {
            var signers: [(key: SigningKey, nonce: Nonce)] = []
            for key in keys {
                let next = try await client.nextNonce(of: key.publicKey, leavingOut: gap)
                signers.append((key, Signer.take(next, of: key.publicKey)))
            }
            do {
                let bytes = Transaction.sign(body, reads: reads, keys: signers)
                try sending(bytes)
                return try await client.submit(bytes, itemsOf: list)
            } catch let taken as NonceTaken {
                tries += 1
                guard tries < Signer.tries else { throw taken.failure }
                // Programs that use the key at the same moment drift apart, far within the window
                // of nonces that may still come.
                gap = UInt64.random(in: 0..<(8 << UInt64(min(tries, 5))))
            }
        }
    }

    /// Submits small actions that do not depend on each other, many in a request, and waits until
    /// they are decided.
    ///
    /// - Parameter take: gets each one's place in the list, and its entry or why it has none.
    func submit(
        each actions: [ProtoTransactionBody.OneOf_Action], channel: ProtoChannel,
        take: (Int, Result<LogIndex, ClientFailure>) throws -> Void
    ) async throws {
        for start in stride(from: 0, to: actions.count, by: Signer.atOnce) {
            let part = actions[start...].prefix(Signer.atOnce)
            var body = try await body(channel)
            var next: [Nonce] = []
            for key in keys { next.append(try await client.nextNonce(of: key.publicKey)) }
            let batch = try TransactionBatch(
                part.map { action in
                    body.action = action
                    let signers = zip(keys, next).map { ($0, Signer.take($1, of: $0.publicKey)) }
                    return Transaction.sign(body, keys: signers)
                })
            let answers = try await client.sayingWhatFor { try await client.submit(batch) }
            for (index, answer) in zip(part.indices, answers) {
                let result: Result<LogIndex, ClientFailure>
                do {
                    result = .success(try await entry(of: actions[index], answer, channel))
                } catch let failure as ClientFailure {
                    result = .failure(failure)
                }
                try take(index, result)
            }
        }
    }

    /// Where one of several became final. It is sent again by itself where another program took its
    /// nonce, or the node is too old to take several.
    private func entry(
        of action: ProtoTransactionBody.OneOf_Action, _ answer: NodeClient.Answer,
        _ channel: ProtoChannel
    ) async throws -> LogIndex {
        if answer.status == 404 { return try await submit(action, channel: channel).index }
        do {
            try client.requireFinal(answer)
        } catch is NonceTaken {
            return try await submit(action, channel: channel).index
        }
        guard let entry = NodeClient.number(answer.object["entry"]) else {
            throw ClientFailure.failed("the node's answer is not a transaction")
        }
        return LogIndex(entry)
    }

    /// All but the action and the signers; valid for an hour.
    private func body(_ channel: ProtoChannel) async throws -> ProtoTransactionBody {
        var body = ProtoTransactionBody()
        body.account = account.rawValue
        body.network = Data(try await client.network().bytes)
        body.notAfter = SystemClock.now.rawValue + 3_600
        body.channel = channel
        return body
    }

    /// A nonce, or the first one after it that was not sent.
    private static func take(_ next: Nonce, of key: PublicKey) -> Nonce {
        sent.withLock { sent in
            var nonce = next
            if let last = sent[key], last >= next, last.rawValue < .max {
                nonce = Nonce(last.rawValue + 1)
            }
            sent[key] = nonce
            return nonce
        }
    }
}

extension ProtoKeyGrant {
    package init(_ key: PublicKey, _ roles: KeyRoles) {
        self.init()
        publicKey = Data(key.bytes)
        self.roles = roles.rawValue
    }
}
