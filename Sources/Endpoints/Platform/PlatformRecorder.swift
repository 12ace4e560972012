import Catalogue
import Client
import Custody
import Intake
import Ledger
import Primitives
import Recording
import Wire

/// Records one account's readings, for requests, uploads and the import alike.
struct PlatformRecorder {
    static let batchSize: Int = LedgerLimits.readsPerTransaction
    /// Refusals of a window that every longer one would get too. The next delta starts after it.
    private static let deadEnds: Set<RefusalCode?> = [
        .windowStraddlesChange, .windowStraddlesHandover, .windowOutsideAssignment, .windowTooLong,
        .historyTooOld,
    ]

    private let context: PortalContext
    private let channel: ProtoChannel
    private var session: ReadSession
    /// False if the key is a user's file, which the portal must not store.
    var issuesWhenReleased: Bool = true

    init(
        _ context: PortalContext, _ signer: Signer, carries path: String,
        channel: ProtoChannel
    )
        async throws
    {
        self.context = context
        self.channel = channel
        session = try await ReadSession(signer, carries: path)
    }

    func close() throws { try session.close() }

    /// - Returns: the outcome of each reading, of at most ``batchSize``.
    mutating func record(_ readings: [PlatformReading], by signer: Signer) async throws
        -> [PlatformReading.Outcome]
    {
        var outcomes: [PlatformReading.Outcome?] = readings.map { _ in nil }
        let records: [Intake.ReadRecord] = try await records(of: readings, &outcomes)
        let hashes: [ExternalID: Digest] = records.reduce(into: [:]) {
            $0[$1.externalID] = readings[$1.line].device.hash
        }
        let (events, held): ([ReadEvent], Set<LogIndex>) = try await session.submit(
            records, hashes: hashes, by: signer, channel: channel)
        var skipped: [DeviceID: Timestamp] = [:]
        for event in events {
            switch event {
            case .reading(let read, let status, let entry):
                outcomes[read.record.line] = .recorded(
                    heldIn: status == .accepted ? nil : entry, status)
            case .known(let record, let entry):
                outcomes[record.line] = .known(
                    heldIn: entry.flatMap { held.contains($0) ? $0 : nil })
            case .refused(let row, _):
                outcomes[row.line] = .refused(row.problem)
                let reading: PlatformReading = readings[row.line]
                if reading.kind == .delta, Self.deadEnds.contains(row.code) {
                    skipped.merge([reading.device.id: reading.end], uniquingKeysWith: max)
                }
            default: break
            }
        }
        try await context.store.advance(deltaStarts: skipped)
        if issuesWhenReleased, !held.isEmpty {
            try await context.issueOnRelease(
                held.sorted(), of: signer.account,
                with: context.keys.uploadKey(for: signer.keys[0]))
        }
        return try outcomes.map {
            guard let outcome = $0 else { throw ClientFailure.failed("a reading has no result") }
            return outcome
        }
    }

    /// Explicit windows and counters, whose lines are the readings' indices.
    private func records(
        of readings: [PlatformReading], _ outcomes: inout [PlatformReading.Outcome?]
    )
        async throws -> [Intake.ReadRecord]
    {
        var (chains, stopped) = try await chains(for: readings.filter { $0.kind == .delta })
        var records: [Intake.ReadRecord] = []
        var firsts: [DeviceID: Timestamp] = [:]
        let now: Timestamp = context.clock.now
        for (index, reading) in readings.enumerated().sorted(by: { $0.1.end < $1.1.end }) {
            let id: DeviceID = reading.device.id
            var found: DeltaChain.Start? =
                reading.kind == .delta
                ? chains[id]?.start(ofDeltaEnding: reading.end, now: now)
                : reading.start.map { .at($0) }
            if found == .first, let code = stopped[id] { found = .refused(code) }
            chains[id]?.add(end: reading.end)
            var start: Timestamp?
            switch found {
            case .refused(let code): outcomes[index] = .refused(ImportProblem(FailureReason(code)))
            case .first:
                outcomes[index] = .recorded(heldIn: nil, .accepted)
                firsts[id] = reading.end
            case .at(let time): start = time
            case nil: break
            }
            guard outcomes[index] == nil, let label = ExternalID("\(id)") else { continue }
            records.append(
                Intake.ReadRecord(
                    line: index, externalID: label, start: start, end: reading.end,
                    nanoWattHours: reading.energy, kind: reading.kind, isKindTold: false))
        }
        try await context.store.advance(deltaStarts: firsts)
        return records
    }

    /// - Returns: also the reasons why devices without readings cannot begin a chain.
    private func chains(for deltas: [PlatformReading]) async throws
        -> ([DeviceID: DeltaChain], [DeviceID: RefusalCode])
    {
        guard !deltas.isEmpty else { return ([:], [:]) }
        let client: NodeClient = context.client
        let periods: [DevicePeriod] = Dictionary(grouping: deltas, by: \.device.id).map { id, own in
            let ends: [Timestamp] = own.map(\.end).sorted()
            return DevicePeriod(id, from: ends[0], to: ends[ends.count - 1])
        }
        let ids: [DeviceID] = periods.map(\.device)
        let latest: [DeviceID: ReadRow] = try await client.latest(of: ids) ?? [:]
        let remembered: [DeviceID: Timestamp] = try await context.store.deltaStarts(of: ids)
        var chains: [DeviceID: DeltaChain] = [:]
        for id in ids {
            chains[id, default: DeltaChain()].remembered = remembered[id]
            chains[id]?.recorded = latest[id].map { [$0.start..<$0.end] } ?? []
        }
        // Repeats and late deltas need the readings around them.
        let late: [DevicePeriod] = periods.filter {
            latest[$0.device]?.start ?? Timestamp(0) >= $0.start
        }
        for (period, near) in zip(late, try await client.resolve(late) ?? []) {
            var windows: [Range<Timestamp>] = near.reversed().map { $0.row.start..<$0.row.end }
            if windows.first?.lowerBound ?? .maximum >= period.start,
                let before = try await client.first(
                    .readings(of: period.device, before: period.start))
            {
                windows.insert(before.start..<before.end, at: 0)
            }
            chains[period.device]?.recorded.insert(contentsOf: windows, at: 0)
        }
        var stopped: [DeviceID: RefusalCode] = [:]
        let open: [DevicePeriod] = periods.filter {
            chains[$0.device]?.recorded.first?.lowerBound ?? .maximum >= $0.start
        }
        for (id, device) in try await client.devices(open.map(\.device)) {
            chains[id]?.boundary = device.countsFrom
            chains[id]?.commissioned = device.commissioned
            if device.suspension != nil { stopped[id] = .deviceSuspended }
            if device.status == .closed { stopped[id] = .deviceClosed }
        }
        return (chains, stopped)
    }
}
