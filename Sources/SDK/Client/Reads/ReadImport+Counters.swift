import Intake
import Ledger
import Localization
import Primitives
import Wire

/// The ledger counts from the last counter that it took. Once another reading lies behind that one,
/// it refuses all later counters. Their steps are then recorded with a start and an end.
extension ReadImport {
    typealias Counter = SentReadings.Counter

    /// Refusals of a window that every longer one would get too.
    static let deadEnds: Set<RefusalCode?> = [
        .windowsOverlap, .alreadyRecorded, .windowTooLong, .windowStraddlesChange,
        .windowStraddlesHandover, .windowOutsideAssignment,
    ]

    /// Counters that are recorded must not begin to count anew behind a change of the meter.
    mutating func withoutKnownCounters(
        _ records: [Intake.ReadRecord]
    ) async throws -> [Intake.ReadRecord] {
        let counters = records.filter { $0.kind == .aggregate }
        guard !counters.isEmpty else { return records }
        var matches = try await recorded.find(counters).filter(\.value.isSame)
        let opening = counters.filter { matches[$0.place]?.read?.row.start == $0.end }
        for record in try await uncounted(among: opening) { matches[record.place] = nil }
        var ofWindows: [Intake.ReadRecord] = []
        for record in counters {
            guard let match = matches[record.place] else { continue }
            report.recognise(record, match)
            withKnownCounter.insert(record.externalID)
            if let read = match.read, read.row.kind != .aggregate { ofWindows.append(record) }
        }
        try await remember(ofWindows, onConflict: .replace)
        return records.filter { $0.kind != .aggregate || matches[$0.place] == nil }
    }

    /// Of the counters at which recorded readings start, those that bring the energy before them.
    private func uncounted(among counters: [Intake.ReadRecord]) async throws -> [Intake.ReadRecord]
    {
        guard !counters.isEmpty else { return [] }
        let windows = try await recorded.windows(at: counters)
        let open = counters.filter { windows[$0.place]?.row.end != $0.end }
        let baselines = try await baselines(of: open)
        return open.filter { record in
            baselines[record.externalID].map { $0.time < record.end } ?? false
        }
    }

    /// - Parameter records: the rows that were just submitted.
    mutating func submitBlockedCounters(among records: [Intake.ReadRecord]) async throws {
        guard !blocked.isEmpty else { return }
        let refusals = Dictionary(blocked.map { ($0.record.place, $0.refusal) }) { $1 }
        var open = blocked.map(\.record)
        blocked = []
        let taken = records.filter {
            $0.kind == .aggregate && refusals[$0.place] == nil
                && report.refusalNumbers[$0.place] == nil
        }
        var trusted = try await trustedCounters(for: open, besides: taken)
        while !open.isEmpty {
            let runs = ReadImport.byDevice(open).map {
                CounterRun($0, trusted: trusted[$0[0].externalID] ?? [:])
            }
            for (record, from) in runs.flatMap(\.unusable) {
                guard let refusal = from == nil ? refusals[record.place] : fall(of: record) else {
                    continue
                }
                report.refuse(record, refusal)
            }
            try await submit(steps: runs.flatMap(\.steps), trusted: &trusted)
            open = runs.flatMap(\.undecided)
        }
    }

    private func fall(of record: Intake.ReadRecord) -> RefusedRow {
        var problem = ImportProblem(FailureReason(.counterLower))
        problem.remedy = .handOver
        return RefusedRow(line: record.line, device: record.externalID.text, problem: problem)
    }

    private mutating func submit(
        steps: [(record: Intake.ReadRecord, from: Counter)],
        trusted: inout [ExternalID: [Timestamp: UInt64]]
    ) async throws {
        var windows: [Intake.ReadRecord] = []
        for (record, from) in steps {
            let device = try await recorded.device(record.externalID)
            let registered = device?.registered ?? .maximum
            if device?.canGenerate(from: from, to: record.counter) == false {
                spikes.insert(record.place)
            }
            let energy = NanoWattHours(WattHours(record.counter.wattHours - from.wattHours))
            let kind: ProtoReadKind = from.time < registered ? .history : .delta
            windows.append(record.counting(from: from.time, energy, as: kind))
            inferred.insert(record.place)
        }
        try await submitWithChecks(windows)
        var taken: [Intake.ReadRecord] = []
        // Their values are not in doubt, so the count continues from them.
        var passed: [Intake.ReadRecord] = []
        for (record, _) in steps {
            if let number = report.refusalNumbers[record.place] {
                guard ReadImport.deadEnds.contains(RefusalCode(number: number)),
                    trusted[record.externalID]?[record.end] == nil,
                    !spikes.contains(record.place)
                else { continue }
                passed.append(record)
            } else {
                taken.append(record)
            }
            trusted[record.externalID, default: [:]][record.end] = record.counter.wattHours
        }
        try await remember(taken, onConflict: .replace)
        try await remember(passed, onConflict: .ignore)
    }

