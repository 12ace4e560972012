import GRDB
import Ledger
package import LedgerSchema
package import Primitives
package import Wire

/// The samples of inspections, and the energy that they cover.
extension ChainAccess {
    /// The sample of the energy that was issued before an entry. Later entries do not change it.
    package func sample(of plan: ProtoInspectionPlan, before entry: LogIndex, seed: Digest) throws
        -> ProtoInspectionSample
    {
        var frame: InspectionFrame = InspectionFrame(plan, withdrawn: try withdrawn(before: entry))
        var all: [SeriesID] = []
        try forEachLeaf(of: .series) { key, _ in all.append(key.series) }
        for series in all where Self.vintages(of: plan).contains(Int(series.vintage)) {
            try forEachPiece(of: series, in: 0..<UInt64(Int64.max)) { piece, placed in
                if placed < entry { frame.add(piece) }
            }
        }
        return try frame.sample(seed: seed, owner: owner)
    }

    /// Each watt-hour counts for each inspector's latest published inspection whose frame had it.
    package func inspections(covering ranges: [DRECRange], at time: Timestamp) throws
        -> InspectionCoverage
    {
        let published: [InspectionRecord] = try list(
            ListQuery<InspectionRecord>(), limit: .max - 1, at: time, steps: ListSteps(.max)
        ).items.filter { $0.status == .published && !$0.isVoid }
        guard !published.isEmpty else { return InspectionCoverage() }
        var rest: [DRECRange] = try scope(of: ranges.merged) { _ in true }.ranges
        var parts: [InspectionCoverage.Part] = published.map(InspectionCoverage.Part.init)
        let scopes: [[DRECRange]] = published.map {
            $0.value.plan.ranges.compactMap(DRECRange.init)
        }
        // So divided, each range lies wholly inside or outside of each scope.
        for scope in scopes where !scope.isEmpty {
            rest = (rest.intersecting(scope) + rest.subtracting(scope)).sorted()
        }
        var owners: [UInt64: AccountID?] = [:]
        for range in rest {
            let candidates: [Int] = published.indices.filter { index in
                Self.vintages(of: published[index].value.plan).contains(Int(range.series.vintage))
                    && (scopes[index].isEmpty || !scopes[index].intersecting([range]).isEmpty)
            }
            guard !candidates.isEmpty else { continue }
            try forEachPiece(of: range.series, in: range.energy) { piece, placed in
                let covering: [Int] = try candidates.filter {
                    try published[$0].has(piece, placedBy: placed) {
                        if owners[piece.device] == nil {
                            owners[piece.device] = try owner(of: DeviceID(piece.device))
                        }
                        return owners[piece.device] ?? nil
                    }
                }
                var inspectors: Set<UInt64> = []
                for index in covering
                where inspectors.insert(published[index].value.inspector).inserted {
                    parts[index].wattHours += UInt64(piece.energy.count)
                    if inspectors.count > 1 {
                        parts[index].sharedWattHours += UInt64(piece.energy.count)
                    }
                }
            }
        }
        var coverage: InspectionCoverage = InspectionCoverage()
        coverage.parts = parts.filter { $0.wattHours > 0 }
        return coverage
    }

    /// A vintage follows solar time, and so can differ from the year in UTC.
    private static func vintages(of plan: ProtoInspectionPlan) -> ClosedRange<Int> {
        Int(CivilDay(Timestamp(plan.start)).year) - 1...Int(CivilDay(Timestamp(plan.end)).year) + 1
    }

    private func owner(of device: DeviceID) throws -> AccountID? {
        try lastRevision(of: device).map { AccountID($0.value.owner) }
    }

    /// The D-RECs that corrections have retired.
    private func withdrawn(before entry: LogIndex) throws -> [DRECRange] {
        var ranges: [DRECRange] = []
        try forEachLeaf(of: .retirement) { key, bytes in
            let value: ProtoRetirementValue = try decode(ProtoRetirementValue.self, bytes, key)
            if key.word0 < entry.rawValue, value.reason == .correction {
                ranges += value.ranges.compactMap(DRECRange.init)
            }
        }
        return ranges
    }

    /// The pieces of readings in a stretch of an axis, each with the entry that placed it.
    private func forEachPiece(
        of series: SeriesID, in energy: Range<UInt64>,
        _ body: (InspectionFrame.Piece, LogIndex) throws -> Void
    ) throws {
        let rows: PlacementCursor = try placements(of: series, in: energy)
        while let row = try rows.next() {
            guard row.device != 0 else { continue }
            let piece: InspectionFrame.Piece = .init(
                series: series, energy: row.energy.clamped(to: energy), device: row.source.rawValue,
                start: row.start.rawValue)
            try body(piece, row.entry)
        }
    }
}

extension InspectionRecord {
    /// Whether its period and its producer include a piece that was issued before its draw.
    fileprivate func has(
        _ piece: InspectionFrame.Piece, placedBy placed: LogIndex,
        owner: () throws -> AccountID?
    ) rethrows -> Bool {
        let plan: ProtoInspectionPlan = value.plan
        return try placed < entry && (plan.start..<plan.end).contains(piece.start)
            && (plan.producer == 0 || owner()?.rawValue == plan.producer)
    }
}
