import GRDB
import Ledger
import Primitives

/// The placements that touch some energy of an axis, ascending.
///
/// It holds no open statement, so its user may make other queries between two placements.
final class PlacementCursor: Cursor {
    /// Attested energy can be replaced, so its evidence is stored twice.
    enum Table {
        /// The readings that first placed the energy.
        case first
        /// The attested readings that back it now.
        case standing
    }

    private let access: ChainAccess
    private let series: SeriesID
    private let table: Table
    private let devices: Set<UInt64>?
    /// The energy that is not loaded yet.
    private var rest: Range<UInt64>
    /// The ends of the runs that have the devices, descending; nil if every run is read.
    private var ends: [UInt64]?
    private var run: PlacementRun?
    private var rows: Range<Int> = 0..<0
    /// Loaded rows of `standing`, descending.
    private var standing: [PlacementRow] = []
    /// It grows, since many users need only the first row.
    private var standingAtOnce: UInt64 = 4

    fileprivate init(
        _ series: SeriesID, _ energy: Range<UInt64>, _ devices: Set<UInt64>?, _ table: Table,
        _ access: ChainAccess
    ) throws {
        self.access = access
        self.series = series
        self.table = table
        self.devices = devices
        rest = energy.clamped(to: 0..<maximumRow)
        if let devices, table == .first { ends = try endsOfRuns(with: devices) }
    }

    func next() throws -> PlacementRow? {
        while let placement = try table == .first ? nextOfRuns() : nextStanding() {
            if devices?.contains(unsigned(placement.device)) != false { return placement }
        }
        return nil
    }

    private func nextOfRuns() throws -> PlacementRow? {
        while true {
            if let run, let devices { rows = run.skipping(rows, to: devices) }
            if let run, !rows.isEmpty {
                rows = rows.lowerBound + 1..<rows.upperBound
                return try run.placement(rows.lowerBound - 1)
            }
            guard !rest.isEmpty, ends?.isEmpty != true else { return nil }
            var offset: UInt64 = rest.lowerBound
            if let end = ends?.popLast() { offset = end - 1 }
            guard let found = try access.placementRun(of: series, endingAfter: offset) else {
                return nil
            }
            run = found
            rows = found.indices(touching: rest)
            rest = Swift.min(found.end, rest.upperBound)..<rest.upperBound
        }
    }

    private func nextStanding() throws -> PlacementRow? {
        if standing.isEmpty, !rest.isEmpty {
            let statement: DirectStatement = try access.direct(.standingPlacements)
            statement.bind(series, rest.lowerBound)
            statement.bind(4, rest.upperBound)
            statement.bind(5, standingAtOnce)
            try statement.all { standing.append(PlacementRow($0)) }
            standingAtOnce = Swift.min(4 * standingAtOnce, 1_024)
            rest = Swift.min(standing.last?.end ?? .max, rest.upperBound)..<rest.upperBound
            standing.reverse()
        }
        return standing.popLast()
    }

    /// Nil if reading all runs takes fewer look-ups than the index would.
    private func endsOfRuns(with devices: Set<UInt64>) throws -> [UInt64]? {
        let count: DirectStatement = try access.direct(.countPlacementRuns)
        count.bind(series, rest.lowerBound)
        count.bind(4, rest.upperBound)
        count.bind(5, Int64(devices.count))
        let runs: Int = try count.first { Int($0.integer(0)) } ?? 0
        guard runs > devices.count / 64 else { return nil }
        let masks: [UInt64: UInt64] = DeviceMask.all(of: devices)
        guard runs >= masks.count else { return nil }
        let last: PlacementRun? = try access.placementRun(
            of: series, endingAfter: rest.upperBound - 1)
        let index: DirectStatement = try access.direct(.placementGroups)
        index.bind(series, rest.lowerBound)
        index.bind(4, last?.end ?? maximumRow)
        var found: Set<UInt64> = []
        for (group, mask) in masks {
            index.bind(5, group)
            index.bind(6, mask)
            try index.all { found.insert($0.number(0)) }
        }
        return found.sorted(by: >)
    }
}

extension PlacementRow {
    /// - Parameter row: offset, length, entry, device and start.
    init(_ row: DirectRow) {
        self.init(
            offset: row.number(0), length: row.number(1), entry: LogIndex(row.number(2)),
            device: row.integer(3), start: Timestamp(row.number(4)))
    }
}

extension ChainAccess {
    /// Every query about the readings on an axis goes through this.
    ///
    /// - Parameter devices: leaves out the placements of other devices, and of withdrawn readings.
    func placements(
        of series: SeriesID, in energy: Range<UInt64> = 0..<UInt64.max,
        from devices: Set<UInt64>? = nil,
        _ table: PlacementCursor.Table = .first
    ) throws -> PlacementCursor {
        try PlacementCursor(series, energy, devices, table, self)
    }

    /// The placements that back some D-RECs now.
    func placements(behind range: DRECRange, from devices: Set<UInt64>? = nil) throws
        -> PlacementCursor
    {
        try placements(
            of: range.series, in: range.energy, from: devices, currentTable(of: range.series))
    }

    func currentTable(of series: SeriesID) throws -> PlacementCursor.Table {
        try isAttested(series) ? .standing : .first
    }

    func placementRun(of series: SeriesID, endingAfter offset: UInt64) throws -> PlacementRun? {
        let statement: DirectStatement = try direct(.placementRun)
        statement.bind(series, offset)
        return try statement.first(PlacementRun.init)
    }
}
