import Intake
import Ledger
import Localization
import Primitives
import Wire

/// The ledger counts from the last counter that it took. That is wrong after a jump, and impossible
/// once another reading lies behind that counter. Later steps are then recorded as windows.
extension ReadImport {
    typealias Counter = SentReadings.Counter

    /// Refusals of a window that every longer one would get too.
    static let deadEnds: Set<RefusalCode?> = [
        .windowsOverlap, .alreadyRecorded, .windowTooLong, .windowStraddlesChange,
        .windowStraddlesHandover, .windowOutsideAssignment,
    ]

    /// Stands for a last counter of the ledger that has a wrong time. Nothing counts from it.
    static let movedBaseline: Counter = .init(time: Timestamp(0), wattHours: 0)

    /// Refusals of a counter's value.
    static let jumps: Set<RefusalCode?> = [
        .counterLower, .aboveWindowLimit, .aboveDayLimit, .aboveMonthLimit, .aboveYearLimit,
    ]

    /// Counters that are recorded must not begin to count anew behind a change of the meter.
    mutating func withoutKnownCounters(
        _ records: [Intake.ReadRecord]
    ) async throws -> [Intake.ReadRecord] {
        let counters = records.filter { $0.kind == .aggregate }
        guard !counters.isEmpty else { return records }
        var matches = try await recorded.find(counters).filter(\.value.isSame)
        let opening = counters.filter { matches[$0.place]?.read?.row.start == $0.end }
        for record in try await uncounted(among: opening) {
            matches[record.place] = nil
        }
        var ofWindows: [Intake.ReadRecord] = []
        for record in counters {
            guard let match = matches[record.place] else { continue }
            report.recognise(record, match)
            if let read = match.read, read.row.kind != .aggregate { ofWindows.append(record) }
        }
        try await remember(ofWindows, onConflict: .replace)
        return records.filter { $0.kind != .aggregate || matches[$0.place] == nil }
    }

    /// Of the counters at which recorded readings start, those that bring the energy before them.
    private func uncounted(among counters: [Intake.ReadRecord])
        async throws -> [Intake.ReadRecord]
    {
        guard !counters.isEmpty else { return [] }
        let windows = try await recorded.windows(at: counters)
        let open = counters.filter { windows[$0.place]?.row.end != $0.end }
        let baselines = try await baselines(of: open)
        return open.filter { record in
            baselines[record.externalID].map { $0.time < record.end } ?? false
        }
    }

    /// The ledger would count from a device's very first counter for good, even from a spike.
    mutating func withoutHighOpenings(_ records: [Intake.ReadRecord]) async throws -> [Intake
        .ReadRecord]
    {
        let series: [[Intake.ReadRecord]] = ReadImport.byDevice(
            records.filter { $0.kind == .aggregate }
        )
        .filter { $0.count > 2 }.map { $0.sorted { $0.end < $1.end } }
        let suspects: [[Intake.ReadRecord]] = series.filter { rows in
            let later: UInt64 = rows.dropFirst().map(\.counter.wattHours).reduce(0, max)
            return later > 0 && rows[0].counter.wattHours / 2 > later
        }
        guard !suspects.isEmpty else { return records }
        let baselines: [ExternalID: Counter] = try await baselines(of: suspects.flatMap(\.self))
        var refused: Set<Intake.ReadRecord.Place> = []
        for rows in suspects where baselines[rows[0].externalID] == nil {
            let reason = Phrase(
                """
                The first counter is far above all later ones, so the energy from {start} to {end} \
                is left out. Send its true amount with a start and an end.
                """, ["start": rows[0].end, "end": rows[1].end])
            report.refuse(rows[0], ImportProblem(reason))
            refused.insert(rows[0].place)
        }
        return records.filter { !refused.contains($0.place) }
    }

    /// Only the devices that have any.
    mutating func darkJumps(in records: [Intake.ReadRecord]) async throws -> [ExternalID: Set<
        Timestamp
    >] {
        var found: [ExternalID: Set<Timestamp>] = [:]
        for (id, rows) in Dictionary(
            grouping: records.filter { $0.kind == .aggregate }, by: \.externalID)
        where rows.count > 1 {
            if let jumps = try await recorded.device(id)?.jumpsInDarkness(rows), !jumps.isEmpty {
                found[id] = jumps
            }
        }
        return found
    }

