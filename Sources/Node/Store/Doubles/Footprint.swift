import Foundation
import GRDB
import Ledger
import Primitives
import Wire

/// The times of devices and the energy of series that an examination read, or a block changed.
struct Footprint {
    /// For each device, one interval of seconds that contains all of its times.
    private(set) var times: [DeviceID: Range<UInt64>] = [:]
    private(set) var energy: [SeriesID: [Range<UInt64>]] = [:]

    init() {}

    init(of block: FinalBlock) {
        for applied in block.transactions {
            for window in applied.windows { add(window) }
            for withdrawal in applied.withdrawals {
                for (_, window) in withdrawal.windows { add(window) }
            }
            let reads = applied.transaction.reads
            // Deferred and attested readings get their places from a later entry.
            for placement in applied.placements
            where reads.indices.contains(Int(placement.readIndex)) {
                add(
                    placement.start.rawValue..<placement.end.rawValue,
                    of: reads[Int(placement.readIndex)].device)
            }
            for event in applied.receipt.events { add(event) }
        }
    }

    mutating func add(_ time: Range<UInt64>, of device: DeviceID) {
        guard !time.isEmpty else { return }
        let known = times[device] ?? time
        times[device] =
            min(known.lowerBound, time.lowerBound)..<max(known.upperBound, time.upperBound)
    }

    mutating func add(_ window: ReadWindow) {
        guard window.start < window.end else { return }
        add(window.start.rawValue..<window.end.rawValue, of: window.device)
    }

    mutating func add(_ range: DRECRange) { energy[range.series, default: []].append(range.energy) }

    /// New energy may complete a D-REC, and a freeze takes a reading's place away.
    private mutating func add(_ event: ProtoEvent) {
        var places = event.issues.map { ($0.project, $0.vintage, $0.offset, $0.length) }
        if case .energyFrozen(let frozen) = event.event {
            places = frozen.intervals.map { ($0.project, $0.vintage, $0.offset, $0.length) }
        }
        for (project, vintage, offset, length) in places where length > 0 {
            let series = SeriesID(project: PoolID(project), vintage: vintage)
            energy[series, default: []].append(offset..<offset + length)
        }
    }
}

/// The footprints of the suspects' last examinations. A device's rows have the vintage 0.
extension ChainAccess {
    private static let footprints = IntervalIndex(
        table: "footprint", prefix: "vintage = ?3 AND item = ?4")

    func hasFootprints() throws -> Bool {
        try Row.fetchOne(db.cachedStatement(sql: "SELECT 1 FROM footprint LIMIT 1")) != nil
    }

    func write(_ footprint: Footprint, of suspect: Suspect) throws {
        func insert(_ vintage: UInt32, _ item: Int64, _ parts: [Range<UInt64>]) throws {
            guard let first = parts.map(\.lowerBound).min(), let end = parts.map(\.upperBound).max()
            else { return }
            let interval = (first..<end).sql
            try run(
                "INSERT INTO footprint VALUES (?, ?, ?, ?, ?, ?)",
                [
                    suspect.id, vintage, item, IntervalIndex.scale(of: interval),
                    interval.lowerBound, interval.upperBound,
                ])
        }
        for (device, time) in footprint.times { try insert(0, device.sql, [time]) }
        for (series, parts) in footprint.energy {
            try insert(series.vintage, series.project.sql, parts)
        }
    }

    /// The suspects whose last examination read something that has changed.
    func suspects(meeting changed: Footprint) throws -> Set<Suspect> {
        var found: Set<Suspect> = []
        func search(_ vintage: UInt32, _ item: Int64, _ part: Range<UInt64>) throws {
            let rows = try ChainAccess.footprints.rows(
                "suspect", meeting: part.sql, [vintage, item], in: db)
            found.formUnion(rows.compactMap { Suspect(id: $0[0]) })
        }
        // One look-up skips all devices up to the next one that has a footprint.
        var next: Int64? = 0
        for (device, time) in changed.times.sorted(by: { $0.key < $1.key }) {
            if let known = next, known < device.sql { next = try firstDevice(from: device.sql) }
            if next == device.sql { try search(0, device.sql, time) }
        }
        for (series, parts) in changed.energy {
            for part in parts { try search(series.vintage, series.project.sql, part) }
        }
        return found
    }

    private func firstDevice(from device: Int64) throws -> Int64? {
        let statement = try db.cachedStatement(
            sql: "SELECT item FROM footprint WHERE vintage = 0 AND item >= ? ORDER BY item LIMIT 1")
        return try Int64.fetchOne(statement, arguments: [device])
    }
}

extension Range<UInt64> {
    /// The first and the last value of a range that is not empty.
    fileprivate var sql: ClosedRange<Int64> {
        Int64(clamping: lowerBound)...Int64(clamping: upperBound - 1)
    }
}
