import Client
import Connectors
import GRDB
import Intake
import PortalCore
import Primitives

/// Fetches the days that are due, as many sites to a request as the vendor takes.
extension VendorRun {
    private struct Batch {
        var sites: [Site]
        var days: ClosedRange<LocalDay>
    }

    private static let sitesAtOnce: Int = 2_000
    /// After so many failed requests in a row, the fault is taken to be the vendor's.
    private static let strikeLimit: Int = 3
    /// When the next recheck is this near, an unfinished one may delay new days by up to this time.
    private static let recheckSeconds: UInt64 = 5 * Timestamp.secondsPerDay
    /// Recording holds a run's days in memory.
    private static let daysPerRun: Int = 200_000

    /// - Returns: false if work is left for the next run.
    mutating func fetchDays() async throws -> Bool {
        var strikes: Int = 0
        var dayCount: Int = 0
        while let (purpose, sites) = try await dueSites() {
            var open: [Batch] = batches(of: sites, for: purpose).reversed()
            while let batch = open.popLast() {
                do {
                    try await fetch(batch, for: purpose)
                    strikes = 0
                    dayCount = dayCount + batch.sites.count * batch.days.count
                } catch VendorFailure.site where batch.sites.count > 1 {
                    open += batch.sites.batched(upTo: (batch.sites.count + 1) / 2).map {
                        Batch(sites: $0, days: batch.days)
                    }
                    continue
                } catch let failure as VendorFailure {
                    if case .permission = failure { throw Failure(reason: failure.phrase) }
                    var failed: [Site] = batch.sites
                    for index in failed.indices {
                        failed[index].fail(failure.phrase, purpose, at: store.clock.now)
                    }
                    try await store.save(failed)
                    if case .site = failure {} else { strikes += 1 }
                    guard strikes < Self.strikeLimit else { throw Failure(reason: failure.phrase) }
                }
                if strikes == 0, .now >= deadline || dayCount >= Self.daysPerRun { return false }
            }
        }
        return true
    }

    /// Sites take turns, and those that keep failing come last. New days come before a recheck,
    /// unless that has waited for days: fetching several new days together then makes room for it.
    private func dueSites() async throws -> (Site.Purpose, [Site])? {
        let now: UInt64 = store.clock.seconds
        let order: SQL = "zoneName, cursor, id"
        let delay: UInt64 =
            connection.recheckDue < now + Self.recheckSeconds ? Self.recheckSeconds : 0
        let healthy: SQL = "failures < \(Connection.failuresToReport)"
        let work: [(Site.Purpose, SQL)] = [
            (.preview, "stage = 'proposed' AND due <= \(now) ORDER BY id"),
            (
                .newDays,
                "stage = 'linked' AND due <= \(now - delay) AND \(healthy) ORDER BY due, \(order)"
            ),
            (.recheck, "recheckDay IS NOT NULL AND failures = 0 ORDER BY recheckDay, \(order)"),
            (.newDays, "stage = 'linked' AND due <= \(now) ORDER BY NOT \(healthy), due, \(order)"),
        ]
        for (purpose, condition) in work {
            let sites: [Site] = try await store.sites(
                of: connection.id, where: "\(condition) LIMIT \(Self.sitesAtOnce)")
            if !sites.isEmpty { return (purpose, sites) }
        }
        return nil
    }

    /// Sites share a request if they have the same zone and their windows end together.
    private func batches(of sites: [Site], for purpose: Site.Purpose) -> [Batch] {
        var batches: [Batch] = []
        var latest: [String: Int] = [:]
        let now: Timestamp = store.clock.now
        for site in sites {
            let today: LocalDay = LocalDay(now, in: site.zone)
            let days: ClosedRange<LocalDay> = site.window(for: purpose, connector, today: today)
                .clamped(to: LocalDay(number: 0)...today)
            let key: String = "\(site.zoneName) \(days.upperBound.number)"
            if let index = latest[key], batches[index].sites.count < connector.sitesPerRequest {
                batches[index].sites.append(site)
                if days.count > batches[index].days.count { batches[index].days = days }
            } else {
                latest[key] = batches.count
                batches.append(Batch(sites: [site], days: days))
            }
        }
        return batches
    }

    private mutating func fetch(_ batch: Batch, for purpose: Site.Purpose) async throws {
        let now: Timestamp = store.clock.now
        let energy: [String: [LocalDay: UInt64]] = try await request {
            try await $0.energy(
                of: batch.sites.map(\.code), in: batch.sites[0].zone, on: batch.days, at: now)
        }
        var sites: [Site] = batch.sites
        var days: [Int64: [LocalDay: UInt64]] = try await store.days(of: sites, on: batch.days)
        for (index, site) in batch.sites.enumerated() {
            guard let values = energy[site.code] else {
                sites[index].fail(
                    VendorFailure.invalidResponse(code: "invalid rows").phrase, purpose, at: now)
                continue
            }
            days[site.id] = sites[index].take(
                values, on: batch.days, for: purpose,
                stored: days[site.id] ?? [:],
                at: now)
        }
        try await store.save(sites, days: days)
    }
}