    /// The counters that the ledger must not see before their neighbours are compared: those of
    /// devices whose values fall or jump in the dark, or whose earlier value was refused.
    func doubtfulCounters(
        among records: [Intake.ReadRecord], darkJumps: [ExternalID: Set<Timestamp>]
    ) async throws -> [Intake.ReadRecord] {
        let counters: [Intake.ReadRecord] = records.filter { $0.kind == .aggregate }
        guard !counters.isEmpty else { return [] }
        let sent: SentReadings? = try await sentReadings()
        let refused: [DeviceID: [Counter]] =
            try sent?.counters(.refused, in: periods(of: counters)) ?? [:]
        let moved: [DeviceID: [Counter]] = try await movedBaselines(of: counters)
        let suspects: [[Intake.ReadRecord]] = ReadImport.byDevice(counters).map {
            $0.sorted { $0.end < $1.end }
        }.filter { rows in
            recorded.known(rows[0].externalID).flatMap { refused[$0]?.last ?? moved[$0]?.last }
                != nil
                || darkJumps[rows[0].externalID] != nil
                || zip(rows, rows.dropFirst()).contains { $1.nanoWattHours < $0.nanoWattHours }
        }
        let baselines: [ExternalID: Counter] = try await baselines(of: suspects.flatMap(\.self))
        if !plan.isDryRun {
            try sent?.forget(
                .refused,
                in: baselines.compactMap { id, counter in
                    recorded.known(id).map { ($0, Timestamp(0)...counter.time) }
                })
        }
        return suspects.flatMap { rows in
            let start: Timestamp = baselines[rows[0].externalID]?.time ?? rows[0].end
            return rows.filter { $0.end > start }
        }
    }

    /// Records stopped counters, as far as their predecessors are certain.
    ///
    /// - Parameter records: all rows of the batch.
    /// - Returns: the counters that need another round.
    mutating func follow(
        _ stopped: [SetAside.StoppedCounter], among records: [Intake.ReadRecord],
        darkJumps: [ExternalID: Set<Timestamp>]
    )
        async throws -> [SetAside.StoppedCounter]
    {
        let refusals: [Intake.ReadRecord.Place: RefusedRow] = stopped.reduce(into: [:]) {
            $0[$1.record.place] = $1.refusal
        }
        let histories: [ExternalID: CounterPlan.History] = try await histories(
            for: stopped, among: records)
        var rows: [Intake.ReadRecord] = []
        var windows: [CounterPlan.Step] = []
        var refused: [Intake.ReadRecord] = []
        var undecided: [Intake.ReadRecord] = []
        for own in ReadImport.byDevice(stopped.map(\.record)) {
            guard let device = try await recorded.device(own[0].externalID) else { continue }
            var history: CounterPlan.History = histories[own[0].externalID, default: .init()]
            history.darkJumps = darkJumps[own[0].externalID, default: []]
            let counters: CounterPlan = .init(own, of: device, history)
            undecided += counters.undecided
            for record in counters.unanchored {
                if history.trusted[record.end] == record.counter.wattHours {
                    report.recognise(
                        record,
                        .init(isSame: true, energy: record.nanoWattHours.wattHours, read: nil))
                } else if let row = refusals[record.place] {
                    report.refuse(record, row)
                } else {
                    rows.append(record)
                }
            }
            // While the ledger can count by itself, the next import needs no memory of this one.
            var baseline: Counter? = history.baseline
            for step in counters.steps {
                let given: RefusedRow? = refusals[step.record.place]
                if step.verdict != .counts {
                    let applies: Bool =
                        step.from == baseline && ReadImport.jumps.contains(given?.code)
                    report.refuse(step.record, step.refusal(applies ? given : nil))
                    if step.verdict != .postponed { refused.append(step.record) }
                } else if step.from == baseline, given == nil {
                    rows.append(step.record)
                    baseline = step.record.counter
                } else {
                    rows.append(step.record.counting(from: step.from, of: device))
                    windows.append(step)
                }
            }
        }
        try await remember(refused, as: .refused, onConflict: .replace)
        let rest: [SetAside.StoppedCounter] = try await record(rows, of: windows)
        try await rememberOutcomes(of: windows.map(\.record))
        return rest + undecided.map { .init(record: $0, refusal: refusals[$0.place]) }
    }

    /// The ledger checks no value of a suspended device, and would later count across its jumps.
    mutating func rememberJumps(whileSuspended records: [Intake.ReadRecord]) async throws {
        let counters: [Intake.ReadRecord] = records.filter {
            $0.kind == .aggregate
                && report.refusalNumbers[$0.place].flatMap(RefusalCode.init(number:))
                    == .deviceSuspended
        }
        for rows in ReadImport.byDevice(counters) {
            guard let first = rows.min(by: { $0.end < $1.end })?.counter,
                let device = try await recorded.device(rows[0].externalID)
            else { continue }
            let plan: CounterPlan = .init(
                rows, of: device, .init(trusted: [first.time: first.wattHours]))
            let jumps: [CounterPlan.Step] = plan.steps.filter {
                [.newLevel, .ignored].contains($0.verdict)
            }
            try await remember(jumps.map(\.record), as: .refused, onConflict: .replace)
        }
    }

    private func rememberOutcomes(of counters: [Intake.ReadRecord]) async throws {
        func refused(as codes: Set<RefusalCode?>) -> [Intake.ReadRecord] {
            counters.filter {
                codes.contains(report.refusalNumbers[$0.place].flatMap(RefusalCode.init(number:)))
            }
        }
        try await remember(
            counters.filter { report.refusalNumbers[$0.place] == nil }, onConflict: .replace)
        // Their values are not in doubt, so the count continues from them.
        try await remember(refused(as: ReadImport.deadEnds), onConflict: .ignore)
        try await remember(refused(as: ReadImport.jumps), as: .refused, onConflict: .replace)
    }

