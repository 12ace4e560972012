import ArgumentParser
import Client
import Primitives

struct ReleaseCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "release",
        abstract: "Sign a package of drec, or check that enough members have signed it.",
        subcommands: [Sign.self, Check.self])

    struct Sign: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "sign",
            abstract: "Sign a package that you have rebuilt from its sources.",
            discussion: """
                Writes a small file beside the package, which you send to the other members. \
                Nothing is recorded on the ledger. The key must be an admin key of a member.

                Example: drec release sign drec.deb --key member.key --account A2
                """)
        @Argument(help: "The package.") var file: String
        @OptionGroup var signing: SigningOptions

        func validate() throws {
            guard signing.cosign.isEmpty else {
                throw ValidationError("--cosign: each member signs a release with one key")
            }
        }

        func run() async throws {
            let account: AccountID = try signing.account()
            let sha256: Digest = try ReleaseCommand.hash(ofPackage: file)
            let key: any AccountKey = try signing.signingKey()
            let signers: ReleaseSigners = try await ReleaseSigners(asking: signing.node.client)
            if let refusal = try await signers.refusal(of: key.publicKey, for: account) {
                throw ClientFailure.refused(refusal)
            }
            let path: String = ReleaseSignature.path(of: account, beside: file)
            try NewFile.requireFree(path, advice: "delete it to sign again")
            let signature: ReleaseSignature = try ReleaseSignature(
                signing: sha256, on: signers.status.network.hash, for: account, key: key)
            try signature.write(to: path)
            signing.node.answer(
                ["file": .string(path), "sha256": .string(sha256.hex)],
                or: "SHA-256 \(sha256)\nSigned for \(signers.status.network.name). "
                    + "Send \(path) to the other members.")
        }
    }

    struct Check: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "check",
            abstract: "Check that a quorum of today's members has signed a package.",
            discussion: """
                Run this with the drec that you already have, and ask your own node, which says \
                who the members are. The package is only hashed. Install it only if the exit code \
                is 0.

                Example: drec release check drec.deb
                """)
        @Argument(help: "The package.") var file: String
        @Argument(help: "The members' signatures; by default the files FILE.*.sig.")
        var signatures: [String] = []
        @OptionGroup var node: NodeOptions
        @OptionGroup var question: Question

        func validate() throws {
            // With *.deb, the verdict on the first package would seem to cover the others.
            if let other = signatures.first(where: { !$0.hasSuffix(".sig") }) {
                throw ValidationError(
                    "\(other.singleLine) is not a .sig file: check one package at a time")
            }
        }

        func run() async throws {
            let sha256: Digest = try ReleaseCommand.hash(ofPackage: file)
            let paths: [String] =
                signatures.isEmpty ? try ReleaseSignature.paths(beside: file) : signatures
            let signers: ReleaseSigners = try await ReleaseSigners(asking: node.client)
            // A stalled node may need this very package, so its operator decides.
            if let reason = signers.staleBecause {
                try question.ask(
                    "The node may be behind (\(reason)). The check would count the members of "
                        + "\(signers.status.headTime.timestamp), who may have changed since.",
                    mustBeAnswered: true)
            }
            var check: ReleaseCheck = ReleaseCheck(of: file, sha256: sha256, by: signers)
            for path in paths { try await check.addSignature(at: path) }
            node.answer(check.json, or: check.text)
            guard !check.isAccepted else { return }
            let missing: String = check.missing.map(\.name).commaSeparated
            let detail: String =
                paths.isEmpty ? "There are no files \(file).*.sig" : "Missing: \(missing)"
            throw ClientFailure.refused(
                "do not install \(file.singleLine). It is \(check.tally). \(detail)")
        }
    }

    private static func hash(ofPackage path: String) throws -> Digest {
        // A pipe or a device could give the installer other bytes, or never end.
        if let kind = FileStatus(path: path)?.kind, kind != .file {
            throw ClientFailure.failed("\(path) is not a file")
        }
        guard !path.hasSuffix(".sig") else {
            throw ValidationError("\(path) is a signature: name the package first")
        }
        return try BackupFile.digest(of: path)
    }
}
