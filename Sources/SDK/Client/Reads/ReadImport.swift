import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// Submits reads in batches: a dry run tells the rows that would be refused, the others are
/// submitted, and again where the state moved meanwhile (L9).
///
/// ``FileImport`` gives it the batches. Its copies can work at the same time on different devices.
package struct ReadImport: Sendable {
    /// The options of an import.
    package struct Plan: Sendable {
        /// Whether the reads are recorded now and minted later (L5).
        let isDeferred: Bool
        let isDryRun: Bool
        /// Whether recorded readings of the same time are withdrawn.
        let replaces: Bool
        /// Whether to say nothing of rows that were accepted or recorded before.
        let isQuiet: Bool
        /// The evidence that the rows take the place of.
        let corrects: LogIndex?
        /// Whether the evidence of many devices shares an entry.
        let groupsEvidence: Bool

        package init(
            isDeferred: Bool = false, isDryRun: Bool = false, replaces: Bool = false,
            isQuiet: Bool = false, corrects: LogIndex? = nil, groupsEvidence: Bool = false
        ) {
            self.isDeferred = isDeferred
            self.isDryRun = isDryRun
            self.replaces = replaces
            self.isQuiet = isQuiet
            self.corrects = corrects
            self.groupsEvidence = groupsEvidence
        }
    }

    private static let tries = 5
    /// A batch of up to so many devices has them in the order of their names. A larger one has them
    /// by number: nodes store neighbours together, and a project's page names ranges of them.
    private static let devicesByName: Int = 64

    var signer: Signer
    /// This copy's share of the key's nonces.
    var transactionsAtOnce: Int = Signer.atOnce
    let plan: Plan
    let carryPath: (@Sendable (AccountID) -> String)?
    var carryFile: CarryFile?
    /// The carry path that names an account's ``SentReadings``, even if that file is not opened.
    var sentPath: (@Sendable (AccountID) -> String)?
    var recorded: RecordedReads
    /// Shows what a replacement withdraws, and throws if the user does not want that.
    package var confirm: (@Sendable (String) throws -> Void)?
    var report: ReadReport
    let pendingEntries = PendingEntries()
    /// Rows that replace only a part of a reading's time; the next batch may have the rest.
    var waiting: [AccountID: [Intake.ReadRecord]] = [:]
    /// The shift of each device's last row, which the next batch may continue.
    var shifts: [ExternalID: Int] = [:]
    /// The Wh of each device's last counter in a dry run, which the ledger does not keep.
    var permittedCounters: [ExternalID: UInt64] = [:]

    /// Waits for another import that uses the same carry file.
    ///
    /// - Parameter carries: the path of an account's carry file; nil for a dry run without one.
    package init(
        _ signer: Signer, recorded: RecordedReads, plan: Plan,
        carries: (@Sendable (AccountID) -> String)?
    ) async throws {
        async let account = signer.client.find(.account(signer.account))
        self.signer = plan.isDryRun ? signer : try await signer.forManyTransactions()
        self.plan = plan
        self.recorded = recorded
        carryPath = carries
        sentPath = carries
        report = ReadReport(isQuiet: plan.isQuiet)
        // Check the account first, or every row would report an unknown device.
        guard try await account != nil else {
            throw ClientFailure.refused(
                FailureReason(
                    .accountUnknown,
                    Phrase(
                        "There is no account {account}.", ["account": signer.account.description])))
        }
        if let entry = plan.corrects, try await signer.client.find(.verification(entry)) == nil {
            throw ClientFailure.refused(
                Phrase(
                    "Entry {entry} has no readings for attestors.", ["entry": entry.description]),
                advice:
                    """
                    --corrects takes an entry of drec attestation list, and --replace corrects \
                    other readings.
                    """
            )
        }
        try await openCarryFile()
    }

    /// Entries with submitted rows that are pending a review, by their owner.
    var entriesUnderReview: [AccountID: Set<LogIndex>] = [:]

    mutating func submit(_ items: [ReadRows.Item]) async throws {
        recorded.forgetDevices(exceptOf: Array(waiting.values.joined()))
        let known = try await ofKnownDevices(items)
        if !permittedCounters.isEmpty {
            let devices: Set<ExternalID> = .init(known.map(\.externalID))
            permittedCounters = permittedCounters.filter { devices.contains($0.key) }
        }
        for (owner, records) in byOwner(known) {
            try await submit(records, of: owner, isLast: false)
        }
    }

    /// Submits the rows that waited for a further batch. Call it after the last one.
    mutating func submitRest() async throws {
        for owner in waiting.keys.sorted() { try await submit([], of: owner, isLast: true) }
    }

    /// The stages of a batch. Each reports the rows that it settles, and passes the others on.
    private mutating func submit(_ records: [Intake.ReadRecord], of owner: AccountID, isLast: Bool)
        async throws
    {
        try await act(for: owner)
        let earlier = report.entriesUnderReview.count
        let ends = deltaEnds(in: records)
        let (distinct, repeated) = ReadImport.apart(try await withStarts(records, ends))
        let unshifted: [Intake.ReadRecord] = try await withoutShifted(
            distinct.filter { !$0.mayBeStale })
        let new: [Intake.ReadRecord] = try await continuingDays(unshifted, of: distinct)
        try await submitAll(try await withoutCorrections(new, isLast: isLast))
        try await submitRepeats(repeated, of: distinct, unshifted: unshifted)
        try await settle(ends)
        try await countKnownThatWait()
        entriesUnderReview[owner, default: []].formUnion(
            report.entriesUnderReview.dropFirst(earlier))
    }

    /// Records rows, and follows the counters that the ledger cannot count by itself.
    mutating func submitAll(_ records: [Intake.ReadRecord]) async throws {
        var rows: [Intake.ReadRecord] = try await withoutKnownCounters(records)
        var known: Set<Intake.ReadRecord> = .init(records.filter { $0.kind == .aggregate })
        if !known.isEmpty { known.subtract(rows) }
        rows = try await withoutHighOpenings(rows)
        let jumps: [ExternalID: Set<Timestamp>] = try await darkJumps(in: records)
        let doubtful: [Intake.ReadRecord] = try await doubtfulCounters(
            among: rows, darkJumps: jumps)
        rows.removeAll(where: Set(doubtful).contains)
        var stopped: [SetAside.StoppedCounter] =
            try await record(rows) + doubtful.map { .init(record: $0) }
        while !stopped.isEmpty {
            stopped = try await follow(stopped, among: records, darkJumps: jumps)
        }
        try await rememberJumps(whileSuspended: rows)
        try await noteUncountedEnergy(in: records, withKnownCounter: Set(known.map(\.externalID)))
    }

    /// Submits ordinary rows, then those for a review, and then those for attestors.
    ///
    /// - Parameter steps: the counters that some of the rows stand for.
    /// - Returns: the counters that are neither recorded nor reported.
    mutating func record(_ records: [Intake.ReadRecord], of steps: [CounterPlan.Step] = [])
        async throws -> [SetAside.StoppedCounter]
    {
        var aside: SetAside = .init()
        for step in steps { aside.steps[step.record.place] = step }
        try await submitOrdinary(records, &aside)
        if plan.isDryRun {
            try await previewExceptional(&aside)
        } else {
            try await submitExceptional(&aside)
        }
        try await submitEvidence(&aside)
        try await reportOverlaps(aside.overlapped)
        return aside.counters
    }

    mutating func submitOrdinary(_ records: [Intake.ReadRecord], _ aside: inout SetAside)
        async throws
    {
        guard !records.isEmpty else { return }
        var records = records
        let signer = signer
        for _ in 0..<ReadImport.tries {
            try await settleFractions(of: records)
            records = try await withoutMisplacedStarts(try await withoutRefused(records, &aside))
            if records.isEmpty { return }
            let (whole, carries) = whole(records)
            if plan.isDryRun {
                aside.permitted += records
                return try await permit(whole)
            }
            var action = ProtoSubmitReads()
            action.deferMint = plan.isDeferred
            do {
                let receipt = try await signer.submit(
                    .submitReads(action), reads: try rows(whole), channel: recorded.channel,
                    itemsOf: "reads"
                ) { try carryFile?.expect([($0, carries)]) }
                report.accept(whole, receipt, isDeferred: plan.isDeferred)
                try carryFile?.save(carries)
                return
            } catch is ItemRefused {
                // The state moved between dry run and submission: look again.
            }
        }
        throw ClientFailure.refused(Phrase("The same rows were refused again and again."))
    }

    /// Reports rows that a dry run did not refuse. A counter brings only its rise.
    mutating func permit(
        _ reads: [WholeRead], as status: ReadEvent.Status = .acceptable, losing lost: UInt64 = 0
    ) async throws {
        let opening: [Intake.ReadRecord] = reads.map(\.record).filter {
            $0.kind == .aggregate && permittedCounters[$0.externalID] == nil
        }
        for (id, counter) in try await baselines(of: opening) where counter != Self.movedBaseline {
            permittedCounters[id] = counter.wattHours
        }
        var energy: UInt64 = 0
        for read in reads {
            let value: UInt64 = read.wattHours.rawValue
            guard read.record.kind == .aggregate else {
                energy &+= value
                continue
            }
            let last: UInt64 = permittedCounters[read.record.externalID, default: value]
            energy &+= value - min(value, last)
            permittedCounters[read.record.externalID] = max(value, last)
        }
        report.permit(reads, wattHours: energy, as: status, losing: lost)
    }

    /// A reading regardless of its line.
    struct Content: Hashable {
        private let device: ExternalID
        private let start: Timestamp?
        private let end: Timestamp
        private let energy: NanoWattHours
        private let kind: ProtoReadKind

        init(_ record: Intake.ReadRecord) {
            device = record.externalID
            start = record.start
            end = record.end
            energy = record.nanoWattHours
            kind = record.kind
        }
    }

    /// Separates the records that repeat an earlier one.
    static func apart(_ records: [Intake.ReadRecord]) -> (
        records: [Intake.ReadRecord], repeated: [Intake.ReadRecord]
    ) {
        var seen: Set<Content> = []
        var first: [Intake.ReadRecord] = []
        var repeated: [Intake.ReadRecord] = []
        for record in records {
            if seen.insert(Content(record)).inserted {
                first.append(record)
            } else {
                repeated.append(record)
            }
        }
        return (first, repeated)
    }

    // MARK: Whole watt-hours

    /// Learns the fractions that earlier attempts with these devices have left.
    func settleFractions(of records: some Sequence<Intake.ReadRecord>) async throws {
        try await carryFile?.settle(
            Set(records.compactMap { recorded.known($0.externalID) }), signer.client)
    }

    /// The records in whole watt-hours, and what their devices have left over after them.
    func whole(
        _ records: [Intake.ReadRecord]
    ) -> (reads: [WholeRead], carries: [DeviceID: FractionCarry]) {
        let devices: [DeviceID] = records.map { recorded.known($0.externalID) ?? DeviceID(0) }
        var carries: [ExternalID: FractionCarry] = .init(minimumCapacity: records.count)
        for (record, carry) in zip(records, carryFile?.carries(of: devices) ?? []) {
            if let carry { carries[record.externalID] = carry }
        }
        let isFleet: Bool = Set(devices).count > Self.devicesByName
        let (reads, after) = WholeRead.reads(
            of: records, carries: carries, ranks: isFleet ? devices.map(\.rawValue) : nil)
        var changed: [DeviceID: FractionCarry] = .init(minimumCapacity: after.count)
        for (id, carry) in after {
            if let device = recorded.known(id) { changed[device] = carry }
        }
        return (recorded.groupedByPage(reads), changed)
    }

    func rows(_ reads: [WholeRead]) throws -> [ReadRow] {
        try reads.map { read in
            guard let device = recorded.known(read.record.externalID) else {
                throw ClientFailure.failed("unknown meter \(read.record.externalID)")
            }
            return ReadRow(
                device: device, start: read.record.start ?? Timestamp(0), end: read.record.end,
                energy: read.wattHours, kind: read.record.kind)
        }
    }
}
