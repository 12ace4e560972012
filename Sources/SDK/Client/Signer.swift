package import Foundation
package import Ledger
package import Primitives
import Synchronization
package import Wire

/// Who signs, for which account, and by which node: builds transactions and sees them through.
package struct Signer: Sendable {
    package let client: NodeClient
    package internal(set) var account: AccountID
    /// The first one is the account's; the others sign too.
    package let keys: [any AccountKey]
    /// The path that files are kept beside which must outlast this process.
    package let path: String
    /// Whether the user has accepted the doubts that ``DoubleCountingGuard`` raises.
    package var isConfirmed = false
    /// Whether the owner has asked to issue unapproved energy as declared, which is permanent.
    package var usesAllowance: Bool = false

    /// What ``forManyTransactions()`` has asked the node.
    private var knownGenesis: GenesisDocument?
    private var knownNonces: [PublicKey: Nonce] = [:]

    /// Receives every transaction of the current task before it is sent.
    @TaskLocal package static var journal: (any TransactionJournal)?

    /// How often a transaction is signed anew because its nonce was used by another one.
    private static let tries = 12

    /// The highest nonces that this process has sent. What the ledger does not have yet may still
    /// become final: the next transaction of the same key takes a later one, so that both can.
    private static let sent = Mutex<[PublicKey: Nonce]>([:])

    package init(
        client: NodeClient, account: AccountID, keys: [any AccountKey], path: String
    ) {
        self.client = client.findingNames(with: keys.first)
        self.account = account
        self.keys = keys
        self.path = path
    }

    /// The first key, for a caller that keeps it for later work.
    package func storableKey() throws -> SigningKey {
        guard let key = keys.first as? SigningKey else {
            throw ClientFailure.failed("a key on a hardware token cannot be stored")
        }
        return key
    }

    /// The same with another key that signs too, as the ledger wants of new ones.
    package func joined(by key: SigningKey) -> Signer {
        var joined = Signer(client: client, account: account, keys: keys + [key], path: path)
        joined.isConfirmed = isConfirmed
        return joined
    }

    /// The first key by itself.
    func alone(for account: AccountID) -> Signer {
        Signer(client: client, account: account, keys: [keys[0]], path: path)
    }

    /// The same signer, which asks for the network and the nonces now instead of for every
    /// transaction. It asks again only where another program has taken a nonce.
    package func forManyTransactions() async throws -> Signer {
        var signer = self
        async let network = genesis()
        for key in keys { signer.knownNonces[key.publicKey] = try await nextNonce(of: key) }
        try await requireWorkingRules(after: network)
        signer.knownGenesis = try await network
        return signer
    }

    func genesis() async throws -> GenesisDocument {
        if let knownGenesis { knownGenesis } else { try await client.genesis() }
    }

    /// Rules are never switched off, so this needs no request on a network that began with them,
    /// or after ``forManyTransactions()``.
    private func requireWorkingRules(after genesis: GenesisDocument) async throws {
        guard knownGenesis == nil, genesis.parameters.rules < NodeClient.workingRules else {
            return
        }
        try await client.requireWorkingRules()
    }

    /// A nonce that was unused when the node was last asked.
    func nextNonce(of key: any AccountKey) async throws -> Nonce {
        if let known = knownNonces[key.publicKey] { return known }
        return try await client.nextNonce(of: key.publicKey)
    }

    /// Builds, signs and submits one action, and waits until it is final.
    ///
    /// - Parameters:
    ///   - list: whose items are sent; one that is refused for itself throws ``ItemRefused``.
    ///   - sending: told of a transaction's bytes before they are sent. Where there are several,
    ///     only the last one can become final.
    package func submit(
        _ action: ProtoTransactionBody.OneOf_Action, reads: [ReadRow] = [],
        conditions: [ProtoCondition] = [], channel: ProtoChannel = .cli,
        itemsOf list: String? = nil,
        sending: (Data) throws -> Void = { _ in }
    ) async throws -> FinalReceipt {
        let chosen: [Submission] = try await withAllowanceChoice(
            [Submission(action: action, reads: reads)], channel: channel)
        var body = try await body(for: chosen, channel)
        body.action = chosen.first?.action
        body.conditions = conditions
        var gap: UInt64 = 0
        var tries = 0
        var hasWaited: Bool = false
        while true {
            var signers: [(key: any AccountKey, nonce: Nonce)] = []
            var choice = Signer.journal?.nonceChoice() ?? .next
            for key in keys {
                let next =
                    tries == 0
                    ? try await nextNonce(of: key)
                    : try await client.nextNonce(of: key.publicKey, leavingOut: gap)
                signers.append((key, Signer.take(next, of: key.publicKey, choice)))
                choice = .next
            }
            do {
                let bytes = try Transaction.sign(body, reads: reads, accountKeys: signers)
                try sending(bytes)
                return try await send(bytes, itemsOf: list)
            } catch let repeated as AlreadyProposed {
                return try await client.receipt(ofRepeated: repeated.number)
            } catch let taken as NonceTaken {
                tries += 1
                guard tries < Signer.tries else { throw taken.failure }
                // Programs that use the key at the same moment drift apart, far within the window
                // of nonces that may still come.
                gap = UInt64.random(in: 0..<(8 << UInt64(min(tries, 5))))
            } catch {
                guard !hasWaited, try await cameTooSoon(action, error) else { throw error }
                hasWaited = true
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func send(_ bytes: Data, itemsOf list: String?) async throws -> FinalReceipt {
        guard let journal = Signer.journal else {
            return try await client.submit(bytes, itemsOf: list)
        }
        let signed = try SignedBytes(bytes)
        try await journal.record([signed])
        do {
            let receipt = try await client.submit(bytes, itemsOf: list)
            journal.noteDecided([signed.id])
            return receipt
        } catch {
            if error is NonceTaken || error is AlreadyProposed || error is ItemRefused
                || (error as? ClientFailure)?.isRefusal == true
            {
                try await journal.discard(signed)
            }
            throw error
        }
    }

    /// All but the action and the signers; valid for an hour. Everything that is signed gets its
    /// body here, so nothing bypasses the guard.
    func body(
        for submissions: [Submission], _ channel: ProtoChannel
    ) async throws -> ProtoTransactionBody {
        let genesis = try await genesis()
        if !submissions.allSatisfy({ ActionName($0.action).isSignedUnderOldRules }) {
            try await requireWorkingRules(after: genesis)
        }
        try await DoubleCountingGuard(signer: self, genesis: genesis).check(submissions)
        var body = ProtoTransactionBody()
        body.account = account.rawValue
        body.network = Data(genesis.hash.bytes)
        body.notAfter = client.clock.now.rawValue + 3_600
        body.channel = channel
        return body
    }

    /// A nonce, or the first one after it that was not sent.
    static func take(_ next: Nonce, of key: PublicKey, _ choice: NonceChoice = .next) -> Nonce {
        sent.withLock { sent in
            var nonce = next
            if let last = sent[key], last >= next, last.rawValue < .max {
                nonce = Nonce(last.rawValue + 1)
            }
            nonce = choice.nonce(from: nonce)
            sent[key] = max(nonce, sent[key] ?? nonce)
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
