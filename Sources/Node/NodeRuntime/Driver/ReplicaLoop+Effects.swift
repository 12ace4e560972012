import Consensus
import Foundation
import Gateway
import Ledger
import LedgerSchema
import Logging
import Metrics
import Peering
import Primitives
import Replica
import Store
import Wire

/// Effects that take no time: messages, timers, answers, reports.
extension ReplicaLoop {
    /// Whether the effect is obeyed; false for one that must become durable first.
    mutating func obeyAtOnce(_ effect: ReplicaMachine.Effect, in group: inout Group) -> Bool {
        switch effect {
        case .persist, .write, .report(.signsAbove), .report(.signsNothing),
            .report(.agreement(.evidence)):
            return false
        case .broadcast(let message): send(message, to: directory.others)
        case .send(.fetchBlocks(let query), let peer):
            if let key = directory.reachable(insteadOf: peer) {
                send(.fetchBlocks(query), to: [key])
            }
        case .send(let message, let peer):
            if let key = directory.key(of: peer) { send(message, to: [key]) }
        case .publish(let message): send(message, to: directory.observers)
        case .serve(let query, let peer):
            if let key = directory.key(of: peer), service.ask(query, by: key) {
                answer(query, to: key, in: &group)
            }
        case .forward(let transactions): outgoing += transactions.map(\.bytes)
        case .setTimer(let instant): alarm.want(instant)
        case .forget(let position): forgettable = SafetyStore.Place(position)
        case .answer(let id, let outcome):
            let waited = inbox.decide(id, decision(id, outcome))
            if case .final = outcome, let waited { health.note { $0.finality.add(waited) } }
        case .isUpToDate(let number):
            inquirers.removeValue(forKey: number)?.decide(.success(nil))
        case .report(let notice): show(notice)
        }
        return true
    }

    private func send(_ message: PeerMessage, to keys: [PublicKey]) {
        guard let peering = driver.peering, !keys.isEmpty else { return }
        let bytes = message.bytes
        for key in keys { peering.send(bytes, to: key, lane: message.lane) }
    }

    /// The links write when the driver leaves their thread to them. Before it keeps the thread for
    /// long, what it has said goes out: the vote that completes a quorum here is one that others
    /// wait for.
    mutating func sendNow() {
        sendTransactions()
        driver.peering?.flush()
    }

    /// Sends what clients of this node wait for to the authorities, many at once.
    private mutating func sendTransactions() {
        var batch: [Data] = []
        var size = 0
        for bytes in outgoing {
            if !batch.isEmpty && size + bytes.count > ConsensusLimits.batchBytes
                || batch.count == ConsensusLimits.transactions
            {
                send(.transactions(batch), to: directory.others)
                batch = []
                size = 0
            }
            batch.append(bytes)
            size += bytes.count + 8
        }
        if !batch.isEmpty { send(.transactions(batch), to: directory.others) }
        outgoing = []
    }

    private func decision(
        _ id: Digest, _ outcome: ReplicaMachine.TransactionOutcome
    ) -> PendingDecision.Decision {
        switch outcome {
        case .final(let place):
            return .success(SettledTransaction(id: id, place: place, record: record(at: place)))
        case .refused(let refusal):
            Counter(label: "drec_refusals", dimensions: [("code", "\(refusal.code.rawValue)")])
                .increment()
            return .failure(refusal)
        case .refusedForNow(let refusal, let time):
            return .failure(GatewayError.refusedForNow(refusal, until: time))
        case .full: return .failure(GatewayError.busy)
        }
    }

    /// A transaction of the blocks that were written just now; it need not be read back.
    private func record(at place: TransactionPlace) -> TransactionRecord? {
        guard let block = settled.first(where: { $0.header.height == place.height.rawValue }),
            let first = block.transactions.first?.index, place.index >= first
        else { return nil }
        let offset = Int(place.index.rawValue - first.rawValue)
        guard block.transactions.indices.contains(offset) else { return nil }
        return TransactionRecord(block.transactions[offset], height: place.height)
    }

    // MARK: For operators

    /// Operators look with their eyes: a tenth of a second is soon enough.
    mutating func updateHealthThrottled() {
        let now = driver.environment.uptime()
        guard now >= shownAt &+ 100 || now < shownAt else { return }
        shownAt = now
        showProgress()
    }