    private func movedBaselines(of counters: [Intake.ReadRecord]) async throws -> [DeviceID:
        [Counter]]
    {
        guard !counters.isEmpty else { return [:] }
        return try await sentReadings()?.counters(
            .moved, in: periods(of: counters).mapValues { _ in Timestamp(0)...Timestamp.maximum })
            ?? [:]
    }

    /// Replaces the remembered values of counters whose readings were moved to other times.
    func remember(moved counters: [Intake.ReadRecord], by moves: [Replacement]) async throws {
        guard !counters.isEmpty, !plan.isDryRun, let sent = try await sentReadings() else { return }
        let baselines: [ExternalID: Counter] = try await baselines(of: counters)
        var periods: [(DeviceID, ClosedRange<Timestamp>)] = []
        var stale: [(device: DeviceID, counter: Counter)] = []
        for move in moves {
            guard let baseline = baselines[move.records[0].externalID],
                let first = move.old.first?.row, let last = move.old.last?.row
            else { continue }
            periods.append((first.device, first.start...last.end))
            if baseline.time <= last.end { stale.append((first.device, baseline)) }
        }
        try sent.remember(stale, as: .moved, onConflict: .replace)
        try sent.forget(.trusted, in: periods)
        // Refused values have no reading, so they can lie beyond the moved ones.
        try sent.forget(
            .refused,
            in: periods.map {
                ($0, Timestamp(0)...Timestamp($1.upperBound.rawValue + Timestamp.secondsPerDay))
            })
        try await remember(counters, onConflict: .replace)
    }

    private func periods(of counters: [Intake.ReadRecord]) -> [DeviceID: ClosedRange<Timestamp>] {
        counters.reduce(into: [:]) { periods, record in
            guard let device = recorded.known(record.externalID) else { return }
            let known: ClosedRange<Timestamp> = periods[device, default: record.end...record.end]
            periods[device] = min(known.lowerBound, record.end)...max(known.upperBound, record.end)
        }
    }

    private func histories(
        for stopped: [SetAside.StoppedCounter], among records: [Intake.ReadRecord]
    ) async throws -> [ExternalID: CounterPlan.History] {
        let open: [Intake.ReadRecord] = stopped.map(\.record)
        let places: Set<Intake.ReadRecord.Place> = .init(open.map(\.place))
        let taken: [ExternalID: [Intake.ReadRecord]] = Dictionary(
            grouping: records.filter {
                $0.kind == .aggregate && !places.contains($0.place)
                    && report.refusalNumbers[$0.place] == nil
            }, by: \.externalID)
        let baselines: [ExternalID: Counter] = try await baselines(of: open)
        let periods: [DeviceID: ClosedRange<Timestamp>] = periods(of: open)
        let sent: SentReadings? = try await sentReadings()
        let trusted: [DeviceID: [Counter]] = try sent?.counters(.trusted, in: periods) ?? [:]
        let refused: [DeviceID: [Counter]] = try sent?.counters(.refused, in: periods) ?? [:]
        let readings: [DeviceID: [RecordedReads.Read]] = try await recorded.around(
            open, margin: 4 * Timestamp.secondsPerDay)
        var histories: [ExternalID: CounterPlan.History] = [:]
        for id in Set(open.map(\.externalID)) {
            // Values before the baseline, or without one, may be those of another meter.
            guard let device = recorded.known(id), baselines[id] != nil || plan.isDryRun else {
                continue
            }
            var history: CounterPlan.History = .init(baseline: baselines[id])
            var counters: [Counter] = taken[id, default: []].map(\.counter)
            if let baseline = history.baseline {
                counters = (trusted[device, default: []] + counters).filter {
                    $0.time > baseline.time
                }
                if baseline != Self.movedBaseline { counters.append(baseline) }
            }
            for counter in counters { history.trusted[counter.time] = counter.wattHours }
            for counter in refused[device, default: []] {
                history.refused[counter.time] = counter.wattHours
            }
            for read in readings[device, default: []] { history.readings[read.row.end] = read }
            histories[id] = history
        }
        return histories
    }

    /// The counter that the ledger counts from. It names the time when it refuses an earlier one,
    /// and the value when it refuses a later 0.
    func baselines(of counters: [Intake.ReadRecord]) async throws -> [ExternalID: Counter] {
        var found: [ExternalID: Counter] = [:]
        let moved: [DeviceID: [Counter]] = try await movedBaselines(of: counters)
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
                let last: Counter = .init(time: Timestamp(time), wattHours: values[device] ?? 0)
                found[id] =
                    moved[device]?.map(\.time).contains(last.time) == true
                    ? Self.movedBaseline : last
            }
        }
        return found
    }

    func remember(
        _ records: [Intake.ReadRecord], as table: SentReadings.CounterTable = .trusted,
        onConflict: SentReadings.Conflict
    )
        async throws
    {
        guard !records.isEmpty, !plan.isDryRun else { return }
        let counters = records.compactMap { record in
            recorded.known(record.externalID).map { (device: $0, counter: record.counter) }
        }
        try await sentReadings()?.remember(counters, as: table, onConflict: onConflict)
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
        try await sentReadings()?.remember(counters, as: .trusted, onConflict: .replace)
    }
}
