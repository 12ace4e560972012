import ArgumentParser
import Client
import Intake
import Ledger
import Primitives
import Wire

struct IssueCommand: OperationCommand {
    static let configuration = CommandConfiguration(
        commandName: "issue", abstract: "Issue the D-RECs of deferred or waiting readings.",
        discussion: """
            The readings are submitted again, from the node's copy or from the files that you \
            name. Give files the same options as before. They must contain every reading that the \
            entry recorded; other rows are ignored.

            Example: drec issue '#1234' readings.csv --key developer.key --account A2

            Example: drec issue --all --key developer.key --account A2
            """)
    static let declaredHelp: String = """
        Issue energy without an approval now, as far as your allowance goes. It keeps the lowest \
        grade for good.
        """

    @OptionGroup var signing: SigningOptions
    @OptionGroup var idempotency: IdempotencyOption
    @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex?
    @Argument(help: "Files of the readings.") var files: [String] = []
    @Flag(help: "Issue all your readings that are deferred, were released, or wait.") var all =
        false
    @Flag(help: ArgumentHelp(IssueCommand.declaredHelp)) var declared: Bool = false
    @OptionGroup var reading: ReadFileOptions

    func validate() throws {
        guard (entry == nil) == all else { throw ValidationError("give an entry or --all") }
    }

    func run() async throws {
        guard let entry else { return try await mintAll() }
        let done: FinishedOperation<Void> = try await carryOut(
            .metering, files: files.map(Digest.ofTable), by: signer()
        ) { try await plan($0, issuing: entry) }
        guard let receipt = done.receipts.last else { return }
        if signing.node.json { return Output.raw(receipt.bytes) }
        ReadPrinter(isJSON: false).showIssues(of: receipt)
        let placed = receipt.events.first(V1.EnergyPlaced.self)
        let waiting = placed?.waitingRows?.reduce(0) { $0 + $1.count } ?? 0
        let count: Int = receipt.transaction?.readsCount ?? 0
        signing.report(
            receipt,
            waiting == 0
                ? "\(count.counted("reading")) of entry \(entry) issued"
                : "\(waiting.counted("reading")) of entry \(entry) left waiting for an approval")
        if waiting > 0 { try await noteWaysOn() }
    }

    private func plan(_ plan: Plan, issuing entry: LogIndex) async throws {
        let evidence = try await ReadReview(entry, signing.client)
        let rows = try await files.isEmpty ? evidence.rows() : rowsOfFiles(recordedBy: entry)
        guard evidence.count == UInt64(rows.count) else {
            throw ClientFailure.refused(
                "entry \(entry) recorded \(evidence.count.counted("reading")); "
                    + "\(rows.count) of them are here")
        }
        guard evidence.holds(rows) else {
            throw ClientFailure.refused("these are not the readings that \(entry) recorded")
        }
        try await evidence.issue(in: plan, rows: rows)
    }

    private func noteWaysOn() async throws {
        let account: V1.Account = try await signing.client.get(.account(signing.account()))
        let allowance: UInt64 = account.allowanceWattHours ?? 0
        Output.note("To get the devices approved, send their papers with: drec document send")
        if declared {
            Output.note("Your allowance has \(allowance) Wh left, and covers only whole readings.")
        } else if allowance > 0 {
            Output.note(
                "--declared issues up to \(allowance) Wh now, with the lowest grade for good.")
        }
    }

    private func signer() throws -> Signer {
        var signer: Signer = try signing.signer()
        signer.usesAllowance = declared
        return signer
    }

    private func mintAll() async throws {
        let printer: BulkPrinter = .init(
            "issued", by: "evidence",
            words: ["held": "waiting for a review", "waiting": "waiting for an approval"],
            isJSON: signing.json)
        var waiting: Int = 0
        try await carryOut(set: .metering, by: signer(), printing: printer) { set, printer in
            let signer: Signer = set.signer
            let (ready, held) = try await signer.client.readingsToMint(of: signer.account)
            printer.total = ready.count
            try await set.mint(ready, channel: .cli) { entry, result in
                if case .refused(let reason) = result, reason.code == .approvalMissing { return }
                printer.show(entry, result)
            }
            // An accepted mint can leave rows waiting too.
            waiting = try await signer.client.readingsToMint(of: signer.account).ready
                .count { $0.waitingRows != nil }
            printer.count("held", held)
            if waiting > 0 { printer.count("waiting", waiting) }
        }
        if waiting > 0, !signing.node.json { try await noteWaysOn() }
    }

    /// The rows of the files that the entry recorded, in the entry's order.
    private func rowsOfFiles(recordedBy entry: LogIndex) async throws -> [ReadRow] {
        var recorded = RecordedReads(client: try signer().client, owner: try signing.account())
        var rows: [UInt64: ReadRow] = [:]
        for file in files {
            var reads = try ReadRows(
                try await reading.open(file, &recorded), batchSize: 5_000, keepsStaleValues: true)
            while let batch = try reads.nextBatch() {
                recorded.forgetDevices()
                try await recorded.resolve(batch.compactMap { try? $0.get().externalID })
                var records: [Intake.ReadRecord] = []
                for case .success(let record) in batch where record.start != nil {
                    if let placed = try await recorded.placed(record) { records.append(placed) }
                }
                records = try await recorded.placeFirstValues(among: records).records
                for (_, match) in try await recorded.find(records) where match.isSame {
                    guard let read = match.read, read.entry == entry else { continue }
                    rows[read.place] = read.row
                }
            }
        }
        return rows.keys.sorted().compactMap { rows[$0] }
    }
}
