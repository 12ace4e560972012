import Consensus
import Foundation
import Ledger
import Logging
import Peering
import Primitives
import Replica
import Store
import Synchronization

/// What peers send, on its way to the driver: decoded, and no faster than the driver takes it.
final class Reception: Sendable {
    private struct Sender {
        let window = PeerWindow()
        let role: PeerRole
    }

    /// An input for the driver, once it has room in its sender's window.
    private typealias Delivery = (PeerWindow.Share) -> Input

    let documents: DocumentMailbox = DocumentMailbox()
    private let network: Digest
    private let inbox: Inbox
    private let checked: CheckedTransactions
    private let store: ChainStore
    private let questions: ProfileQuestions
    private let seeds: NameSeeds
    private let shelf: CosignatureShelf
    private let erasures: ErasureMailbox
    let audience: ProfileAudience
    private let admission: Admission
    private let reports: MemberReports
    private let logger: Logger
    private let senders = Mutex<[PublicKey: Sender]>([:])

    init(
        network: Digest, inbox: Inbox, checked: CheckedTransactions, store: ChainStore,
        questions: ProfileQuestions, seeds: NameSeeds, shelf: CosignatureShelf,
        erasures: ErasureMailbox, audience: ProfileAudience, admission: Admission,
        reports: MemberReports, logger: Logger
    ) {
        self.network = network
        self.inbox = inbox
        self.checked = checked
        self.store = store
        self.questions = questions
        self.seeds = seeds
        self.shelf = shelf
        self.erasures = erasures
        self.audience = audience
        self.admission = admission
        self.reports = reports
        self.logger = logger
    }

    func take(_ event: PeerEvent) async {
        switch event {
        case .listening: break
        case .connected(let key, let role):
            let sender: Sender = .init(role: role)
            senders.withLock { $0[key] = sender }
            if isMember(key, sender) {
                erasures.backlog.greet(key)
                seeds.announce()
            }
            inbox.put(.connected(key))
            shelf.greet(key)
        case .disconnected(let key, _):
            senders.withLock { $0[key] = nil }
            reports.forget(key)
            inbox.put(.disconnected(key))
        case .copiedKey(let key, let known, let other):
            logger.critical(
                "two processes use one key",
                metadata: ["key": "\(key)", "known": "\(known)", "other": "\(other)"])
        case .received(let key, let bytes):
            if bytes.count <= PeeringThread.shortBytes {
                await receive(bytes, from: key)
            } else {
                await onAnyCore { await receive(bytes, from: key) }
            }
        }
    }

    /// Takes an authority's message without a task in between, where it is short and has room.
    ///
    /// - Returns: whether it was taken; ``take(_:)`` knows what to do with anything else.
    func takeAtOnce(_ bytes: Data, from key: PublicKey) -> Bool {
        guard bytes.count <= PeeringThread.shortBytes,
            let sender = senders.withLock({ $0[key] }), sender.role == .authority,
            let share = sender.window.enterAtOnce(bytes.count)
        else { return false }
        if let message = decode(bytes, from: key),
            let delivery = delivery(of: message, from: key, sender)
        {
            inbox.put(delivery(share))
        } else {
            share.giveBack()
        }
        return true
    }

    private func receive(_ bytes: Data, from key: PublicKey) async {
        guard let sender = senders.withLock({ $0[key] }), let message = decode(bytes, from: key)
        else { return }
        let delivery =
            if case .transactions(let list) = message, sender.role == .observer {
                passing(on: await checkedOfKnownSigners(list, from: key))
            } else {
                delivery(of: message, from: key, sender)
            }
        if let delivery { inbox.put(delivery(await sender.window.enter(bytes.count))) }
    }

    private func decode(_ bytes: Data, from key: PublicKey) -> PeerMessage? {
        do throws(PeerMessageError) {
            return try PeerMessage(decoding: bytes, memberCount: ConsensusLimits.authorities)
        } catch .unknownKind {
            // A later version's.
            return nil
        } catch {
            inbox.put(.misbehaved(key, "sent an invalid message: \(error)"))
            return nil
        }
    }

