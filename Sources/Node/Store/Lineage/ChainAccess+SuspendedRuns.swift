import GRDB
package import Ledger
import LedgerSchema
package import Primitives
import Wire

/// The D-RECs that a suspension puts in doubt.
///
/// Finding a device's D-RECs takes a look-up for each of its days, which is too slow for
/// every list. They are found once, when the suspension starts. A suspended device or producer
/// gains no energy, so its runs change only if some of that energy is withdrawn or frozen.
extension ChainAccess {
    /// `subject` is a device's number, an account's number negated, or 0 for banned reviewers.
    static let suspendedRunTable: String = """
        CREATE TABLE suspended_run (
            subject INTEGER NOT NULL, project INTEGER NOT NULL, vintage INTEGER NOT NULL,
            first INTEGER NOT NULL, last INTEGER NOT NULL, scale INTEGER NOT NULL,
            PRIMARY KEY (subject, project, vintage, first)) STRICT, WITHOUT ROWID;
        CREATE INDEX suspended_run_by_range ON suspended_run (project, vintage, scale, last)
        """

    private static let suspendedRunIndex: IntervalIndex = IntervalIndex(
        table: "suspended_run", prefix: "project = ?3 AND vintage = ?4")

    // MARK: Queries

    func hasSuspendedRuns(in series: SeriesID) throws -> Bool {
        let statement: Statement = try db.cachedStatement(
            sql: "SELECT 1 FROM suspended_run WHERE project = ? AND vintage = ? LIMIT 1")
        return try Row.fetchOne(statement, arguments: [series.project.sql, series.vintage]) != nil
    }

    /// The doubted parts of a range, each with the note that names the cause.
    func suspensionFacts(in range: DRECRange, _ recalls: RecallReader) throws -> [Standing.Fact] {
        try suspendedRuns(meeting: range).flatMap { subject, run -> [Standing.Fact] in
            if subject == Self.bannedReviewers {
                let unknown: [DRECRange] = try earlierDRECs(in: run)
                return [.verdict(.doubted, run)] + unknown.map { .note(.sourceUnknown, $0) }
                    + [run].subtracting(unknown).map { .note(.reviewerBanned, $0) }
            }
            guard case .device(let device) = OversightSubject(sql: subject) else {
                return try factsOfSuspendedProducer(in: run)
            }
            let unknown: [DRECRange] = try earlierDRECs(in: run)
            let notes: [Standing.Fact] =
                unknown.map { .note(.sourceUnknown, $0) }
                + [run].subtracting(unknown).map { .note(.deviceSuspended, $0) }
            let decided: [DRECRange] = try recalls.decided(of: run, from: device)
            let recalled: [DRECRange] = try decided.flatMap(lots(meeting:)).filter(
                recalls.isRecalled
            )
            .map(\.range).merged
            return notes + [run].subtracting(decided).map { .verdict(.doubted, $0) }
                + decided.subtracting(recalled).map { .note(.madeGood, $0) }
        }
    }

    /// Only a reservation's project mixes producers, so only there can a snapshot hide the source.
    private func factsOfSuspendedProducer(in run: DRECRange) throws -> [Standing.Fact] {
        let project: ProtoProjectValue? = try message(
            ProtoProjectValue.self, for: .project(run.series.project))
        let unknown: [DRECRange] = try project?.kind == .reservation ? earlierDRECs(in: run) : []
        let notes: [Standing.Fact] =
            unknown.map { .note(.sourceUnknown, $0) }
            + [run].subtracting(unknown).map { .note(.producerSuspended, $0) }
        return [.verdict(.doubted, run)] + notes
    }

    /// The D-RECs that one suspension puts in doubt, or all suspensions.
    func suspendedRuns(of subject: OversightSubject? = nil) throws -> [DRECRange] {
        let condition: String = subject.map { "WHERE subject = \($0.sql)" } ?? ""
        return try Row.fetchAll(
            db, sql: "SELECT project, vintage, first, last FROM suspended_run \(condition)"
        ).compactMap { row in
            DRECRange(
                series: SeriesID(project: PoolID(unsigned(row[0])), vintage: row[1]),
                first: DRECSerial(unsigned(row[2])), last: DRECSerial(unsigned(row[3])))
        }
    }

    /// The D-RECs that suspensions put in doubt, less those that a final recall has decided on.
    func undecidedRuns(_ recalls: RecallReader) throws -> [DRECRange] {
        try Int64.fetchAll(db, sql: "SELECT DISTINCT subject FROM suspended_run")
            .map { OversightSubject(sql: $0) }.flatMap { subject -> [DRECRange] in
                let runs: [DRECRange] = try suspendedRuns(of: subject)
                guard case .device(let device) = subject else { return runs }
                return try runs.flatMap {
                    try [$0].subtracting(recalls.decided(of: $0, from: device))
                }
            }
    }

    /// The kWh that a suspension puts in doubt, by the accounts that hold or redeemed them, buy
    /// them through an escrow, or answer for them at a registry.
    ///
    /// - Parameter isLifted: counts the subject's kWh that no suspension puts in doubt instead.
    package func accountsAffected(by subject: OversightSubject, isLifted: Bool, at time: Timestamp)
        throws -> [AccountID: UInt64]
    {
        let runs: [DRECRange] =
            try isLifted
            ? drecs(with: subject).subtracting(suspendedRuns().merged) : suspendedRuns(of: subject)
        return try accounts(relyingOn: runs, at: time)
    }

