import Foundation
import GRDB
import Ledger
package import LedgerSchema
import Primitives
import Wire

/// Double claims that rules before 7 allowed, as far as this node holds their readings.
extension ChainAccess {
    /// The unresolved ones, numbered in the order of their later ranges.
    package func doubleClaims(after number: UInt64 = 0, limit: Int = .max) throws
        -> [DoubleClaimRecord]
    {
        let rows = try Row.fetchAll(
            db,
            sql: """
                SELECT DISTINCT project, vintage, first, last, cause, earlier FROM double_claim
                ORDER BY project, vintage, first, last, cause, earlier LIMIT ? OFFSET ?
                """, arguments: [limit, Int64(clamping: number)])
        return try rows.enumerated().map { index, row in
            let series = SeriesID(
                project: PoolID(unsigned(row[0])),
                vintage: UInt32(truncatingIfNeeded: unsigned(row[1])))
            guard
                let later = DRECRange(
                    series: series, first: DRECSerial(unsigned(row[2])),
                    last: DRECSerial(unsigned(row[3]))),
                let cause = DoubleClaimRecord.Cause(rawValue: row[4]),
                let earlier = DRECRange(row[5] as String)
            else { throw StoreError.damaged("a double claim") }
            var record = DoubleClaimRecord(cause, earlier: earlier, later: later)
            record.number = number + UInt64(index + 1)
            return record
        }
    }

    func hasLaterClaims(in series: SeriesID) throws -> Bool {
        let statement = try db.cachedStatement(
            sql: "SELECT 1 FROM double_claim WHERE project = ? AND vintage = ? LIMIT 1")
        return try Row.fetchOne(statement, arguments: [series.project.sql, series.vintage]) != nil
    }

    /// The parts of a range that are later claims.
    func laterClaims(in range: DRECRange) throws -> [DRECRange] {
        let index = IntervalIndex(table: "double_claim", prefix: "project = ?3 AND vintage = ?4")
        let series = range.series
        return try index.rows(
            "first, last", meeting: range.serials, [series.project.sql, series.vintage], in: db
        ).compactMap {
            DRECRange(
                series: series, first: DRECSerial(unsigned($0[0])),
                last: DRECSerial(unsigned($0[1])))?.intersection(range)
        }
    }

