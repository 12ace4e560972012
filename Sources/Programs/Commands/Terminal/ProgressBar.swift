import Foundation

/// A progress bar with the time left, on standard error if that is a terminal.
struct ProgressBar {
    private let title: String
    private let isShown: Bool
    private var lastPercent = -1
    /// The first report. The rate is measured from there, since preparations take their own time.
    private var first: (done: UInt64, time: ContinuousClock.Instant)?

    init(_ title: String, isShown: Bool) {
        self.title = title
        self.isShown = isShown && isatty(FileHandle.standardError.fileDescriptor) == 1
    }

    mutating func show(_ done: UInt64, of total: UInt64?) {
        guard isShown, let total, total > 0 else { return }
        let (done, now) = (min(done, total), ContinuousClock.now)
        let start = first ?? (done, now)
        first = start
        let percent = Int(done * 100 / total)
        guard percent != lastPercent else { return }
        lastPercent = percent
        let left = ProgressBar.timeLeft(
            total - done, after: done - min(done, start.done), in: now - start.time)
        let filled = percent * 30 / 100
        let bar =
            String(repeating: "#", count: filled) + String(repeating: ".", count: 30 - filled)
        // The blanks erase a longer time.
        let rest = left.padding(toLength: 20, withPad: " ", startingAt: 0)
        Output.error("\r\(title) [\(bar)] \(percent) %\(rest)" + (percent == 100 ? "\n" : ""))
    }

    /// Ends the line of a bar whose work was less than its total.
    mutating func finish() { if lastPercent >= 0 { show(1, of: 1) } }

    /// Empty until the work has gone on long enough for an estimate.
    static func timeLeft(_ remaining: UInt64, after done: UInt64, in time: Duration) -> String {
        guard remaining > 0, done > 0, time >= .seconds(2) else { return "" }
        let seconds = time / .seconds(1) * Double(remaining) / Double(done)
        let (unit, name): (Double, String) =
            seconds < 100 ? (1, "s") : seconds < 6_000 ? (60, "min") : (3_600, "h")
        return ", \(UInt64(min(seconds / unit, 9_999).rounded(.up))) \(name) left"
    }
}
