import ArgumentParser
import Client
import Foundation
import OffChainStore
import Primitives

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Create a node's data directory from a backup, or check a backup.",
        discussion: """
            Every file and key is compared with the backup's list. Without --to, nothing is \
            written. The restored directory holds the keys and settings too. The command prints \
            how to start the node.

            Whatever was erased after the backup is erased again, by the list in .erasures beside \
            it. A file that the backup left out is taken from an earlier backup, if one is there.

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
        let check: BackupCheck = try .init(
            manifest, in: backup, keys: keys.map { .directory($0) } ?? .away(manifest.keys))
        if let keys, let key = check.absentKeys.first(where: { $0.setting != nil || to == nil }) {
            let source: String = "\(keys)/\(key.keyName)"
            let state: String = access(source, F_OK) == 0 ? "damaged" : "missing"
            throw ClientFailure.failed(
                "\(source) is \(state): name the directory that drec node backup --keys wrote")
        }
        guard let to, let keys else {
            guard check.problems.isEmpty else {
                throw ClientFailure.failed(
                    "\(backup) can be restored, but \(check.problems.joined(separator: "; "))")
            }
            let checked = keys == nil ? "complete; --keys also checks its keys" : "complete"
            return say(manifest, check, ["\(backup) is \(checked)"])
        }
        let folder: NewDirectory = .init(to, for: .node)
        guard folder.isAvailable else {
            throw ClientFailure.failed(
                "\(to) already exists: name a new or empty directory, or move it aside with "
                    + "mv \(to.shellWord) \((URL(filePath: to).path + "-old").shellWord)")
        }
        var restore: NodeRestore = .init(manifest, in: backup, to: to)
        try await folder.fill { try await restore.write(check, keys: keys) }
        try MemberSetup.giveToOwnerOfParent(to)
        // The node continues this list, which may be on a disk that is read-only now.
        try? MemberSetup.give("\(restore.parent)/\(ErasureFile.folderName)", toOwnerOf: to)
        for note in restore.notes { Output.note("drec: \(note)") }
        let losses: [String] = restore.portal == nil ? [] : portalLosses(restore.chain)
        say(
            manifest, check,
            ["restored into \(to)"] + losses + nextSteps(restore.chain, settings: "\(to)/node.json")
        )
    }

    private func say(_ manifest: BackupManifest, _ check: BackupCheck, _ lines: [String]) {
        guard !json else { return Output.json(manifest.json(problems: check.problems)) }
        Output.line("backup of \(manifest.time), through block \(manifest.height)")
        for line in lines { Output.line(line) }
    }

    private func portalLosses(_ manifest: BackupManifest) -> [String] {
        [
            "The portal will end all sessions and invitations, stop its own webhooks, "
                + "and tell the administrators.",
            manifest.authorities > 1
                ? "Passwords and inbox secrets that were replaced after the backup will not work."
                : """
                Access that was ended after the backup may be back, so all logins, tokens, orders, \
                sources and inboxes are paused. Once the node runs, ask each account's owner for \
                a present administrator, and run drec portal unlock LOGIN. That user confirms the \
                rest, and ends key files and recoveries again.
                """,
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
