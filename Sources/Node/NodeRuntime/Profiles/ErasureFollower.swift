import Consensus
import Foundation
import Ledger
import Logging
import Metrics
import OffChainStore
import Peering
import Primitives
import ServiceLifecycle
import Store
import Synchronization

/// Takes orders to erase from other members' nodes and the member's own observers, and asks them
/// for those that this node has missed or could not check yet.
package struct ErasureFollower: Service {
    private static let answerMilliseconds = 30_000

    /// The result of asking a peer for all its orders.
    private enum Outcome { case incomplete, someOpen, allObeyed }

    let gateway: NodeGateway
    let exchange: ProfileExchange
    let mailbox: ErasureMailbox
    let audience: ProfileAudience
    /// Whether anybody answers this node's questions.
    let isTold: Bool
    let peering: PeeringService
    let pauseMilliseconds: Int
    let logger: Logger

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await serve() }
                group.addTask {
                    await catchUpAfterRestore()
                    if isTold { await reconcile() }
                }
            }
        }
    }

    // MARK: What comes

    private func serve() async {
        for await input in mailbox.inputs {
            do {
                switch input {
                case .order(let order, let peer):
                    if try await !take([order], of: peer) { mailbox.backlog.add(peer) }
                case .asked(let place, let peer):
                    if postpones(input, of: peer) { continue }
                    let answer = try await exchange.orders(after: place)
                    peering.send(
                        PeerMessage.erasures(
                            ErasureMessage.answer(answer.orders, isEnd: answer.isEnd)
                        ).bytes, to: peer, lane: .bulk)
                }
            } catch {
                if case .order(_, let peer) = input { mailbox.backlog.add(peer) }
                logger.warning("profile not erased", metadata: ["reason": "\(error)"])
            }
        }
    }

    /// An observer hears of orders only from its authority, and would take a restored one's old
    /// orders for all that there are.
    private func postpones(_ question: ErasureMailbox.Input, of peer: PublicKey) -> Bool {
        mailbox.postponed.withLock { postponed in
            guard !gateway.restoreGate.isOpen, audience.readers.contains(peer) else { return false }
            postponed[peer] = question
            return true
        }
    }

    /// Only a wrong signature is the peer's fault: whose key it is depends on this node's chain,
    /// which may be behind.
    ///
    /// - Returns: whether all of the orders are obeyed now.
    private func take(_ orders: [ProfileErasure], of peer: PublicKey) async throws -> Bool {
        guard try await exchange.hasOpen(orders) else { return true }
        let isOwn: Bool = audience.readers.contains(peer) || audience.source == peer
        // On an old chain, a removed key would pass for a valid one.
        if !isOwn { try await gateway.catchUp() }
        let (new, forged) = try await exchange.take(orders, from: isOwn ? nil : peer)
        if forged {
            peering.punish(peer, why: "forwarded an unsigned erasure order")
        }
        if !new.isEmpty {
            Counter(label: "drec_profiles_erased").increment(by: Int64(new.count))
            logger.notice("profiles erased", metadata: ["count": "\(new.count)"])
        }
        handOn(new, from: peer)
        return try await !exchange.hasOpen(orders)
    }

    /// To this member's own observers, which know no other; what one of these was given, to the
    /// authorities too.
    private func handOn(_ orders: [ProfileErasure], from peer: PublicKey) {
        var others = audience.readers.filter { $0 != peer }
        if audience.readers.contains(peer) {
            others.formUnion(peering.peers.filter { $0.role == .authority }.map(\.key))
        }
        for order in orders {
            let bytes = PeerMessage.erase(ErasureMessage.order(order)).bytes
            for other in others { peering.send(bytes, to: other, lane: .bulk) }
        }
    }

    // MARK: What was missed

    private func catchUpAfterRestore() async {
        while !gateway.restoreGate.isOpen, !Task.isCancelled {
            if (try? await askEveryPeer()) == true {
                gateway.restoreGate.open()
            } else {
                try? await Task.sleep(for: RestoreGate.pause)
            }
        }
        for question in mailbox.postponed.withLock({ $0.values }) { mailbox.put(question) }
    }

    /// - Returns: whether the chain is current, and an authority has sent all its orders if there
    ///   is one to ask.
    private func askEveryPeer() async throws -> Bool {
        try await gateway.catchUp()
        guard isTold else { return true }
        var hasHeard: Bool = try await exchange.authorityCount() == 1 && audience.source == nil
        for peer in peering.peers where audience.mayAsk(peer) {
            if try await ask(peer.key) != .incomplete, peer.role == .authority { hasHeard = true }
        }
        return hasHeard
    }

    private func reconcile() async {
        while !Task.isCancelled {
            for peer in peering.peers where audience.mayAsk(peer) {
                guard let pause = mailbox.backlog.takeTurn(of: peer.key) else { continue }
                do {
                    if try await ask(peer.key) == .allObeyed { continue }
                } catch {
                    logger.warning("orders not fetched", metadata: ["reason": "\(error)"])
                }
                mailbox.backlog.add(peer.key, pause: max(1, 2 * pause))
            }
            try? await Task.sleep(for: .milliseconds(pauseMilliseconds))
        }
    }

    private func ask(_ peer: PublicKey) async throws -> Outcome {
        var place: Digest?
        var allHold = true
        while true {
            let question = PeerMessage.erasureQuestion(ErasureMessage.question(after: place)).bytes
            let answers = await mailbox.questions.ask(
                peer, withinMilliseconds: ErasureFollower.answerMilliseconds
            ) { peering.send(question, to: peer, lane: .bulk) }
            guard let answer = answers.first else { return .incomplete }
            guard let (orders, isEnd) = try? ErasureMessage.orders(in: answer) else {
                peering.punish(peer, why: "answered with invalid erasure orders")
                return .incomplete
            }
            if try await !take(orders, of: peer) { allHold = false }
            guard !isEnd, let last = orders.last?.root else {
                return allHold ? .allObeyed : .someOpen
            }
            // Ascending, or it would never end.
            if let before = place, last <= before { return .incomplete }
            place = last
        }
    }
}

extension ErasureFollower: CustomStringConvertible {
    package var description: String { "erasures" }
}
