/// A device with its energy by solar day, as the detectors need it.
package struct ScreenedDevice: Sendable {
    /// What the owner has stated.
    package struct Facts: Sendable {
        package var position: Position
        /// The panels' peak power if it is stated, and otherwise the nameplate. Above 0.
        package var kilowatts: Double
        /// False also if that is not stated. Such a device may follow its load, not the weather.
        package var isOnGrid: Bool
        /// Any number that the devices of one owner share.
        package var owner: Int

        /// The facts before each change, ascending. The day has a fraction, and counts from 1970.
        package var earlier: [(until: Double, facts: Facts)] = []

        package init(position: Position, kilowatts: Double, isOnGrid: Bool, owner: Int) {
            self.position = position
            self.kilowatts = kilowatts
            self.isOnGrid = isOnGrid
            self.owner = owner
        }

        /// The facts that were stated for a time.
        func asOf(day: Double) -> Facts { earlier.first { day < $0.until }?.facts ?? self }

        package func during(_ days: Range<Int>) -> Facts {
            asOf(day: Double(days.lowerBound + days.upperBound) / 2)
        }

        /// Rounding makes a coarse meter's days look like copies, or like a straight line.
        func hasFineMeter(in values: DayValues, stepWattHours: Double) -> Bool {
            values.known.median * kilowatts * 1_000 >= 50 * stepWattHours
        }
    }

    package let facts: Facts
    /// The kWh per kW of the days that count.
    package let daily: DailySeries
    /// The same with longer readings spread evenly over their days.
    let spread: DailySeries
    /// The largest of 1, 10, 100 and 1,000 Wh that divides all readings.
    let stepWattHours: Double
    let quarters: [QuarterSummary]
}

/// Collects a device's readings, in any order, without keeping them.
package struct DeviceReadings: Sendable {
    /// A day may have 23 or 25 hours. More than that means that readings overlap.
    private static let hoursOfWholeDay: ClosedRange<Double> = 22.999...25.001
    /// Below this a device was out of order or switched off.
    private static let minimumYield: Double = 0.1
    /// The ledger takes no longer reading.
    private static let longestHours: Double = 366 * 24

    private let facts: ScreenedDevice.Facts
    private var wattHours: DailySeries = DailySeries()
    private var coveredHours: DailySeries = DailySeries()
    private var longReadings: [(days: Range<Int>, wattHoursPerDay: Double)] = []
    private var entries: [Quarter: (sum: Double, count: Double)] = [:]
    private var stepWattHours: UInt64 = 1_000
    private var hours: [Quarter: HourProfile] = [:]

    package init(_ facts: ScreenedDevice.Facts) { self.facts = facts }

    /// - Parameter seconds: since 1970.
    package mutating func add(
        wattHours energy: UInt64, in seconds: Range<UInt64>, entry: UInt64? = nil
    ) {
        let length: Double = Double(seconds.upperBound - seconds.lowerBound) / 3_600
        let start: Double = facts.position.solarTime(atSecond: Double(seconds.lowerBound))
        let end: Double = start + length / 24
        guard start >= 0, length > 0, length <= Self.longestHours else { return }
        while !energy.isMultiple(of: stepWattHours) { stepWattHours /= 10 }
        // As if the device had always had today's size.
        let then: ScreenedDevice.Facts = facts.asOf(day: Double(seconds.lowerBound) / 86_400)
        let scaled: Double = Double(energy) * (facts.kilowatts / then.kilowatts)
        guard length <= Self.hoursOfWholeDay.upperBound else {
            let days: Range<Int> = Int(start.rounded())..<Int(end.rounded())
            return longReadings.append((days, scaled * 24 / length))
        }
        let day: Int = Int((start + end) / 2)
        wattHours.add(scaled, on: day)
        if let entry {
            let quarter: Quarter = .init(day: day)
            entries[quarter, default: (0, 0)].sum += Double(entry)
            entries[quarter, default: (0, 0)].count += 1
        }
        coveredHours.add(length, on: day)
        guard length <= 1, energy > 0 else { return }
        hours[Quarter(day: day), default: HourProfile()].add(scaled, in: start..<end, facts)
    }

    /// Hands the readings over, and is empty afterwards.
    package mutating func finish() -> ScreenedDevice {
        let watts: Double = facts.kilowatts * 1_000
        let covered: DailySeries = coveredHours
        wattHours.transform { day, energy in
            let counts: Bool =
                Self.hoursOfWholeDay.contains(covered[day]) && energy / watts >= Self.minimumYield
            return counts ? energy / watts : .nan
        }
        var spread: DailySeries = wattHours
        for (days, energy) in longReadings where energy / watts >= Self.minimumYield {
            for day in days where spread[day].isNaN { spread.add(energy / watts, on: day) }
        }
        let quarters: [QuarterSummary] = Set(hours.keys).union(entries.keys).map { quarter in
            QuarterSummary(
                quarter: quarter, meanEntry: entries[quarter].map { $0.sum / $0.count },
                excessShare: hours[quarter]?.excessShare,
                clockErrorHours: hours[quarter]?.clockErrorHours)
        }
        defer { self = DeviceReadings(facts) }
        return ScreenedDevice(
            facts: facts, daily: wattHours, spread: spread, stepWattHours: Double(stepWattHours),
            quarters: quarters)
    }
}
