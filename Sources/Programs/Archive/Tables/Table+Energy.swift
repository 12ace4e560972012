import Ledger
import Primitives
import Wire

/// Readings, and their energy on the series' axes.
extension Table {
    private typealias Placed = (part: Placement, readEntry: UInt64, device: UInt64)
    private typealias Withdrawn = (target: UInt64, row: Int, cause: String)
    private typealias Stretch = (change: String, place: ProtoSeriesInterval)

    static let reads: Table = Table(
        "reads",
        [
            Column<(offset: Int, element: ReadRow)>.number("row_index") { $0.offset },
            .number("device") { $0.element.device.rawValue },
            .word("kind") { $0.element.kind },
            .time("start_time", isOptional: true) { $0.element.start.rawValue },
            .time("end_time") { $0.element.end.rawValue },
            .number("value") { $0.element.energy.rawValue },
        ]
    ) { entry in
        // Other actions only repeat earlier readings.
        for case .readsAccepted in entry.events {
            return Array(entry.transaction.reads.enumerated())
        }
        return []
    }

    static let placements: Table = Table(
        "placements",
        [
            Column<Placed>.number("row_index") { $0.part.readIndex },
            .number("read_entry") { $0.readEntry },
            .number("device") { $0.device },
            .number("project") { $0.part.series.project.rawValue },
            .number("vintage") { $0.part.series.vintage },
            .number("offset_wh") { $0.part.offset },
            .number("watt_hours") { $0.part.length },
            .time("start_time") { $0.part.start.rawValue },
            .time("end_time") { $0.part.end.rawValue },
        ]
    ) { entry in
        let (source, reads): (UInt64, [ReadRow]) = (entry.placed.readEntry, entry.transaction.reads)
        return entry.placements.map { ($0, source, reads[Int($0.readIndex)].device.rawValue) }
    }

    /// The inverse of a row of ``placements``.
    static func placement(at row: Int, in group: [[Int64]]) -> Placement {
        func value(_ column: Int) -> UInt64 { UInt64(clamping: group[column][row]) }
        return Placement(
            series: SeriesID(project: PoolID(value(4)), vintage: UInt32(clamping: value(5))),
            offset: value(6), length: value(7), readIndex: UInt32(clamping: value(1)),
            start: Timestamp(value(8) / 1_000), end: Timestamp(value(9) / 1_000))
    }

    static let withdrawals: Table = Table(
        "withdrawals",
        [
            Column<Withdrawn>.number("target_entry") { $0.target },
            .number("row_index") { $0.row }, .text("cause") { $0.cause },
        ], rows: withdrawnRows)

    private static func withdrawnRows(_ entry: ArchiveEntry) -> [Withdrawn] {
        func rows(_ named: [UInt32], of count: Int, in target: UInt64, _ cause: String)
            -> [Withdrawn]
        {
            (named.isEmpty ? Array(0..<count) : named.map { Int($0) }).map { (target, $0, cause) }
        }
        let repeated: Int = entry.transaction.reads.count
        switch entry.body.action {
        case .withdrawReads(let action):
            return action.parts.flatMap { rows($0.rows, of: repeated, in: $0.entry, "withdrawn") }
        case .submitReads(let action):
            return action.replaces.flatMap {
                rows($0.rows, of: $0.recorded.device.count, in: $0.entry, "replaced")
            }
        case .reviewEvidence(let action) where action.verdict == .free:
            return rows([], of: repeated, in: action.evidence, "rejected")
        case .submitEvidence(let action) where action.corrects > 0:
            let count: Int = action.corrected.device.count
            let named: [UInt32] = (0..<UInt32(count)).filter { row in
                action.rows.contains { row >= $0.first && row - $0.first < $0.count }
            }
            return rows(named, of: count, in: action.corrects, "corrected")
        default: return []
        }
    }

    static let axisChanges: Table = Table(
        "axis_changes",
        [
            Column<(offset: Int, element: Stretch)>.number("position") { $0.offset },
            .text("change") { $0.element.change },
            .number("project") { $0.element.place.project },
            .number("vintage") { $0.element.place.vintage },
            .number("offset_wh") { $0.element.place.offset },
            .number("watt_hours") { $0.element.place.length },
        ], rows: { Array($0.events.flatMap(stretches).enumerated()) })

    private static func stretches(of event: ProtoEvent.OneOf_Event) -> [Stretch] {
        let appended: [ProtoSeriesInterval] = event.issues.map { issue in
            var place: ProtoSeriesInterval = ProtoSeriesInterval()
            (place.project, place.vintage) = (issue.project, issue.vintage)
            (place.offset, place.length) = (issue.offset, issue.length)
            return place
        }
        let issued: [Stretch] = appended.map { ("issued", $0) }
        return switch event {
        case .readsWithdrawn: appended.map { ("filler", $0) }
        case .energyFrozen(let frozen): frozen.intervals.map { ("frozen", $0) }
        case .energyIssued(let event): event.filled.map { ("restored", $0) } + issued
        default: issued
        }
    }
}

extension ProtoEvent.OneOf_Event {
    /// The energy that it appends to series, with the D-RECs that this completes.
    var issues: [ProtoSeriesIssue] {
        switch self {
        case .energyPlaced(let event): event.issues
        case .energyIssued(let event): event.issues
        case .readsWithdrawn(let event): event.filled
        default: []
        }
    }
}