    /// Finds a suspect's double claims anew: readings, withdrawals and cancellations begin and end
    /// them.
    func examine(_ suspect: Suspect) throws {
        try forgetFindings(of: suspect)
        var seen = Footprint()
        for claim in try claims(of: suspect, &seen) {
            for later in try parts(of: claim.later, withdrawn: false) {
                try run(
                    "INSERT OR IGNORE INTO double_claim VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                    [
                        later.series.project.sql, later.series.vintage, later.serials.lowerBound,
                        later.serials.upperBound, claim.cause.rawValue, claim.earlier.description,
                        suspect.id, IntervalIndex.scale(of: later.serials),
                    ])
            }
        }
        try write(seen, of: suspect)
    }

    func forgetFindings(of suspect: Suspect) throws {
        try run("DELETE FROM double_claim WHERE suspect = ?", [suspect.id])
        try run("DELETE FROM footprint WHERE suspect = ?", [suspect.id])
    }

    private func claims(of suspect: Suspect, _ seen: inout Footprint) throws -> [DoubleClaimRecord]
    {
        guard let other = suspect.other else {
            return try claims(underWithdrawn: suspect.key, &seen)
        }
        return suspect.key.kind == .device
            ? try claims(byMeterOf: suspect.key.word0, other.word0, &seen)
            : try claims(byNumbersOf: suspect.key, other, &seen)
    }

    /// The minted D-RECs of a range that were withdrawn, or the others.
    func parts(of range: DRECRange, withdrawn: Bool) throws -> [DRECRange] {
        let reader = StandingReader(self, at: Timestamp(0))
        return try lots(meeting: range).filter { try reader.isWithdrawn($0) == withdrawn }
            .compactMap { $0.range.intersection(range) }.merged
    }

    // MARK: The three causes

    private func claims(underWithdrawn key: StateKey, _ seen: inout Footprint) throws
        -> [DoubleClaimRecord]
    {
        guard let run = try message(ProtoCertificateValue.self, for: key),
            let range = DRECRange(series: key.series, eacs: key.word2...run.last)
        else { return [] }
        seen.add(range)
        return try parts(of: range, withdrawn: true).flatMap { earlier in
            var later: [DRECRange] = []
            for (device, time, original) in try firstReadings(of: earlier) {
                for read in try readings(of: device, overlapping: time, &seen) {
                    // Attested readings that were issued again also return to their other places.
                    later += try places(of: read, &seen).compactMap { series, energy in
                        let isOriginal =
                            series == earlier.series && original.contains(energy.lowerBound)
                        return isOriginal ? nil : DRECRange(series: series, touching: energy)
                    }
                }
            }
            return later.merged.map {
                DoubleClaimRecord(.withdrawnSerial, earlier: earlier, later: $0)
            }
        }
    }

    private func claims(byMeterOf first: UInt64, _ second: UInt64, _ seen: inout Footprint) throws
        -> [DoubleClaimRecord]
    {
        var (earlier, later): ([DRECRange], [DRECRange]) = ([], [])
        for time in try sharedMeterTimes(first, second) {
            seen.add(time, of: DeviceID(second))
            for read in try readings(of: DeviceID(first), overlapping: time, &seen) {
                let own = (read.window.start.rawValue..<read.window.end.rawValue).clamped(to: time)
                for other in try readings(of: DeviceID(second), overlapping: own, &seen) {
                    let ranges = try (read.entry < other.entry ? [read, other] : [other, read]).map
                    {
                        try places(of: $0, &seen).compactMap { DRECRange(series: $0, touching: $1) }
                    }
                    // Readings without D-RECs claim nothing yet.
                    guard !ranges[0].isEmpty, !ranges[1].isEmpty else { continue }
                    earlier += ranges[0]
                    later += ranges[1]
                }
            }
        }
        // Each later range is paired with an earlier one of its own vintage, if there is one.
        let origins = try earlier.merged.flatMap { try parts(of: $0, withdrawn: false) }
        return later.merged.compactMap { range in
            (origins.first { $0.series.vintage == range.series.vintage && $0 != range }
                ?? origins.first)
                .map { DoubleClaimRecord(.sharedMeter, earlier: $0, later: range) }
        }
    }

    private func claims(byNumbersOf key: StateKey, _ other: StateKey, _ seen: inout Footprint)
        throws -> [DoubleClaimRecord]
    {
        let runs = try [key, other].compactMap { key in
            try message(ProtoCertificateValue.self, for: key).map { (key: key, value: $0) }
        }.sorted { $0.value.entry < $1.value.entry }
        guard runs.count == 2,
            let first = runs.map(\.value.number).max(),
            let last = runs.map({ $0.value.number + ($0.value.last - $0.key.word2) }).min(),
            first <= last
        else { return [] }
        let ranges = runs.compactMap { key, value in
            let start = key.word2 + (first - value.number)
            return DRECRange(series: key.series, eacs: start...start + (last - first))
        }
        for range in ranges { seen.add(range) }
        return ranges.count == 2
            ? [DoubleClaimRecord(.respelledNumber, earlier: ranges[0], later: ranges[1])] : []
    }

    // MARK: Readings and their places

    /// The readings that first placed the energy of a range, each with the places of its entry.
    private func firstReadings(
        of range: DRECRange
    ) throws -> [(device: DeviceID, time: Range<UInt64>, original: Range<UInt64>)] {
        let withdrawnEnd: Statement = try db.cachedStatement(
            sql: """
                SELECT max(end) FROM withdrawn
                WHERE device = ?1 AND start <= ?2 AND end > ?2 AND entry <= ?3
                """)
        let rows: [PlacementRow] = try Array(
            placements(of: range.series, in: range.energy).filter { $0.device != 0 })
        return try rows.compactMap { row in
            guard
                let leaf = try last(
                    atOrBefore: .segment(range.series, offset: row.offset),
                    downTo: .segment(range.series, offset: 0))
            else { return nil }
            let length = try decode(ProtoSegmentValue.self, leaf.value, leaf.key).length
            let start: UInt64 = row.start.rawValue
            let end: UInt64? = try UInt64.fetchOne(
                withdrawnEnd, arguments: [row.source.sql, start, row.entry.sql])
            return (
                row.source, start..<(end ?? start + 1),
                leaf.key.word2..<leaf.key.word2 + length
            )
        }
    }

    /// The current readings with energy that have a part in a time.
    private func readings(
        of device: DeviceID, overlapping time: Range<UInt64>, _ seen: inout Footprint
    ) throws -> [ReadRecord] {
        let first = try reading(of: device, at: time.lowerBound)?.window.start.rawValue
        let found: [ReadRecord] = try Array(
            readings(
                of: device, starting: (first ?? time.lowerBound)..<time.upperBound, .oldestFirst
            ).filter { $0.window.energy > .zero })
        seen.add(time, of: device)
        for read in found { seen.add(read.window) }
        return found
    }

    /// Where a current reading's energy lies; nowhere while it is deferred or frozen.
    private func places(of read: ReadRecord, _ seen: inout Footprint) throws -> [(
        series: SeriesID, energy: Range<UInt64>
    )] {
        let window: ReadWindow = read.window
        var found: [AxisPart] = []
        for (series, energy) in try energyPlaced(by: read.entry) {
            let rows: PlacementCursor = try placements(
                of: series, in: energy, from: [window.device.rawValue], currentTable(of: series))
            while let row = try rows.next() {
                if (window.start..<window.end).contains(row.start) {
                    found.append((series, row.energy))
                }
            }
        }
        for case let range? in found.map({ DRECRange(series: $0.series, touching: $0.energy) }) {
            seen.add(range)
        }
        return found
    }
}

extension DRECRange {
    var serials: ClosedRange<Int64> { Int64(first.rawValue)...Int64(last.rawValue) }
}
