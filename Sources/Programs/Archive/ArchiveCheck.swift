import Foundation
import Merkle
package import Primitives
package import Verifier
import Wire

/// Derives an archive's tables again from its log, and trusts only the genesis file.
package struct ArchiveCheck {
    /// The hash of `views.sql` in release 0.10.0.
    private static let viewsWithoutRecalls: String =
        "f85add5ec18caf6be793e871474892e56858ac9cb1d3eb32d4297dd1b654fc13"

    /// The same in 0.11.0. It may show a recall as in force for too long, but hides none.
    private static let viewsOfRules9: String =
        "144a4ebb9aab3d84b0832b892de2d2a0dea925021782fe2f322011305428382a"

    package let manifest: Manifest
    /// The time of the last entry in the tables.
    package private(set) var time: Timestamp?
    package private(set) var inspections: [CheckedInspection] = []
    private let folder: ArchiveFolder
    private let demands: ProofCheck.Demands
    private var knowsRecalls: Bool = true
    private var frontier: LogFrontier = LogFrontier()
    private var replay: InspectionReplay = InspectionReplay()

    /// - Parameter progress: gets the numbers of checked entries and of all.
    /// - Throws: ``ArchiveFault`` for the first difference.
    package init(
        _ directory: String, genesis: [UInt8], demands: ProofCheck.Demands,
        progress: (UInt64, UInt64) -> Void
    ) throws {
        (folder, self.demands) = (try ArchiveFolder(directory, genesis: genesis), demands)
        guard let manifest = try folder.manifest() else {
            throw ArchiveFault(
                damage: "\(folder.path(Manifest.name)) is missing; drec export --tables writes it")
        }
        self.manifest = manifest
        let checkpoint: CheckpointNote = try checkpoint(genesis: genesis)
        try checkOtherFiles()
        let files: [Manifest.File]
        do {
            files = try compareTables(progress)
        } catch let difference as ArchiveFault where !difference.isDamage {
            // A table that is not the one which was exported says nothing about the exporter.
            try manifest.files.forEach(folder.checkHash)
            throw difference
        }
        let root: Digest = frontier.root
        while frontier.size < checkpoint.size { _ = try nextEntry() }
        guard frontier.root == checkpoint.root else {
            throw ArchiveFault("the entries in \(directory)/log are not those of the checkpoint")
        }
        guard files == manifest.files, root.hex == manifest.logRoot else {
            throw ArchiveFault("\(folder.path(Manifest.name)) does not describe these files")
        }
        inspections = try replay.results(folder, manifest)
    }

    private func checkpoint(genesis: [UInt8]) throws -> CheckpointNote {
        guard let note = CheckpointNote(manifest.checkpoint), note.size >= manifest.logSize else {
            throw ArchiveFault("the manifest has no checkpoint for its entries")
        }
        do {
            try note.checkFinal(
                by: Array(manifest.proof.utf8), genesis: genesis, witnesses: demands.witnesses)
        } catch {
            throw ArchiveFault("the manifest's checkpoint is not proved: \(error.reason)")
        }
        if let size = demands.minimum?.size, size > manifest.logSize {
            throw ArchiveFault(
                "the tables have \(manifest.logSize) entries, and \(size) are required")
        }
        return note
    }

    /// An added file or a changed view would give other results just as a changed row does.
    private mutating func checkOtherFiles() throws {
        for (name, bytes) in ArchiveFolder.queries {
            let found: [UInt8] = try folder.bytes(folder.path(name))
            if name == "views.sql", Digest.sha256(found).hex == Self.viewsOfRules9 { continue }
            if name == "views.sql", Digest.sha256(found).hex == Self.viewsWithoutRecalls {
                knowsRecalls = false
            } else if found.count < bytes.count, bytes.starts(with: found) {
                throw ArchiveFault(damage: "\(folder.path(name)) is incomplete")
            } else if found != bytes {
                throw ArchiveFault("\(folder.path(name)) was changed")
            }
        }
        let listed: Set<String> = Set(manifest.files.map(\.path))
        for table in Table.all.map(\.name) {
            guard
                let names = try? FileManager.default.contentsOfDirectory(atPath: folder.path(table))
            else { throw ArchiveFault(damage: "\(folder.path(table)) is missing") }
            for name in names where !listed.contains("\(table)/\(name)") {
                // Neither Spark nor a pattern for Parquet files reads these.
                guard name.hasPrefix("."), !name.lowercased().hasSuffix(".parquet") else {
                    throw ArchiveFault("\(folder.path(table))/\(name) is not in the manifest")
                }
            }
        }
    }

    private mutating func compareTables(_ progress: (UInt64, UInt64) -> Void) throws -> [Manifest
        .File]
    {
        var files: [Manifest.File] = []
        var batch: Batch = try Batch(first: 0, in: folder, .compare)
        var stored: StoredPlacements = StoredPlacements(folder, first: 0)
        for index in 0..<manifest.logSize {
            let entry: ArchiveEntry = try nextEntry()
            time = Timestamp(entry.receipt.time)
            replay.add(entry)
            if !knowsRecalls, case .recall = entry.body.action {
                throw ArchiveFault("\(folder.path("views.sql")) hides recalls: export again")
            }
            if !batch.takes(block: entry.receipt.height, time: Timestamp(entry.receipt.time)) {
                files += try batch.finish().map(\.file)
                batch = try Batch(first: index, in: folder, .compare)
                stored = StoredPlacements(folder, first: index)
            }
            try batch.append(EntryRows(try stored.complete(entry)))
            progress(index + 1, manifest.logSize)
        }
        return try files + batch.finish().map(\.file)
    }

    private mutating func nextEntry() throws -> ArchiveEntry {
        let entry: ArchiveEntry = try folder.entry(frontier.size)
        try frontier.append(entry.leaf)
        if let (size, root) = demands.minimum, size == frontier.size, root != frontier.root {
            throw ArchiveFault("the archive's log does not extend the required checkpoint")
        }
        return entry
    }
}
