import Client
import GRDB
import Intake
import Ledger
import Localization
import PortalCore
import Primitives

/// Records the energy of linked counters.
extension InboxRun {
    /// Shows the last week of proposed series, as if it had settled.
    func previewCounters() async throws {
        var sites: [Site] = try await store.sites(
            of: connection.id,
            where: "stage = 'proposed' ORDER BY id LIMIT \(SiteLinker.previewLimit)")
        let devices: [DeviceID: V1.Device] = try await client.devices(
            sites.compactMap(\.device?.id))
        var days: [Int64: [LocalDay: UInt64]] = [:]
        for (index, site) in sites.enumerated() {
            guard let device = site.device.flatMap({ devices[$0.id] }) else { continue }
            let today: LocalDay = LocalDay(now, in: site.zone)
            let start: Timestamp = today.advanced(by: -Site.previewDays).start(in: site.zone)
            let result: CounterWindows = CounterWindows(
                [try await series(of: site, from: start)], capacity: Watts(device.capacityWatts),
                zone: site.zone,
                progress: .init(floor: start, end: start, nanojoules: 0), recorded: [],
                now: .maximum)
            sites[index].problem = result.defects[0]?.phrase
            for window in result.windows {
                let day: LocalDay = LocalDay(
                    Timestamp(window.period.upperBound.rawValue - 1), in: site.zone)
                let seconds: UInt64 =
                    window.period.upperBound.rawValue - window.period.lowerBound.rawValue
                guard day < today, seconds < Timestamp.secondsPerDay * 3 / 2 else { continue }
                days[site.id, default: [:]][day] = window.energy.rawValue
            }
        }
        try await store.write(
            "DELETE FROM site_day WHERE site IN (SELECT id FROM site WHERE \(own))")
        try await store.save(sites, days: days)
        try await store.write("UPDATE site SET due = NULL WHERE \(own) AND stage = 'proposed'")
    }

    /// Windows are stored with the counters' progress before they are sent, so a kill loses none.
    func recordCounters() async throws {
        try await forDueSites { due in
            var sites: [Site] = try await advanced(due)
            let notices: [Notice] = notices(from: due, to: sites)
            try await store.queue.write { [sites] db in
                for site in sites { try site.saveLink(db) }
                for notice in notices { try PortalStore.add(notice, db) }
                try db.execute(literal: expiringSamples(of: "\(list: sites.map(\.id))"))
            }
            let windows: [DeviceWindow] = sites.flatMap { site in
                (site.counter?.unsent ?? []).compactMap { window in
                    site.device.map {
                        DeviceWindow(
                            $0, start: Timestamp(window.start), end: Timestamp(window.end),
                            wattHours: window.wattHours)
                    }
                }
            }
            try await store.save(try await recorder.record(windows), of: connection)
            let settled: Timestamp = Timestamp(now.rawValue - CounterWindows.settlingSeconds)
            for (index, site) in sites.enumerated() {
                sites[index].counter?.unsent = []
                sites[index].due =
                    LocalDay(settled, in: site.zone).end(in: site.zone).rawValue
                    + CounterWindows.settlingSeconds
            }
            try await store.save(sites)
        }
        try await store.write(
            notifying: store.siteNotices(.sourceSilent, of: connection, where: "isSilent"))
    }

    private func advanced(_ sites: [Site]) async throws -> [Site] {
        let groups: [DeviceWindow.Device?: [Site]] = Dictionary(grouping: sites, by: \.device)
        let open: [DeviceWindow] = groups.compactMap { device, sites in
            device.map {
                DeviceWindow(
                    $0, start: min(now, Self.progress(of: sites).end), end: now, wattHours: 0)
            }
        }
        let devices: [DeviceID: V1.Device] = try await client.devices(open.map(\.device.id))
        var changed: [Site] = []
        for (period, reads) in zip(open, try await client.readings(overlapping: open)) {
            guard var sites = groups[period.device], let device = devices[period.device.id] else {
                continue
            }
            var counters: [CounterSeries] = []
            for site in sites {
                counters.append(try await series(of: site, from: site.firstMoment))
            }
            let result: CounterWindows = CounterWindows(
                counters, capacity: Watts(device.capacityWatts), zone: sites[0].zone,
                progress: Self.progress(of: sites),
                recorded: reads.map { $0.row.start..<$0.row.end }, now: now)
            for index in sites.indices { sites[index].take(result, series: index, now: now) }
            sites[0].counter?.unsent += result.windows.map {
                .init(
                    start: $0.period.lowerBound.rawValue, end: $0.period.upperBound.rawValue,
                    wattHours: $0.energy.rawValue)
            }
            changed += sites
        }
        return changed
    }

    private static func progress(of sites: [Site]) -> CounterWindows.Progress {
        let start: Timestamp = sites.map(\.firstMoment).min() ?? .maximum
        return sites.compactMap(\.counter?.progress).first
            ?? .init(floor: start, end: start, nanojoules: 0)
    }

    private func series(of site: Site, from start: Timestamp) async throws -> CounterSeries {
        let first: UInt64 = (site.counter?.baseline?.sample.time ?? start).rawValue
        let samples: [CounterSample] = try await store.read(
            """
            SELECT time, value FROM sample
            WHERE site = \(site.id) AND hour >= \(first / 3_600) AND time >= \(first)
            """
        ) { CounterSample(time: $0[0], text: $0[1]) }
        return CounterSeries(
            scale: site.counter?.scale ?? .wattSecond, baseline: site.counter?.baseline,
            samples: samples)
    }

    private func notices(from old: [Site], to new: [Site]) -> [Notice] {
        let before: [Int64: Site] = old.reduce(into: [:]) { $0[$1.id] = $1 }
        let kinds: [NoticeKind?] = [
            new.contains { $0.counter?.restarted != before[$0.id]?.counter?.restarted }
                ? .sourceReset : nil,
            new.contains { $0.problem != nil && before[$0.id]?.problem == nil }
                ? .sourceRefused : nil,
        ]
        return kinds.compactMap { $0.map { connection.notice($0, cause: today, at: now) } }
    }
}

extension Site {
    fileprivate var firstMoment: Timestamp { LocalDay(number: firstDay).start(in: zone) }

    fileprivate mutating func take(_ result: CounterWindows, series: Int, now: Timestamp) {
        let baseline: CounterSeries.Baseline? = result.baselines[series]
        counter?.advance(to: baseline, result.progress)
        problem = result.defects[series]?.phrase
        if let restart = result.restarts[series] { counter?.restarted = restart.rawValue }
        if let baseline {
            cursor = LocalDay(Timestamp(baseline.sample.time.rawValue - 1), in: zone).number + 1
        }
        // A logger that repeats an old value is as silent as one that sends nothing.
        let change: Timestamp? = result.lastChanges[series] ?? latest?.time
        reportedDay = max(firstDay, change.map { LocalDay($0, in: zone).number } ?? 0)
        isSilent = LocalDay(now, in: zone).number - reportedDay > Self.silentDays
    }
}

extension CounterSeries.Defect {
    fileprivate var phrase: Phrase {
        switch self {
        case .keepsFalling:
            Phrase(
                """
                This value keeps falling, like power or a daily total. Link the lifetime \
                counter instead.
                """
            )
        case .risesTooFast:
            Phrase(
                """
                This counter rises too fast for the device’s capacity. Link it again with \
                the right unit.
                """
            )
        }
    }
}
