import ArgumentParser
import Client
import Foundation
import Ledger
import Localization
import Primitives
import Wire

/// Off-chain profiles: the chain knows a root, the members keep fields with their salts.
enum ProfileCommands<Subject: ProfileSubject> {
    static var all: [any ParsableCommand.Type] {
        [Commit.self, Upload.self, Show.self, Erase.self, Withdraw.self]
    }

    struct Commit: OperationCommand {
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: "commit",
                abstract: "Store a profile on the nodes, and put its root on the chain.",
                discussion: """
                    It replaces the previous profile entirely.

                    Example: drec \(Subject.noun) profile commit\(Subject.exampleArguments) \
                    contact=mail@example.org --save profile.json --key developer.key --account A4
                    """)
        }
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var subject: Subject
        @Argument(help: "Fields, name=value.") var fields: [String]
        @Option(help: "New private file that keeps the profile with its salts.")
        var save: String?

        func run() async throws {
            let profile = try Profile(arguments: fields, "FIELDS")
            try await commit(profile, of: subject, keeping: save, by: self)
        }
    }

    struct Upload: AsyncParsableCommand {
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: "upload",
                abstract: "Upload a profile whose root is on the chain.",
                discussion: "Example: drec \(Subject.noun) profile upload profile.json")
        }
        @OptionGroup var member: MemberOptions
        @Argument(help: "A file that --save wrote.") var file: String

        func run() async throws {
            let bytes = try KeyFile.readFile(file)
            let kept = KeptProfiles(path: file, bytes: bytes)
            guard let profiles = kept?.profiles ?? Profile(parsing: bytes).map({ [$0] }) else {
                throw ClientFailure.failed("\(file) is not a profile as --save writes it")
            }
            for profile in profiles {
                try await member.client.putProfile(profile)
                say("uploaded", profile.root, member.node)
            }
            kept?.remove()
        }
    }

    struct Show: AsyncParsableCommand {
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: "show",
                abstract: "Show the profile, checked against the chain's root.",
                discussion: """
                    Profiles are not public: the key must be the owner's, a delegate's or the \
                    initiative's.

                    Example: drec \(Subject.noun) profile show \(Subject.exampleID) \
                    --key developer.key
                    """)
        }
        @OptionGroup var signing: SigningOptions
        @Argument(help: ArgumentHelp("The \(Subject.noun).")) var id: Subject.ID

        func run() async throws {
            let (bytes, root) = try await fetch(id, signing, root: Subject.latestRoot)
            if signing.node.json { return Output.raw(bytes) }
            guard let profile = Profile(parsing: bytes) else {
                throw ClientFailure.failed("the node's profile \(root) is damaged")
            }
            Output.line("\(id)  \(root)")
            for field in profile.fields { Output.line("\(field.name): \(field.value)") }
            guard profile.root == root else {
                throw ClientFailure.refused("the node's profile does not match the chain's root")
            }
        }
    }

    struct Erase: AsyncParsableCommand {
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: "erase",
                abstract: "Erase the profile's values and salts; the chain stays valid.",
                discussion: """
                    An admin or devices key of the account signs. It cannot be undone.

                    Example: drec \(Subject.noun) profile erase\(Subject.exampleArguments) \
                    --key developer.key --account A4
                    """)
        }
        @OptionGroup var signing: SigningOptions
        @OptionGroup var subject: Subject
        @Option(help: "Root of the one version to erase; all versions if omitted.")
        var root: Digest?

        func run() async throws {
            let id = try subject.id(signing)
            let key = try signing.signingKey()
            // Comes first, because a device without a profile has these traces too.
            if let device = subject.device { try await notePublicTraces(of: device, key) }
            let roots: [Digest] =
                if let root { [root] } else { try await Subject.allRoots(id, signing.client) }
            let latest: Digest = try required(roots.first, of: id)
            try await signing.client.eraseProfiles(roots, by: key)
            say("erased", latest, signing.node)
        }

        private func notePublicTraces(of id: DeviceID, _ key: any AccountKey) async throws {
            let client: NodeClient = signing.client.findingNames(with: key)
            guard let device = try await client.find(.device(id)) else { return }
            let count: Int = try await client.naming(of: device.owner).plainDevices
            for sentence in PublicTraces.sentences(of: device, plainDevices: count) {
                Output.note("\(sentence)")
            }
        }
    }

    struct Withdraw: OperationCommand {
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: "withdraw",
                abstract: "Remove the profile's root from the chain's state.",
                discussion: """
                    Example: drec \(Subject.noun) profile withdraw\(Subject.exampleArguments) \
                    --key developer.key --account A4
                    """)
        }
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var subject: Subject

        func run() async throws { try await commit(nil, of: subject, keeping: nil, by: self) }
    }

    /// Commits to a profile on the chain, then gives it to the node; nil withdraws the commitment.
    ///
    /// - Parameter file: where the profile with its salts is kept for good.
    private static func commit(
        _ new: Profile?, of subject: Subject, keeping file: String?,
        by command: some OperationCommand
    ) async throws {
        let id = try subject.id(command.signing)
        let signer = try command.signing.signer()
        try await KeptProfiles.deliverEarlier(signer)
        let saved: Profile? = file.flatMap { new?.withSalts(savedIn: $0) }
        let profile: Profile? = saved ?? new
        if let profile, let file, saved == nil {
            try KeyFile.writePrivately(profile.json.canonicalBytes, to: file)
        }
        var action = ProtoCommitProfile()
        action.device = subject.device?.rawValue ?? 0
        if let profile { action.root = Data(profile.root.bytes) }
        try await KeptProfiles.keeping([profile].compactMap { $0 }, signer) { kept in
            let done: FinishedOperation<Plan.Step>
            do {
                done = try await command.carryOut([.admin, .devices], by: signer) {
                    $0.add(.commitProfile(action))
                }
            } catch  where (error as? ClientFailure)?.isRefusal ?? (error is KeyOfOtherRequest) {
                if let file, saved == nil { try? FileManager.default.removeItem(atPath: file) }
                throw error
            }
            var root: Digest?
            if case .commitProfile(let recorded) = done.receipts.last?.action {
                root = recorded.root
            }
            if let profile {
                try await KeptProfiles.deliver(
                    profile, keptIn: file ?? kept?.path, recorded: root, by: signer)
            }
            if let file, saved == nil, root != profile?.root {
                try? FileManager.default.removeItem(atPath: file)
                Output.note("\(file) is not written: the first run has saved this profile")
            }
            await command.signing.report(done) { _ in
                root.map { "\(id) has the profile \($0)" } ?? "\(id) has no profile now"
            }
        }
    }

    private static func required(_ root: Digest?, of id: Subject.ID) throws -> Digest {
        guard let root else {
            throw ClientFailure.refused("\(id) has committed to no profile")
        }
        return root
    }

    /// The profile that the node has, and the root that the chain has.
    static func fetch(
        _ id: Subject.ID, _ signing: SigningOptions,
        root: (Subject.ID, NodeClient) async throws -> Digest?
    ) async throws -> (bytes: [UInt8], root: Digest) {
        let key = try signing.signingKey()
        let root = try required(await root(id, signing.client), of: id)
        guard let bytes = try await signing.client.profile(root: root, by: key) else {
            throw ClientFailure.refused(
                "this node does not have the profile \(root) of \(id); it may be erased")
        }
        return (bytes, root)
    }

    private static func say(_ what: String, _ root: Digest, _ node: NodeOptions) {
        node.answer(["root": .string(root.hex), "status": .string(what)], or: "\(what)  \(root)")
    }
}

extension Profile {
    /// The profile with the same fields that an earlier run has saved, if the file has one.
    fileprivate func withSalts(savedIn file: String) -> Profile? {
        guard let bytes = try? KeyFile.readFile(file), let saved = Profile(parsing: bytes),
            saved.fields.elementsEqual(fields, by: { $0.name == $1.name && $0.value == $1.value })
        else { return nil }
        return saved
    }

    /// A profile of `name=value` arguments, each with a new salt; nil for none.
    ///
    /// - Throws: a usage error that names the option.
    init?(arguments: [String], _ option: String) throws {
        guard !arguments.isEmpty else { return nil }
        let fields = try arguments.map { argument in
            let parts = argument.split(
                separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, !parts[0].isEmpty else {
                throw ValidationError("\(option): \(argument) is not name=value")
            }
            return Field(name: String(parts[0]), value: String(parts[1]), salt: UInt8.salt())
        }
        guard Set(fields.map(\.name)).count == fields.count else {
            throw ValidationError("\(option): a name is repeated")
        }
        self.init(fields: fields)
    }
}
