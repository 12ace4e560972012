import Client
package import Connectors
import GRDB
import Intake
import PortalCore
import Primitives

/// An estimate of how long a connection needs to catch up within its vendor's limits.
package struct Backlog: Equatable, Sendable {
    /// Assumed for a response, since a connection sends one request at a time.
    private static let leastSecondsPerRequest: Double = 0.3

    package let requests: Int
    /// Nil if new days arrive faster than the quota allows to fetch them.
    package let seconds: UInt64?
    /// The number of sites that the quota can keep current.
    package let siteCapacity: Int

    /// - Parameter stages: `proposed` sites count as if they were confirmed.
    package init(_ quota: VendorQuota, _ connector: Connector, stages: [Site.Stage]) async throws {
        let now: Timestamp = quota.store.clock.now
        let groups: [(cursor: Int, sites: Int, behind: Int)] = try await quota.store.read(
            """
            SELECT cursor, count(*),
                count(*) FILTER (WHERE stage = 'proposed' OR due <= \(now.rawValue))
            FROM site WHERE connection = \(quota.connection) AND stage IN \(stages) GROUP BY cursor
            """
        ) { ($0[0], $0[1], $0[2]) }
        let settled: Timestamp = Timestamp(now.rawValue - Site.settlingSeconds)
        let end: LocalDay = LocalDay(settled, in: .utc)
        var windows: Int = 0
        for group in groups where group.behind > 0 {
            var day: LocalDay = LocalDay(number: group.cursor)
            repeat {
                windows += group.behind
                day = connector.window(from: day).upperBound.advanced(by: 1)
            } while day < end
        }
        let batch: Int = connector.sitesPerRequest
        requests = (windows + batch - 1) / batch
        let day: Double = Double(Timestamp.secondsPerDay)
        let pace: Double = max(quota.secondsBetween, Self.leastSecondsPerRequest)
        let perDay: Double = min(day / pace, quota.callsPerDay.map(Double.init) ?? .infinity)
        // A window's last day settles only with the next one.
        let next: LocalDay = connector.window(from: end).upperBound.advanced(by: 1)
        let siteDays: Double = Double(batch * max(1, connector.window(from: next).count - 1))
        siteCapacity = Int(perDay * siteDays)
        let spare: Double = perDay - Double(groups.reduce(0) { $0 + $1.sites }) / siteDays
        let used: Int = quota.callsPerDay == nil ? 0 : try await quota.callsInLastDay()
        let later: Double = Double(requests) - max(0, perDay - Double(used))
        let waiting: Double = later > 0 ? (later / spare).rounded(.up) * day : 0
        seconds = spare > 0 ? UInt64(max(Double(requests) * pace, waiting)) : nil
    }
}
