import Client
import Foundation
import Ledger
import NodeRuntime
import OffChainStore
import PortalImports
import Primitives
import Store

/// Copies everything that a node needs to come back, while it runs or is stopped. A damaged file
/// is left out and named, and never keeps another one from being saved.
struct NodeBackup {
    /// Files in the portal's folder that are databases, secret or temporary.
    private static let skippedPrefixes = ["portal."] + UploadFiles.temporaryPrefixes

    private let settings: BackupSettings
    private let target: String
    private var files: [String: BackupManifest.File] = [:]
    /// Their hashes are taken after the checks, which may write to them.
    private var databases: [String] = []
    private var missing: [BackupManifest.Gap] = []
    private var problems: [String] = []

    private var configuration: NodeConfiguration { settings.configuration }
    var data: String { configuration.data }

    init(settingsFile: String, to target: String) throws {
        settings = try BackupSettings(settingsFile)
        self.target = target
    }

    /// The order matters. The portal's file is older than the chain, so it claims no work that the
    /// chain lacks. The registry is newer, so it has every profile that the chain names.
    ///
    /// - Parameter directory: the directory for the keys; nil leaves them out.
    mutating func write(keys directory: String?, replaying: Bool) async throws -> BackupManifest {
        try copySettings()
        try copyLooseFiles()
        if FileWatch.expects("portal/portal.sqlite", in: data) {
            try copyDatabase("portal/portal.sqlite")
        }
        // An old copy has a sender's next delta refused. Without one it could be squeezed.
        let sent = names(in: "portal").filter {
            $0.contains(SentReadings.marker) && !$0.hasSuffix("-journal")
        }.map { "portal/\($0)" }
        for path in sent { try copyDatabase(path) }
        try copyDatabase("chain.sqlite")
        // Uploads and profiles that have come since the first pass.
        try copyLooseFiles()
        for path in ["registry.sqlite", "documents.sqlite"] where FileWatch.expects(path, in: data)
        {
            try copyDatabase(path)
        }
        let chain: ChainSummary = try checkChain()
        if let network = chain.network {
            await checkDocuments(network: network)
            try copyErasures(network: network)
        }
        if replaying, problems.isEmpty { await replay() }
        for path in databases {
            files[path] = .init(path: path, sha256: try BackupFile.read("\(target)/\(path)"))
        }
        let keys: NodeKeys = .init(configuration, saved: LastBackup(in: data)?.keys?.files ?? [])
        if let directory { try keys.save(to: directory) }
        problems += keys.problems
        missing += keys.missing
        let manifest = BackupManifest(
            version: ProgramVersion.number, time: SystemClock.now.description,
            network: chain.network?.hex ?? "", height: chain.height, authorities: chain.authorities,
            files: files.values.sorted { $0.path < $1.path }, keys: keys.files,
            problems: problems.isEmpty ? nil : problems, missing: missing.isEmpty ? nil : missing,
            folders: [data] + (LastBackup(in: data)?.folders ?? []))
        try manifest.write(to: target)
        return manifest
    }

    private mutating func leaveOut(_ path: String, setting: String? = nil, because fault: String) {
        for suffix in ["", "-journal", "-wal", "-shm"] { unlink("\(target)/\(path)\(suffix)") }
        files[path] = nil
        databases.removeAll { $0 == path }
        missing.append(.init(path: path, setting: setting))
        problems.append("\(path) is damaged and was left out (\(fault))".singleLine)
    }

    // MARK: Checks

    /// The part of the manifest that describes the chain.
    private struct ChainSummary {
        var network: Digest?
        var height: UInt64 = 0
        var authorities: Int = 1
    }

    private mutating func checkChain() throws -> ChainSummary {
        let path: String = NodeFiles.chain(target)
        let stored: Digest? = DatabaseCopy.network(ofChain: path)
        let alone: ChainSummary = .init(network: stored, height: DatabaseCopy.height(ofChain: path))
        guard files["genesis.json"] != nil else { return alone }
        let genesis: GenesisDocument = try GenesisFile.load("\(target)/genesis.json")
        if let stored, stored != genesis.hash {
            leaveOut("genesis.json", setting: "genesis", because: "the chain is of another network")
            return alone
        }
        var summary: ChainSummary = .init(
            network: genesis.hash, authorities: genesis.authorities.count)
        guard databases.contains("chain.sqlite") else { return summary }
        do {
            let chain: ChainStore = try .init(path: path, genesis: genesis, creating: false)
            defer { try? chain.close() }
            summary.authorities = try chain.authorities().members.count
            summary.height = try chain.load().head.height.rawValue
            try chain.close()
        } catch let error as StoreError where error.disposition == .retry || error == .newer {
            throw error
        } catch {
            leaveOut("chain.sqlite", because: "\(error)")
        }
        return summary
    }

