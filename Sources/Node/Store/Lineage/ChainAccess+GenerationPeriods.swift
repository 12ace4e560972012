import Ledger
package import LedgerSchema
package import Primitives

extension ChainAccess {
    /// Takes one pass over the placements, and two look-ups for each device and period.
    ///
    /// - Parameter limit: the answer ends with the MWh in which it passes so many placements.
    /// - Returns: nil where a part of the range was never minted.
    package func periods(
        of range: DRECRange, limit: Int = GenerationPeriods.readingLimit
    ) throws -> GenerationPeriods? {
        guard try lot(holding: range.last, of: range.series) != nil else { return nil }
        let size: UInt64 = WattHours.drecsPerEAC * WattHours.perDREC
        let rows: PlacementCursor = try placements(behind: range)
        var collector: PeriodCollector = .init(series: range.series, access: self)
        var row: PlacementRow? = try rows.next()
        var rest: Range<UInt64> = range.energy
        var count: Int = 0
        while !rest.isEmpty, count < limit {
            let end: UInt64 = min(rest.upperBound, (rest.lowerBound / size + 1) * size)
            var touching: [PlacementRow] = []
            while let placement = row, placement.offset < end {
                touching.append(placement)
                // The next MWh has a part of it too.
                if placement.end > end { break }
                row = try rows.next()
            }
            try collector.add(rest.lowerBound..<end, placedBy: touching)
            count += max(1, touching.count)
            rest = end..<rest.upperBound
        }
        var answer: GenerationPeriods = try collector.finish()
        if !rest.isEmpty { answer.next = DRECRange(series: range.series, touching: rest) }
        let examined: Range<UInt64> = range.energy.lowerBound..<rest.lowerBound
        let frozen: Int = try holes(of: range.series, within: examined).reduce(0) { $0 + $1.count }
        if collector.placed + frozen < examined.count, try base() != nil {
            answer.isComplete = false
        }
        return answer
    }
}

/// Joins consecutive MWh into periods.
private struct PeriodCollector {
    /// The period that is still growing.
    private struct Open {
        var energy: Range<UInt64>
        let months: ClosedRange<CivilMonth>
        let hasAllReadings: Bool
        var wattHours: UInt64 = 0
        /// The earliest and the latest placement of each device's current readings.
        var current: [Int64: (first: PlacementRow, last: PlacementRow)] = [:]
        var withdrawn: [PlacementRow] = []

        mutating func add(_ row: PlacementRow) {
            guard row.device > 0 else { return withdrawn.append(row) }
            var known: (first: PlacementRow, last: PlacementRow) = current[row.device] ?? (row, row)
            if row.start < known.first.start { known.first = row }
            if row.start > known.last.start { known.last = row }
            current[row.device] = known
        }
    }

    private let series: SeriesID
    private let access: ChainAccess
    private var open: Open?
    private var answer: GenerationPeriods = .init()
    /// The energy that has a placement, Wh.
    private(set) var placed: Int = 0

    init(series: SeriesID, access: ChainAccess) {
        self.series = series
        self.access = access
    }

    mutating func add(_ energy: Range<UInt64>, placedBy rows: [PlacementRow]) throws {
        placed += rows.reduce(0) { $0 + $1.energy.clamped(to: energy).count }
        // Device 0 only completes a D-REC.
        let readings: [PlacementRow] = rows.filter { $0.device != 0 }
        guard let first = readings.lazy.map(\.start).min(),
            let last = readings.lazy.map(\.start).max()
        else { return try close() }
        let months: ClosedRange<CivilMonth> = CivilMonth(first)...CivilMonth(last)
        let share: Int = readings.reduce(0) { $0 + $1.energy.clamped(to: energy).count }
        let hasAll: Bool = share == energy.count
        if open?.months != months || open?.hasAllReadings != hasAll { try close() }
        // Taken out, so that its dictionary is not copied.
        var period: Open =
            open.take() ?? Open(energy: energy, months: months, hasAllReadings: hasAll)
        period.energy = period.energy.lowerBound..<energy.upperBound
        period.wattHours += UInt64(share)
        for row in readings { period.add(row) }
        open = period
    }

    mutating func finish() throws -> GenerationPeriods {
        try close()
        return answer
    }

    private mutating func close() throws {
        guard let period = open.take() else { return }
        var rows: [PlacementRow] = period.withdrawn
        // Devices with neighbouring numbers have their readings in the same run.
        for (_, known) in period.current.sorted(by: { $0.key < $1.key }) {
            rows.append(known.first)
            if known.last != known.first { rows.append(known.last) }
        }
        let windows: [ReadWindow] = try rows.compactMap {
            try access.source($0, within: period.energy)?.read
        }
        if windows.count < rows.count { answer.isComplete = false }
        guard let start = windows.lazy.map(\.start).min(), let end = windows.lazy.map(\.end).max(),
            let range = DRECRange(series: series, touching: period.energy)
        else { return }
        let isMixed: Bool = rows.contains { $0.source != rows[0].source }
        answer.periods.append(
            GenerationPeriods.Period(
                range: range, time: start..<end, months: period.months,
                wattHours: period.wattHours, device: isMixed ? nil : rows[0].source))
    }
}
