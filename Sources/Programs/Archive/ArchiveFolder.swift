import Client
import FileFormats
import Foundation
import Ledger
import Merkle
import Primitives

/// Reads the files of an archive, which may come from anybody.
struct ArchiveFolder: Sendable {
    static let queries: [(name: String, bytes: [UInt8])] = [
        ("duckdb.sql", PackageResources.duckdb_sql), ("spark.sql", PackageResources.spark_sql),
        ("views.sql", PackageResources.views_sql), ("audit.sql", PackageResources.audit_sql),
    ]
    /// More than a transaction, a receipt or a file of queries has.
    private static let smallLimit: Int = 4 * 1_024 * 1_024

    let root: String
    let genesis: GenesisDocument
    let network: Digest

    init(_ root: String, genesis bytes: [UInt8]) throws {
        guard let document = try? GenesisDocument(parsing: bytes) else {
            throw ArchiveFault("the genesis file is invalid")
        }
        (self.root, genesis, network) = (root, document, document.hash)
    }

    func path(_ name: String) -> String { "\(root)/tables/\(name)" }

    func manifest() throws -> Manifest? {
        let place: String = path(Manifest.name)
        guard FileStatus(path: place) != nil else { return nil }
        let data: Data = Data(try bytes(place, limit: Manifest.byteLimit))
        guard let manifest = try? JSONDecoder().decode(Manifest.self, from: data) else {
            throw ArchiveFault(damage: "\(place) is damaged")
        }
        guard manifest.schema == Manifest.currentSchema else {
            throw ArchiveFault(
                damage: "\(place) has schema \(manifest.schema), which needs a newer drec")
        }
        guard manifest.network == network.hex else {
            throw ArchiveFault("\(place) belongs to another network")
        }
        return manifest
    }

    func entry(_ index: UInt64) throws -> ArchiveEntry {
        func part(_ part: LogEntryPath.Part) throws -> [UInt8] {
            try bytes("\(root)/log/\(LogEntryPath(index: index, part: part).path)")
        }
        guard
            let entry = ArchiveEntry(
                transaction: try part(.transaction), receipt: try part(.receipt), network: network),
            entry.index == index
        else {
            throw ArchiveFault(
                damage: "entry \(index) in \(root)/log is damaged, or needs a newer drec")
        }
        return entry
    }

    func bytes(_ path: String, limit: Int = smallLimit) throws -> [UInt8] {
        try KeyFile.readFile(try regular(path), limit: limit)
    }

    func reader(_ table: Table, first: UInt64) throws -> ParquetReader {
        let handle: FileHandle = try open(Manifest.File.path(table.name, first: first))
        return ParquetReader { offset, count in
            try handle.seek(toOffset: UInt64(offset))
            return Array(try handle.read(upToCount: count) ?? Data())
        }
    }

    /// - Throws: ``ArchiveFault`` unless the file has the hash that the manifest lists.
    func checkHash(of file: Manifest.File) throws {
        let handle: FileHandle = try open(file.path)
        var hash: SHA256Hasher = .init()
        while let chunk = try handle.read(upToCount: Self.smallLimit), !chunk.isEmpty {
            hash.update(Array(chunk))
        }
        guard hash.finalize().hex == file.sha256 else {
            throw ArchiveFault(damage: "\(path(file.path)) is damaged")
        }
    }

    private func open(_ name: String) throws -> FileHandle {
        guard let handle = FileHandle(forReadingAtPath: try regular(path(name))) else {
            throw ClientFailure.failed("cannot read \(path(name))")
        }
        return handle
    }

    /// Opening a pipe would wait for ever.
    private func regular(_ path: String) throws -> String {
        guard FileStatus(path: path)?.kind == .file else {
            throw ArchiveFault(damage: "\(path) is missing")
        }
        return path
    }
}