    private mutating func checkDocuments(network: Digest) async {
        guard databases.contains("documents.sqlite") else { return }
        let damaged: [UInt64]
        do {
            let store: DocumentStore = try DocumentStore(path: NodeFiles.documents(target))
            damaged = try await store.damagedDocuments(network: network)
            try store.close()
        } catch {
            return leaveOut("documents.sqlite", because: "\(error)")
        }
        unlink(NodeFiles.documents(target) + "-journal")
        guard let first = damaged.first else { return }
        problems.append(
            "documents.sqlite has \(damaged.count.counted("damaged document")), such as \(first)")
    }

    private mutating func replay() async {
        var copy = configuration
        copy.data = target
        do {
            try await Output.$redirection.withValue(.init { _, _ in }) {
                try await ChainInspector(configuration: copy, isJSON: false)
                    .run(replay: true, rebuild: false)
            }
        } catch {
            problems.append("chain.sqlite fails its replay (\(error))".singleLine)
        }
        unlink("\(target)/lock")
    }

    // MARK: Copies

    private func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(data)/\(path)")
    }

    private func names(in folder: String) -> [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: "\(data)/\(folder)")) ?? []
    }

    /// - Throws: only if the backup cannot be written.
    private mutating func copy(_ source: String, as path: String, setting: String? = nil) throws {
        do { try NodeFile.check(source, as: path) } catch {
            let isDeleted: Bool = setting == nil && !exists(path)
            if !isDeleted { leaveOut(path, setting: setting, because: "\(error)") }
            return
        }
        let hash = try BackupFile.read(source, copyingTo: "\(target)/\(path)")
        files[path] = BackupManifest.File(path: path, sha256: hash, setting: setting)
    }

    /// - Throws: only if the backup cannot be written.
    private mutating func copyDatabase(_ path: String) throws {
        if let fault = try DatabaseCopy.make(of: "\(data)/\(path)", at: "\(target)/\(path)") {
            leaveOut(path, because: fault)
            return
        }
        databases.append(path)
        // The file that the node has made in its place must not displace the older backups.
        if FileWatch.wasLost(path, in: data) { problems.append("\(path) was lost and made anew") }
    }

    private mutating func copySettings() throws {
        problems += settings.problems
        if try settings.write(to: "\(target)/node.json") {
            files["node.json"] = .init(
                path: "node.json", sha256: try BackupFile.read("\(target)/node.json"))
        } else {
            missing.append(.init(path: "node.json"))
        }
        let factors: String? = configuration.portal?.factors
        let named: [(setting: String, source: String?, path: String)] = [
            ("genesis", configuration.genesis, "genesis.json"),
            ("peers", configuration.peers, "peers.json"),
            ("public.members", configuration.publicMembers, "members.json"),
            ("profileReaders", configuration.profileReaders, "profile-readers"),
            ("observers", configuration.observers.file, "observers"),
            ("portal.factors", factors, "factors"),
        ]
        for (setting, source, path) in named {
            if let source { try copy(source, as: path, setting: setting) }
        }
    }

    /// The node replaces these files whole, or deletes them.
    private mutating func copyLooseFiles() throws {
        let portal = names(in: "portal").filter { name in
            !NodeBackup.skippedPrefixes.contains(where: name.hasPrefix) && !name.hasSuffix(".lock")
                && !name.hasSuffix(".new") && !["connectors", "requests"].contains(name)
                && !name.contains(SentReadings.marker)
        }
        let paths =
            ["base.snapshot", "webhooks.json"] + portal.map { "portal/\($0)" }
            + ["webhooks", "portal/connectors"].flatMap { folder in
                names(in: folder).filter { $0.hasSuffix(".json") }.map { "\(folder)/\($0)" }
            }
        let damaged: Set<String> = Set(missing.map(\.path))
        for path in paths where files[path] == nil && !damaged.contains(path) && exists(path) {
            do {
                try copy("\(data)/\(path)", as: path)
            } catch  where !exists(path) {
                unlink("\(target)/\(path)")
            }
        }
    }

    /// Puts the list of erasures into the backup and beside it, where the node continues it.
    private mutating func copyErasures(network: Digest) throws {
        let name: String = ErasureFile.name(network: network)
        let parent: String = URL(filePath: target).deletingLastPathComponent().path
        // The node learns of the directory first, so that no erasure falls between the two.
        LastBackup.update(in: data) { $0.add(folder: parent) }
        let own: ErasureFile = .init(reading: "\(data)/\(name)")
        if own.isDamaged {
            problems.append("the list of erasures is damaged (a restart of the node repairs it)")
        }
        try ErasureFile(reading: "\(target)/\(name)").complete(with: own.entries)
        files[name] = .init(path: name, sha256: try BackupFile.read("\(target)/\(name)"))
        LastBackup.update(in: data) { $0.erasures = own.entries.count }
        let folder: String = "\(parent)/\(ErasureFile.folderName)"
        do {
            try ErasureFile(reading: "\(folder)/\(name)").complete(with: own.entries)
            try MemberSetup.give(folder, toOwnerOf: data)
        } catch {
            // The backup is whole. The node raises the alert at the first erasure that is not.
            Output.note("drec: cannot write \(folder)/\(name): \(SystemReason.of(error))")
        }
    }
}
