import ArgumentParser
import Client
import Intake
import Ledger
import Primitives
import Wire

struct MintCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mint", abstract: "Mint reads that were submitted with --defer.",
        discussion: """
            The reads are sent again: from the files that they came from, read with the same \
            options, or without a file from the node, which keeps them. Either way they must be \
            those that the entry recorded, all of them and no other. Rows of the files that the \
            entry did not record are left out.

            Example: drec mint '#1234' reads.csv --key developer.key --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @Argument(help: "The entry that recorded the reads, #1234 or 1234.") var entry: LogIndex
    @Argument(help: "Files of the reads.") var files: [String] = []
    @OptionGroup var reading: ReadFileOptions

    func run() async throws {
        let evidence = try await ReadReview(entry, signing.client)
        let rows = try await files.isEmpty ? evidence.rows() : rowsOfFiles()
        guard evidence.count == UInt64(rows.count) else {
            throw ClientFailure.refused(
                "entry \(entry) recorded \(evidence.count.counted("read")); "
                    + "\(rows.count) of them are here")
        }
        guard evidence.holds(rows) else {
            throw ClientFailure.refused("these are not the reads that \(entry) recorded")
        }
        let receipt = try await evidence.mint(try signing.signer(), rows: rows, channel: .cli)
        if signing.node.json { return Output.raw(receipt.bytes) }
        RowReport(isJSON: false).issues(of: receipt)
        signing.report(receipt, "\(rows.count.counted("read")) of entry \(entry) minted")
    }

    /// The rows of the files that the entry recorded, in the entry's order.
    private func rowsOfFiles() async throws -> [ReadRow] {
        var recorded = RecordedReads(client: signing.client, owner: try signing.account())
        var rows: [UInt64: ReadRow] = [:]
        for file in files {
            var reads = try ReadRows(
                try await reading.open(file, &recorded), batchSize: 5_000)
            while let batch = try reads.nextBatch() {
                recorded.forgetDevices()
                var records: [Intake.ReadRecord] = []
                for case .success(let record) in batch where record.start != nil {
                    if let placed = try await recorded.placed(record) { records.append(placed) }
                }
                for (_, match) in try await recorded.find(records) where match.isSame {
                    guard let read = match.read, read.entry == entry else { continue }
                    rows[read.place] = read.row
                }
            }
        }
        return rows.keys.sorted().compactMap { rows[$0] }
    }
}
