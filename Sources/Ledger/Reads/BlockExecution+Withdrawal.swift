import Foundation
import Primitives
import Wire

/// Taking back what was wrong (L30).
extension BlockExecution {
    /// Notes what a submission placed, so that rows of it can be withdrawn.
    mutating func keepIntake(
        of windows: [ReadWindow], placed issues: [ProtoSeriesIssue], routes: IntakeRoutes,
        owner: AccountID
    ) {
        guard context.parameters.rules >= ActionName.withdrawReads.firstRules, let transaction
        else { return }
        var intake = ProtoIntakeValue()
        intake.windowsRoot = root(of: windows, in: transaction)
        intake.count = UInt32(truncatingIfNeeded: windows.count)
        intake.account = owner.rawValue
        intake.places = issues.map { issue in
            var place = ProtoAxisPlace()
            place.project = issue.project
            place.vintage = issue.vintage
            place.offset = issue.offset
            return place
        }
        intake.routes = routes.all
        set(intake, for: .intake(nextIndex))
    }

    /// Root over the windows of a transaction's reads, as rows that say all of them.
    func root(of windows: [ReadWindow], in transaction: Transaction) -> Data {
        let rows = windows.map { ReadRow($0) }
        // Most rows say their own window, and then the root is known.
        return rows == transaction.reads
            ? transaction.body.readsRoot : Data(Transaction.readsRoot(of: rows).bytes)
    }

    mutating func withdrawReads(_ action: ProtoWithdrawReads, of id: AccountID) throws {
        try authorise(.metering, for: id)
        guard let transaction else { return }
        let entry = LogIndex(action.entry)
        guard var intake = try state.message(ProtoIntakeValue.self, for: .intake(entry)),
            intake.account == id.rawValue
        else { throw Refusal(.submissionUnknown, "entry") }
        guard intake.windowsRoot == transaction.body.readsRoot,
            intake.count == transaction.body.readsCount
        else { throw Refusal(.readsNotBound, "reads_root") }
        let rows = try withdrawnRows(action, &intake)
        set(intake, for: .intake(entry))
        let all = transaction.reads.map { ReadWindow($0) }
        let taken = rows.map { (row: $0, window: all[$0]) }
        let isTaken = Set(rows)
        let placed = try placements(of: all, from: intake, owner: id)
            .filter { isTaken.contains(Int($0.readIndex)) }
        try free(taken.map(\.window), owner: id)
        let ranges = try touched(placed)
        let filled = try fill(ranges, owner: id)
        withdrawal = Withdrawal(entry: entry, windows: taken, placements: placed, filled: filled)
        var event = ProtoReadsWithdrawn()
        event.entry = entry.rawValue
        event.count = UInt32(truncatingIfNeeded: taken.count)
        event.wattHours = placed.reduce(0) { $0 + $1.length }
        event.lostWattHours =
            ranges.reduce(0) { $0 + $1.count * WattHours.perDREC } - event.wattHours
            - filled.reduce(0) { $0 + $1.length }
        event.filled = filled
        record(.readsWithdrawn(event))
        guard !ranges.isEmpty else { return }
        try move(ranges, LotMovement(.retire, from: id, into: .retired, takesIssued: true))
        var retirement = ProtoRetirementValue()
        retirement.account = id.rawValue
        retirement.ranges = ranges.map { ProtoRange($0) }
        retirement.reason = .correction
        retirement.time = context.time.rawValue
        set(retirement, for: .retirement(nextIndex))
    }

    /// The rows that are meant, which are marked from now on.
    private func withdrawnRows(
        _ action: ProtoWithdrawReads, _ intake: inout ProtoIntakeValue
    ) throws -> [Int] {
        let count = Int(intake.count)
        let rows = action.rows.isEmpty ? Array(0..<count) : action.rows.map { Int($0) }
        var marks = [UInt8](intake.withdrawn)
        marks += Array(repeating: 0, count: max(0, (count + 7) / 8 - marks.count))
        var last = -1
        for (index, row) in rows.enumerated() {
            guard row > last, row < count, marks[row / 8] >> UInt8(row % 8) & 1 == 0 else {
                throw Refusal(.rowsInvalid, "rows[\(index)]", "Row \(row).")
            }
            marks[row / 8] |= 1 << UInt8(row % 8)
            last = row
        }
        intake.withdrawn = Data(marks[...(marks.lastIndex { $0 != 0 } ?? 0)])
        return rows
    }

    /// Where a submission's energy lies: in the order of its rows from the places where it begins.
    private func placements(
        of windows: [ReadWindow], from intake: ProtoIntakeValue, owner: AccountID
    ) throws -> [Placement] {
        var offsets: [SeriesID: UInt64] = [:]
        for place in intake.places {
            let series = SeriesID(project: ProjectID(place.project), vintage: place.vintage)
            offsets[series] = place.offset
        }
        var projects = DefaultProjects()
        var placements: [Placement] = []
        var routes = intake.routes[...]
        var reserved: UInt64 = 0
        for (index, window) in windows.enumerated() where window.energy > .zero {
            let own = try project(of: window.device, owner: owner, nil, known: &projects)
            try window.forEachYear { part in
                func add(_ from: UInt64, _ to: UInt64) throws {
                    let energy = part.energy(from: from, to: to)
                    guard energy > 0 else { return }
                    let series = SeriesID(
                        project: reserved == 0 ? own : ProjectID(reserved), vintage: part.vintage)
                    guard let offset = offsets[series] else {
                        throw Refusal(.submissionUnknown, "entry")
                    }
                    placements.append(
                        Placement(
                            series: series, offset: offset, length: energy,
                            readIndex: UInt32(truncatingIfNeeded: index), start: Timestamp(from),
                            end: Timestamp(to)))
                    offsets[series] = offset + energy
                }
                var at = part.start
                while let next = routes.first, next.row == index, next.from < part.end {
                    if next.from > at { try add(at, next.from) }
                    at = max(at, next.from)
                    reserved = next.project
                    routes.removeFirst()
                }
                try add(at, part.end)
            }
        }
        return placements
    }

