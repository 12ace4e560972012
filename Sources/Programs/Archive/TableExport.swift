import Client
package import Ledger
package import Merkle
import Primitives

/// Brings a directory's tables up to its copy of the log.
package struct TableExport {
    /// A copy of the log that has been checked.
    package struct Log: Sendable {
        let size: UInt64
        let checkpoint: [UInt8]
        let proof: [UInt8]
        let hashes: any LogNodeReader & Sendable

        package init(
            size: UInt64, checkpoint: [UInt8], proof: [UInt8], hashes: any LogNodeReader & Sendable
        ) {
            (self.size, self.checkpoint, self.proof, self.hashes) = (
                size, checkpoint, proof, hashes
            )
        }
    }

    private static let entriesAtOnce: Int = 4_096

    private let folder: ArchiveFolder
    private let log: Log
    private let placements: @Sendable (UInt64) async throws -> [Placement]
    private var manifest: Manifest

    /// - Parameter placements: fetches those of an entry. They need not be trusted.
    package init(
        _ directory: String, genesis: [UInt8], _ log: Log,
        placements: @escaping @Sendable (UInt64) async throws -> [Placement]
    ) throws {
        folder = try ArchiveFolder(directory, genesis: genesis)
        (self.log, self.placements) = (log, placements)
        manifest = Manifest(
            network: folder.network.hex,
            checkpoint: String(decoding: log.checkpoint, as: UTF8.self),
            proof: String(decoding: log.proof, as: UTF8.self))
    }

    /// - Parameter progress: gets the number of entries that are done.
    package mutating func run(progress: (UInt64) -> Void) async throws -> Manifest {
        let old: Manifest? = try folder.manifest()
        if let old,
            try old.logSize > log.size || log.hashes.root(size: old.logSize).hex != old.logRoot
        {
            throw ArchiveFault("the node's log does not extend the one that the tables are from")
        }
        for file in old?.files ?? [] where FileStatus(path: folder.path(file.path)) == nil {
            throw ArchiveFault(
                """
                \(folder.path(file.path)) is missing: delete the manifest to write all tables \
                again
                """
            )
        }
        for (name, bytes) in ArchiveFolder.queries
        where (try? folder.bytes(folder.path(name))) != bytes {
            try publish(bytes, as: name)
        }
        if let old, old.logSize == log.size { return old }
        var batch: Batch = try reopen(old)
        for start in stride(from: batch.end, to: log.size, by: Self.entriesAtOnce) {
            let indices: [UInt64] = Array((start..<log.size).prefix(Self.entriesAtOnce))
            try await forEachAhead(indices) { [folder, log, placements] index in
                let entry: ArchiveEntry = try Self.entry(index, in: folder, log)
                guard entry.placed.count > 0 else { return EntryRows(entry) }
                guard let complete = entry.adding(try await placements(index)) else {
                    throw ArchiveFault(
                        "the node's placements of entry \(index) do not match the log")
                }
                return EntryRows(complete)
            } take: { index, rows in
                if !batch.takes(block: rows.block, time: rows.time) {
                    try commit(batch)
                    batch = try Batch(first: index, in: folder, .write)
                }
                try batch.append(rows)
                progress(batch.end)
            }
        }
        try commit(batch)
        return manifest
    }

    /// Derives the last batch again. Its own table spares the node, which may lack that history.
    private mutating func reopen(_ old: Manifest?) throws -> Batch {
        let end: UInt64 = old?.logSize ?? 0
        let first: UInt64 = min(old?.files.last?.first ?? 0, end)
        manifest.files = old?.files.filter { $0.first < first } ?? []
        let batch: Batch = try Batch(first: first, in: folder, .write)
        var stored: StoredPlacements = StoredPlacements(folder, first: first)
        for index in first..<end {
            let entry: ArchiveEntry = try Self.entry(index, in: folder, log)
            guard let complete = try? stored.complete(entry) else { break }
            try batch.append(EntryRows(complete))
        }
        return batch
    }

    private static func entry(_ index: UInt64, in folder: ArchiveFolder, _ log: Log) throws
        -> ArchiveEntry
    {
        let entry: ArchiveEntry = try folder.entry(index)
        guard try entry.leaf == log.hashes.node(level: 0, index: index) else {
            throw ArchiveFault("entry \(index) in \(folder.root)/log is damaged")
        }
        return entry
    }

    private mutating func commit(_ batch: Batch) throws {
        let files: [(file: Manifest.File, draft: Draft?)] = try batch.finish()
        manifest.files += files.map(\.file)
        (manifest.logSize, manifest.logRoot) = (batch.end, try log.hashes.root(size: batch.end).hex)
        try publish(try manifest.encoded(), as: Manifest.name, after: files.compactMap(\.draft))
    }

    private func publish(_ bytes: [UInt8], as name: String, after others: [Draft] = []) throws {
        let draft: Draft = try Draft(folder.path(name))
        try draft.write(bytes)
        try Draft.publish(others + [draft])
    }
}
