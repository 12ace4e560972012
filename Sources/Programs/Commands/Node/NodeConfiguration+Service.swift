import Client
import Foundation
import Primitives

/// Only a service reads its environment file. The node therefore records those settings at each
/// start, where other commands and backups find them.
extension NodeConfiguration {
    private static let paths: Set<String> = [
        "data", "genesis", "voteKey", "tlsKey", "logKey", "peers", "observers", "profileReaders",
        "public.members", "portal.mail", "portal.factors",
    ]
    /// A container listens on all its addresses, which would expose a node restored elsewhere.
    private static let localHosts: Set<String> = [
        "public.host", "member.host", "portal.host", "metrics.host",
    ]

    private static func record(of file: String) -> String { file + ".environment" }

    /// A backup uses this copy if the settings file is damaged.
    static func copyOfLastStart(_ file: String) -> String { file + ".started" }

    static func hasDamagedEnvironment(beside file: String) -> Bool {
        FileManager.default.fileExists(atPath: record(of: file)) && recorded(for: file) == nil
    }

    /// A settings file in a read-only folder gets no record, and the node starts all the same.
    static func recordEnvironment(beside file: String) {
        try? DurableFile.replace(
            copyOfLastStart(file), with: KeyFile.readFile(file), isSecret: true)
        let environment: [String: String] = ProcessInfo.processInfo.environment
        var values: [String: String] = [:]
        for (name, variable) in settings {
            guard let value = environment[variable] else { continue }
            let isPath: Bool = paths.contains(name) && FileManager.default.fileExists(atPath: value)
            values[variable] = isPath ? URL(fileURLWithPath: value).standardizedFileURL.path : value
        }
        if values.isEmpty {
            unlink(record(of: file))
        } else {
            try? DurableFile.replace(record(of: file), with: Array(JSONEncoder().encode(values)))
        }
    }

    /// The settings of the node's last start. This process's own environment comes first.
    ///
    /// - Parameter copy: a file to read in place of the settings file.
    static func asStarted(
        _ file: String, from copy: String? = nil, requiresFiles: Bool = true
    ) throws -> NodeConfiguration {
        try load(
            file: copy ?? file, flags: [:], environment: environment(of: file),
            requiresFiles: requiresFiles)
    }

    /// The settings that are not in the file, as the file would have them.
    static func environmentSettings(of file: String) -> [String: CanonicalJSON] {
        let environment: [String: String] = environment(of: file)
        var found: [String: CanonicalJSON] = [:]
        for (name, variable) in settings where !localHosts.contains(name) {
            guard let text = environment[variable] else { continue }
            found[name] = .string(text)
            if let number = UInt64(decimal: text),
                !["profilesFrom", "portal.contact", "portal.sponsor"].contains(name)
            {
                found[name] = .unsigned(number)
            }
        }
        return found
    }

    /// Sets values in a settings file, by keys such as `portal.port`.
    static func update(_ file: String, with changes: [String: CanonicalJSON]) throws {
        var problems: [String] = []
        var node: [String: CanonicalJSON] = [:]
        for (key, value) in try settings(in: file, &problems).merging(
            changes, uniquingKeysWith: { $1 })
        {
            let parts: [String] = key.split(separator: ".", maxSplits: 1).map(String.init)
            guard parts.count == 2 else {
                node[key] = value
                continue
            }
            var group: [String: CanonicalJSON] = node[parts[0]]?.object ?? [:]
            group[parts[1]] = value
            node[parts[0]] = .object(group)
        }
        let whole: CanonicalJSON = ["node": .object(node)]
        try DurableFile.replace(file, with: whole.canonicalBytes)
    }

    private static func environment(of file: String) -> [String: String] {
        (recorded(for: file) ?? [:]).merging(ProcessInfo.processInfo.environment) { $1 }
    }

    private static func recorded(for file: String) -> [String: String]? {
        FileManager.default.contents(atPath: record(of: file)).flatMap {
            try? JSONDecoder().decode([String: String].self, from: $0)
        }
    }
}
