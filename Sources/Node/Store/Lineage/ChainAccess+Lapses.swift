import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Freezes and cancellations. The state forgets a cancelled run and joins neighbouring holes, so
/// only these indexes know which entry took what away.
extension ChainAccess {
    static let lapseTables = """
        CREATE TABLE freeze (
            project INTEGER NOT NULL, vintage INTEGER NOT NULL, offset INTEGER NOT NULL,
            entry INTEGER NOT NULL, length INTEGER NOT NULL, verification INTEGER NOT NULL,
            PRIMARY KEY (project, vintage, offset, entry)) STRICT, WITHOUT ROWID;
        CREATE TABLE cancellation (
            project INTEGER NOT NULL, vintage INTEGER NOT NULL, first INTEGER NOT NULL,
            entry INTEGER NOT NULL, last INTEGER NOT NULL,
            block BLOB NOT NULL, number INTEGER NOT NULL,
            PRIMARY KEY (project, vintage, first, entry)) STRICT, WITHOUT ROWID
        """

    // MARK: Writing

    /// Call it before the block's state is written.
    func indexLapses(of block: FinalBlock) throws {
        var anchors: Anchors = [:]
        for applied in block.transactions {
            try indexLapses(applied.transaction.body, applied.receipt, applied.index, &anchors)
        }
    }

    func indexAllLapses() throws {
        let actions = [
            ActionName.submitEvidence, .revokeAttestation, .anchorCertificates,
            .approveAuthorityChange,
        ]
        let entries = try Int64.fetchAll(
            db,
            sql: "SELECT item FROM posting WHERE facet = ? AND value IN (?, ?, ?, ?) ORDER BY 1",
            arguments: StatementArguments(
                [Int64(Facet.action.rawValue)] + actions.map { Int64($0.rawValue) }))
        var anchors: Anchors = [:]
        for entry in entries {
            guard let record = try transaction(at: LogIndex(unsigned(entry))) else { continue }
            try indexLapses(record.body, record.receipt, record.index, &anchors)
        }
    }

    /// The runs that earlier entries of the same pass have anchored, by their leaves.
    private typealias Anchors = [StateKey: (block: String, number: UInt64)]

    private func indexLapses(
        _ body: ProtoTransactionBody, _ receipt: ProtoReceipt, _ entry: LogIndex,
        _ anchors: inout Anchors
    ) throws {
        for event in receipt.events {
            switch event.event {
            case .energyFrozen(let frozen):
                for place in frozen.intervals {
                    try run(
                        "INSERT INTO freeze VALUES (?, ?, ?, ?, ?, ?)",
                        [
                            Int64(place.project), Int64(place.vintage),
                            Int64(bitPattern: place.offset), entry.sql,
                            Int64(bitPattern: place.length), Int64(frozen.verification),
                        ])
                }
            case .certificatesMoved(let moved):
                let series = SeriesID(project: PoolID(moved.project), vintage: moved.vintage)
                let key = StateKey.certificate(series, first: moved.first)
                if moved.status == .issued {
                    anchors[key] = (body.anchorCertificates.block, body.anchorCertificates.number)
                }
                guard moved.status == .cancelled else { continue }
                let leaf = try message(ProtoCertificateValue.self, for: key)
                // A migration finds neither if the run was anchored before the node's snapshot.
                guard let issued = anchors[key] ?? leaf.map({ ($0.block, $0.number) }) else {
                    continue
                }
                try run(
                    "INSERT INTO cancellation VALUES (?, ?, ?, ?, ?, ?, ?)",
                    [
                        series.project.sql, Int64(series.vintage), Int64(moved.first), entry.sql,
                        Int64(moved.last), Data(issued.block.utf8),
                        Int64(bitPattern: issued.number),
                    ])
            default: continue
            }
        }
    }

    // MARK: Reading

    /// The cancellations of the EACs that a range touches, cut to those EACs; the latest first.
    func cancellations(of range: DRECRange, limit: Int) throws -> [CancellationRecord] {
        let asked = range.touchedEACs
        let statement = try db.cachedStatement(
            sql: """
                SELECT first, last, block, number, entry FROM cancellation
                WHERE project = ? AND vintage = ? AND first <= ? AND last >= ?
                ORDER BY entry DESC LIMIT ?
                """)
        statement.setUncheckedArguments([
            range.series.project.sql, Int64(range.series.vintage), Int64(asked.upperBound),
            Int64(asked.lowerBound), limit,
        ])
        return try Row.fetchAll(statement).compactMap { row in
            let whole = unsigned(row[0])...unsigned(row[1])
            let (eacs, entry) = (whole.clamped(to: asked), LogIndex(unsigned(row[4])))
            guard let part = DRECRange(series: range.series, eacs: eacs),
                let time = try transaction(at: entry)?.receipt.time
            else { return nil }
            let number = unsigned(row[3]) + (eacs.lowerBound - whole.lowerBound)
            return CancellationRecord(
                range: part, block: String(decoding: row[2] as Data, as: UTF8.self),
                numbers: number...number + (eacs.upperBound - eacs.lowerBound), entry: entry,
                time: Timestamp(time))
        }
    }