    func showProgress() {
        health.update(
            machine.chain,
            agreement: AgreementState(
                machine.consensus, directory.named, height: machine.head.height),
            at: operationMoment)
        driver.heightGauge.record(machine.head.height.rawValue)
        driver.viewGauge.record(machine.consensus.current.rawValue)
    }

    func report(_ blocks: [FinalBlock], _ duration: Duration) {
        let nanoseconds =
            duration.components.seconds * 1_000_000_000
            + duration.components.attoseconds / 1_000_000_000
        driver.blockTimer.recordNanoseconds(nanoseconds / Int64(max(1, blocks.count)))
        for block in blocks {
            for transaction in block.transactions.compactMap(\.submitted) {
                driver.checked.forget(transaction)
            }
            driver.signers.settle(block.transactions)
            driver.transactionCounter.increment(by: Int64(block.transactions.count))
            logger.debug(
                "block",
                metadata: [
                    "height": "\(block.header.height)",
                    "transactions": "\(block.transactions.count)", "hash": "\(block.hash)",
                ])
        }
    }

    mutating func show(_ notice: ReplicaMachine.Notice) {
        switch notice {
        case .agreement(let notice): show(notice)
        case .refusedProposal(let subject, let reason):
            logger.warning(
                "proposal refused",
                metadata: ["view": "\(subject.view)", "reason": "\(reason)"])
        case .misbehaved(let peer, let misdeed):
            if let key = directory.key(of: peer) {
                driver.peering?.punish(key, why: "\(misdeed)")
            }
            doubt(misdeed, of: peer)
        case .signsNothing(let obstacle):
            let (reason, advice) = (obstacle.reason(authorityName), obstacle.advice)
            logger.warning(
                "not signing: votes may have been lost",
                metadata: ["because": "\(reason)", "advice": "\(advice)"])
            health.note { $0.signsNothing("votes may have been lost; \(reason)", advice: advice) }
        case .signsAbove: break
        case .epochStarted(let epoch, let height):
            logger.notice(
                "epoch started", metadata: ["epoch": "\(epoch)", "boundary": "\(height)"])
            relink()
        }
    }

    private func show(_ notice: ConsensusMachine.Notice) {
        switch notice {
        case .entered, .evidence: break
        case .gaveUp(let view, let leader, let reason):
            Counter(
                label: "drec_consensus_lost_views", dimensions: [("reason", reason.rawValue)]
            ).increment()
            let (moment, epoch) = (operationMoment, machine.consensus.epoch)
            let name = authorityName(leader)
            health.note {
                $0.lost(
                    OperationStatus.LostView(
                        epoch: epoch, view: view, leader: name, reason: reason.rawValue,
                        milliseconds: moment.time))
            }
            logger.info(
                "view given up",
                metadata: [
                    "view": "\(view)", "leader": "\(leader)", "reason": "\(reason.rawValue)",
                ])
        case .ownKeyElsewhere(let vote):
            health.note {
                $0.signsNothing(
                    "another process signs with this node's key",
                    advice: "Find that process and stop it before anything else.")
            }
            logger.critical(
                "another process signs with this node's key; nothing is signed here any more",
                metadata: ["view": "\(vote.view)"])
        case .peerIsAhead(let peer, _, let height):
            logger.debug("peer is ahead", metadata: ["peer": "\(peer)", "height": "\(height)"])
        }
    }

    var operationMoment: OperationMoment {
        OperationMoment(time: driver.environment.time(), uptime: driver.environment.uptime())
    }

    private func authorityName(_ index: Int) -> String {
        let members = machine.chain.authorities.members
        return members.indices.contains(index) ? members[index].name : "authority \(index)"
    }

    /// The authorities of the present epoch take their places on the links.
    mutating func relink() {
        let keys = directory.take(machine.chain.authorities)
        driver.peering?.setMembers(directory.members)
        for key in keys { inbox.put(.connected(key)) }
    }
}

extension PeerMessage {
    /// Votes and questions are sent again; whatever else gets lost is missed.
    fileprivate var lane: Lane {
        switch self {
        case .vote, .fetch: .votes
        default: .bulk
        }
    }
}
