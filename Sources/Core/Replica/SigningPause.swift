import Consensus
import Ledger
import Primitives

/// D5: an authority whose own votes may have been lost signs nothing until it knows a view that it
/// cannot have voted in, or in which its votes can do no harm.
struct SigningPause: Sendable {
    /// The operator's, that it may sign again; nil while it was not given.
    let word: ResumptionWord?
    /// The highest view that is proven of each authority heard, by index.
    private var heard: [Int: View] = [:]
    /// What was reported last.
    fileprivate var told: SigningObstacle?

    init(word: ResumptionWord?) { self.word = word }

    /// A position above every view, so that nothing is signed.
    static var everyView: Position { Position(epoch: Epoch(.max), view: View(.max)) }

    /// Whether lost votes may include some of the epoch after a boundary.
    ///
    /// A boundary within the views of the lost votes may have been final before the loss. This
    /// authority may then have voted in the next epoch, which the peers' views did not show.
    static func outlasts(_ boundary: ChainHead, signsAbove: Position?) -> Bool {
        guard let signsAbove else { return false }
        return signsAbove.epoch == boundary.epoch && boundary.view <= signsAbove.view
    }

    mutating func forgetHeard() { heard.removeAll() }

    mutating func hear(_ index: Int, at view: View) {
        heard[index] = max(heard[index] ?? View(0), view)
    }

    /// Why nothing is signed; nil when everything is known that has to be.
    ///
    /// All others have to be heard, or said to be gone: one of them may know a later view. In a
    /// larger committee as many are enough as make a quorum with this one, if they remember their
    /// votes: one of them was in every view that this authority was in.
    ///
    /// - Parameter isBehind: newer final blocks are known than are here.
    func obstacle(_ consensus: ConsensusMachine, isBehind: Bool) -> SigningObstacle? {
        guard let word else { return .noWord }
        let committee = consensus.committee
        let absent = consensus.absentAuthorities
        let others = committee.keys.indices.filter { $0 != consensus.ownIndex }
        let remembering = heard.keys.count {
            !absent.contains($0) && !consensus.hasForgotten($0, in: consensus.current)
        }
        if committee.count > 4, remembering + 1 >= committee.quorum { return nil }
        // Whoever forgot its votes can say nothing about any view.
        let unheard = others.filter {
            heard[$0] == nil && !absent.contains($0)
                && !consensus.hasForgotten($0, in: consensus.current)
        }
        guard unheard.isEmpty else { return .unheard(unheard) }
        // Nobody else can know what was final after this copy of the chain.
        if others.isEmpty { return word.givesUpLostBlocks ? nil : .alone }
        if remembering > committee.faults { return nil }
        guard word.givesUpLostBlocks else {
            return .quorumForgot(remembering: remembering, needed: committee.faults + 1)
        }
        // What a running node knows to be final is not decided anew.
        return isBehind ? .isBehind : nil
    }

    /// Above which view it votes for blocks again, once there is no obstacle.
    ///
    /// An authority alone has sent its votes to nobody, and one of two or three misleads nobody:
    /// there the view that the others are in is good enough. It has to be, for they cannot leave
    /// it without this one.
    func resumption(_ consensus: ConsensusMachine) -> View {
        let highest = max(heard.values.max() ?? View(0), consensus.current)
        let needsEveryVote = consensus.committee.quorum == consensus.committee.count
        if needsEveryVote { return View(highest.rawValue &- 1) }
        return View(highest.rawValue &+ ReplicaLimits.viewsAfterLoss)
    }
}

/// Why an authority that may have lost its votes signs nothing yet (D5).
package enum SigningObstacle: Equatable, Sendable {
    /// Its operator has not said that it may.
    case noWord
    /// These authorities, by index, were not heard since it started.
    case unheard([Int])
    /// So many lost their votes that they may have made blocks final which nobody else knows.
    case quorumForgot(remembering: Int, needed: Int)
    /// The only authority: blocks that it made after this copy of the chain are nowhere else.
    case alone
    /// Newer final blocks are known and not here yet.
    case isBehind
}

extension ReplicaMachine {
    /// A checked hello of another authority: its certificates prove how far it is.
    mutating func hear(_ hello: Hello, from peer: Peer) {
        guard var pause = silence, case .authority(let index) = peer,
            index != consensus.ownIndex, hello.epoch == consensus.epoch
        else { return }
        pause.hear(index, at: View(hello.provenView.rawValue &+ 1))
        silence = pause
    }

    /// What stands against signing, told before anything is kept or signed.
    mutating func reportSilence() {
        guard silence != nil else { return }
        let obstacle = silence?.obstacle(consensus, isBehind: false) ?? .unheard([])
        silence?.told = obstacle
        effects.append(.report(.signsNothing(obstacle)))
    }

    /// Stops signing before the next epoch starts, if votes of that epoch may have been lost too.
    mutating func pauseAtBoundary() {
        guard SigningPause.outlasts(head, signsAbove: consensus.signsAbove) else { return }
        silence = SigningPause(word: consensus.word)
        reportSilence()
        tell(.maySign(above: SigningPause.everyView))
    }

    /// Begins to sign again where nothing stands against it, and says what does.
    mutating func resumeSigning() {
        guard let pause = silence, isAuthority else { return }
        if let obstacle = pause.obstacle(consensus, isBehind: !isUpToDate) {
            guard obstacle != pause.told else { return }
            silence?.told = obstacle
            effects.append(.report(.signsNothing(obstacle)))
            return
        }
        silence = nil
        let position = Position(
            epoch: consensus.epoch, view: pause.resumption(consensus))
        effects.append(.report(.signsAbove(position)))
        tell(.maySign(above: position))
    }
}
