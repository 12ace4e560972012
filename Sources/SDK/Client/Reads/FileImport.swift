package import Intake
import Ledger
package import Primitives

/// Records a whole file of readings, with several batches on their way at once. That hides the
/// distance to the node, and lets the client prepare one batch while the network executes another.
package struct FileImport {
    /// What one batch did.
    package struct Step: Sendable {
        package let events: [ReadEvent]
        /// Entries with rows of the batch that are pending a review.
        package let entriesUnderReview: [AccountID: Set<LogIndex>]
        /// The number of its refused rows by their account, as far as they could be read.
        package let refused: [AccountID: Int]
        /// Of the import so far.
        package fileprivate(set) var totals: ReadTotals
        /// The rows of the file that are dealt with, of ``Intake/ReadFile/rowCount``.
        package fileprivate(set) var rows: Int
    }

    private struct Finished {
        let importer: ReadImport
        let step: Step
        let failure: (any Error)?
    }

    private typealias Group = TaskGroup<(number: Int, Finished)>

    /// A batch takes three or four round trips, during which the others keep the node busy.
    private static let batchesAtOnce = 6
    /// The nonces that all batches may have in use. A quarter of the key's is left to others.
    private static let nonces = Int(LedgerLimits.nonceWindow) * 3 / 4

    private let file: ReadFile
    private let batchSize: Int
    /// The importers without a batch; the last one had the latest.
    private var idle: [ReadImport]
    /// The numbers of the batches that are started and not reported.
    private var running = 0..<0
    /// Those that were quicker than an earlier one.
    private var finished: [Int: Finished] = [:]
    private var totals = ReadTotals()
    private var rows = 0
    private var isDeclared: [PoolID: Bool] = [:]
    private var failure: (any Error)?

    package init(_ file: ReadFile, _ importer: ReadImport) {
        self.file = file
        // A batch takes a transaction for each client in it, so it is larger for many.
        let owners = importer.recorded.clients?.members.count ?? 1
        batchSize = LedgerLimits.readsPerTransaction * min(owners, 10)
        // Corrections ask the user, and only one account's carry file can be held at a time.
        let isSerial = importer.plan.replaces || importer.plan.corrects != nil || owners > 1
        let width = isSerial ? 1 : min(FileImport.batchesAtOnce, file.rowCount / batchSize + 1)
        var importer = importer
        importer.transactionsAtOnce = min(Signer.atOnce, FileImport.nonces / width)
        idle = Array(repeating: importer, count: width)
    }

    /// - Parameter report: is told of the batches in their order. After a failure it still hears
    ///   what the batches on their way have recorded.
    package mutating func run(report: (Step) async throws -> Void) async throws -> ReadTotals {
        await withTaskGroup(of: (number: Int, Finished).self) { group in
            do {
                try await startBatches(&group, report)
            } catch {
                failure = failure ?? error
            }
            while !running.isEmpty { await finishOldest(&group, report) }
            guard failure == nil else { return }
            start(nil, &group)
            await finishOldest(&group, report)
        }
        do {
            try idle.first?.carryFile?.close()
        } catch {
            failure = failure ?? error
        }
        if let failure { throw failure }
        // The file is recorded, so a failure here must not make its sender repeat it.
        totals.issuedAfterWaiting = (try? await idle.first?.issueReady(after: totals)) ?? 0
        if totals.waitingForApproval > 0, let signer = idle.first?.signer,
            let recalls = try? await signer.client.pausingRecalls(of: signer.account)
        {
            totals.pausingRecalls = recalls
            totals.allowanceWattHours =
                try? await signer.client.get(.account(signer.account)).allowanceWattHours
        }
        return totals
    }

    private mutating func startBatches(_ group: inout Group, _ report: (Step) async throws -> Void)
        async throws
    {
        var numbers: [UInt64]?
        if let importer = idle.first, !importer.plan.isDryRun, file.rowCount > batchSize {
            numbers = try await DeviceOrder.numbers(of: file.series.keys, importer.recorded)
        }
        var batches = try ReadBatches(file, size: batchSize, sortedBy: numbers)
        while let batch = try batches.next() {
            while idle.isEmpty || batch.continuesDevice && !running.isEmpty {
                await finishOldest(&group, report)
            }
            guard failure == nil else { return }
            try Task.checkCancellation()
            start(batch.items, &group)
        }
    }

    /// - Parameter items: nil for the rows that waited for a further batch.
    private mutating func start(_ items: [ReadRows.Item]?, _ group: inout Group) {
        let (number, importer) = (running.upperBound, idle.removeLast())
        running = running.lowerBound..<number + 1
        group.addTask { (number, await FileImport.submit(items, by: importer)) }
    }

    private static func submit(_ items: [ReadRows.Item]?, by importer: ReadImport) async -> Finished
    {
        var importer = importer
        var failure: (any Error)?
        do {
            if let items {
                try await importer.submit(items)
            } else {
                try await importer.submitRest()
                try await importer.correctUnpaid()
            }
        } catch {
            failure = error
        }
        let (events, totals) = importer.report.take()
        var refused: [AccountID: Int] = [:]
        for case .refused(_, let record?) in events {
            refused[importer.recorded.knownOwner(record.externalID), default: 0] += 1
        }
        let step = Step(
            events: events, entriesUnderReview: importer.entriesUnderReview, refused: refused,
            totals: totals, rows: items?.count ?? 0)
        importer.entriesUnderReview = [:]
        return Finished(importer: importer, step: step, failure: failure)
    }

    private mutating func countDeclared(in events: [ReadEvent], _ importer: ReadImport) async throws
    {
        var issued: [PoolID: UInt64] = [:]
        for case .issued(let issue, _) in events {
            issued[issue.series.project, default: 0] += issue.wattHours
        }
        let new: Set<PoolID> = Set(issued.keys).subtracting(isDeclared.keys)
        let declared: Set<PoolID> = try await importer.declaredPools(among: new)
        for pool in new { isDeclared[pool] = declared.contains(pool) }
        for (pool, energy) in issued where isDeclared[pool] == true {
            totals.declaredWattHours += energy
        }
    }

    private mutating func finishOldest(_ group: inout Group, _ report: (Step) async throws -> Void)
        async
    {
        let oldest = running.removeFirst()
        while finished[oldest] == nil, let (number, result) = await group.next() {
            finished[number] = result
        }
        guard let finished = finished.removeValue(forKey: oldest) else { return }
        idle.append(finished.importer)
        failure = failure ?? finished.failure
        var step = finished.step
        totals.add(step.totals)
        do {
            try await countDeclared(in: step.events, finished.importer)
        } catch {
            failure = failure ?? error
        }
        rows = min(rows + step.rows, file.rowCount)
        (step.totals, step.rows) = (totals, rows)
        do {
            try await report(step)
        } catch {
            failure = failure ?? error
        }
    }
}