    /// What the driver gets of a message; nil where it was for somebody else, or for nobody.
    private func delivery(
        of message: PeerMessage, from key: PublicKey, _ sender: Sender
    ) -> Delivery? {
        switch message {
        case .transactions(let list): return passing(on: check(list, from: key))
        case .profileQuestion(let question):
            // An observer may be anyone, and a profile is for members.
            guard isMember(key, sender) else { return nil }
            guard case .fetch(let root)? = try? ProfileMessage(question: question) else {
                inbox.put(.misbehaved(key, "asked for no profile"))
                return nil
            }
            return { .profileAsked(root, from: key, $0) }
        case .profileAnswer(let answer) where NameSeeds.isMessage(answer):
            if isMember(key, sender) { seeds.receive(answer) }
        case .profileAnswer(let answer): questions.deliver(answer, from: key)
        case .erasureQuestion, .erasures, .erase: take(message, of: key, sender)
        case .documentRequest, .documentChunk, .documentCopy:
            if isMember(key, sender), !documents.take(message, from: key) {
                inbox.put(.misbehaved(key, "sent an invalid message about a document"))
            }
        case .memberReport(let bytes):
            if sender.role == .authority { reports.take(bytes, from: key) }
        case .cosign(let cosignature):
            // Only authorities cosign, and send those of others to who has just come.
            if sender.role == .authority { shelf.put(cosignature, from: key) }
        default: return { .message(message, from: key, $0) }
        }
        return nil
    }

    private func passing(on transactions: [CheckedTransaction]) -> Delivery? {
        transactions.isEmpty ? nil : { .passedOn(transactions, $0) }
    }

    private func isMember(_ key: PublicKey, _ sender: Sender) -> Bool {
        sender.role == .authority || audience.readers.contains(key)
    }

    /// Orders to erase prove themselves; they come from members all the same, so that nobody else
    /// fills what is bounded.
    private func take(_ message: PeerMessage, of key: PublicKey, _ sender: Sender) {
        guard isMember(key, sender) else { return }
        do throws(ProfileMessageError) {
            switch message {
            case .erasureQuestion(let bytes):
                erasures.put(.asked(try ErasureMessage.place(in: bytes), by: key))
            case .erasures(let bytes): erasures.questions.deliver(bytes, from: key)
            case .erase(let bytes):
                erasures.put(.order(try ErasureMessage.order(in: bytes), from: key))
            default: break
            }
        } catch {
            inbox.put(.misbehaved(key, "sent an invalid erasure order"))
        }
    }

    /// Transactions are checked here, each once; none are given where one is not valid.
    private func check(_ list: [Data], from key: PublicKey) -> [CheckedTransaction] {
        do throws(Refusal) {
            return try list.map { bytes throws(Refusal) in
                try checked.checking(bytes, network: network)
            }
        } catch {
            accuse(key, of: error)
            return []
        }
    }

    /// An observer may be anyone: what no member has signed is not worth a check.
    private func checkedOfKnownSigners(
        _ list: [Data], from key: PublicKey
    ) async -> [CheckedTransaction] {
        var passed: [CheckedTransaction] = []
        do throws(Refusal) {
            for bytes in list {
                if let known = checked[bytes] {
                    passed.append(known)
                    continue
                }
                let transaction = try Transaction(decoding: bytes, network: network)
                guard let sender = await sender(of: transaction) else { continue }
                let valid: CheckedTransaction = try CheckedTransaction(checking: transaction)
                // The member's own observers have charged it already.
                if !audience.readers.contains(key),
                    (try? await admission.charge(transaction, to: sender, isForwarded: true)) == nil
                {
                    continue
                }
                checked.remember(valid)
                passed.append(valid)
            }
        } catch {
            accuse(key, of: error)
            return []
        }
        return passed
    }

    private func accuse(_ key: PublicKey, of refusal: Refusal) {
        inbox.put(.misbehaved(key, "forwarded an invalid transaction: \(refusal)"))
    }

    /// Nil unless the state knows a signer.
    private func sender(of transaction: Transaction) async -> AccountID? {
        do {
            // A takeover key is known too, although no signer is returned for it.
            return try await store.read { try KnownSigners.require(of: transaction, $0) }?.account
                ?? Admission.unknownSender
        } catch {
            return nil
        }
    }
}
