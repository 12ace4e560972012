import Client
import Foundation
import Primitives

/// A node's present keys and secrets, which are saved apart from its backups.
struct NodeKeys {
    private(set) var files: [BackupManifest.File] = []
    /// The keys that cannot be used and have no earlier copy.
    private(set) var missing: [BackupManifest.Gap] = []
    private(set) var problems: [String] = []
    private var sources: [String: String] = [:]

    /// - Parameter saved: the keys that were saved before. One stands in for its damaged original.
    init(_ configuration: NodeConfiguration, saved: [BackupManifest.File]) {
        let data: String = configuration.data
        var all: [(source: String?, path: String, setting: String?)] = [
            (configuration.voteKey, "keys/vote.key", "voteKey"),
            (configuration.tlsKey, "keys/tls.key", "tlsKey"),
            (configuration.logKey, "keys/log.key", "logKey"),
        ]
        let secrets: [String] =
            ((try? FileManager.default.contentsOfDirectory(atPath: "\(data)/webhooks")) ?? [])
            .filter { $0.hasSuffix(".secret") }.sorted().map { "webhooks/\($0)" }
        for path in ["portal/portal.key", "webhook.key"] + secrets
        where FileWatch.expects(path, in: data) {
            all.append(("\(data)/\(path)", path, nil))
        }
        for case (let source?, let path, let setting) in all {
            do {
                try NodeFile.check(source, as: path)
                files.append(
                    .init(path: path, sha256: try BackupFile.read(source), setting: setting))
                sources[path] = source
            } catch {
                problems.append("\(path) is damaged and was left out (\(error))".singleLine)
                let earlier: BackupManifest.File? = saved.first { $0.path == path }
                if let earlier {
                    files.append(earlier)
                } else {
                    missing.append(.init(path: path, setting: setting))
                }
            }
        }
    }

    /// A copy that is there may be the only one, and is not written again.
    func save(to directory: String) throws {
        for key in files where !key.matches("\(directory)/\(key.keyName)") {
            guard let source = sources[key.path] else { continue }
            try BackupFile.read(source, copyingTo: "\(directory)/\(key.keyName)")
        }
    }
}
