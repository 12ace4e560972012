import Ledger
import LedgerSchema
import Primitives

/// Collects one page of runs of D-RECs, in ascending order within each vintage.
struct MatchingRuns {
    private(set) var found: [DRECRange] = []
    private var missing: UInt64
    /// The last D-REC of earlier pages.
    private let after: LotPosition?

    init(wanted count: UInt64, after: LotPosition?) {
        missing = count
        self.after = after
    }

    /// - Returns: false if the page is full or has the wanted amount.
    mutating func add(_ part: DRECRange) -> Bool {
        guard missing > 0 else { return false }
        var first = part.first.rawValue
        if let after, after.series == part.series { first = max(first, after.serial.rawValue + 1) }
        guard first <= part.last.rawValue else { return true }
        let length = min(part.last.rawValue - first + 1, missing)
        guard
            let range = DRECRange(
                series: part.series, first: DRECSerial(first), last: DRECSerial(first + length - 1))
        else { return false }
        if let last = found.last, case let joined = [last, range].merged, joined.count == 1 {
            found[found.count - 1] = joined[0]
        } else {
            guard found.count < LedgerLimits.rangesPerAction else { return false }
            found.append(range)
        }
        missing -= length
        return true
    }

    private var end: LotPosition? {
        found.last.map { LotPosition(series: $0.series, serial: $0.last) }
    }

    /// The page after ``add(_:)`` has returned false.
    var page: ListPage<DRECRange, LotPosition> {
        ListPage(items: found, next: missing > 0 ? end : nil)
    }

    /// The page of a search that has used up its steps.
    func page(
        searchedTo position: LotPosition, in vintage: UInt32
    ) -> ListPage<DRECRange, LotPosition> {
        var next = position
        // The search may have stopped in another vintage, but the cursor must name this one.
        if position.series.vintage != vintage {
            let skip: UInt64 = position.series.vintage > vintage ? 1 : 0
            let project = PoolID(position.series.project.rawValue + skip)
            next = LotPosition(
                series: SeriesID(project: project, vintage: vintage), serial: DRECSerial(0))
        }
        if let end, end.series.vintage == vintage { next = max(next, end) }
        return ListPage(items: found, next: missing > 0 ? next : nil)
    }
}