    /// The frozen energy of a range by the entries that froze it last, in the order of the axis.
    /// Freezes from before the node's snapshot are missing.
    func freezes(of range: DRECRange, limit: Int) throws -> [FreezeRecord] {
        var found: [FreezeRecord] = []
        for hole in try holes(of: range.series, within: range.energy) {
            let leaf = try last(
                atOrBefore: .frozen(range.series, offset: hole.lowerBound),
                downTo: .frozen(range.series, offset: 0))
            let isAwaited =
                try leaf.map { try decode(ProtoFrozenValue.self, $0.value, $0.key).awaited } == true
            for part in try frozenParts(of: hole, in: range.series) {
                guard found.count < limit else { return found }
                guard let drecs = DRECRange(series: range.series, touching: part.energy),
                    let freezing = try transaction(at: part.entry)
                else { continue }
                let cause: FreezeRecord.Cause =
                    switch freezing.body.action {
                    case .revokeAttestation, .approveAuthorityChange: .revoked
                    default: .corrected
                    }
                var record = FreezeRecord(
                    range: drecs, wattHours: UInt64(part.energy.count), cause: cause,
                    entry: part.entry, time: Timestamp(freezing.receipt.time),
                    verification: part.verification, isAwaited: isAwaited)
                try addOrigin(of: part.energy, to: &record)
                found.append(record)
            }
        }
        return found
    }

    private struct FrozenPart {
        let energy: Range<UInt64>
        let entry: LogIndex
        let verification: LogIndex
    }

    /// A place may have been frozen several times; the latest freeze is the one in force.
    private func frozenParts(of hole: Range<UInt64>, in series: SeriesID) throws -> [FrozenPart] {
        let statement = try db.cachedStatement(
            sql: """
                SELECT offset, length, entry, verification FROM freeze
                WHERE project = ?1 AND vintage = ?2 AND offset + length > ?3 AND offset < ?4
                ORDER BY entry DESC, offset
                """)
        statement.setUncheckedArguments(ChainAccess.arguments(series, hole))
        var (open, parts): ([Range<UInt64>], [FrozenPart]) = ([hole], [])
        for row in try Row.fetchAll(statement) where !open.isEmpty {
            let place = unsigned(row[0])..<unsigned(row[0]) + unsigned(row[1])
            var rests: [Range<UInt64>] = []
            for rest in open {
                let cut = place.clamped(to: rest)
                guard !cut.isEmpty else {
                    rests.append(rest)
                    continue
                }
                parts.append(
                    FrozenPart(
                        energy: cut, entry: LogIndex(unsigned(row[2])),
                        verification: LogIndex(unsigned(row[3]))))
                rests += [rest.lowerBound..<cut.lowerBound, cut.upperBound..<rest.upperBound]
            }
            open = rests.filter { !$0.isEmpty }
        }
        return parts.sorted { $0.energy.lowerBound < $1.energy.lowerBound }
    }

    /// The first placements name the devices and the time, because a correction keeps both. They
    /// say nothing about readings that took the place of other energy.
    private func addOrigin(of energy: Range<UInt64>, to record: inout FreezeRecord) throws {
        // By entry and device.
        var starts: [SIMD2<UInt64>: ClosedRange<Timestamp>] = [:]
        let rows: PlacementCursor = try placements(of: record.range.series, in: energy)
        while let row = try rows.next() {
            let key: SIMD2<UInt64> = [row.entry.rawValue, row.source.rawValue]
            let known: ClosedRange<Timestamp> = starts[key, default: row.start...row.start]
            starts[key] = min(known.lowerBound, row.start)...max(known.upperBound, row.start)
        }
        var devices: Set<DeviceID> = []
        var times: [Timestamp] = []
        var notes: [LogIndex: Standing.Note] = [:]
        for (key, span) in starts {
            let issue: LogIndex = .init(key[0])
            let device: DeviceID = .init(key[1])
            notes[issue] = try notes[issue] ?? note(on: record.verification, replacingIssue: issue)
            guard notes[issue] == .restored || notes[issue] == .corrected,
                let first = try reading(of: device, at: span.lowerBound.rawValue),
                let last = try reading(of: device, at: span.upperBound.rawValue)
            else { return }
            devices.insert(device)
            times += [first.window.start, last.window.end]
        }
        guard let start = times.min(), let end = times.max() else { return }
        (record.devices, record.period) = (devices.sorted(), start..<end)
    }
}
