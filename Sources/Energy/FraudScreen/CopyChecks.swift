/// The detectors of copied readings: Twin and Echo.
struct CopyChecks {
    /// A device's quarter, by the quarter's first day.
    private struct Key: Hashable {
        let device: Int
        let firstDay: Int
    }

    /// Weather repeats neither after two days nor this far away.
    private static let echoDays: Int = 2
    private static let echoKilometres: Double = 300

    private let fleet: StoredFleet
    private let firstDay: Int
    /// The days of each day's quarter, from `firstDay` on.
    private let quarters: [Range<Int>]
    private var twins: [Key: Finding] = [:]
    private var echoes: [Key: Finding] = [:]

    /// - Parameter quarters: consecutive, and covering all readings.
    init(_ fleet: StoredFleet, _ quarters: [Quarter]) throws {
        self.fleet = fleet
        firstDay = quarters.first?.days.lowerBound ?? 0
        self.quarters = quarters.map(\.days).flatMap { repeatElement($0, count: $0.count) }
        try PatternIndex.sizes.forEachPair(in: fleet) { try checkTwin($0, $1) }
        try PatternIndex.directions.forEachPair(in: fleet) { copy, source in
            try checkEcho(
                Int(copy.device), of: Int(source.device), lag: Int(copy.day - source.day),
                over: self.quarters[Int(copy.day) - firstDay])
        }
        try checkOwnEarlierYears()
    }

    /// - Parameter isPlaced: whether the devices near it say something about its position.
    func check(_ result: inout QuarterResult, isPlaced: Bool) {
        let key: Key = Key(device: result.device, firstDay: result.quarter.days.lowerBound)
        if let twin = twins[key] { result.findings.append(twin) }
        guard let echo = echoes[key], let source = echo.source else { return }
        if abs(echo.lagDays) >= Self.echoDays {
            result.findings.append(echo)
        } else if !result.followsWeather {
            // Of two distant devices with the same weather, one may only have a mistyped position.
            if isPlaced {
                result.findings.append(echo)
            } else {
                result.question = .position(device: source)
            }
        }
    }

    /// Last year's readings are the nearest to hand, so their test does not depend on the index.
    private mutating func checkOwnEarlierYears() throws {
        for index in fleet.indices where fleet.dailyDays(of: index).count > 365 {
            for quarter in Quarter.all(touching: fleet.dailyDays(of: index).dropFirst(364)) {
                for lag in 364...366 {
                    try checkEcho(index, of: index, lag: lag, over: quarter.days)
                }
            }
        }
    }

    private mutating func checkTwin(_ copy: PatternIndex.Entry, _ source: PatternIndex.Entry) throws
    {
        let days: Range<Int> = quarters[Int(copy.day) - firstDay]
        let key: Key = Key(device: Int(copy.device), firstDay: days.lowerBound)
        guard twins[key] == nil else { return }
        let lag: Int = Int(copy.day - source.day)
        let original: Int = .init(source.device)
        let earlierDays: Range<Int> = days.lowerBound - lag..<days.upperBound - lag
        let series: DailySeries = try fleet.daily(of: key.device, over: days)
        let sourceSeries: DailySeries = try fleet.daily(of: original, over: earlierDays)
        guard series.sharesChanges(with: sourceSeries, over: days, lag: lag) else { return }
        let values: DayValues = series[days]
        let earlier: DayValues = sourceSeries[earlierDays]
        guard values.isEnough, fleet.hasFineMeter(key.device, in: values),
            fleet.hasFineMeter(original, in: earlier), let ratio = values.ratio(to: earlier)
        else { return }
        let factor: Double =
            ratio * fleet.facts[key.device].kilowatts / fleet.facts[original].kilowatts
        if let other = try backdated(original, on: Int(source.day), copying: key, lag: lag) {
            twins[other] = Finding(
                detector: .twin, value: 1 / factor, source: key.device, lagDays: -lag)
            return
        }
        twins[key] = Finding(detector: .twin, value: factor, source: original, lagDays: lag)
    }

    private mutating func checkEcho(_ copy: Int, of source: Int, lag: Int, over days: Range<Int>)
        throws
    {
        let isPossibleWeather: Bool =
            lag < Self.echoDays
            && fleet.facts[copy].position.kilometres(to: fleet.facts[source].position)
                <= Self.echoKilometres
        guard !isPossibleWeather else { return }
        let key: Key = Key(device: copy, firstDay: days.lowerBound)
        let known: Finding? = echoes[key]
        guard known?.source != source || known?.lagDays != lag else { return }
        // The test for a weekly rhythm looks beyond the quarter.
        let series: DailySeries = try fleet.daily(
            of: copy, over: days.lowerBound - 7..<days.upperBound)
        let sourceSeries: DailySeries = try fleet.daily(
            of: source, over: days.lowerBound - lag..<days.upperBound - lag)
        guard let correlation = series.correlation(with: sourceSeries, over: days, lag: lag),
            correlation >= 0.8, correlation > known?.value ?? 0, series[days].isEnough
        else { return }
        // A load with a weekly rhythm repeats itself, and resembles every other such load.
        guard series.correlation(with: series, over: days, lag: 7).map({ $0 < 0.5 }) != false else {
            return
        }
        if let other = try backdated(
            source, on: days.lowerBound + days.count / 2 - lag, copying: key, lag: lag)
        {
            echoes[other] = Finding(
                detector: .echo, value: correlation, source: copy, lagDays: -lag)
            return
        }
        echoes[key] = Finding(detector: .echo, value: correlation, source: source, lagDays: lag)
    }

    /// The quarter of readings with earlier dates, if they were recorded later and so are the copy.
    private func backdated(_ device: Int, on day: Int, copying key: Key, lag: Int) throws -> Key? {
        let quarter: Quarter = .init(day: day)
        guard lag >= Self.echoDays, device != key.device,
            let own = try fleet.meanEntry(of: device, in: quarter),
            let other = try fleet.meanEntry(of: key.device, in: Quarter(day: key.firstDay)),
            own > other
        else { return nil }
        return Key(device: device, firstDay: quarter.days.lowerBound)
    }
}

extension DailySeries {
    /// Whether their ratio changes by at most 0.05 % on half of the days.
    fileprivate func sharesChanges(with other: DailySeries, over days: Range<Int>, lag: Int) -> Bool
    {
        var compared: Int = 0
        var equal: Int = 0
        var before: Double = .nan
        for day in days {
            let ratio: Double = self[day] / other[day - lag]
            let change: Double = abs(ratio / before - 1)
            before = ratio
            if !change.isNaN { compared += 1 }
            if change <= 0.0005 { equal += 1 }
        }
        return compared >= DayValues.minimumChanges && 2 * equal >= compared
    }
}
