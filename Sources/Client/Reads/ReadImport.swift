import Catalogue
package import Intake
import Ledger
package import Primitives
import Wire

/// Submits reads in batches: a dry run tells the rows that would be refused, the others are
/// submitted, and again where the state moved meanwhile (L9).
///
/// Memory is bounded by a batch, and by the number of devices.
package struct ReadImport {
    /// What is to become of the rows.
    package struct Plan {
        /// Whether the reads are recorded now and minted later (L5).
        let isDeferred: Bool
        let isDryRun: Bool
        /// Whether other reads of the same time are taken back.
        let replaces: Bool
        /// Whether to say nothing of rows that were accepted or recorded before.
        let isQuiet: Bool
        /// The evidence that the rows take the place of.
        let corrects: LogIndex?

        package init(
            isDeferred: Bool = false, isDryRun: Bool = false, replaces: Bool = false,
            isQuiet: Bool = false, corrects: LogIndex? = nil
        ) {
            self.isDeferred = isDeferred
            self.isDryRun = isDryRun
            self.replaces = replaces
            self.isQuiet = isQuiet
            self.corrects = corrects
        }
    }

    private static let tries = 5

    /// Refusals of a row that may have been recorded before.
    private static let repetitions = Set(
        [RefusalCode.alreadyRecorded, .windowsOverlap, .counterNotLater, .windowEmpty]
            .map { UInt64($0.rawValue) })

    let signer: Signer
    let plan: Plan
    var carryFile: CarryFile
    var recorded: RecordedReads
    /// Shows what a replacement withdraws, and throws if the user does not want that.
    package var confirm: ((String) throws -> Void)?
    var meters = ForgottenMeters()
    package internal(set) var report: ReadReport
    /// Records that the sun does not explain.
    var exceptional: [Intake.ReadRecord] = []
    /// Records of devices that an attested project has.
    var evidence: [Intake.ReadRecord] = []
    /// Whether rows of this batch were recorded as evidence before.
    var hasKnownEvidence = false
    /// Rows that replace only a part of a reading's time; the next batch may have the rest.
    var waiting: [Intake.ReadRecord] = []
    /// Whether entries are attested evidence, as far as corrections have asked.
    var evidenceEntries: [LogIndex: Bool] = [:]
    /// The number of the rules in force, once a correction has asked for it.
    var rules: UInt64?
    /// Devices with a recorded counter, other than the batch's first, at which no reading ends.
    var restarted: Set<ExternalID> = []
    /// Rows of this batch that have tried to replace a reading of 0 Wh.
    private var replaced: Set<Intake.ReadRecord.Place> = []

    /// Waits for another import that uses the same carry file.
    package init(
        _ signer: Signer, recorded: RecordedReads, plan: Plan, carries path: String,
        tell: RowReport
    ) async throws {
        self.signer = signer
        self.plan = plan
        self.recorded = recorded
        report = ReadReport(tell, quiet: plan.isQuiet)
        // Of no account every meter is unknown.
        guard try await signer.client.find("/v1/accounts/\(signer.account)") != nil else {
            let code = RefusalCode.accountUnknown
            throw ClientFailure.refused(
                "\(code.rawValue) \(code.sentence) There is no account \(signer.account).")
        }
        if let entry = plan.corrects,
            try await signer.client.find("/v1/verifications/\(entry.rawValue)") == nil
        {
            throw ClientFailure.refused(
                "entry \(entry) has no readings for attestors: --corrects takes an entry of drec "
                    + "verification list, and --replace corrects other readings")
        }
        carryFile = try await CarryFile(
            path: path, network: try await signer.client.network(), note: signer.client.note)
    }

    package mutating func submit(_ items: [ReadRows.Item]) async throws {
        defer { report.flush() }
        (replaced, restarted) = ([], [])
        let (distinct, repeated) = ReadImport.apart(try await ofKnownDevices(items))
        try await submitAll(try await withoutCorrections(distinct))
        // Recorded by now, unless they were refused.
        try await submitAll(repeated)
        try await countKnownThatWait()
    }

    /// Those too that others have to look at.
    mutating func submitAll(_ records: [Intake.ReadRecord]) async throws {
        try await submit(try await withoutKnownCounters(records))
        try await submitExceptional()
        try await submitEvidence()
        try await noteUncountedEnergy(in: records)
    }

    mutating func submit(_ records: [Intake.ReadRecord]) async throws {
        guard !records.isEmpty else { return }
        var records = records
        let signer = signer
        for _ in 0..<ReadImport.tries {
            try await carryFile.settle(signer.client)
            records = try await withoutMisplacedStarts(try await withoutRefused(records))
            if records.isEmpty { return }
            let (whole, carries) = whole(records)
            if plan.isDryRun { return report.permit(whole) }
            var action = ProtoSubmitReads()
            action.deferMint = plan.isDeferred
            do {
                let receipt = try await signer.submit(
                    .submitReads(action), reads: try rows(whole), channel: recorded.channel,
                    itemsOf: "reads"
                ) { try carryFile.expect([($0, carries)]) }
                report.accept(whole, receipt, isDeferred: plan.isDeferred)
                try carryFile.save(carries)
                return
            } catch is ItemRefused {
                // The state moved between dry run and submission: look again.
            }
        }
        throw ClientFailure.refused("the same rows were refused again and again")
    }

    /// The records without those that say the same as one before them, and these.
    private static func apart(
        _ records: [Intake.ReadRecord]
    ) -> (records: [Intake.ReadRecord], repeated: [Intake.ReadRecord]) {
        struct Said: Hashable {
            let device: ExternalID
            let start: Timestamp?
            let end: Timestamp
            let energy: NanoWattHours
            let kind: ProtoReadKind
        }
        var said: Set<Said> = []
        var (first, repeated): ([Intake.ReadRecord], [Intake.ReadRecord]) = ([], [])
        for record in records {
            let isNew = said.insert(
                Said(
                    device: record.externalID, start: record.start, end: record.end,
                    energy: record.nanoWattHours, kind: record.kind)
            ).inserted
            if isNew { first.append(record) } else { repeated.append(record) }
        }
        return (first, repeated)
    }

    /// Tells the sum of it; whether every row with a value is recorded.
    package func finish(_ file: ReadFile) -> Bool { report.finish(file, replaces: plan.replaces) }

    // MARK: Which rows can be accepted

    /// The records that can be asked about; the others are reported.
    private mutating func ofKnownDevices(
        _ items: [ReadRows.Item]
    ) async throws -> [Intake.ReadRecord] {
        recorded.forgetDevices()
        var records: [Intake.ReadRecord] = []
        for item in items {
            switch item {
            case .failure(let problem): report.refuse(problem.line, nil, "\(problem)")
            case .success(let record):
                guard let record = try await recorded.placed(record) else {
                    report.refuse(
                        record.line, record.externalID,
                        "line \(record.line): unknown meter \(record.externalID)")
                    continue
                }
                if try await refusesAsClaimed(record) { continue }
                if plan.isDeferred, record.start == nil {
                    // The dry run does not know that the mint is deferred.
                    let code = RefusalCode.deferredWindowOpen
                    report.refuse(
                        record.line, record.externalID,
                        "line \(record.line), \(record.externalID): \(code.rawValue) "
                            + code.sentence, ["refusal": .integer(Int64(code.rawValue))])
                } else {
                    records.append(record)
                }
            }
        }
        return records
    }

    /// Counters that are recorded must not begin to count anew behind a change of the meter.
    private mutating func withoutKnownCounters(
        _ records: [Intake.ReadRecord]
    ) async throws -> [Intake.ReadRecord] {
        let counters = records.filter { $0.kind == .aggregate }
        guard !counters.isEmpty else { return records }
        let matches = try await recorded.find(counters).filter(\.value.isSame)
        for record in counters {
            if let match = matches[record.place] { report.recognise(record, match) }
        }
        for rows in ReadImport.byDevice(counters) {
            let later = rows.sorted { $0.end < $1.end }.dropFirst().compactMap { matches[$0.place] }
            if later.contains(where: { $0.read == nil }) { restarted.insert(rows[0].externalID) }
        }
        return records.filter { $0.kind != .aggregate || matches[$0.place] == nil }
    }

    /// The records that the ledger would accept now; the others are reported.
    private mutating func withoutRefused(
        _ records: [Intake.ReadRecord]
    ) async throws -> [Intake.ReadRecord] {
        var records = records
        while !records.isEmpty {
            let (whole, _) = whole(records)
            let refusals = try await signer.client.dryRun(
                try rows(whole), account: signer.account
            ).filter { !plan.isDeferred || !ReadImport.isAboveExpected($0) }
            if refusals.isEmpty { break }
            var refused: [(record: Intake.ReadRecord, refusal: [String: Any])] = []
            for refusal in refusals {
                guard let row = NodeClient.number(refusal["row"]), row < UInt64(whole.count)
                else { throw ClientFailure.failed("the node names a row that was not sent") }
                refused.append((whole[Int(row)].record, refusal))
            }
            let repeated = refused.compactMap { record, refusal in
                let code = NodeClient.number(refusal["refusal"]) ?? 0
                // Under a lower yield that is said of a recorded payment before its overlap is.
                let isOldPayment =
                    recorded.payments != nil && code == RefusalCode.aboveDerived.rawValue
                return ReadImport.repetitions.contains(code) || isOldPayment ? record : nil
            }
            // That a device is attested is said before anything of its rows, recorded or not.
            let attested = refused.filter { ReadImport.isAttested($0.refusal) }.map(\.record)
            let matches = try await recorded.find(repeated + attested)
            let empty = repeated.filter { record in
                guard let match = matches[record.place], !match.isSame else { return false }
                return match.read?.row.energy == .zero && replaced.insert(record.place).inserted
            }
            let (done, freed) = try await replaceEmpty(by: empty)
            let windows = try await recorded.windows(
                at: repeated.filter { $0.kind == .aggregate && matches[$0.place]?.isSame != true })
            let watched = Set(attested.map(\.externalID))
            for (record, refusal) in refused
            where !freed.contains(record.place) && !done.contains(record.place) {
                let match = matches[record.place]
                if ReadImport.isAttested(refusal) {
                    takeAttested(record, match)
                } else if let match, match.isSame {
                    report.recognise(record, match)
                } else if ReadImport.isAboveExpected(refusal), !plan.isDryRun {
                    exceptional.append(record)
                } else if ReadImport.lacksStart(refusal), watched.contains(record.externalID) {
                    // It goes on from a row that only evidence can bring.
                    evidence.append(record)
                } else {
                    report.refuse(record, refusal, insteadOf: match, at: windows[record.place])
                }
            }
            let places = Set(refused.map(\.record.place)).subtracting(freed)
            records.removeAll { places.contains($0.place) }
        }
        return records
    }

    // MARK: Whole watt-hours

    /// The records in whole watt-hours, and what their devices have left over after them.
    func whole(
        _ records: [Intake.ReadRecord]
    ) -> (reads: [WholeRead], carries: [DeviceID: FractionCarry]) {
        var carries: [ExternalID: FractionCarry] = [:]
        for record in records {
            guard let device = recorded.known(record.externalID) else { continue }
            carries[record.externalID] = carryFile.carries[device]
        }
        let (reads, after) = WholeRead.reads(of: records, carries: carries)
        var changed: [DeviceID: FractionCarry] = [:]
        for (id, carry) in after {
            if let device = recorded.known(id) { changed[device] = carry }
        }
        return (reads, changed)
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
