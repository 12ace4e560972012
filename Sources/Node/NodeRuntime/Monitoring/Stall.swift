import Consensus
import Gateway
import Primitives
import Replica

/// Why nothing becomes final although there is work, and what to do about it.
struct Stall: Equatable, Sendable {
    /// One line.
    let reason: String
    let advice: String

    private init(_ reason: String, _ advice: String) {
        self.reason = reason
        self.advice = advice
    }

    /// Nil while blocks become final or there is nothing to do.
    ///
    /// - Parameters:
    ///   - failure: why the last write failed.
    ///   - status: with its authorities.
    ///   - headTime: of the newest block, in milliseconds since 1970.
    init?(
        failure: String?, log: OperationLog, status: OperationStatus, headTime: UInt64,
        now: OperationMoment
    ) {
        if let failure {
            self.init("this node cannot write: \(failure)", "")
            return
        }
        guard let state = log.agreement, log.isStalled(at: now.uptime) else { return nil }
        self =
            Stall.ofOwn(state, log, status)
            ?? Stall.ofClocks(headTime: headTime, now: now.time)
            ?? Stall.ofSilence(state, log, now.uptime)
            ?? Stall.ofOthers(state, status.authorities)
    }

    /// What this node lacks.
    private static func ofOwn(
        _ state: AgreementState, _ log: OperationLog, _ status: OperationStatus
    ) -> Stall? {
        if state.isBehind {
            return Stall("this node is behind and fetches blocks", "Wait while its height grows.")
        }
        let (connected, quorum) = (status.connectedCount, status.quorum)
        if connected == 0, status.isRefused {
            return Stall(
                "this node has no seat, and the authorities do not admit it",
                "The network may be running without it.")
        }
        if connected < quorum {
            let away = status.authorities.filter { !$0.isConnected }.map(\.name)
            return Stall(
                "\(quorum) of \(status.authorities.count) authorities are needed and "
                    + "\(connected) are connected here; offline: \(away.joined(separator: ", "))",
                OperationStatus.connectionAdvice)
        }
        guard let silence = log.silence, state.ownIndex != nil, connected == quorum else {
            return nil
        }
        return Stall(
            "this authority is not signing, and its vote is needed: \(silence.reason)",
            silence.advice)
    }

    private static func ofClocks(headTime: UInt64, now: UInt64) -> Stall? {
        guard headTime > now &+ ReplicaLimits.clockToleranceMilliseconds else { return nil }
        return Stall(
            "the last block is \((headTime - now) / 1_000) s ahead of this node's clock, "
                + "and no block is voted on before its timestamp",
            "Set the clocks of all authorities (NTP). If they are right, wait for that time.")
    }

    /// Nothing is heard of any work, nor of the blocks that come without it.
    private static func ofSilence(
        _ state: AgreementState, _ log: OperationLog, _ uptime: UInt64
    ) -> Stall? {
        guard !state.isBusy, log.isOverdue(at: uptime) else { return nil }
        let silence = Lapse.words(milliseconds: uptime - min(log.headMovedAt, uptime))
        let heartbeat = Lapse.words(milliseconds: state.heartbeatMilliseconds)
        return Stall(
            "no block has arrived for \(silence), and the network makes one every \(heartbeat)",
            "Ask the authorities' operators for their nodes' status.")
    }

    /// What the others do not do, as far as this node sees it.
    private static func ofOthers(
        _ state: AgreementState, _ authorities: [OperationStatus.Authority]
    ) -> Stall {
        let mute = authorities.filter(\.isSilent).map(\.name).joined(separator: ", ")
        let leader =
            authorities.indices.contains(state.leader)
            ? authorities[state.leader].name : "\(state.leader)"
        guard mute.isEmpty else {
            return Stall(
                "no messages from \(mute); view \(state.view) is \(leader)'s",
                "Ask the operator of \(mute) for its node's status.")
        }
        let here = Position(epoch: state.epoch, view: state.view)
        let absent = state.members.indices.filter { index in
            state.ownIndex != nil && state.vote(of: index).map { $0 < here } ?? true
        }.map { authorities[$0].name }.joined(separator: ", ")
        return Stall(
            "view \(state.view) of \(leader) has no quorum yet"
                + (absent.isEmpty ? "" : "; no vote came from \(absent)"),
            """
            Ask the operator of \(absent.isEmpty ? "the authorities" : absent) for the node's \
            status.
            """)
    }
}
