package import Intake
import Primitives

/// Measurements that show whether a file's column is solar generation. Each is nil if the file
/// does not allow it.
package struct GenerationEvidence: Codable, Equatable, Sendable {
    /// Watt-hours a day for each kilowatt.
    package static let plausibleYields: ClosedRange<UInt64> = 300...8_500

    /// The Wh of an average device in each hour of the solar day at its longitude.
    package var typicalDay: [UInt64]?
    /// The same for the column of consumption.
    package var typicalConsumption: [UInt64]?
    /// Wh per kW of capacity and day.
    package var dailyYield: UInt64?
    /// The difference from the rise of the lifetime counter, in thousandths.
    package var counterDeviation: UInt64?

    package init() {}

    package init(_ forecast: ReadForecast, _ outline: ColumnOutline) {
        guard !forecast.file.isDerived else { return }
        let windows = forecast.series.mapValues {
            EnergyWindow.windows(of: $0.rows.filter { $0.outcome != .refused }.map(\.record))
        }
        typicalDay = Self.day(of: windows, forecast)
        dailyYield = Self.yield(of: windows, forecast)
        guard forecast.counts[.unchecked] == nil else { return }
        if typicalDay != nil, let load = Self.windows(in: .consumption, outline, forecast.file) {
            typicalConsumption = Self.day(of: load, forecast)
        }
        if let counter = Self.windows(in: .counter, outline, forecast.file) {
            counterDeviation = Self.deviation(of: windows, from: counter)
        }
    }

    /// The share of the energy between 21:00 and 03:00.
    package var nightPercent: UInt64? {
        typicalDay.map {
            ($0.prefix(3) + $0.suffix(3)).reduce(0, +) * 100 / max(1, $0.reduce(0, +))
        }
    }

    package var peakHour: Int? {
        typicalDay.flatMap { day in day.indices.max { day[$0] < day[$1] } }
    }

    package var followsSun: Bool { nightPercent ?? 100 <= 2 && (10...13).contains(peakHour ?? 0) }
    /// From a dark winter to trackers in a desert.
    package var fitsDevices: Bool { Self.plausibleYields.contains(dailyYield ?? 0) }
    package var addsUp: Bool { counterDeviation ?? .max <= 20 }

    private typealias Windows = [ExternalID: [EnergyWindow]]

    private static func windows(in role: ColumnRole, _ outline: ColumnOutline, _ file: ReadFile)
        -> Windows?
    {
        guard let column = outline.columns.firstIndex(where: { $0.role == role }),
            let other = try? file.reading(column: column, asCounter: role == .counter),
            var rows = try? ReadRows(other, batchSize: ReadForecast.rowLimit),
            let items = try? rows.nextBatch()
        else { return nil }
        let records = ReadImport.apart(items.compactMap { try? $0.get() }).records
        return Dictionary(grouping: records, by: \.externalID).mapValues {
            EnergyWindow.windows(of: $0.sorted { $0.end < $1.end })
        }
    }

    /// Hours without a row count as 0, since many inverters log nothing at night.
    private static func day(of windows: Windows, _ forecast: ReadForecast) -> [UInt64]? {
        var hours = [Double](repeating: 0, count: 24)
        var seen: Set<Int> = []
        var days = 0
        for (id, all) in windows {
            guard let device = forecast.series[id]?.device else { continue }
            var rows = [Set<Int>](repeating: [], count: 24)
            for window in all where (1...3_600).contains(window.seconds) {
                // The sun takes 240 seconds for a degree; one more day keeps the time positive.
                let hour =
                    (Int(window.middle.rawValue) + device.longitudeHundredths * 240 / 100) / 3_600
                    + 24
                hours[hour % 24] += window.wattHours
                rows[hour % 24].insert(hour)
                seen.insert(hour % 24)
            }
            days += rows.map(\.count).max() ?? 0
        }
        guard seen.count >= 8, hours.contains(where: { $0 >= Double(days) }) else { return nil }
        return hours.map { whole($0 / Double(days)) }
    }

    private static func yield(of windows: Windows, _ forecast: ReadForecast) -> UInt64? {
        var (energy, kilowattDays) = (0.0, 0.0)
        for (id, all) in windows {
            let timed = all.filter { $0.seconds > 0 }
            guard let device = forecast.series[id]?.device, let first = timed.first,
                let last = timed.last,
                last.end.rawValue - first.start.rawValue >= 8 * 3_600
            else { continue }
            // Rows of a few hours stand for their whole day, and gaps between days do not count.
            let covered = Double(timed.reduce(0) { $0 + $1.seconds }) / 86_400
            let touched = Set(
                timed.map { ($0.middle.rawValue - min($0.middle, first.start).rawValue) / 86_400 })
            energy += timed.reduce(0) { $0 + $1.wattHours }
            kilowattDays +=
                max(covered, Double(touched.count)) * Double(device.capacityWatts) / 1_000
        }
        return kilowattDays > 0 ? whole(energy / kilowattDays) : nil
    }

    private static func deviation(of windows: Windows, from counters: Windows) -> UInt64? {
        var (difference, total) = (0.0, 0.0)
        for (id, all) in windows {
            guard let rise = counters[id]?.reduce(0, { $0 + $1.wattHours }), let first = all.first,
                let last = all.last
            else { continue }
            // The counter's rise lacks one row: the first if it is read at the end, else the last.
            let excess = all.reduce(0) { $0 + $1.wattHours } - rise
            difference += min(abs(excess - first.wattHours), abs(excess - last.wattHours))
            total += rise
        }
        return total > 0 ? whole(difference / total * 1_000) : nil
    }

    private static func whole(_ value: Double) -> UInt64 { UInt64(min(value, 1e15).rounded()) }
}
