import Client
import Foundation
import Ledger
import LedgerSchema
import OffChainStore
import PortalAutomation
import Primitives
import Store

/// Fills a new data directory from a backup, and erases again what was erased after it.
struct NodeRestore {
    private let manifest: BackupManifest
    private let backup: String
    private let directory: String
    /// The backup of each file that this one lacks.
    private var origins: [String: BackupManifest] = [:]
    /// For the operator: what is missing, and how it comes back.
    private(set) var notes: [String] = []

    init(_ manifest: BackupManifest, in backup: String, to directory: String) {
        self.manifest = manifest
        self.backup = URL(fileURLWithPath: backup).standardizedFileURL.path
        self.directory = URL(fileURLWithPath: directory).standardizedFileURL.path
    }

    /// The backup that describes the restored chain.
    var chain: BackupManifest {
        var chain: BackupManifest = origins["chain.sqlite"] ?? manifest
        // Without its genesis file, a backup could not count the authorities.
        chain.authorities = origins["genesis.json"]?.authorities ?? chain.authorities
        return chain
    }

    /// The backup whose portal was restored, if any.
    var portal: BackupManifest? { manifest.hasPortal ? manifest : origins["portal/portal.sqlite"] }

    var parent: String { URL(filePath: backup).deletingLastPathComponent().path }

    mutating func write(_ check: BackupCheck, keys: String) async throws {
        for (file, source) in check.intact { try copy(source, as: file) }
        notes += check.damage.map { "in this backup, \($0)" }
        try fillGaps()
        for key in check.absentKeys { note("\(keys)/\(key.keyName) is missing", key.path) }
        try writeSettings()
        try createMissingChain()
        LastBackup.update(in: directory) { last in
            last.add(folder: parent)
            last.keys = .init(manifest, in: keys)
        }
        if let network = Digest(hex: manifest.network) { try await repeatErasures(of: network) }
        try DurableFile.create(NodeFiles.restoreMarker(directory), with: [])
        guard let portal else { return }
        // The portal acts on it at its first start, before it lets anybody in.
        try RestoreNote(
            time: Moment(argument: portal.time)?.timestamp ?? Timestamp(0),
            isLedgerComplete: chain.authorities > 1
        ).write(to: PortalFiles.folder(directory))
    }

    private func copy(_ source: String, as file: BackupManifest.File) throws {
        guard try BackupFile.read(source, copyingTo: "\(directory)/\(file.path)") == file.sha256
        else { throw ClientFailure.failed("\(source) is damaged: use another backup") }
    }

    private mutating func note(_ loss: String, _ path: String) {
        let remedy: String = NodeFile.remedy(for: path, isOnlyAuthority: chain.authorities == 1)
        notes.append("\(loss). \(remedy)")
    }

    // MARK: Files that the backup lacks

    /// Takes each from the latest earlier backup of this node that has it.
    private mutating func fillGaps() throws {
        guard let gaps = manifest.missing else { return }
        let keys: Set<String> = Set(manifest.keys.map(\.sha256))
        let earlier: [(path: String, manifest: BackupManifest)] = children(of: parent)
            .compactMap { path in (try? BackupManifest.load(from: path)).map { (path, $0) } }
            .filter { _, other in
                other.network == manifest.network && other.time <= manifest.time
                    && other.keys.contains { keys.contains($0.sha256) }
            }.sorted { $0.manifest.time > $1.manifest.time }
        for gap in gaps {
            let found = earlier.lazy.compactMap { path, other in
                other.files.first { $0.path == gap.path && $0.matches("\(path)/\($0.path)") }
                    .map { (path: path, manifest: other, file: $0) }
            }.first
            guard let found else {
                note("\(gap.path) is missing", gap.path)
                continue
            }
            try copy("\(found.path)/\(gap.path)", as: found.file)
            origins[gap.path] = found.manifest
            let loss: String = "\(gap.path) is taken from \(found.path), of \(found.manifest.time)"
            if gap.path.hasSuffix(".sqlite") { note(loss, gap.path) } else { notes.append(loss) }
        }
    }

    private func createMissingChain() throws {
        guard !exists("chain.sqlite"), exists("genesis.json") else { return }
        let genesis: GenesisDocument = try GenesisFile.load("\(directory)/genesis.json")
        try ChainStore(path: NodeFiles.chain(directory), genesis: genesis, creating: true).close()
    }

    private func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(directory)/\(path)")
    }

    /// Points the settings at the restored files, and at the places of the missing ones.
    private func writeSettings() throws {
        let path: String = directory + "/node.json"
        if !exists("node.json") { try DurableFile.create(path, with: Array(#"{"node":{}}"#.utf8)) }
        // Relative paths start at the settings file, so the directory can be moved.
        var settings: [String: CanonicalJSON] = ["data": "."]
        let files: [BackupManifest.Gap] = (manifest.files + manifest.keys).map {
            .init(path: $0.path, setting: $0.setting)
        }
        for file in files + (manifest.missing ?? []) {
            if let setting = file.setting { settings[setting] = .string(file.path) }
        }
        try NodeConfiguration.update(path, with: settings)
    }

    // MARK: Erasures

    /// The entries of a directory, except other users', which could be planted in a shared one.
    private func children(of folder: String) -> [String] {
        func owner(_ path: String) -> uid_t? {
            var status: stat = .init()
            return lstat(path, &status) == 0 ? status.st_uid : nil
        }
        let trusted: Set<uid_t?> = [geteuid(), owner(backup), owner(folder)]
        return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).sorted()
            .map { "\(folder)/\($0)" }.filter { trusted.contains(owner($0)) }
    }

    /// Merges every list within reach: beside the backups, in newer backups, in the node's former
    /// directory, and in remains of it that were moved aside.
    private mutating func repeatErasures(of network: Digest) async throws {
        let name: String = ErasureFile.name(network: network)
        let beside: String = URL(filePath: directory).deletingLastPathComponent().path
        let current: [String] = ([parent] + (manifest.folders ?? [])).filter { $0 != directory }
            .flatMap { [$0, "\($0)/\(ErasureFile.folderName)"] }
        let folders: [String] = current + children(of: parent) + children(of: beside)
        var entries: [String] = []
        var hasCurrentList: Bool = false
        for folder in Set(folders).sorted() {
            let file: ErasureFile = .init(reading: "\(folder)/\(name)")
            entries += file.entries
            if file.isDamaged { notes.append("\(folder)/\(name) is damaged, and was read in part") }
            if file.size != nil, current.contains(folder) { hasCurrentList = true }
        }
        let erasures: NodeErasures = .init(data: directory, network: network)
        erasures.list.add(entries)
        if !erasures.list.entries.isEmpty { try await erasures.apply() }
        LastBackup.update(in: directory) { $0.erasures = erasures.list.entries.count }
        guard !hasCurrentList else { return }
        notes.append(
            "\(parent)/\(ErasureFile.folderName) has no list of later erasures. If you have that "
                + "directory elsewhere, put it there and restore again. Otherwise only other "
                + "members know of them.")
    }
}
