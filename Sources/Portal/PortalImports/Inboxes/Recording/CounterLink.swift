import GRDB
package import Intake
import Primitives

/// The scale and progress of a series that has a device. Times are seconds since 1970.
package struct CounterLink: Codable, Equatable, Sendable {
    /// Energy that was taken from the counters, and may not have reached the ledger yet.
    struct Window: Codable, Equatable, Sendable {
        let start: UInt64
        let end: UInt64
        let wattHours: UInt64
    }

    package let scale: CounterScale
    /// The time of the counter's latest reset or jump.
    package var restarted: UInt64?
    var unsent: [Window] = []
    private var value: String = ""
    private var time: UInt64 = 0
    private var since: UInt64 = 0
    private var floor: UInt64 = 0
    private var end: UInt64 = 0
    private var nanojoules: Int64 = 0

    init(scale: CounterScale) { self.scale = scale }

    var baseline: CounterSeries.Baseline? {
        CounterSample(time: time, text: value).map { .init($0, since: Timestamp(since)) }
    }

    /// Each series of a device has a copy, so that any of them can be unlinked.
    var progress: CounterWindows.Progress? {
        end == 0 ? nil : .init(floor: Timestamp(floor), end: Timestamp(end), nanojoules: nanojoules)
    }

    mutating func advance(to baseline: CounterSeries.Baseline?, _ progress: CounterWindows.Progress)
    {
        floor = progress.floor.rawValue
        end = progress.end.rawValue
        nanojoules = progress.nanojoules
        guard let baseline else { return }
        value = baseline.sample.value.description
        time = baseline.sample.time.rawValue
        since = baseline.since.rawValue
    }
}

extension CounterSample {
    init?(time: UInt64?, text: String?) {
        guard let time, let value = SampleValue(text ?? "") else { return nil }
        self.init(time: Timestamp(time), value: value)
    }

    /// Keeps one sample for each hour.
    func store(for site: Int64, _ db: Database) throws {
        let find: Statement = try db.cachedStatement(
            sql: "SELECT time, value FROM sample WHERE site = ? AND hour = ?")
        let old: CounterSample? = try Row.fetchOne(find, arguments: [site, hour])
            .flatMap { CounterSample(time: $0[0], text: $0[1]) }
        guard old != self, old.map(replaces) ?? true else { return }
        try db.cachedStatement(sql: "REPLACE INTO sample VALUES (?, ?, ?, ?)")
            .execute(arguments: [site, hour, time.rawValue, value.description])
    }
}

extension Site {
    package var latest: CounterSample? { CounterSample(time: latestTime, text: latestValue) }
}
