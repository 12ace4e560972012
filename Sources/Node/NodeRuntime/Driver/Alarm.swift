import Consensus
import Peering

/// The machine's one deadline, kept by few timers.
///
/// A later deadline costs nothing: it is looked at when the earlier timer ends.
struct Alarm {
    private static let longestNap: UInt64 = 3_600_000
    private var deadline: Instant?
    /// Moments at which a timer ends.
    private var sleeping: [Instant] = []

    mutating func want(_ instant: Instant?) { deadline = instant }

    /// A timer has ended.
    ///
    /// - Returns: whether the deadline has come.
    mutating func woke(_ instant: Instant, _ now: UInt64) -> Bool {
        if let place = sleeping.firstIndex(of: instant) { sleeping.remove(at: place) }
        guard let deadline, deadline.milliseconds <= now else { return false }
        return true
    }

    /// Has the driver woken for the deadline, where nothing wakes it in time.
    mutating func set(in group: inout ReplicaLoop.Group, for driver: ReplicaDriver) {
        guard let deadline, !sleeping.contains(where: { $0 <= deadline }) else { return }
        sleeping.append(deadline)
        let (now, inbox) = (driver.environment.uptime(), driver.inbox)
        let delay = deadline.milliseconds > now ? deadline.milliseconds - now : 0
        // One more, so that it is never too early.
        let nap = Int64(min(delay, Alarm.longestNap)) + 1
        if let thread = driver.peering?.thread {
            return thread.after(milliseconds: nap) { inbox.put(.woke(deadline)) }
        }
        group.addTask {
            try? await Task.sleep(for: .milliseconds(nap))
            inbox.put(.woke(deadline))
        }
    }
}
