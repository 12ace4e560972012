package import Intake
package import Ledger
package import Primitives
import Wire

/// Compares recorded readings with an attestor's own: windows or counters, finer or coarser.
package struct ReadComparison {
    /// A recorded reading and the attestor's energy of the same time.
    package struct Row {
        package let recorded: ReadRow
        /// Rounded down; nil if the file does not cover that time. A window of the file that spans
        /// several readings is shared out in their proportion.
        package let own: WattHours?
        /// The last line of the attestor's file that it uses.
        package let line: Int?
        package let agrees: Bool
    }

    private struct Moment: Hashable {
        let device: DeviceID
        let time: Timestamp
    }

    /// The attestor's energy between two moments.
    private struct Span {
        var end: Timestamp
        var line: Int
        var nanoWattHours: UInt128
        /// The number of written values whose rounding it contains.
        var values: UInt128

        /// - Parameter step: the file's precision in Wh.
        func agrees(with energy: UInt128, step: UInt64) -> Bool {
            let unit = NanoWattHours.perWattHour
            let recorded = energy * unit
            let difference = max(recorded, nanoWattHours) - min(recorded, nanoWattHours)
            // Below a watt-hour the owner's import may have carried a fraction.
            return difference < unit || step > 1 && difference <= values * UInt128(step) * unit / 2
        }
    }

    package private(set) var rows: [Row] = []
    /// Rows of the file by their start, and by their end if they state no start.
    private var windows: [Moment: Span] = [:]
    private var openWindows: [Moment: Span] = [:]
    /// The time between each counter and the next, by its start.
    private var counted: [Moment: Span] = [:]
    private let step: UInt64

    package var differing: [Row] { rows.filter { !$0.agrees } }

    /// - Parameters:
    ///   - own: the attestor's readings with their devices.
    ///   - step: Wh to which the attestor's values are rounded.
    package init(
        _ recorded: [ReadRow], _ own: [(device: DeviceID, record: Intake.ReadRecord)],
        step: UInt64 = 1
    ) {
        self.step = step
        index(own)
        var found: [Int: Row] = [:]
        let order = recorded.indices.sorted {
            (recorded[$0].device, recorded[$0].start) < (recorded[$1].device, recorded[$1].start)
        }
        var rest = order.map { recorded[$0] }[...]
        while let first = rest.first {
            let group =
                compare(rest, in: windows) ?? compare(rest, in: counted, isCounter: true)
                ?? [alone(first)]
            for (offset, row) in group.enumerated() { found[order[rest.startIndex + offset]] = row }
            rest.removeFirst(group.count)
        }
        rows = recorded.indices.compactMap { found[$0] }
    }

    private mutating func index(_ own: [(device: DeviceID, record: Intake.ReadRecord)]) {
        var counters: [DeviceID: [Intake.ReadRecord]] = [:]
        for (device, record) in own {
            let span = Span(
                end: record.end, line: record.line, nanoWattHours: record.nanoWattHours.rawValue,
                values: 1)
            if record.kind == .aggregate {
                counters[device, default: []].append(record)
            } else if let start = record.start {
                windows[Moment(device: device, time: start)] = span
            } else {
                openWindows[Moment(device: device, time: record.end)] = span
            }
        }
        for (device, records) in counters {
            let sorted = records.sorted { $0.end < $1.end }
            for (first, last) in zip(sorted, sorted.dropFirst())
            where first.end < last.end && first.nanoWattHours <= last.nanoWattHours {
                let energy =
                    last.nanoWattHours.wattHours.rawValue - first.nanoWattHours.wattHours.rawValue
                counted[Moment(device: device, time: first.end)] = Span(
                    end: last.end, line: last.line,
                    nanoWattHours: UInt128(energy) * NanoWattHours.perWattHour, values: 2)
            }
        }
    }

    /// The first readings, as few as end together with a row of the file; nil if either has a gap.
    private func compare(
        _ recorded: ArraySlice<ReadRow>, in spans: [Moment: Span], isCounter: Bool = false
    ) -> [Row]? {
        guard let first = recorded.first,
            var sum = spans[Moment(device: first.device, time: first.start)]
        else { return nil }
        var last = recorded.startIndex
        while sum.end != recorded[last].end {
            if sum.end < recorded[last].end {
                guard let next = spans[Moment(device: first.device, time: sum.end)] else {
                    return nil
                }
                (sum.end, sum.line) = (next.end, next.line)
                sum.nanoWattHours += next.nanoWattHours
                // The counters in between cancel out.
                if !isCounter { sum.values += 1 }
            } else {
                guard last + 1 < recorded.endIndex, recorded[last + 1].device == first.device,
                    recorded[last + 1].start == recorded[last].end
                else { return nil }
                last += 1
            }
        }
        return rows(recorded[...last], sum)
    }

    private func alone(_ row: ReadRow) -> Row {
        openWindows[Moment(device: row.device, time: row.end)].flatMap { rows([row], $0).first }
            ?? Row(recorded: row, own: nil, line: nil, agrees: false)
    }

    private func rows(_ group: ArraySlice<ReadRow>, _ own: Span) -> [Row] {
        let total = group.reduce(UInt128(0)) { $0 + UInt128($1.energy.rawValue) }
        let agrees = own.agrees(with: total, step: step)
        let whole = UInt128(UInt64(clamping: own.nanoWattHours / NanoWattHours.perWattHour))
        return group.map { row in
            let share =
                total == 0
                ? whole / UInt128(group.count) : whole * UInt128(row.energy.rawValue) / total
            return Row(
                recorded: row, own: WattHours(UInt64(clamping: share)), line: own.line,
                agrees: agrees)
        }
    }
}
