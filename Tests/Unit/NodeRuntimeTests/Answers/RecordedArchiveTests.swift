import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import Testing
import Wire

@testable import Archive
@testable import FileFormats

/// `drec verify` derives an archive again, so any change here would fail the existing ones.
@Suite("The archive of a chain with every kind of transaction")
struct RecordedArchiveTests {
    @Test("Its columns and queries have the recorded hashes")
    func schema() throws {
        let directory = try Directory()
        let sample = SampleNetwork(name: "recorded") { $0.heartbeatMilliseconds = 0 }
        let store = try ChainStore(
            path: directory.chain, genesis: sample.genesis, creating: true, durable: false)
        _ = try RecordedHistory(sample, in: store)
        let entries = try store.readNow { access in
            var entries: [ArchiveEntry] = []
            while case let index = LogIndex(UInt64(entries.count)),
                let receipt = try access.receiptBytes(at: index)
            {
                let entry = ArchiveEntry(
                    transaction: Array(try #require(try access.transactionBytes(at: index))),
                    receipt: receipt,
                    network: sample.network)
                let placements = Placement.records(in: try access.placementBytes(at: index) ?? [])
                entries.append(try #require(entry?.adding(placements)))
            }
            return entries
        }
        var recording = try Recording("archive")
        for table in Table.all {
            let rows = entries.prefix(RecordedHistory.entriesBeforeRules11).flatMap(table.values)
            #expect(!rows.isEmpty, "\(table.name)")
            let bytes =
                table.columns.flatMap(\.schemaElement.encoded)
                + rows.flatMap { $0.page(isOptional: true) }
            recording.hear(Digest.sha256(bytes).hex + "\n", at: table.name)
        }
        for table in [Table.entries, .events] {
            let rows = entries.dropFirst(RecordedHistory.entriesBeforeRules11).flatMap(table.values)
            let bytes = rows.flatMap { $0.page(isOptional: true) }
            recording.hear(Digest.sha256(bytes).hex + "\n", at: "\(table.name) under rules 11")
        }
        let reply = try #require(entries.first { $0.body.refersBack == 1 })
        #expect(reply.body.commitDocument.thread == reply.index)
        for (name, bytes) in ArchiveFolder.queries {
            recording.hear(Digest.sha256(bytes).hex + "\n", at: name)
        }
        try recording.compare()
    }

    @Test("No action has a member that an entry's data uses for its group or round")
    func members() {
        let added = Set(TransactionRecord.stepFields.type.fields.map(\.name))
        for action in ActionName.allCases {
            #expect(added.isDisjoint(with: action.described.type.fields.map(\.name)), "\(action)")
        }
    }
}
