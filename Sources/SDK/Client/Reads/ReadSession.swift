package import Intake
import Ledger
package import Primitives
package import Wire

/// Records one account's readings in many small batches. Its carry file stays open between them,
/// since reading a fleet's file takes longer than a batch.
package struct ReadSession: Sendable {
    private let carryFile: CarryFile
    /// The latest signer, which knows the network and its nonce.
    private var signer: Signer

    /// Waits for another import that uses the same carry file.
    package init(_ signer: Signer, carries path: String) async throws {
        self.signer = try await signer.forManyTransactions()
        carryFile = try await CarryFile(
            path: path, network: try await self.signer.genesis().hash, signer.client)
    }

    /// - Parameters:
    ///   - records: at most as many as a transaction takes.
    ///   - hashes: the ledger's hash for each id in the records, which may then be any label.
    package mutating func submit(
        _ records: [ReadRecord], hashes: [ExternalID: Digest],
        by current: Signer, channel: ProtoChannel
    ) async throws -> (events: [ReadEvent], entriesUnderReview: Set<LogIndex>) {
        if current.keys.map(\.publicKey) != signer.keys.map(\.publicKey) {
            signer = try await current.forManyTransactions()
        }
        var recorded: RecordedReads = RecordedReads(client: signer.client, owner: signer.account)
        (recorded.source, recorded.knownHashes) = (channel, hashes)
        var importer: ReadImport = try await ReadImport(
            signer, recorded: recorded, plan: ReadImport.Plan(), carries: nil)
        importer.carryFile = carryFile
        importer.sentPath = { [path = signer.carryPath] _ in path }
        return try await importer.recordOneBatch(records)
    }

    package func close() throws { try carryFile.close() }
}

extension Signer {
    /// The usual carry file of its imports.
    package var carryPath: String { path + ".carry" }
}
