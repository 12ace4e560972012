import Foundation
import GRDB
import Ledger
import Primitives

/// Joins the placements of one series into runs, and stores them. They must ascend.
struct PlacementWriter {
    private let series: SeriesID
    private let access: ChainAccess
    /// The placements of the run that is not stored yet.
    private(set) var pending: [PlacementRow] = []

    init(_ series: SeriesID, _ access: ChainAccess) {
        self.series = series
        self.access = access
    }

    mutating func add(_ placement: PlacementRow) throws {
        if let last = pending.last {
            // Withdrawals store the energy that completes a D-REC apart from any readings.
            let continues: Bool =
                last.entry == placement.entry && last.end == placement.offset
                && last.device != 0 && placement.device != 0
            if !continues || pending.count == PlacementRun.capacity { try finish() }
        }
        pending.append(placement)
    }

    mutating func finish() throws {
        guard let last = pending.last else { return }
        let run: DirectStatement = try access.direct(.insertPlacementRun)
        run.bind(series, last.end)
        run.bind(4, last.entry.rawValue)
        run.bind(5, PlacementRun.pack(pending))
        try run.run()
        let index: DirectStatement = try access.direct(.insertPlacementGroup)
        index.bind(series, last.end)
        for (group, devices) in DeviceMask.all(of: pending.lazy.map { $0.device.magnitude }) {
            index.bind(4, group)
            index.bind(5, devices)
            try index.run()
        }
        pending.removeAll(keepingCapacity: true)
    }
}

extension ChainAccess {
    func markWithdrawn(_ placements: [Placement]) throws {
        for (series, placements) in Dictionary(grouping: placements, by: \.series) {
            var offsets: ArraySlice<UInt64> = placements.map(\.offset).sorted()[...]
            while let first = offsets.first,
                let found = try placementRun(of: series, endingAfter: first)
            {
                let inside: ArraySlice<UInt64> = offsets.prefix { $0 < found.end }
                offsets = offsets[inside.endIndex...]
                try run(
                    """
                    UPDATE placement_run SET placements = ?
                    WHERE project = ? AND vintage = ? AND end = ?
                    """,
                    [
                        Data(found.withdrawing(inside)), series.project.sql, series.vintage,
                        found.end,
                    ])
            }
        }
    }
}

extension DirectStatement {
    /// Binds a project, a vintage and an offset to the first three parameters.
    func bind(_ series: SeriesID, _ offset: UInt64) {
        bind(1, series.project.rawValue)
        bind(2, UInt64(series.vintage))
        bind(3, min(offset, maximumRow))
    }
}
