import Foundation
import GRDB
package import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    /// Where D-RECs came from: an intersection of intervals, then a walk back from the lots that
    /// hold them now to their mints.
    ///
    /// - Returns: nil where a part of the range was never minted. What a limit cuts off is marked.
    /// - Throws: ``Ledger/RangeTooWideError`` when it lies in too many lots.
    package func provenance(
        of range: DRECRange, limits: ProvenanceLimits = ProvenanceLimits(),
        at time: Timestamp = Timestamp(0)
    ) throws -> ProvenanceRecord? {
        guard let held = try lots(holding: range, limit: limits.lots) else { return nil }
        let lots = try StandingReader(self, at: time).assessed(held)
        var walk = Walk(range: range, limit: limits.steps)
        for lot in lots { walk.enter(lot.entry, lot.range) }
        var truncation: ProvenanceRecord.Truncation = []
        while let (entry, parts) = walk.next() {
            guard let transaction = try lineageEntry(at: entry, meeting: parts) else {
                guard try isBeforeBase(entry) else {
                    throw StoreError.damaged("lot without an entry")
                }
                truncation.insert(.history)
                continue
            }
            for part in parts { step(back: transaction, part, &walk) }
        }
        let verified = try verifiedEnergy(of: range, at: time)
        let (sources, filled, estimated) = try sources(
            of: range, limit: limits.sources, isAttested: verified?.isAttested ?? false)
        if walk.isCut { truncation.insert(.steps) }
        if sources.count > limits.sources {
            truncation.insert(.sources)
        } else if sources.reduce(filled, { $0 + $1.share.rawValue })
            < UInt64(range.energy.count) - (verified?.frozenWattHours ?? 0)
        {
            // Placements and reads begin with the chain's first block here.
            guard try base() != nil else { throw StoreError.damaged("energy without a placement") }
            truncation.insert(.history)
        }
        let records = StoredRecords(access: self, time: time)
        let redeemed = Set(lots.filter { $0.status == .redeemed }.map(\.entry))
        var record = ProvenanceRecord(
            range: range, sources: Array(sources.prefix(limits.sources)),
            steps: walk.steps.sorted { ($0.entry, $0.range) < ($1.entry, $1.range) }, lots: lots,
            redemptions: try redeemed.sorted().compactMap {
                try RedemptionRecord.read($0.rawValue, from: records)
            }, truncation: truncation, verified: verified)
        record.history = estimated.merged.map { .note(.estimated, $0) }
        record.history += try suspendedSources(of: range)
        if verified?.isAttested == true { record.history += try evidenceHistory(of: range) }
        return record
    }

    /// The lots that hold a range, with the facts about them at a moment; nil where a part of it
    /// was never minted.
    ///
    /// - Throws: ``Ledger/RangeTooWideError``.
    package func lots(holding range: DRECRange, at time: Timestamp) throws -> [LotRecord]? {
        try lots(holding: range).map { try StandingReader(self, at: time).assessed($0) }
    }

    /// The lots that hold a range, or nil where a part of it was never minted.
    ///
    /// - Throws: ``Ledger/RangeTooWideError`` when there are more than `limit`.
    package func lots(
        holding range: DRECRange, limit: Int = ProvenanceLimits().lots
    ) throws -> [LotRecord]? {
        // Lots tile all that was minted, so the last serial tells for the whole range.
        guard try lot(holding: range.last, of: range.series) != nil else { return nil }
        var lots: [LotRecord] = []
        var serial = range.first
        while serial <= range.last {
            guard lots.count < limit else { throw RangeTooWideError(range: range, lots: limit) }
            guard let (first, value) = try lot(holding: serial, of: range.series),
                let record = lotRecord(.lot(range.series, first: first), value)
            else { return nil }
            lots.append(record)
            serial = DRECSerial(value.last + 1)
        }
        return lots
    }

    /// Entries still to visit, newest first, each with the parts of the range that led there.
    private struct Walk {
        let range: DRECRange
        /// The most steps, and the most entries that are visited for them.
        let limit: Int
        private(set) var steps: [ProvenanceStep] = []
        private(set) var isCut = false
        private var visited = 0
        private var pending: [LogIndex: [DRECRange]] = [:]

        init(range: DRECRange, limit: Int) {
            self.range = range
            self.limit = limit
        }

        mutating func note(_ step: ProvenanceStep) {
            if steps.count < limit { steps.append(step) } else { isCut = true }
        }

        mutating func enter(_ entry: LogIndex, _ lot: DRECRange) {
            guard let part = lot.intersection(range) else { return }
            pending[entry, default: []].append(part)
        }

        /// The newest entry, with its parts joined where they touch.
        mutating func next() -> (LogIndex, [DRECRange])? {
            guard let entry = pending.keys.max() else { return nil }
            guard visited < limit, !isCut else {
                isCut = true
                return nil
            }
            visited += 1
            return (entry, (pending.removeValue(forKey: entry) ?? []).merged)
        }
    }

    /// Notes what an entry did to a part, and goes on to the entries whose lots it consumed.
    private func step(
        back transaction: LineageEntry, _ part: DRECRange, _ walk: inout Walk
    ) {
        for event in transaction.events {
            switch event.event {
            case .lotsMoved(let moved) where moved.action == .mark: continue
            case .lotsMoved(let moved): step(back: transaction, moved, part, &walk)
            default:
                for issue in event.issues
                where issue.project == part.series.project.rawValue
                    && issue.vintage == part.series.vintage && issue.first > 0
                {
                    guard
                        let minted = DRECRange(
                            series: part.series, first: DRECSerial(issue.first),
                            last: DRECSerial(issue.last))?.intersection(part)
                    else { continue }
                    walk.note(
                        provenanceStep(
                            .mint, transaction, from: nil, to: AccountID(issue.owner), minted))
                }
            }
        }
    }

    /// Both sides are swept together: an entry may have moved a thousand lots.
    private func step(
        back transaction: LineageEntry, _ moved: ProtoLotsMoved, _ part: DRECRange,
        _ walk: inout Walk
    ) {
        let consumed = cuts(of: moved.consumed, by: part)
        let created = cuts(of: moved.created, by: part)
        var start = 0
        for (cut, lot) in consumed {
            // What an entry completed itself has no earlier one.
            if lot.entry < transaction.index.rawValue { walk.enter(LogIndex(lot.entry), cut) }
            while start < created.count, created[start].cut.last < cut.first { start += 1 }
            var index = start
            while index < created.count, created[index].cut.first <= cut.last {
                let (whole, made) = created[index]
                index += 1
                guard let share = whole.intersection(cut),
                    // What was only cut off keeps owner and status, and is no step.
                    made.owner != lot.owner || made.status != lot.status
                else { continue }
                walk.note(
                    provenanceStep(
                        .moved(moved.action), transaction,
                        from: AccountID(lot.owner), to: AccountID(made.owner), share))
            }
        }
    }

    /// The lots that a part meets, cut to it, ascending.
    private func cuts(
        of lots: [ProtoLotRecord], by part: DRECRange
    ) -> [(cut: DRECRange, lot: ProtoLotRecord)] {
        lots.compactMap { lot in
            DRECRange(lot.range)?.intersection(part).map { ($0, lot) }
        }.sorted { $0.cut < $1.cut }
    }

    private func provenanceStep(
        _ kind: ProvenanceStep.Kind, _ transaction: LineageEntry, from: AccountID?,
        to: AccountID, _ range: DRECRange
    ) -> ProvenanceStep {
        ProvenanceStep(
            kind: kind, entry: transaction.index, transaction: transaction.id,
            height: transaction.height, time: transaction.time, account: transaction.account,
            from: from, to: to, range: range, channel: transaction.channel)
    }

    /// The first readings behind some ranges, each once. It reads no history.
    package func readings(behind ranges: [DRECRange], limit: Int) throws -> [ReadWindow] {
        var found: [ReadWindow] = []
        for range in ranges where found.count < limit {
            let behind: [EnergySource] = try sources(
                of: range, limit: 2 * limit, isAttested: isAttested(range.series)
            ).sources
            for source in behind where !found.contains(source.read) { found.append(source.read) }
        }
        return Array(found.prefix(limit))
    }

    /// The reads behind a range, with their shares, in the order of the axis; more than the limit
    /// where there are more.
    ///
    /// - Returns: also the energy, Wh, that nobody generated and that only completes D-RECs, and
    ///   the D-RECs with energy derived from payments.
    private func sources(
        of range: DRECRange, limit: Int, isAttested: Bool
    ) throws -> (sources: [EnergySource], filled: UInt64, estimated: [DRECRange]) {
        let table = isAttested ? "standing" : "placement"
        let energy = range.energy
        // The last placement that begins at or before the range may reach into it.
        let begin = try db.cachedStatement(
            sql: """
                SELECT offset FROM \(table) WHERE project = ? AND vintage = ? AND offset <= ?
                ORDER BY offset DESC LIMIT 1
                """)
        begin.setUncheckedArguments([
            range.series.project.sql, Int64(range.series.vintage),
            Int64(bitPattern: energy.lowerBound),
        ])
        let first = try Int64.fetchOne(begin) ?? 0
        let all = try db.cachedStatement(
            sql: """
                SELECT offset, length, device, start, entry FROM \(table)
                WHERE project = ? AND vintage = ? AND offset >= ? AND offset < ?
                ORDER BY offset LIMIT ?
                """)
        all.setUncheckedArguments([
            range.series.project.sql, Int64(range.series.vintage), first,
            Int64(bitPattern: energy.upperBound),
            // One may end before the range, one more tells that there are more.
            limit + 2,
        ])
        let rows = try Row.fetchAll(all)
        let filled = rows.reduce(UInt64(0)) { sum, row in
            row[2] as Int64 == 0 ? sum + UInt64(share(row, of: energy).count) : sum
        }
        var sources: [EnergySource] = []
        var estimated: [DRECRange] = []
        var derived = DerivedCheck(self)
        for row in rows {
            guard var source = try source(row, within: energy) else { continue }
            source.isDerived = try derived.has(source.device, at: source.read.start)
            sources.append(source)
            if source.isDerived,
                let part = DRECRange(series: range.series, touching: share(row, of: energy))
            {
                estimated.append(part)
            }
        }
        return (sources, filled, estimated)
    }

    /// What a placement has of some energy.
    private func share(_ row: Row, of energy: Range<UInt64>) -> Range<UInt64> {
        let offset = unsigned(row[0])
        return (offset..<offset + unsigned(row[1])).clamped(to: energy)
    }

    /// - Parameter row: offset, length, device, start and entry of a placement.
    func source(_ row: Row, within energy: Range<UInt64>) throws -> EnergySource? {
        let share = share(row, of: energy)
        let device: Int64 = row[2]
        guard !share.isEmpty, device != 0 else { return nil }
        guard device > 0 else {
            let read = try withdrawnRead(of: device, placedBy: row[4], at: row[3])
            return read.map { source($0, row, share) }
        }
        // A part of a window that crosses New Year begins later than its read.
        guard let record = try reading(of: DeviceID(unsigned(device)), at: unsigned(row[3])) else {
            // A read from before the snapshot that was minted after it.
            guard try base() != nil else { throw StoreError.damaged("placement without a read") }
            return nil
        }
        return source(record, row, share)
    }

    private func source(_ read: ReadRecord, _ row: Row, _ share: Range<UInt64>) -> EnergySource {
        EnergySource(
            device: read.window.device, read: read.window, entry: read.entry, row: read.row,
            placedBy: LogIndex(unsigned(row[4])),
            share: WattHours(share.upperBound - share.lowerBound))
    }
}
