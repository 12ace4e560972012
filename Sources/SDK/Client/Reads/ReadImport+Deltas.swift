import Intake
import Ledger
import Localization
import Primitives
import Wire

/// A delta without a start covers the time since its sender's previous delta, whatever became of
/// that one and whatever others have recorded meanwhile.
extension ReadImport {
    /// The end of each row that a delta may count from, and the start of each that follows a gap.
    typealias DeltaEnds = [(delta: SentReadings.Delta, record: Intake.ReadRecord?)]

    private var sender: SentReadings.Sender { .init(.file, key: signer.keys.first?.publicKey) }

    func sentReadings() async throws -> SentReadings? {
        guard let path = sentPath?(signer.account) else { return nil }
        return SentReadings(carryPath: path, network: try await signer.genesis().hash)
    }

    func deltaEnds(in records: [Intake.ReadRecord]) -> DeltaEnds {
        guard records.contains(where: { $0.kind == .delta && $0.isKindTold }) else { return [] }
        var ends: DeltaEnds = []
        for unsorted in ReadImport.byDevice(records.filter { $0.kind == .delta }) {
            guard let device = recorded.known(unsorted[0].externalID) else { continue }
            let rows = unsorted.sorted { $0.end < $1.end }
            for (index, row) in rows.enumerated() {
                let isFollowed =
                    index + 1 < rows.count ? rows[index + 1].start == nil : row.isKindTold
                guard row.start == nil || isFollowed else { continue }
                if let start = row.start, index > 0, rows[index - 1].end < start {
                    ends.append((.init(device: device, end: start), nil))
                }
                ends.append((.init(device: device, end: row.end), row))
            }
        }
        return ends
    }

    /// States the starts that are known. The ledger decides the others, such as those of repeats.
    mutating func withStarts(_ records: [Intake.ReadRecord], _ ends: DeltaEnds) async throws
        -> [Intake.ReadRecord]
    {
        guard !ends.isEmpty, let sent = try await sentReadings() else { return records }
        let positions = try sent.announce(
            ends.map(\.delta), from: sender, at: signer.client.clock.now, isDryRun: plan.isDryRun)
        let foreign = try await firstsAfterOtherSenders(ends, positions)
        var result: [Intake.ReadRecord] = []
        for record in records {
            if let time = foreign[record.place] {
                report.refuse(record, .unknownStart(after: time))
                continue
            }
            guard record.kind == .delta, record.start == nil,
                let device = try await recorded.device(record.externalID),
                let position = positions[.init(device: device.id, end: record.end)],
                position.isAwaited, let start = position.previous
            else {
                result.append(record)
                continue
            }
            if start < device.registered {
                report.refuse(record, RefusedRow(record, .startMissing))
            } else {
                result.append(record.counting(from: start, record.nanoWattHours, as: .delta))
            }
        }
        return result
    }

    /// The first deltas that would count from another key's reading, with the end of that reading.
    private func firstsAfterOtherSenders(
        _ ends: DeltaEnds, _ positions: [SentReadings.Delta: SentReadings.Position]
    ) async throws -> [Intake.ReadRecord.Place: Timestamp] {
        let firsts = ends.filter { delta, record in
            guard let record, let position = positions[delta] else { return false }
            return record.start == nil && position.isAwaited && position.previous == nil
        }
        guard !firsts.isEmpty, let key = signer.keys.first?.publicKey else { return [:] }
        let latest = try await signer.client.latestReads(
            of: firsts.map(\.delta.device), usesMemberPort: recorded.usesMemberPort
        ).filter { $0.value.row.kind == .delta }
        let foreign = try await signer.client.entries(
            among: Set(latest.values.map(\.entry)), notSignedBy: key)
        var found: [Intake.ReadRecord.Place: Timestamp] = [:]
        for case (let delta, let record?) in firsts {
            guard let read = latest[delta.device], read.row.end < delta.end else { continue }
            if foreign.contains(read.entry) { found[record.place] = read.row.end }
        }
        return found
    }

    func settle(_ ends: DeltaEnds) async throws {
        guard !ends.isEmpty, !plan.isDryRun else { return }
        let taken = ends.filter { end in
            end.record.map { report.refusalNumbers[$0.place] == nil } ?? false
        }
        try await sentReadings()?.settle(taken.map(\.delta), from: sender)
    }

    /// Reports the rows whose inferred periods have other readings: as known if those say the same,
    /// and otherwise with the time that is still free.
    mutating func reportOverlaps(_ records: [Intake.ReadRecord]) async throws {
        guard !records.isEmpty else { return }
        let around = try await recorded.around(records)
        for rows in ReadImport.byDevice(records) {
            let all = recorded.known(rows[0].externalID).flatMap { around[$0] } ?? []
            var rest = all.sorted { $0.row.start < $1.row.start }[...]
            for record in rows.sorted(by: { $0.start ?? $0.end < $1.start ?? $1.end }) {
                let period = (record.start ?? record.end)..<record.end
                rest = rest.drop { $0.row.end <= period.lowerBound }
                reportOverlap(
                    of: record, in: period, Array(rest.prefix { $0.row.start < period.upperBound }))
            }
        }
    }

    private mutating func reportOverlap(
        of record: Intake.ReadRecord, in period: Range<Timestamp>, _ reads: [RecordedReads.Read]
    ) {
        let covered = RangeSet(reads.map { $0.row.start..<$0.row.end })
        let energy = WattHours(reads.reduce(0) { $0 + $1.row.energy.rawValue })
        if covered == RangeSet(period), record.mayCount(as: energy) {
            return report.recognise(record, .init(isSame: true, energy: energy, read: reads.last))
        }
        let wayOut = RangeSet(period).subtracting(covered).ranges.first.map { free in
            Phrase(
                """
                Send the energy of the remaining time with a start and an end, first from {start} \
                to {end}.
                """,
                ["start": free.lowerBound, "end": free.upperBound])
        }
        var problem = ImportProblem(
            Phrase(
                "This reading counts from {start}, and overlaps others that are already recorded.",
                ["start": period.lowerBound]),
            wayOut ?? Phrase("They cover all of its time. Correct them if they are wrong."),
            Phrase("The next reading counts from this one."))
        problem.number = Int(RefusalCode.windowsOverlap.rawValue)
        report.refuse(record, problem)
    }
}

extension Intake.ReadRecord {
    /// The same row of the file, as the energy since a time.
    func counting(from start: Timestamp, _ energy: NanoWattHours, as kind: ProtoReadKind)
        -> Intake.ReadRecord
    {
        var record = Intake.ReadRecord(
            line: line, externalID: externalID, start: start, end: end, nanoWattHours: energy,
            kind: kind)
        record.slot = slot
        record.isStartInferred = true
        return record
    }
}
