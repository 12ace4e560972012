import Consensus
import Foundation
import Ledger
import Primitives
import Replica
import Wire

/// Records the honest nodes' steps. No rule is checked here: that is the model's job.
extension Simulation {
    /// Enough for a node that lost its disk to vote again.
    private static let calmTransactions = 5

    /// Runs the chaos and a few transactions after it, and returns the steps.
    package func modelSteps() throws -> [ModelStep] {
        steps = nodes.indices.filter { !isHonest($0) }.map { ModelStep(.liar, node: $0) }
        var genesis = ModelStep(.block, epoch: 0, view: 0)
        genesis.block = world.start.head.hash.hex
        recordStep(genesis)
        recordCommittee(world.start.authorities)
        do {
            for index in nodes.indices { try begin(index) }
            try endureChaos()
            try heal()
            for _ in 0..<Simulation.calmTransactions { try expectProgress() }
        } catch Stop.fault {
            // The steps include the one that the auditor reported.
        }
        return steps ?? []
    }

    func recordStep(_ make: @autoclosure () -> ModelStep) {
        guard steps != nil else { return }
        let step: ModelStep = make()
        if let node = step.node, !isHonest(node) { return }
        steps?.append(step)
    }

    func recordStep(_ effect: ReplicaMachine.Effect, _ index: Int) {
        guard steps != nil else { return }
        switch effect {
        case .persist(.consensus(.vote(let vote))):
            recordStep(ModelStep(.sign, node: index, .vote(vote)))
        case .persist(.consensus(.certificate(let certificate))):
            recordStep(ModelStep(.accept, node: index, .certificate(certificate)))
        case .persist(.block(_, _, let bytes)):
            guard let block = memo.candidate(bytes, network: world.network) else { return }
            recordBlock(block.hash, block.header)
        case .report(.agreement(.entered(let view))):
            recordStep(ModelStep(.enter, node: index, view: view.rawValue))
        case .report(.signsAbove(let position)):
            let epoch: UInt64 = position.epoch.rawValue
            recordStep(ModelStep(.resume, node: index, epoch: epoch, view: position.view.rawValue))
        default: break
        }
    }

    func recordStart(_ index: Int) {
        guard steps != nil, let consensus = nodes[index].machine?.consensus else { return }
        let epoch: UInt64 = consensus.epoch.rawValue
        recordStep(ModelStep(.start, node: index, epoch: epoch, view: consensus.current.rawValue))
    }

    func recordSending(_ message: PeerMessage, _ index: Int) {
        switch message {
        case .proposal(let vote, _), .vote(let vote):
            recordStep(ModelStep(.send, node: index, .vote(vote)))
        default: break
        }
    }

    func recordCommit(_ block: FinalBlock, _ index: Int) {
        guard steps != nil else { return }
        recordBlock(block.hash, block.header)
        if let next = block.nextAuthorities { recordCommittee(next) }
        var step = ModelStep(.commit, node: index)
        step.block = block.hash.hex
        recordStep(step)
    }

    private func recordBlock(_ hash: Digest, _ header: ProtoHeader) {
        var step = ModelStep(.block, epoch: header.epoch, view: header.view)
        step.block = hash.hex
        step.parent = Digest(bytes: header.parentHash)?.hex
        step.isBoundary = header.nextAuthoritiesHash != header.authoritiesHash
        recordStep(step)
    }

    private func recordCommittee(_ authorities: AuthoritySet) {
        let keys: [PublicKey] = authorities.committee()?.keys ?? []
        let known: [PublicKey] = world.members.map(\.voteKey)
        var step = ModelStep(.committee, epoch: authorities.epoch.rawValue)
        step.members = keys.compactMap { known.firstIndex(of: $0) }
        recordStep(step)
    }
}
