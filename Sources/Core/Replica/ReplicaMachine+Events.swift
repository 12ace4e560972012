import Consensus
import Ledger
import Primitives
import Wire

extension ReplicaMachine {
    mutating func take(_ event: Event, _ final: any FinalChain) throws {
        switch event {
        case .started:
            // First, so that a driver that makes it durable does so before any record of the
            // others' progress, which would make the records look as new as the chain (D5).
            reportSilence()
            tell(.started)
            try readChange(final)
            try judgePool(final, saysAgain: true)
            resumeSigning()
        case .received(let message, let block, let peer): receive(message, block, from: peer)
        case .heard(let peer, let statement): tell(.heard(peer, statement))
        case .connected(let peer):
            if let key = key(of: peer) {
                freshness.connect(key)
                let question = CertificateKey(
                    asking: Freshness.acquaintance, in: consensus.epoch)
                effects.append(.send(.fetch(question), to: peer))
                // What was sent while it had no link did not come to it.
                if forwardDue != nil { forwardDue = now }
            }
            if case .observer = peer, !observers.contains(peer) {
                observers.append(peer)
                if observers.count > ReplicaLimits.claims { observers.removeFirst() }
            }
            tell(.connected(peer))
        case .disconnected(let peer):
            observers.removeAll { $0 == peer }
            claims.removeAll { $0.peer == peer }
            if let key = key(of: peer) { freshness.disconnect(key) }
        case .asked(let query, let peer): answer(query, to: peer)
        case .receivedBlocks(let blocks, let finalization, let peer):
            receive(blocks, finalization, from: peer)
        case .submitted(let transactions, let isOwn): try submit(transactions, isOwn, final)
        case .inquired(let number): inquire(number)
        case .wrote(let height): try wrote(height, final)
        case .timerFired:
            // Said again below when it came too early.
            announcedTimer = nil
            tell(.timerFired)
        }
    }

    private func key(of peer: Peer) -> PublicKey? {
        guard case .authority(let index) = peer else { return nil }
        return consensus.committee.key(at: index)
    }

    private mutating func receive(
        _ message: Verified<ConsensusMessage>, _ block: CandidateBlock?, from peer: Peer
    ) {
        var answer: (hello: Hello, index: Int)?
        switch message.value {
        case .proposal(let vote):
            if let block, block.hash == vote.subject?.blockHash, executed[block.hash] == nil,
                block.header.height > head.height.rawValue
            {
                candidates.insert(block, from: peer)
            }
        case .hello(let hello):
            hear(hello, from: peer)
            if case .authority(let index) = peer { answer = (hello, index) }
        default: break
        }
        tell(.received(message, from: peer))
        // Its certificates are known by now.
        if let answer { hearAnswer(answer.hello, from: answer.index) }
        resumeSigning()
    }

    /// Hands an event to the agreement and obeys what it asks for.
    mutating func tell(_ event: ConsensusMachine.Event) {
        for effect in consensus.handle(event, at: now) { obey(effect) }
    }

    private mutating func obey(_ effect: ConsensusMachine.Effect) {
        switch effect {
        case .persist(let record): persist(record)
        case .broadcast(let message): effects.append(.broadcast(peerMessage(message)))
        case .send(let message, let peer):
            effects.append(.send(peerMessage(message), to: peer))
        case .build(let request): building = request
        case .verify(let subject, let parent):
            checking = ProposalCheck(subject: subject, parent: parent)
        case .certify(let subject):
            if !certifying.contains(subject) { certifying.append(subject) }
        case .finalise(let certificate):
            if !targets.contains(certificate) { targets.append(certificate) }
        case .setTimer(let instant): consensusTimer = instant
        case .forget(let position): effects.append(.forget(through: position))
        case .report(let notice):
            if case .peerIsAhead(let peer, _, let height) = notice { claim(peer, height) }
            effects.append(.report(.agreement(notice)))
        }
    }

    /// A proposal travels with its block.
    private func peerMessage(_ message: ConsensusMessage) -> PeerMessage {
        switch message {
        case .proposal(let vote):
            let hash = vote.subject?.blockHash
            let block = hash.flatMap { executed[$0]?.bytes ?? candidates[$0]?.block.bytes }
            return block.map { .proposal(vote, block: $0) } ?? .vote(vote)
        case .vote(let vote): return .vote(vote)
        case .certificate(let certificate): return .certificate(certificate)
        case .hello(let hello): return .hello(hello)
        case .fetch(let key): return .fetch(key)
        }
    }

    // MARK: Until nothing more can be answered

    mutating func settle(_ final: any FinalChain) throws {
        var wasBehind = !isUpToDate
        try watchChange(final)
        var hasAnswered = true
        while hasAnswered {
            fetches.startCollecting()
            hasAnswered = try answerFinality(final)
            // What stands on final blocks waits until these are written (C12).
            if !hasAnswered, targets.isEmpty, unwritten == nil {
                hasAnswered = try answerBuild(final) || answerCheck(final) || answerCertify(final)
            }
        }
        try shareWhatHolds(final)
        try followQuestion(final)
        wasBehind = wasBehind || !isUpToDate
        followClaims()
        // Nothing was refused while there might have been more blocks.
        if wasBehind, isUpToDate, !pool.isEmpty {
            try judgePool(final, saysAgain: false, presumes: true)
        }
        sendFetches()
        try forwardAgain(final)
        announceTimer()
    }

    private mutating func announceTimer() {
        let buildWake = parentWait.flatMap { building != nil && now < $0.end ? $0.end : nil }
        let next = [
            consensusTimer, fetches.nextDue, forwardDue, changeWake, clockWake, freshness.due,
            buildWake,
        ]
        .compactMap(\.self).min()
        guard next != announcedTimer else { return }
        announcedTimer = next
        effects.append(.setTimer(next))
    }
}
