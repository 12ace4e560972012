import Client
import Foundation
import Primitives

/// The settings by which a backup finds a node's files, even if the settings file is damaged.
struct BackupSettings {
    let configuration: NodeConfiguration
    private(set) var problems: [String] = []
    private let file: String
    /// The file that the settings were read from; nil if none could be read.
    private let source: String?

    init(_ file: String) throws {
        self.file = file
        if NodeConfiguration.hasDamagedEnvironment(beside: file) {
            problems.append("\(file).environment is damaged (a restart of the node repairs it)")
        }
        do {
            configuration = try NodeConfiguration.asStarted(file, requiresFiles: false)
            source = file
        } catch {
            let copy: String = NodeConfiguration.copyOfLastStart(file)
            let damage: String = "node.json is damaged (\(error))".singleLine
            if let started = try? NodeConfiguration.asStarted(
                file, from: copy, requiresFiles: false)
            {
                configuration = started
                source = copy
                problems.append("\(damage), so the settings of the last start were saved")
                return
            }
            guard let usual = Self.usual(beside: file) else { throw error }
            configuration = usual
            source = nil
            problems.append("\(damage), so only the files in its directory were saved")
        }
    }

    /// The files where a restore puts them; nil unless a settings file has a chain beside it.
    private static func usual(beside file: String) -> NodeConfiguration? {
        let data: String = URL(filePath: file).deletingLastPathComponent().path
        let exists: (String) -> Bool = FileManager.default.fileExists(atPath:)
        guard exists(file), exists(NodeFiles.chain(data)) else { return nil }
        let optional: [String: String] = [
            "voteKey": "keys/vote.key", "logKey": "keys/log.key", "peers": "peers.json",
            "observers": "observers", "profileReaders": "profile-readers",
        ].mapValues { "\(data)/\($0)" }.filter { exists($0.value) }
        let tlsKey: String = exists("\(data)/tls.key") ? "tls.key" : "keys/tls.key"
        let needed: [String: String] = [
            "data": data, "genesis": "\(data)/genesis.json", "tlsKey": "\(data)/\(tlsKey)",
        ]
        return try? NodeConfiguration.load(
            file: nil, flags: needed.merging(optional) { $1 }, requiresFiles: false)
    }

    /// Writes the settings, with those from the environment.
    ///
    /// - Returns: false if there are none to save.
    func write(to path: String) throws -> Bool {
        guard let source else { return false }
        try BackupFile.read(source, copyingTo: path)
        let overrides: [String: CanonicalJSON] = NodeConfiguration.environmentSettings(of: file)
        if !overrides.isEmpty { try NodeConfiguration.update(path, with: overrides) }
        return true
    }
}
