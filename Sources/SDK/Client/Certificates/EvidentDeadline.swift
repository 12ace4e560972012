import Foundation
import Ledger
package import Localization
package import Primitives
import Wire

/// The last day on which the Evident registry accepts requests for the energy of a half-year:
/// 31 May of the next year for January to June, and 30 September for the rest.
package struct EvidentDeadline: Hashable, Comparable, Sendable {
    /// Users are warned from this many days before.
    package static let warningDays = 30

    /// January or July.
    private let firstMonth: UInt32

    package init(energyAt time: Timestamp) { firstMonth = CivilMonth(time).ordinal / 6 * 6 }

    /// The deadlines that have not passed, of the oldest vintage that has any; earliest first.
    package static func upcoming(at now: Timestamp) -> [EvidentDeadline] {
        let january = CivilMonth(now).ordinal / 12 * 12
        let open = [january - 12, january - 6, january, january + 6]
            .map { EvidentDeadline(energyAt: CivilMonth(ordinal: $0).start) }
            .filter { $0.daysLeft(at: now) >= 0 }
        return open.filter { $0.vintage == open.first?.vintage }
    }

    package var vintage: UInt32 { firstMonth / 12 }

    package var day: CivilDay {
        let month = CivilMonth(ordinal: (vintage + 1) * 12 + (firstMonth % 12 == 0 ? 4 : 8))
        return CivilDay(Timestamp(month.end.rawValue - 1))
    }

    /// Such as `2027-05-31`.
    package var text: String { String(day.start.description.prefix(10)) }

    /// 0 on the day itself, and negative afterwards.
    package func daysLeft(at now: Timestamp) -> Int {
        Int(day.start.rawValue / Timestamp.secondsPerDay)
            - Int(now.rawValue / Timestamp.secondsPerDay)
    }

    /// A headline, without a full stop.
    package var phrase: Phrase {
        Phrase(
            "Evident accepts requests for energy of {first} to {last} until {day}",
            [
                "first": CivilMonth(ordinal: firstMonth),
                "last": CivilMonth(ordinal: firstMonth + 5), "day": day,
            ])
    }

    package static func < (left: EvidentDeadline, right: EvidentDeadline) -> Bool {
        left.firstMonth < right.firstMonth
    }
}

extension V1.Programme {
    /// Whether ``EvidentDeadline`` applies.
    var isAtEvident: Bool { registry.lowercased().contains("evident") }

    func accepts(_ project: V1.Project) -> Bool {
        project.programme != nil
            ? project.programme == number : !attested && [nil, project.country].contains(country)
    }
}

extension NodeClient {
    /// The upcoming deadlines, if an account holds a MWh of their vintage that Evident could issue.
    ///
    /// Pages and reminders cannot afford a fleet's readings, so it reads one page of lots, and does
    /// not know the half-year of their energy. ``DueCertificates`` does.
    package func evidentDeadlines(
        of account: AccountID, at now: Timestamp,
        loaded: (programmes: [V1.Programme], pools: [PoolID: V1.Project])? = nil
    ) async throws -> [EvidentDeadline] {
        let deadlines = EvidentDeadline.upcoming(at: now)
        let listed: [V1.Programme] =
            if let loaded { loaded.programmes } else { try await all(.programmes) }
        let programmes: [V1.Programme] = listed.filter {
            $0.isAtEvident && DueCertificates.issuesByPeriod($0)
        }
        guard !programmes.isEmpty, let vintage = deadlines.first?.vintage else { return [] }
        let lots = try await page(.lots(owner: account, status: .active, vintage: vintage))
        var held: [PoolID: UInt64] = [:]
        for part in lots.items.flatMap(\.parts) where part.verdict == .available {
            held[part.range.series.project, default: 0] += part.range.count
        }
        let enough = held.filter { $0.value >= WattHours.drecsPerEAC || lots.next != nil }
        let found = try await projects(enough.keys.sorted(), adding: loaded?.pools ?? [:]).values
            .filter { enough[$0.id] != nil }
        return programmes.contains { found.contains(where: $0.accepts) } ? deadlines : []
    }
}
