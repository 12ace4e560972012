import ArgumentParser
import Client
import Foundation
import OffChainStore
import Primitives

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Make and check a backup of a running or stopped node.",
        discussion: """
            The backup has the chain, profiles, documents, the portal, webhooks and settings. Keys \
            go into the directory of --keys; store the two in different places. It succeeds only \
            if drec node restore accepts it with the node's present keys. A damaged file is left \
            out: the rest is saved, no older backup is deleted, and the exit code is 2.

            The node lists later erasures in .erasures beside the backup, for a restore to repeat.

            Example: drec node backup backups/monday --config node-0/node.json --keys node-keys
            """)
    @Argument(help: "A new or empty directory.") var directory: String
    @Option(help: "Configuration file, JSON.") var config: String
    @Option(help: "The directory for the keys. Needed the first time, and after a key has changed.")
    var keys: String?
    @Option(help: "Keep this many of the node's backups in the parent directory; delete the rest.")
    var keep: Int?
    @Flag(help: "Also execute the copied chain again and compare all tables.") var replay = false
    @Flag(help: "Print JSON.") var json = false

    func validate() throws {
        if let keep, keep < 1 { throw ValidationError("--keep: name at least 1") }
    }

    func run() async throws {
        let target = URL(fileURLWithPath: directory).standardizedFileURL.path
        if let keys {
            let vault = URL(fileURLWithPath: keys).standardizedFileURL.path + "/"
            guard !vault.hasPrefix(target + "/"), !target.hasPrefix(vault) else {
                throw ValidationError(
                    "--keys: name a directory outside the backup, and not above it")
            }
        }
        guard URL(filePath: target).lastPathComponent != ErasureFile.folderName else {
            throw ValidationError("\(ErasureFile.folderName) is not a name for a backup")
        }
        var backup = try NodeBackup(settingsFile: config, to: target)
        let folder: NewDirectory = .init(directory, for: .backup)
        let manifest: BackupManifest
        let check: BackupCheck
        do {
            (manifest, check) = try await folder.fill {
                let written = try await backup.write(keys: keys, replaying: replay)
                return (written, try self.check(target, of: backup.data))
            }
        } catch {
            let problem: String =
                error is CocoaError ? "\(directory): \(SystemReason.of(error))" : "\(error)"
            LastBackup.note(problems: [problem.singleLine], in: backup.data)
            throw error
        }
        LastBackup.note(problems: check.problems, in: backup.data)
        describe(manifest, check, saved: LastBackup(in: backup.data)?.keys)
        guard check.problems.isEmpty else {
            if !check.absentKeys.isEmpty { try folder.reopen() }
            throw failure(of: check)
        }
        guard let keep else { return }
        for path in try OldBackups.delete(beside: target, manifest, keeping: keep) where !json {
            Output.line("\(path): deleted")
        }
    }

    /// Reads the backup as a restore does, and records which keys are saved.
    private func check(_ target: String, of data: String) throws -> BackupCheck {
        let manifest: BackupManifest = try .load(from: target)
        guard let keys else {
            return try BackupCheck(manifest, in: target, keys: .init(LastBackup(in: data)?.keys))
        }
        let saved: LastBackup.SavedKeys = .init(manifest, in: keys)
        LastBackup.update(in: data) { $0.keys = saved }
        return try BackupCheck(manifest, in: target, keys: .directory(keys))
    }

    private func failure(of check: BackupCheck) -> ClientFailure {
        let advice: String =
            check.absentKeys.isEmpty
            ? "The rest is saved. Repair the file: read 'drec help troubleshooting'"
            : "A restore needs them, so run this command again with --keys DIRECTORY"
        return .failed("\(check.problems.joined(separator: "; ")). \(advice)")
    }

    private func describe(
        _ manifest: BackupManifest, _ check: BackupCheck, saved: LastBackup.SavedKeys?
    ) {
        guard !json else { return Output.json(manifest.json(problems: check.problems)) }
        Output.line(
            "\(directory): \(manifest.files.count.counted("file")) through block "
                + "\(manifest.height), \(check.problems.isEmpty ? "checked" : "incomplete")")
        guard check.absentKeys.isEmpty, let place = keys ?? saved?.directory else { return }
        let names: String = manifest.keys.map(\.path).joined(separator: ", ")
        let age: String = keys == nil ? ", saved earlier" : ""
        Output.line("\(place): \(names)\(age). Store it apart from the backup")
    }
}