    /// The ledger's last counter of each device, and the later ones that were sent.
    private func trustedCounters(
        for open: [Intake.ReadRecord], besides taken: [Intake.ReadRecord]
    ) async throws -> [ExternalID: [Timestamp: UInt64]] {
        let baselines = try await baselines(of: open)
        var periods: [DeviceID: ClosedRange<Timestamp>] = [:]
        for rows in ReadImport.byDevice(open) where baselines[rows[0].externalID] != nil {
            let times = rows.map(\.end).sorted()
            guard let device = recorded.known(rows[0].externalID) else { continue }
            periods[device] = times[0]...times[times.count - 1]
        }
        let remembered = try await sentReadings()?.counters(in: periods) ?? [:]
        let inFile = Dictionary(grouping: taken, by: \.externalID)
        var trusted: [ExternalID: [Timestamp: UInt64]] = [:]
        for id in Set(open.map(\.externalID)) {
            let earlier = recorded.known(id).flatMap { remembered[$0] } ?? []
            let counters = earlier + inFile[id, default: []].map(\.counter)
            // Older values may be those of another meter.
            let start = baselines[id]?.time ?? Timestamp(0)
            for counter in counters.filter({ $0.time > start }) + [baselines[id]].compactMap(\.self)
            {
                trusted[id, default: [:]][counter.time] = counter.wattHours
            }
        }
        return trusted
    }

    /// The counter that the ledger counts from. It names the time when it refuses an earlier one,
    /// and the value when it refuses a later 0.
    private func baselines(of counters: [Intake.ReadRecord]) async throws -> [ExternalID: Counter] {
        var found: [ExternalID: Counter] = [:]
        let latest = ReadImport.byDevice(counters).compactMap { $0.max { $0.end < $1.end } }
        for batch in latest.batched(upTo: LedgerLimits.readsPerTransaction / 2) {
            let probes = try rows(whole(batch).reads).flatMap { row in
                [Timestamp(1), row.end].map {
                    ReadRow(
                        device: row.device, start: Timestamp(0), end: $0, energy: .zero,
                        kind: .aggregate)
                }
            }
            var times: [DeviceID: UInt64] = [:]
            var values: [DeviceID: UInt64] = [:]
            for refusal in try await signer.client.refusedRows(probes, account: signer.account) {
                let probe = try refusal.item(in: probes)
                if refusal.refusalCode == .counterLower { values[probe.device] = refusal.limit }
                if refusal.refusalCode == .counterNotLater, probe.end == Timestamp(1) {
                    times[probe.device] = refusal.limit
                }
            }
            for id in batch.map(\.externalID) {
                guard let device = recorded.known(id), let time = times[device] else { continue }
                found[id] = Counter(time: Timestamp(time), wattHours: values[device] ?? 0)
            }
        }
        return found
    }

    private func remember(_ records: [Intake.ReadRecord], onConflict: SentReadings.Conflict)
        async throws
    {
        guard !records.isEmpty, !plan.isDryRun else { return }
        let counters = records.compactMap { record in
            recorded.known(record.externalID).map { (device: $0, counter: record.counter) }
        }
        try await sentReadings()?.remember(counters, onConflict: onConflict)
    }

    /// The next step must count from a corrected value, or it would repeat the difference.
    func remember(corrected replacements: [Replacement]) async throws {
        let counters = replacements.compactMap(\.counter).map {
            (
                device: DeviceID($0.device),
                counter: Counter(time: Timestamp($0.at), wattHours: $0.wattHours)
            )
        }
        guard !counters.isEmpty else { return }
        try await sentReadings()?.remember(counters, onConflict: .replace)
    }
}

extension ResolvedDevice {
    /// False for a spike, from which no later counter could rise. The ledger does not look at the
    /// energy of a step that overlaps other readings.
    fileprivate func canGenerate(from first: SentReadings.Counter, to last: SentReadings.Counter)
        -> Bool
    {
        // An earlier revision may have had a higher capacity.
        guard first.time >= effective else { return true }
        let seconds = UInt128(last.time.rawValue - first.time.rawValue)
        return UInt128(last.wattHours - first.wattHours) * 3_600 <= UInt128(capacityWatts) * seconds
    }
}
