import Connectors
import Intake
import Localization
import Primitives

/// Decides which days a site fetches, and when they have settled. A vendor's total for a day grows
/// while an offline logger catches up, and a recorded value is costly to change.
extension Site {
    /// The reasons for a request, the most urgent first.
    enum Purpose: CaseIterable, Sendable {
        case preview, newDays, recheck
    }

    static let settlingSeconds: UInt64 = 72 * 3_600
    /// A day waits this long for later energy, and is rechecked for as long.
    static let openDays: Int = 35
    static let silentDays: Int = 7
    static let previewDays: Int = 7
    /// Far above any plant's day, and low enough for SQLite to add up.
    private static let wattHourLimit: UInt64 = 1_000_000_000_000

    /// The days of its next request. They may reach into the future.
    func window(for purpose: Purpose, _ connector: Connector, today: LocalDay)
        -> ClosedRange<LocalDay>
    {
        switch purpose {
        case .preview:
            connector.window(through: today.advanced(by: -1))
                .clamped(to: today.advanced(by: -Self.previewDays)...today)
        case .newDays where isProbing: connector.window(through: today)
        case .newDays: connector.window(from: min(LocalDay(number: cursor), today))
        case .recheck: connector.window(from: LocalDay(number: recheckDay ?? cursor))
        }
    }

    /// Advances by a response.
    ///
    /// - Parameters:
    ///   - stored: the values of earlier responses.
    ///   - now: the time before the request was sent.
    /// - Returns: the values to store.
    mutating func take(
        _ energy: [LocalDay: UInt64], on days: ClosedRange<LocalDay>, for purpose: Purpose,
        stored: [LocalDay: UInt64], at now: Timestamp
    ) -> [LocalDay: UInt64] {
        let today: Int = LocalDay(now, in: zone).number
        let first: Int = purpose == .preview ? 0 : purpose == .recheck ? recheckDay ?? 0 : cursor
        let hasLostDays: Bool =
            purpose == .newDays && energy.isEmpty
            && stored.contains { day, value in
                value > 0 && days.contains(day) && day.number >= max(cursor, today - Self.openDays)
            }
        guard !hasLostDays else {
            fail(Phrase("The vendor no longer returns days that it had before."), purpose, at: now)
            return [:]
        }
        guard !Self.hasChangedUnit(energy, stored) else {
            fail(Phrase("The vendor’s values seem to be in another unit now."), purpose, at: now)
            return [:]
        }
        reportedDay = max(reportedDay, energy.filter { $0.value > 0 }.keys.max()?.number ?? 0)
        switch purpose {
        case .preview: due = nil
        case .newDays: settle(days, isEmpty: energy.values.allSatisfy { $0 == 0 }, at: now)
        case .recheck:
            recheckDay = days.upperBound.number + 1 < cursor ? days.upperBound.number + 1 : nil
            isRechecked = true
        }
        failures = 0
        problem = nil
        return energy.filter { $0.key.number >= first && $0.value != stored[$0.key] ?? 0 }
    }

    /// A failed site waits by itself, so that it stops no other.
    mutating func fail(_ reason: Phrase, _ purpose: Purpose, at now: Timestamp) {
        failures = failures + 1
        problem = reason
        due = purpose == .preview ? nil : now.rawValue + Connection.retrySeconds(after: failures)
        if purpose == .recheck {
            // The next recheck starts where this one has failed.
            gapDay = [gapDay, recheckDay].compactMap(\.self).min()
            recheckDay = nil
        }
    }

    private mutating func settle(_ days: ClosedRange<LocalDay>, isEmpty: Bool, at now: Timestamp) {
        let zone: Zone = zone
        let before: Int = cursor
        let wasProbing: Bool = isProbing
        let today: LocalDay = LocalDay(now, in: zone)
        var ready: UInt64 { LocalDay(number: cursor).end(in: zone).rawValue + Self.settlingSeconds }
        var isComplete: Bool { cursor < max(reportedDay, today.number - Self.openDays) }
        while days.contains(LocalDay(number: cursor)), ready <= now.rawValue, isComplete {
            cursor += 1
        }
        if cursor > before { hasNewDays = true }
        if cursor > before, isEmpty { gapDay = gapDay ?? before }
        isProbing = false
        if ready > now.rawValue {
            due = ready
        } else if !isComplete, wasProbing || days.upperBound >= today {
            due = today.end(in: zone).rawValue
        } else {
            due = now.rawValue
            isProbing = !isComplete && cursor == before
        }
        let isQuiet: Bool = today.number - max(reportedDay, firstDay - 1) > Self.silentDays
        isSilent = isQuiet && (isSilent || days.upperBound >= today)
    }

    /// Units differ by factors of ten or more. A day that a logger completes can grow as much, but
    /// not most days at once.
    private static func hasChangedUnit(_ new: [LocalDay: UInt64], _ old: [LocalDay: UInt64]) -> Bool
    {
        guard new.values.allSatisfy({ $0 <= wattHourLimit }) else { return true }
        let pairs: [(new: UInt64, old: UInt64)] = new.map { ($0.value, old[$0.key] ?? 0) }
            .filter { $0.new > 0 && $0.old > 0 }
        let scaled: Int = pairs.count { $0.new * 9 <= $0.old || $0.old * 900 <= $0.new }
        return scaled >= 2 && scaled * 2 > pairs.count
    }
}
