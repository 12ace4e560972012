import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Narrows down the axes on which to look for some devices' energy.
extension ChainAccess {
    typealias AxisPart = (series: SeriesID, energy: Range<UInt64>)

    /// Ascending ranges that include all D-RECs with energy of the devices.
    func places(of devices: [DeviceID]) throws -> [DRECRange] {
        var found: [AxisPart] = []
        for id in try seriesWithEnergy(of: devices) where try !isAttested(id) {
            found.append((id, try 0..<(series(id)?.issuedWattHours ?? 0)))
        }
        // Attested evidence has no index by device, since it moves.
        var entries: Set<LogIndex> = []
        for device in devices where try baseline(of: device).assignedUntil > 0 {
            let all: ReadingCursor = readings(of: device, .oldestFirst)
            while let reading = try all.next() { entries.insert(reading.entry) }
        }
        for entry in entries { found += try standingEnergy(of: entry) ?? [] }
        return found.compactMap { DRECRange(series: $0.series, touching: $0.energy) }.merged
    }

    /// The energy that an entry has placed, and the later mints of its readings. Of attested
    /// readings it is the energy that they back now.
    func energyPlaced(by entry: LogIndex) throws -> [AxisPart] {
        if let standing = try standingEnergy(of: entry) { return standing }
        var placing: [UInt64] = [entry.rawValue]
        if let evidence = try evidence(entry)?.value {
            guard evidence.mintedAt > 0 else { return [] }
            placing = [evidence.mintedAt - 1] + evidence.laterMints.map(\.entry)
        }
        let issues: [ProtoSeriesIssue] = try placing.compactMap {
            try transaction(at: LogIndex($0))
        }
        .flatMap(\.receipt.events).flatMap(\.energyPlaced.issues)
        return issues.map {
            (
                SeriesID(project: PoolID($0.project), vintage: $0.vintage),
                $0.offset..<$0.offset + $0.length
            )
        }
    }

    /// A pool's series, oldest first.
    func seriesIDs(of pool: PoolID) throws -> [SeriesID] {
        try leaves(
            from: StateKey(.series, pool.rawValue, 0), upTo: StateKey(.series, pool.rawValue, .max),
            limit: .max
        ).map(\.key.series)
    }

    /// Nil unless the entry's readings are for attestors.
    private func standingEnergy(of entry: LogIndex) throws -> [AxisPart]? {
        guard let value = try message(ProtoVerificationValue.self, for: .verification(entry)) else {
            return nil
        }
        return value.standing.map {
            (
                SeriesID(project: PoolID(value.project), vintage: $0.vintage),
                $0.offset..<$0.offset + $0.length
            )
        }
    }

    private func seriesWithEnergy(of devices: [DeviceID]) throws -> Set<SeriesID> {
        let next: DirectStatement = try direct(.seriesOfGroup)
        var found: Set<SeriesID> = []
        for (group, mask) in DeviceMask.all(of: devices.map(\.rawValue)) {
            next.bind(SeriesID(project: PoolID(0), vintage: 0), 0)
            next.bind(4, group)
            next.bind(5, mask)
            while let series = try next.first({
                SeriesID(project: PoolID($0.number(0)), vintage: UInt32(clamping: $0.number(1)))
            }) {
                found.insert(series)
                next.bind(series, .max)
            }
        }
        return found
    }
}
