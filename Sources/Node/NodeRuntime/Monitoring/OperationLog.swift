import Consensus
import Gateway
import Primitives

/// The time of a note, by both clocks.
package struct OperationMoment: Sendable {
    /// Milliseconds since 1970.
    package let time: UInt64
    /// Milliseconds of the clock that never goes back.
    package let uptime: UInt64

    package init(time: UInt64, uptime: UInt64) {
        self.time = time
        self.uptime = uptime
    }
}

/// What the driver notes for operators; bounded.
struct OperationLog: Sendable {
    /// Lost views that are remembered, the newest ones.
    private static let limit = 32
    /// Work that goes on for so long without a final block is worth an explanation, and a chain
    /// that lags behind for so long is not shown as the present one.
    private static let patienceMilliseconds: UInt64 = 5_000
    /// Blocks that an idle network makes and that did not come are no accident from there on.
    private static let missedHeartbeats: UInt64 = 3

    private(set) var agreement: AgreementState?
    /// When each authority's newest vote was seen, in milliseconds since 1970, by index.
    private(set) var voteTimes: [UInt64?] = []
    /// The newest first.
    private(set) var lostViews: [OperationStatus.LostView] = []
    private(set) var silence: Silence?
    /// The node's TLS key; nil without peers.
    var ownKey: PublicKey?
    /// Of the last proposal.
    var clockOffsetMilliseconds: Int64?
    var clocks = ClockLags()
    var heights = HeardHeights()
    var finality = WaitingTimes()
    /// Uptime at which the node started, the head moved, and work was seen that goes on since.
    private(set) var startedAt: UInt64?
    private(set) var headMovedAt: UInt64 = 0
    private(set) var busySince: UInt64?
    /// A final view that is known by its certificate, and a final height that others told.
    private var views = Arrears<Position>()
    private var told = Arrears<Height>()

    /// Why an authority signs nothing.
    struct Silence: Sendable {
        let reason: String
        let advice: String
    }

    /// Set if the node has a seat's TLS key but not its vote key, as after the restore of a backup
    /// from before a rotation. Its peers take it for that authority.
    var replacedVoteKey: Silence? {
        guard let agreement, agreement.ownIndex == nil,
            let seat = agreement.members.first(where: { $0.key == ownKey })
        else { return nil }
        return Silence(
            reason: "the seat of \(seat.name) has another vote key than this node",
            advice: "Install its present key: read 'drec help authority-keys'.")
    }

    mutating func signsNothing(_ reason: String, advice: String) {
        silence = Silence(reason: reason, advice: advice)
    }

    mutating func signsAgain() { silence = nil }

    /// - Parameter time: of the new head, in milliseconds since 1970.
    mutating func headMoved(to time: UInt64, at moment: OperationMoment) {
        clocks.hear(final: time, at: moment)
        headMovedAt = moment.uptime
        if busySince != nil { busySince = moment.uptime }
    }

    /// - Parameter hasPending: whether clients of this node wait. Of an observer's agreement that
    ///   is all that shows work.
    mutating func take(
        _ next: AgreementState, hasPending: Bool, at moment: OperationMoment
    ) {
        startedAt = startedAt ?? moment.uptime
        if agreement?.epoch != next.epoch {
            // Seats may be others' now.
            clocks.forgetProposals()
            heights = HeardHeights()
        }
        views.take(known: next.known, reached: next.reached, at: moment.uptime)
        told.take(
            known: heights.certain(among: next.members.count), reached: next.height,
            at: moment.uptime)
        if next.isBusy || next.isBehind || hasPending && next.ownIndex == nil {
            busySince = busySince ?? moment.uptime
        } else {
            busySince = nil
        }
        if agreement?.epoch != next.epoch || voteTimes.count != next.lastVotes.count {
            voteTimes = Array(repeating: nil, count: next.lastVotes.count)
        }
        for (index, vote) in next.lastVotes.enumerated()
        where vote != nil && (agreement?.epoch != next.epoch || agreement?.vote(of: index) != vote)
        {
            voteTimes[index] = moment.time
        }
        agreement = next
    }

    /// Whether there is work and nothing has become final for a while.
    func isStalled(at uptime: UInt64) -> Bool {
        busySince.map { OperationLog.isLong(since: $0, uptime) } ?? false
            || isOverdue(at: uptime)
    }

    /// Whether the blocks of an idle network have stopped coming: an observer, and who is cut off,
    /// hear of no work.
    func isOverdue(at uptime: UInt64) -> Bool {
        guard let heartbeat = agreement?.heartbeatMilliseconds, heartbeat > 0 else { return false }
        let silence = uptime - min(headMovedAt, uptime)
        return silence / OperationLog.missedHeartbeats
            >= max(heartbeat, OperationLog.patienceMilliseconds)
    }

    private static func isLong(since start: UInt64, _ uptime: UInt64) -> Bool {
        uptime - min(start, uptime) >= patienceMilliseconds
    }

    /// How far the chain is behind the others', once it has been so for a while.
    func lag(of height: Height, at uptime: UInt64) -> NodeHealth.Unreadiness? {
        guard let since = [views.since, told.since].compactMap(\.self).min(),
            OperationLog.isLong(since: since, uptime)
        else { return nil }
        let others = heights.likely(among: agreement?.members.count ?? 0)
        let place =
            others > height
            ? "it has block \(height), they have block \(others)"
            : "it has block \(height), and later ones are final"
        return NodeHealth.Unreadiness(
            reason: "this node is behind the others: \(place)",
            advice: """
                It is catching up: wait while its height grows. If it stalls, check the node's log \
                and its connections.
                """)
    }

    /// What readers of a node that is ready should know, without what is for operators alone.
    func warning(at uptime: UInt64) -> String? {
        if isStalled(at: uptime) { return "no blocks are being finalized at the moment" }
        return agreement?.ownIndex != nil && silence != nil
            ? "this authority is not signing at the moment" : nil
    }

    mutating func lost(_ view: OperationStatus.LostView) {
        lostViews.insert(view, at: 0)
        if lostViews.count > OperationLog.limit { lostViews.removeLast() }
    }
}

/// How long the latest submissions waited until they were final.
struct WaitingTimes: Sendable {
    private static let limit = 1_024

    private var milliseconds: [Double] = []
    private var next = 0

    mutating func add(_ duration: Duration) {
        let (seconds, attoseconds) = duration.components
        let value = Double(seconds) * 1_000 + Double(attoseconds) / 1e15
        if milliseconds.count < WaitingTimes.limit {
            milliseconds.append(value)
        } else {
            milliseconds[next] = value
            next = (next + 1) % WaitingTimes.limit
        }
    }

    var summary: OperationStatus.Finality {
        var summary = OperationStatus.Finality()
        guard !milliseconds.isEmpty else { return summary }
        let sorted = milliseconds.sorted()
        summary.count = sorted.count
        summary.medianMilliseconds = sorted[(sorted.count - 1) / 2]
        summary.p99Milliseconds = sorted[(sorted.count - 1) * 99 / 100]
        return summary
    }
}
