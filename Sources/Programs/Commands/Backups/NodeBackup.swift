import Client
import Foundation
import Ledger
import NodeRuntime
import OffChainStore
import PortalImports
import Primitives
import Store

/// Copies everything that a node needs to come back, while it runs or is stopped.
struct NodeBackup {
    /// Files in the portal's folder that are databases, secret or temporary.
    private static let skippedPrefixes = ["portal."] + UploadFiles.temporaryPrefixes

    private let configuration: NodeConfiguration
    private let settingsFile: String
    private let target: String
    private var files: [String: BackupManifest.File] = [:]
    /// Their hashes are taken after the checks, which may write to them.
    private var databases: [String] = []
    /// Damage that does not keep the rest from being saved.
    private var problems: [String] = []

    var data: String { configuration.data }

    init(settingsFile: String, to target: String) throws {
        configuration = try NodeConfiguration.asStarted(settingsFile)
        self.settingsFile = settingsFile
        self.target = target
    }

    /// The order matters. The portal's file is older than the chain, so it claims no work that the
    /// chain lacks. The registry is newer, so it has every profile that the chain names.
    ///
    /// - Parameter keys: the directory for the keys; nil leaves them out.
    mutating func write(keys: String?, replaying: Bool) async throws -> BackupManifest {
        try copySettings()
        try copyLooseFiles()
        try copyUnlessDamaged("portal/portal.sqlite")
        // An old copy has a sender's next delta refused. Without one it could be squeezed.
        let sent = names(in: "portal").filter {
            $0.contains(SentReadings.marker) && !$0.hasSuffix("-journal")
        }.map { "portal/\($0)" }
        for path in sent { try copyDatabase(path) }
        try copyEssential("chain.sqlite")
        // Uploads and profiles that have come since the first pass.
        try copyLooseFiles()
        try copyEssential("registry.sqlite")
        try copyUnlessDamaged("documents.sqlite")
        let genesis = try GenesisFile.load(configuration.genesis)
        let chain = try ChainStore(path: NodeFiles.chain(target), genesis: genesis, creating: false)
        let head = try chain.load().head
        let authorities = try chain.authorities()
        try chain.close()
        try await checkDocuments(network: genesis.hash)
        if replaying { try await replay() }
        for path in databases {
            files[path] = .init(path: path, sha256: try BackupFile.read("\(target)/\(path)"))
        }
        let manifest = BackupManifest(
            version: ProgramVersion.number, time: SystemClock.now.description,
            network: genesis.hash.hex, height: head.height.rawValue,
            authorities: authorities.members.count,
            files: files.values.sorted { $0.path < $1.path }, keys: try copyKeys(to: keys),
            problems: problems.isEmpty ? nil : problems)
        try manifest.write(to: target)
        return manifest
    }

    private func replay() async throws {
        var copy = configuration
        copy.data = target
        try await Output.$redirection.withValue(.init { _, _ in }) {
            try await ChainInspector(configuration: copy, isJSON: false)
                .run(replay: true, rebuild: false)
        }
        unlink("\(target)/lock")
    }

