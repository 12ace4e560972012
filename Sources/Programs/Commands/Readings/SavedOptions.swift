import ArgumentParser
import Client
import Foundation
import Primitives

/// Options for kinds of files that people have each month, kept by names of theirs.
///
/// `{"portal": ["--unit", "kWh"]}` in `drec/reads.json` below the user's folder for settings.
enum SavedOptions {
    private static let byteLimit = 1_024 * 1_024

    private static var file: URL {
        let environment = ProcessInfo.processInfo.environment
        let folder =
            environment["XDG_CONFIG_HOME"].map { URL(fileURLWithPath: $0) }
            ?? FileManager.default.homeDirectoryForCurrentUser.appending(path: ".config")
        return folder.appending(path: "drec/reads.json")
    }

    /// - Throws: a usage error for a name that nothing was kept by.
    static func load(_ name: String) throws -> [String] {
        let kept = try all()
        guard let options = kept[name]?.array else {
            let names = kept.keys.sorted().joined(separator: ", ")
            throw ValidationError(
                "--as: nothing was kept as \(name)" + (names.isEmpty ? "" : "; there is \(names)"))
        }
        return options.compactMap(\.string)
    }

    static func save(_ options: [String], as name: String) throws {
        var kept = try all()
        kept[name] = .array(options.map { .string($0) })
        try FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(CanonicalJSON.object(kept).canonicalBytes).write(to: file, options: .atomic)
    }

    private static func all() throws -> [String: CanonicalJSON] {
        guard FileManager.default.fileExists(atPath: file.path) else { return [:] }
        guard
            let value = try? CanonicalJSON(
                parsing: try KeyFile.readFile(file.path), limit: byteLimit), let kept = value.object
        else {
            throw ClientFailure.failed("drec readings preview --save did not write \(file.path)")
        }
        return kept
    }
}
