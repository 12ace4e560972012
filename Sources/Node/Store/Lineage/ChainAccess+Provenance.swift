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
        guard let held = try lots(holding: range) else { return nil }
        var found: [LotRecord] = try StandingReader(self, at: time).assessed(held)
        for index in found.indices where found[index].grade == .attested {
            guard let part = found[index].range.intersection(range) else { continue }
            found[index].refills = try refills(in: part)
        }
        return found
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
        let energy = range.energy
        let all: PlacementCursor = try placements(
            of: range.series, in: energy, isAttested ? .standing : .first)
        var filled: UInt64 = 0
        var rows: [PlacementRow] = []
        // One more than the limit tells that there are more.
        while rows.count <= limit, let row = try all.next() {
            if row.device == 0 {
                filled += UInt64(row.energy.clamped(to: energy).count)
            } else {
                rows.append(row)
            }
        }
        var sources: [EnergySource] = []
        var estimated: [DRECRange] = []
        var derived = DerivedCheck(self)
        for row in rows {
            guard var source = try source(row, within: energy) else { continue }
            source.isDerived = try derived.has(source.device, at: source.read.start)
            sources.append(source)
            if source.isDerived,
                let part = DRECRange(series: range.series, touching: row.energy.clamped(to: energy))
            {
                estimated.append(part)
            }
        }
        return (sources, filled, estimated)
    }

    func source(_ row: PlacementRow, within energy: Range<UInt64>) throws -> EnergySource? {
        let share = row.energy.clamped(to: energy)
        let device: Int64 = row.device
        guard !share.isEmpty, device != 0 else { return nil }
        guard device > 0 else {
            let read = try withdrawnRead(of: device, placedBy: row.entry.sql, at: row.start.sql)
            return read.map { source($0, row, share) }
        }
        // A part of a window that crosses New Year begins later than its read.
        guard let record = try reading(of: row.source, at: row.start.rawValue) else {
            // A read from before the snapshot that was minted after it.
            guard try base() != nil else { throw StoreError.damaged("placement without a read") }
            return nil
        }
        return source(record, row, share)
    }

    private func source(_ read: ReadRecord, _ row: PlacementRow, _ share: Range<UInt64>)
        -> EnergySource
    {
        EnergySource(
            device: read.window.device, read: read.window, entry: read.entry, row: read.row,
            placedBy: row.entry,
            share: WattHours(share.upperBound - share.lowerBound))
    }
}
