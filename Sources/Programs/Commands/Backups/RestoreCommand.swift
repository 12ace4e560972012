import ArgumentParser
import Client
import Foundation
import LedgerSchema
import PortalAutomation
import Primitives

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Create a node's data directory from a backup, or check a backup.",
        discussion: """
            Every file and key is compared with the backup's list. Without --to, nothing is \
            written. The restored directory holds the keys and settings too. The command prints \
            how to start the node.

            Example: drec node restore backups/monday --keys node-keys --to node
            """)
    @Argument(help: "A directory that drec node backup wrote.") var backup: String
    @Option(help: "The directory that drec node backup --keys wrote.") var keys: String?
    @Option(help: "A new or empty data directory.") var to: String?
    @Flag(help: "Print JSON.") var json = false

    func validate() throws {
        guard to == nil || keys != nil else {
            throw ValidationError("--keys is missing: a backup has no keys of its own")
        }
    }

    func run() async throws {
        let manifest = try BackupManifest.load(from: backup)
        guard let to else {
            try read(manifest, into: nil)
            if let problem = manifest.problems?.first {
                throw ClientFailure.failed("\(backup) can be restored, but \(problem)")
            }
            let checked = keys == nil ? "complete; --keys also checks its keys" : "complete"
            return say(manifest, ["\(backup) is \(checked)"])
        }
        try await NewDirectory(to, for: .node).fill {
            try read(manifest, into: to)
            try writeSettings(manifest, in: to)
            guard manifest.hasPortal else { return }
            // The portal acts on it at its first start, before it lets anybody in.
            try RestoreNote(
                time: Moment(argument: manifest.time)?.timestamp ?? Timestamp(0),
                isLedgerComplete: manifest.authorities > 1
            ).write(to: PortalFiles.folder(to))
        }
        try MemberSetup.giveToOwnerOfParent(to)
        for problem in manifest.problems ?? [] { Output.note("drec: in this backup, \(problem)") }
        say(
            manifest,
            ["restored into \(to)"] + portalLosses(manifest)
                + nextSteps(manifest, settings: "\(to)/node.json"))
    }

    private func say(_ manifest: BackupManifest, _ lines: [String]) {
        guard !json else { return Output.json(manifest.json) }
        Output.line("backup of \(manifest.time), through block \(manifest.height)")
        for line in lines { Output.line(line) }
    }

    /// Checks every file, and copies it if there is a directory.
    private func read(_ manifest: BackupManifest, into directory: String?) throws {
        // The keys come first, since they are small and most likely to be missing.
        var sources = keys.map { keys in manifest.keys.map { ($0, "\(keys)/\($0.keyName)") } } ?? []
        sources = try sources.filter { key, source in
            if FileManager.default.fileExists(atPath: source) { return true }
            guard key.setting == nil else {
                throw ClientFailure.failed("\(source) is missing: the node cannot run without it")
            }
            let loss = "\(source) is missing. \(RestoreCommand.loss(of: key))"
            // A restore saves what it can, but a check must not pass.
            guard directory != nil else { throw ClientFailure.failed(loss) }
            Output.note("drec: \(loss)")
            return false
        }
        for (file, source) in sources + manifest.files.map({ ($0, "\(backup)/\($0.path)") }) {
            let target = directory.map { "\($0)/\(file.path)" }
            guard try BackupFile.read(source, copyingTo: target) == file.sha256 else {
                throw ClientFailure.failed("\(source) is damaged: use another backup")
            }
        }
    }

    private static func loss(of key: BackupManifest.File) -> String {
        key.path.hasPrefix("portal/")
            ? "Without it, logins and tokens still work, but orders, sources and unfinished "
                + "uploads must be made again."
            : "Without it, webhooks need a new key or secret."
    }

    /// Points the settings at the restored files.
    private func writeSettings(_ manifest: BackupManifest, in directory: String) throws {
        // Relative paths start at the settings file, so the directory can be moved.
        var settings: [String: CanonicalJSON] = ["data": "."]
        for file in manifest.files + manifest.keys {
            if let setting = file.setting { settings[setting] = .string(file.path) }
        }
        try NodeConfiguration.update(directory + "/node.json", with: settings)
    }

    private func portalLosses(_ manifest: BackupManifest) -> [String] {
        guard manifest.hasPortal else { return [] }
        return [
            "The portal will end all sessions and invitations, stop its own webhooks, "
                + "and tell the administrators.",
            manifest.authorities > 1
                ? "Passwords and inbox secrets that were replaced after the backup will not work."
                : "Every user must choose a new password, and every inbox needs a new secret.",
        ]
    }

    private func nextSteps(_ manifest: BackupManifest, settings: String) -> [String] {
        let start = "    drec node run --config \(settings.shellWord)"
        guard manifest.keys.contains(where: { $0.setting == "voteKey" }) else {
            return ["Start it:", start]
        }
        let first = "Make sure that no other node runs with this vote key. Then start it once with:"
        guard manifest.authorities == 1 else { return [first, start + " --resume-signing"] }
        return [
            "It is the only authority, so everything after block \(manifest.height) is lost.",
            "Start its observers first: it takes later blocks from any that has them.",
            first,
            start + " --resume-signing --give-up-lost-blocks",
        ]
    }
}
