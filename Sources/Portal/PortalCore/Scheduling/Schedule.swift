/// The timing of a ``Routine``.
package struct Schedule: Sendable {
    /// The log message of its failures.
    let name: String
    /// Identifies it in logs and metrics.
    let label: String
    let interval: Duration
    let atOnce: Int
    let timeLimit: Duration
    let pauses: ClosedRange<Duration>
    let waitsForNode: Bool

    /// - Parameters:
    ///   - step: distinguishes routines with the same name.
    ///   - interval: the time between two queries for due items.
    ///   - atOnce: the number of items that may run concurrently.
    ///   - timeLimit: an item that runs longer is cancelled, and counts as failed.
    ///   - pauses: the first and the longest pause after a failure. It doubles in between.
    ///   - waitsForNode: whether items start only when the node has all final blocks. On an old
    ///     state they would skip or repeat work.
    package init(
        _ name: String, step: String? = nil, every interval: Duration, atOnce: Int = 1,
        timeLimit: Duration = .seconds(600),
        pauses: ClosedRange<Duration> = Duration.seconds(1)...Duration.seconds(600),
        waitsForNode: Bool = true
    ) {
        self.name = name
        label = step.map { "\(name)/\($0)" } ?? name
        self.interval = interval
        self.atOnce = atOnce
        self.timeLimit = timeLimit
        self.pauses = pauses
        self.waitsForNode = waitsForNode
    }
}