    /// The same for any D-RECs.
    package func accounts(relyingOn runs: [DRECRange], at time: Timestamp) throws
        -> [AccountID: UInt64]
    {
        var amounts: [AccountID: UInt64] = [:]
        for run in runs {
            for lot in try lots(meeting: run) where lot.status != .retired {
                let count: UInt64 = lot.range.intersection(run)?.count ?? 0
                amounts[lot.owner, default: 0] += count
                guard lot.status == .listed,
                    let sale = try message(ProtoSaleValue.self, for: .sale(lot.entry))
                else { continue }
                amounts[AccountID(sale.buyer), default: 0] += count
            }
            for (first, value) in try certificateValues(of: run, limit: .max) {
                let certified: DRECRange? = DRECRange(series: run.series, eacs: first...value.last)
                for registrar in try programme(value.programme, at: time)?.registrars ?? [] {
                    amounts[AccountID(registrar), default: 0] +=
                        certified?.intersection(run)?.count ?? 0
                }
            }
        }
        return amounts.filter { $0.value > 0 }
    }

    private func suspendedRuns(meeting range: DRECRange) throws
        -> [(subject: Int64, run: DRECRange)]
    {
        let series: SeriesID = range.series
        return try Self.suspendedRunIndex.rows(
            "subject, first, last", meeting: range.serials, [series.project.sql, series.vintage],
            in: db
        ).compactMap { row in
            let run: DRECRange? = DRECRange(
                series: series, first: DRECSerial(unsigned(row[1])),
                last: DRECSerial(unsigned(row[2])))
            return run?.intersection(range).map { (row[0], $0) }
        }
    }

    // MARK: Indexing

    /// Call it after the block's state is written.
    func indexSuspendedRuns(of block: FinalBlock) throws {
        var due: Set<OversightSubject> = Set(
            block.changes.compactMap { OversightSubject(suspensionKey: $0.key) })
        let removed: [DRECRange] = block.transactions.flatMap(\.removedEnergy).merged
        for range in removed where try hasSuspendedRuns(in: range.series) {
            due.formUnion(
                try suspendedRuns(meeting: range).map { OversightSubject(sql: $0.subject) })
        }
        let hasLostEnergy: Bool = due.remove(OversightSubject(sql: Self.bannedReviewers)) != nil
        for subject in due { try indexSuspendedRuns(of: subject) }
        if try hasLostEnergy || changesBannedApprovals(block) { try indexBannedApprovals() }
    }

    func indexAllSuspendedRuns() throws {
        var subjects: [OversightSubject] = []
        try forEachLeaf(of: .suspension) { key, _ in
            if let subject = OversightSubject(suspensionKey: key) { subjects.append(subject) }
        }
        for subject in subjects { try indexSuspendedRuns(of: subject) }
    }

    private func indexSuspendedRuns(of subject: OversightSubject) throws {
        let isDoubted: Bool = try suspension(of: subject)?.reason.doubtsEnergy == true
        try setRuns(isDoubted ? drecs(with: subject) : [], of: subject.sql)
    }

    func setRuns(_ ranges: [DRECRange], of subject: Int64) throws {
        try run("DELETE FROM suspended_run WHERE subject = ?", [subject])
        for range in ranges {
            try run(
                "INSERT INTO suspended_run VALUES (?, ?, ?, ?, ?, ?)",
                [
                    subject, range.series.project.sql, range.series.vintage,
                    range.serials.lowerBound, range.serials.upperBound,
                    IntervalIndex.scale(of: range.serials),
                ])
        }
    }

    /// The D-RECs with energy of a device or a producer.
    private func drecs(with subject: OversightSubject) throws -> [DRECRange] {
        switch subject {
        case .device(let id): try drecs(of: id).merged
        case .account(let id): try drecs(producedBy: id).merged
        }
    }

    private func drecs(of device: DeviceID) throws -> [DRECRange] {
        try places(of: [device]).flatMap { try drecs(in: $0, from: [device.rawValue]) }
            + earlierDRECs(possiblyOf: device)
    }

    /// All D-RECs of the producer's own projects, and its devices' part of reservations' projects.
    private func drecs(producedBy producer: AccountID) throws -> [DRECRange] {
        let own: [UInt64] = try UInt64.fetchAll(
            db, sql: "SELECT device FROM account_device WHERE account = ?",
            arguments: [producer.sql])
        let earlier: EarlierSources = EarlierSources(self) {
            try lastRevision(of: $0)?.value.owner == producer.rawValue
        }
        var found: [DRECRange] = []
        try forEachLeaf(of: .series) { key, bytes in
            let issued: UInt64 = try decode(ProtoSeriesValue.self, bytes, key).issuedWattHours
            guard let range = DRECRange(series: key.series, touching: 0..<issued),
                let project = try message(ProtoProjectValue.self, for: .project(key.series.project))
            else { return }
            if project.kind == .reservation {
                found += try drecs(in: range, from: own)
                found += try earlier.drecs(in: range)
            } else if project.owner == producer.rawValue {
                found.append(range)
            }
        }
        return found
    }
}

extension AppliedTransaction {
    /// The D-RECs whose readings this entry withdrew or froze.
    fileprivate var removedEnergy: [DRECRange] {
        var ranges: [DRECRange] = withdrawals.flatMap(\.placements).compactMap {
            DRECRange(series: $0.series, touching: $0.offset..<$0.offset + $0.length)
        }
        for case .energyFrozen(let frozen)? in receipt.events.lazy.map(\.event) {
            ranges += frozen.intervals.compactMap {
                DRECRange(
                    series: SeriesID(project: PoolID($0.project), vintage: $0.vintage),
                    touching: $0.offset..<$0.offset + $0.length)
            }
        }
        return ranges
    }
}

extension OversightSubject {
    fileprivate init(sql: Int64) {
        self = sql > 0 ? .device(DeviceID(unsigned(sql))) : .account(AccountID(unsigned(-sql)))
    }

    fileprivate var sql: Int64 {
        switch self {
        case .device(let id): id.sql
        case .account(let id): -id.sql
        }
    }
}
