import Intake
import Primitives
import Wire

extension ResolvedDevice {
    /// The times at which a counter jumps in the dark. The ledger's ceilings do not know the sun.
    ///
    /// Empty unless such rises are rare, since a battery or a wrong zone makes them usual.
    func jumpsInDarkness(_ records: [Intake.ReadRecord]) -> Set<Timestamp> {
        let counters: [SentReadings.Counter] = records.filter { $0.kind == .aggregate }.map(
            \.counter
        ).sorted { $0.time < $1.time }
        guard counters.count > 8, var level = counters.first, level.time >= effective else {
            return []
        }
        var jumps: Set<Timestamp> = []
        var rises: Int = 0
        for counter in counters where counter.wattHours >= level.wattHours {
            defer { level = counter }
            guard counter.wattHours > level.wattHours else { continue }
            rises += 1
            // A logger may read the counter half an hour after it has moved.
            let hours: Double = sunshine(until: counter.time) - sunshine(until: level.time)
            let isDark: Bool = hours * 7_200 < Double(counter.time.rawValue - level.time.rawValue)
            if isDark,
                Double(counter.wattHours - level.wattHours) > Double(capacityWatts) * (hours + 0.5)
            {
                jumps.insert(counter.time)
            }
        }
        return jumps.count * 20 <= rises + 12 && rises >= 8 ? jumps : []
    }

    /// The most hours at full power since 1970: all from 06:00 to 18:00 in solar time, and 30 % of
    /// the three before and after.
    private func sunshine(until time: Timestamp) -> Double {
        let seconds: Int = Int(time.rawValue) + solarOffset + 86_400
        let hour: Double = Double(seconds % 86_400) / 3_600
        let today: Double = 0.3 * min(max(hour - 3, 0), 18) + 0.7 * min(max(hour - 6, 0), 12)
        return Double(seconds / 86_400) * 13.8 + today
    }
}
