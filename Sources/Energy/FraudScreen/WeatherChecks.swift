/// The detectors that compare a device with other owners' devices and with measured irradiance:
/// Weather, Dark and Level.
struct WeatherChecks {
    private let device: ScreenedDevice
    private let days: Range<Int>
    private let neighbours: [DailySeries]
    private let irradiance: DailySeries?

    init(
        _ device: ScreenedDevice, _ days: Range<Int>, neighbours: [DailySeries],
        irradiance: DailySeries?
    ) {
        self.device = device
        self.days = days
        self.neighbours = neighbours
        self.irradiance = irradiance
    }

    func check(_ result: inout QuarterResult) {
        let level: Finding? = level()
        if let level, level.value >= 1.25 { result.findings.append(level) }
        let values: DayValues = device.daily[days]
        guard values.isEnough else { return }
        let references: [DailySeries] = references()
        let correlations: [Double] = references.compactMap {
            device.daily.correlation(with: $0, over: days)
        }
        guard let best = correlations.max() else { return }
        result.followsWeather = best >= 0.6
        if !result.followsWeather, device.daily.isDayOff(from: references, over: days) {
            result.question = .date
            return
        }
        // A device with much less than its neighbours may be curtailed, and then follows its load.
        let takesAllSun: Bool = device.facts.during(days).isOnGrid && share(of: values) >= 0.8
        let beatsAll: Bool =
            !device.facts.during(days).isOnGrid && level.map { $0.value >= 1.05 } == true
        if best <= 0.35, takesAllSun || beatsAll {
            result.findings.append(
                Finding(detector: .weather, value: best, compared: references.count))
        }
        guard takesAllSun else { return }
        let darkness: Double? = references.map { Self.darkness(of: values, $0[days]) }.min()
        if let darkness, darkness >= 2 {
            result.findings.append(
                Finding(detector: .dark, value: darkness, compared: references.count))
        }
    }

    /// Those with enough days in common. Neighbours alone count only if two of them agree.
    private func references() -> [DailySeries] {
        func isComparable(_ series: DailySeries) -> Bool {
            device.daily.correlation(with: series, over: days) != nil
        }
        let comparable: [DailySeries] = neighbours.filter(isComparable)
        if let irradiance, isComparable(irradiance) { return comparable + [irradiance] }
        let agree: Bool = comparable.indices.contains { index in
            comparable[..<index].contains { other in
                other.correlation(with: comparable[index], over: days).map { $0 >= 0.5 } == true
            }
        }
        return agree ? comparable : []
    }

    /// Its yield over that of a usual plant in this weather.
    private func share(of values: DayValues) -> Double {
        let ratios: [Double] = neighbours.compactMap { values.ratio(to: $0[days]) }
        guard ratios.isEmpty else { return ratios.median }
        // A good plant turns four fifths of the irradiance into yield.
        return irradiance.flatMap { values.ratio(to: $0[days]) }.map { $0 / 0.8 } ?? 0
    }

    /// Its yield over that of the best neighbour, whatever that is; nil without three neighbours.
    private func level() -> Finding? {
        let values: DayValues = device.spread[days]
        guard neighbours.count >= 3, values.isEnough else { return nil }
        let ratios: [Double] = neighbours.compactMap { values.ratio(to: $0[days]) }
        guard ratios.count >= 3, let least = ratios.min() else { return nil }
        return Finding(detector: .level, value: least, compared: ratios.count)
    }

    /// The ratio to the reference on its darkest fifth of days, over that on its brightest half.
    private static func darkness(of values: DayValues, _ reference: DayValues) -> Double {
        let pairs: [(own: Double, other: Double)] = values.paired(with: reference).sorted {
            // Among equally dull days, those that speak for the device come first.
            ($0.other, $0.own) < ($1.other, $1.own)
        }
        return DayValues.ratio(of: pairs.prefix(pairs.count / 5))
            / DayValues.ratio(of: pairs[(pairs.count / 2)...])
    }
}

extension DailySeries {
    /// Whether it follows one of the others a day early or late, as a wrong time zone makes it.
    func isDayOff(from others: [DailySeries], over days: Range<Int>) -> Bool {
        others.contains { other in
            [-1, 1].contains {
                correlation(with: other, over: days, lag: $0).map { $0 >= 0.6 } == true
            }
        }
    }
}