    /// The D-RECs that energy lies in, also in part.
    private func touched(_ placements: [Placement]) throws -> [DRECRange] {
        var serials: [SeriesID: [ClosedRange<UInt64>]] = [:]
        for placement in placements {
            let first = placement.offset / WattHours.perDREC + 1
            let last = (placement.offset + placement.length - 1) / WattHours.perDREC + 1
            if let before = serials[placement.series]?.last, first <= before.upperBound + 1 {
                serials[placement.series]?.removeLast()
                serials[placement.series]?.append(before.lowerBound...max(before.upperBound, last))
            } else {
                serials[placement.series, default: []].append(first...last)
            }
        }
        let ranges = serials.keys.sorted().flatMap { series in
            (serials[series] ?? []).compactMap {
                DRECRange(
                    series: series, first: DRECSerial($0.lowerBound),
                    last: DRECSerial($0.upperBound))
            }
        }
        let limit = LedgerLimits.rangesPerAction
        guard ranges.count <= limit else {
            throw Refusal(
                .countInvalid, "rows",
                "They span \(ranges.count) runs of D-RECs, \(limit) at most are allowed at once.",
                limit: UInt64(limit))
        }
        return ranges
    }

    /// Completes D-RECs that energy was taken from before they were whole: nothing else may ever
    /// fill them up.
    private mutating func fill(
        _ ranges: [DRECRange], owner: AccountID
    ) throws -> [ProtoSeriesIssue] {
        var filled: [ProtoSeriesIssue] = []
        for range in ranges {
            guard let series = try state.series(range.series),
                range.last.rawValue > series.issuedWattHours / WattHours.perDREC
            else { continue }
            var axis = AxisGrowth(series, owner: owner)
            axis.issued = range.last.rawValue * WattHours.perDREC
            filled.append(issue(axis, range.series))
        }
        return filled
    }

    /// Gives windows, days' energy and meters' counters back, the latest first.
    ///
    /// - Parameter wereReviewed: whether they waited for a review.
    mutating func free(
        _ windows: [ReadWindow], owner: AccountID, wereReviewed: Bool = false
    ) throws {
        var intake = ReadIntake(owner: owner, network: context.network)
        let most = LedgerLimits.intervalsPerDeviceMonth
        for window in windows.reversed() {
            let device = try intakeDevice(window.device, intake: &intake)
            let parts =
                window.start < window.end ? try parts(of: window, device: device) : []
            for part in parts { part.month.release(part, wasReviewed: wereReviewed) }
            guard parts.allSatisfy({ $0.month.covered.count <= most }) else {
                throw Refusal(.tooManyIntervals, "rows", "At most \(most).", limit: UInt64(most))
            }
            device.forget(window)
        }
        write(intake)
    }
}

extension ReadIntake.Month {
    /// Undoes what an accepted window did here.
    fileprivate func release(_ part: ReadIntake.MonthPart, wasReviewed: Bool) {
        covered.remove(part.window)
        for (offset, share) in part.shares.enumerated() {
            days[part.firstDay + offset] -= min(share, days[part.firstDay + offset])
            total -= min(share, total)
            if wasReviewed { reviewed -= min(share, reviewed) }
        }
        touchedDays = covered.days
        reviewedDays &= wasReviewed ? ~part.days : touchedDays
        // What a reviewer let pass is no credit for other days, once it was taken back.
        if reviewedDays == 0 { reviewed = 0 }
        isChanged = true
    }
}

extension ReadIntake.Device {
    /// Lets the next read go on where a window began, where that was the last one.
    fileprivate func forget(_ window: ReadWindow) {
        switch window.kind {
        case .delta where baseline.deltaEnd == window.end.rawValue:
            baseline.deltaEnd = window.start.rawValue
        case .aggregate where baseline.counterAt == window.end.rawValue:
            let isFirst = window.start == window.end
            baseline.counterAt = isFirst ? 0 : window.start.rawValue
            baseline.counter =
                isFirst ? 0 : baseline.counter - min(baseline.counter, window.energy.rawValue)
        default: return
        }
        isBaselineChanged = true
    }
}

extension ReadRow {
    /// A window as a row that says all of it.
    init(_ window: ReadWindow) {
        self.init(
            device: window.device, start: window.start, end: window.end, energy: window.energy,
            kind: window.kind)
    }
}

extension ReadWindow {
    init(_ row: ReadRow) {
        self.init(
            device: row.device, start: row.start, end: row.end, energy: row.energy, kind: row.kind)
    }
}
