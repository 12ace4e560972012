package import Primitives

/// D5: how a committee goes on when votes of its members were lost.
///
/// A member may have voted in any view up to ``signsAbove`` and does not know how. There it casts
/// no vote for a block. It does give a view up, once all others who remember their votes have done
/// so and are more than *f*: their votes alone keep the view's block from ever being final,
/// whatever the others have forgotten. Without this the survivors would wait for ever in a view
/// that they cannot leave by themselves.
extension ConsensusMachine {
    /// How far ahead of the own view others' lost votes are worth giving views up for.
    private static let nearbyViews: UInt64 = 8

    /// The last view in which this authority may have forgotten a vote; nil when it remembers all
    /// that still matter.
    var forgetsThrough: View? {
        guard ownIndex != nil, let signsAbove, signsAbove.epoch >= epoch else { return nil }
        guard signsAbove.epoch == epoch else { return ConsensusMachine.unknownView }
        return signsAbove.view > finalised.view ? signsAbove.view : nil
    }

    /// The last view in which this authority votes for no block yet, after its operator's word; nil
    /// when it takes part in full, or not at all.
    package var recoversThrough: View? {
        guard let limit = forgetsThrough, limit != ConsensusMachine.unknownView,
            current <= limit
        else { return nil }
        return limit
    }

    /// Stands for "the last view with lost votes is not known yet". Every real view is below it, so
    /// peers count on no vote of this authority.
    private static var unknownView: View { View(.max - 1) }

    /// Whether votes were lost, and it is not known yet up to which view. The authority then signs
    /// nothing and sends no hello, because a peer that receives one relies on its memory.
    package var hasUnboundedLoss: Bool { forgetsThrough == ConsensusMachine.unknownView }

    /// The first messages to a peer: a notice of lost votes, if any, and this node's position.
    var introduction: [ConsensusMessage] {
        hasUnboundedLoss ? lossNotice : lossNotice + [.hello(hello)]
    }

    /// The message that names the last view with lost votes, if this epoch has one.
    ///
    /// It has the form of a request for that view's finalization, which is requested for no other
    /// purpose. An older release that does not know this meaning simply responds to the request.
    ///
    /// It is still sent when that view is final: a peer that received only "not known yet" would
    /// otherwise never count this authority's responses again.
    var lossNotice: [ConsensusMessage] {
        guard ownIndex != nil, let signsAbove, signsAbove.epoch >= epoch else { return [] }
        let limit: View = signsAbove.epoch == epoch ? signsAbove.view : ConsensusMachine.unknownView
        return [.fetch(CertificateKey(epoch: epoch, view: limit, kind: .finalize))]
    }

    /// Whether this authority knows everything that it voted for and that still matters.
    package var remembersVotes: Bool {
        signer != nil && ownIndex != nil && forgetsThrough == nil
    }

    /// Records another authority's ``lossNotice``.
    ///
    /// - Returns: false if the key is an ordinary request for a certificate.
    mutating func recordLossNotice(_ key: CertificateKey, of peer: Peer) -> Bool {
        guard key.kind == .finalize, key.epoch == epoch, case .authority(let index) = peer,
            index != ownIndex, committee.key(at: index) != nil
        else { return false }
        forgotten[index] = key.view
        return true
    }

    /// Whether a notice was received before and its view is final, so that it needs no reply.
    func isSettledLossNotice(_ key: CertificateKey, of peer: Peer) -> Bool {
        guard key.kind == .finalize, key.epoch == epoch, case .authority(let index) = peer
        else { return false }
        return forgotten[index] == key.view && key.view <= finalised.view
    }

    /// Whether this authority has said that it may have forgotten its vote in a view.
    package func hasForgotten(_ index: Int, in view: View) -> Bool {
        forgotten[index].map { $0 >= view } ?? false
    }

    /// Authorities that are not waited for, by the operator's word.
    package var absentAuthorities: [Int] {
        word?.without.compactMap { committee.index(of: $0) } ?? []
    }

    /// The others who remember their votes in a view, as far as is known.
    private var witnesses: [Int] {
        let absent = absentAuthorities
        return committee.keys.indices.filter {
            $0 != ownIndex && !absent.contains($0) && !hasForgotten($0, in: current)
        }
    }

    /// Gives the current view up behind those who remember it.
    mutating func followWitnesses() {
        guard !has(.waitsForLostVotes), signer != nil, recoversThrough != nil,
            current > finalised.view, !isBehind, timers.isBusy
        else { return }
        let round = rounds.round(current)
        guard round?.ownNullify == nil, round?.ownFinalize == nil else { return }
        let witnesses = witnesses
        guard witnesses.count > committee.faults || word?.givesUpLostBlocks == true,
            witnesses.allSatisfy({ round?.nullifies.vote(of: $0) != nil })
        else { return }
        castNullify(.votesForgotten)
    }

    /// Whether too few may vote for a block in the current view, so that nobody need wait for one.
    /// Only of a few views at a time, for what is asked is not proved.
    var lacksVoters: Bool {
        if has(.waitsForLostVotes) { return false }
        let near = View(current.rawValue &+ ConsensusMachine.nearbyViews)
        return forgotten.values.count { $0 >= current && $0 <= near } > committee.faults
    }
}