    private func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(data)/\(path)")
    }

    private func names(in folder: String) -> [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: "\(data)/\(folder)")) ?? []
    }

    private mutating func copy(_ source: String, as path: String, setting: String? = nil) throws {
        let hash = try BackupFile.read(source, copyingTo: "\(target)/\(path)")
        files[path] = BackupManifest.File(path: path, sha256: hash, setting: setting)
    }

    private mutating func copyDatabase(_ path: String) throws {
        try DatabaseCopy.make(of: "\(data)/\(path)", at: "\(target)/\(path)")
        databases.append(path)
    }

    /// A backup without this file could not be restored.
    private mutating func copyEssential(_ path: String) throws {
        do { try copyDatabase(path) } catch {
            guard let fault = DatabaseCopy.damage(of: "\(data)/\(path)") else { throw error }
            throw ClientFailure.failed(
                "\(path) is damaged (\(fault)), so nothing was saved: "
                    + "read 'drec help troubleshooting'")
        }
    }

    private mutating func copyUnlessDamaged(_ path: String) throws {
        guard exists(path) else { return }
        do { try copyDatabase(path) } catch {
            guard let fault = DatabaseCopy.damage(of: "\(data)/\(path)") else { throw error }
            unlink("\(target)/\(path)")
            problems.append("\(path) is damaged and was left out (\(fault))")
        }
    }

    private mutating func checkDocuments(network: Digest) async throws {
        guard databases.contains("documents.sqlite") else { return }
        let store: DocumentStore = try DocumentStore(path: NodeFiles.documents(target))
        let damaged: [UInt64] = try await store.damagedDocuments(network: network)
        try store.close()
        unlink(NodeFiles.documents(target) + "-journal")
        guard let first = damaged.first else { return }
        problems.append(
            "documents.sqlite has \(damaged.count.counted("damaged document")), such as \(first)")
    }

    private mutating func copySettings() throws {
        try copy(settingsFile, as: "node.json")
        let overrides: [String: CanonicalJSON] = NodeConfiguration.environmentSettings(
            of: settingsFile)
        if !overrides.isEmpty {
            try NodeConfiguration.update("\(target)/node.json", with: overrides)
            files["node.json"] = .init(
                path: "node.json", sha256: try BackupFile.read("\(target)/node.json"))
        }
        let named: [(setting: String, source: String?, path: String)] = [
            ("genesis", configuration.genesis, "genesis.json"),
            ("peers", configuration.peers, "peers.json"),
            ("public.members", configuration.publicMembers, "members.json"),
            ("profileReaders", configuration.profileReaders, "profile-readers"),
            ("observers", configuration.observers.file, "observers"),
        ]
        for (setting, source, path) in named {
            if let source { try copy(source, as: path, setting: setting) }
        }
    }

    /// The node replaces these files whole, or deletes them.
    private mutating func copyLooseFiles() throws {
        let portal = names(in: "portal").filter { name in
            !NodeBackup.skippedPrefixes.contains(where: name.hasPrefix) && !name.hasSuffix(".lock")
                && !name.hasSuffix(".new") && name != "connectors"
                && !name.contains(SentReadings.marker)
        }
        let paths =
            ["base.snapshot", "webhooks.json"] + portal.map { "portal/\($0)" }
            + ["webhooks", "portal/connectors"].flatMap { folder in
                names(in: folder).filter { $0.hasSuffix(".json") }.map { "\(folder)/\($0)" }
            }
        for path in paths where files[path] == nil && exists(path) {
            do {
                try copy("\(data)/\(path)", as: path)
            } catch  where !exists(path) {
                unlink("\(target)/\(path)")
            }
        }
    }

    private func copyKeys(to directory: String?) throws -> [BackupManifest.File] {
        var sources: [(source: String?, path: String, setting: String?)] = [
            (configuration.voteKey, "keys/vote.key", "voteKey"),
            (configuration.tlsKey, "keys/tls.key", "tlsKey"),
            (configuration.logKey, "keys/log.key", "logKey"),
        ]
        let secrets = names(in: "webhooks").filter { $0.hasSuffix(".secret") }.sorted()
        for path in ["portal/portal.key", "webhook.key"] + secrets.map({ "webhooks/\($0)" })
        where exists(path) {
            sources.append(("\(data)/\(path)", path, nil))
        }
        return try sources.compactMap { source, path, setting in
            guard let source else { return nil }
            let key = BackupManifest.File(
                path: path, sha256: try BackupFile.read(source), setting: setting)
            // A copy that is there may be the only one, and is not written again.
            if let directory, (try? BackupFile.read("\(directory)/\(key.keyName)")) != key.sha256 {
                try BackupFile.read(source, copyingTo: "\(directory)/\(key.keyName)")
            }
            return key
        }
    }
}
