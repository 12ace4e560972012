/// The devices of a screen. Only their facts are in memory; their history is in a store.
package final class StoredFleet {
    /// The location of a ``DailySeries``.
    private struct Series {
        let days: Range<Int>
        let values: StoredArray<Float>

        init(_ series: DailySeries, in store: any ScratchStore) throws {
            days = series.days
            values = try StoredArray(series.values, in: store)
        }

        func read(_ wanted: Range<Int>, from store: any ScratchStore) throws -> DailySeries {
            let known: Range<Int> = wanted.clamped(to: days)
            let first: Int = known.lowerBound - days.lowerBound
            return DailySeries(
                firstDay: known.lowerBound,
                values: try values.read(first..<first + known.count, from: store))
        }
    }

    /// The rest of a ``ScreenedDevice``.
    private struct History {
        let daily: Series
        let spread: Series
        let stepWattHours: Double
        let quarters: StoredArray<QuarterSummary>
    }

    /// Days of a device that were read lately.
    private struct Window {
        var device: Int = -1
        var days: Range<Int> = 0..<0
        var daily: DailySeries = .init()
    }

    private static let windowCount: Int = 1_024
    /// A candidate for a copy is compared several times in a row, over quarters that share a day.
    /// With a quarter and a week to each side, one read serves them all.
    private static let marginDays: Int = 92 + 7

    let store: any ScratchStore
    /// By the devices' indices.
    package private(set) var facts: [ScreenedDevice.Facts] = []
    private var histories: [History] = []
    private var windows: [Window] = .init(repeating: Window(), count: windowCount)

    package init(store: any ScratchStore) { self.store = store }

    package var indices: Range<Int> { facts.indices }

    package func append(_ device: ScreenedDevice) throws {
        let daily: Series = try .init(device.daily, in: store)
        let spread: Series =
            device.spread.isIdentical(to: device.daily)
            ? daily : try .init(device.spread, in: store)
        let history: History = .init(
            daily: daily, spread: spread, stepWattHours: device.stepWattHours,
            quarters: try StoredArray(device.quarters, in: store))
        histories.append(history)
        facts.append(device.facts)
    }

    /// Reads a device with its complete history.
    func device(_ index: Int) throws -> ScreenedDevice {
        let history: History = histories[index]
        return ScreenedDevice(
            facts: facts[index], daily: try daily(of: index),
            spread: try history.spread.read(history.spread.days, from: store),
            stepWattHours: history.stepWattHours,
            quarters: try history.quarters.read(from: store))
    }

    /// From a device's first reading to its last, whatever their lengths.
    func days(of index: Int) -> Range<Int> { histories[index].spread.days }

    /// The days of ``ScreenedDevice/daily``.
    func dailyDays(of index: Int) -> Range<Int> { histories[index].daily.days }

    func daily(of index: Int) throws -> DailySeries {
        try histories[index].daily.read(dailyDays(of: index), from: store)
    }

    /// A part of ``ScreenedDevice/daily`` that covers at least these days.
    package func daily(of index: Int, over days: Range<Int>) throws -> DailySeries {
        let slot: Int = index % Self.windowCount
        if windows[slot].device != index || days.clamped(to: windows[slot].days) != days {
            let wider: Range<Int> = days.widened(by: Self.marginDays)
            let daily: DailySeries = try histories[index].daily.read(wider, from: store)
            windows[slot] = Window(device: index, days: wider, daily: daily)
        }
        return windows[slot].daily
    }

    func hasFineMeter(_ index: Int, in values: DayValues) -> Bool {
        facts[index].hasFineMeter(in: values, stepWattHours: histories[index].stepWattHours)
    }

    func meanEntry(of index: Int, in quarter: Quarter) throws -> Double? {
        try histories[index].quarters.read(from: store).first { $0.quarter == quarter }?.meanEntry
    }
}

extension Range<Int> {
    func widened(by margin: Int) -> Range<Int> { lowerBound - margin..<upperBound + margin }
}
