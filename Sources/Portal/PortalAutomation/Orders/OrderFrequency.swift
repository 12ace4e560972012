package import Localization
import Primitives

/// How often a standing order runs. The raw values are stored.
package enum OrderFrequency: String, CaseIterable, Sendable {
    case weekly, monthly, quarterly

    /// The readings of the month before have arrived by this day.
    private static let dayOfMonth: UInt64 = 5

    package var schedule: Phrase {
        switch self {
        case .weekly: Phrase("Each Monday")
        case .monthly: Phrase("On the fifth of each month")
        case .quarterly: Phrase("On the fifth of January, April, July and October")
        }
    }

    /// The time of the next run.
    func time(after time: UInt64) -> UInt64 {
        guard self != .weekly else {
            // Day 4 of the Unix calendar is a Monday.
            let day = time / Timestamp.secondsPerDay
            return (day + 7 - (day + 3) % 7) * Timestamp.secondsPerDay
        }
        var month = CivilMonth(Timestamp(time))
        while true {
            let run = month.start.rawValue + (Self.dayOfMonth - 1) * Timestamp.secondsPerDay
            if run > time, self == .monthly || month.ordinal.isMultiple(of: 3) { return run }
            month = month.next
        }
    }
}
