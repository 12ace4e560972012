import ArgumentParser
import Client
import Foundation
import Ledger
import Primitives
import Wire
import Workflows

extension AccountCommand {
    struct Keys: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "keys",
            abstract: "List, add and remove an account's keys.",
            subcommands: [KeyList.self, Add.self, Remove.self])
    }

    struct KeyList: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List the keys in force, with their roles.",
            discussion: "Example: drec account keys list A3")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The account.") var id: AccountID

        func run() async throws {
            var keys: [WithJSON<V1.Key>] = []
            for key in try await node.client.get(.account(id)).keys {
                keys.append(try await node.client.getWithJSON(.key(key)))
            }
            if node.json { return Output.json(["items": .array(keys.map(\.json))]) }
            for key in keys {
                Output.line("\(key.publicKey)  \(key.roles.names.commaSeparated)")
            }
        }
    }

    struct Add: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Add keys with roles, and in the same step remove others.",
            discussion: """
                The account's own admin key signs, and so does each new key.

                Example: drec account keys add trader.key --roles trading --account A3 \
                --key admin.key
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Key files to add; created if missing.") var files: [String]
        @Option(help: "Roles of the added keys: admin,devices,metering,trading,attesting or all.")
        var roles: String
        @Option(help: "Public key, or its key file, to remove at once; may be repeated.")
        var remove: [PublicKeyArgument] = []
        @Option(help: LeftoverChoice.help) var added: LeftoverChoice?

        func run() async throws {
            let roles = try KeyRoles(naming: roles, "--roles")
            for key in remove { _ = try key.key("--remove") }
            for file in files { try KeyFile.refusePublicKey(file, option: "FILE") }
            _ = (try signing.account(), try signing.signingKey())
            let keys = try files.map { try AccountKeys.loadOrCreate($0, option: "FILE") }
            let sentence: String = "\(files.count) added, \(remove.count) removed"
            guard remove.isEmpty else {
                return try await self.remove(
                    remove, option: "--remove", leftovers: added, adding: keys.map { ($0, roles) },
                    saying: sentence)
            }
            var action = ProtoChangeKeys()
            action.add = keys.map { ProtoKeyGrant($0.publicKey, roles) }
            try await record(
                .changeKeys(action), .admin, by: signing.signer(and: keys), saying: sentence)
        }
    }

    struct Remove: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove keys permanently.",
            discussion: """
                The account's own admin key signs; one admin key must be left. A pending recovery \
                that a removed key proposed is cancelled.

                Example: drec account keys remove trader.key --account A3 --key admin.key
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Public keys, 64 hexadecimal digits each, or their key files.")
        var keys: [PublicKeyArgument]
        @Option(help: LeftoverChoice.help) var added: LeftoverChoice?

        func run() async throws {
            try await remove(
                keys, option: "KEY", leftovers: added, saying: "\(keys.count) removed")
        }
    }

    struct TakeOver: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "take-over",
            abstract: "Take an account over with its takeover key.",
            discussion: """
                Ends every delegation, removes every key and puts one new key in their place. \
                The takeover key is --key; it is spent, so the account gets a new one.

                Example: drec account take-over --new-key fresh.key --next-takeover-key \
                vault2.key --key vault.key --account A4
                """)
        @OptionGroup var signing: SigningOptions
        @Option(help: "Key file of the account from now on; created if missing.")
        var newKey: String
        @Option(help: "Public key, or its key file, for the next takeover; a new file if omitted.")
        var nextTakeoverKey: PublicKeyArgument?

        func run() async throws {
            try KeyFile.refusePublicKey(newKey, option: "--new-key")
            var action = ProtoTakeOver()
            let option: String = "--next-takeover-key"
            let named: Data? = try nextTakeoverKey?.bytes(option)
            let id = try signing.account()
            _ = try signing.signingKey()
            let key = try AccountKeys.loadOrCreate(newKey, option: "--new-key")
            action.keys = [ProtoKeyGrant(key.publicKey, .all)]
            let signer: Signer = try signing.signer(and: [key])
            let done: FinishedOperation<Void> = try await NewTakeoverKey.provide(
                named, option: option, beside: newKey
            ) { next in
                action.takeoverKey = next
                return try await takeOver(action, by: signer)
            } recorded: { _ in
                try await signer.client.get(.account(id)).takeoverKey
            }
            if let number = done.number {
                signing.report(
                    try await signer.client.receipt(of: number),
                    "\(id) has one key, \(key.publicKey), and no delegate")
            }
            await withdrawRecoveries(
                by: Signer(client: signing.client, account: id, keys: [key], path: ""))
        }

        /// A takeover key has no account to keep an operation in, so this command takes no
        /// idempotency key. The key works once, and a repetition finds the entry that it signed.
        private func takeOver(_ action: ProtoTakeOver, by signer: Signer) async throws
            -> FinishedOperation<Void>
        {
            var request: OperationRequest = .init("account-take-over")
            request.willSend = { [run = Invocation.current] in run?.noteSending(addingKey: false) }
            return try await signer.run(request, channel: .cli) { plan in
                let latest: V1.Transaction? = try await signer.client.all(
                    .transactions(account: signer.account, action: .takeOver)
                ).first { $0.account == signer.account }
                if let latest, try isOwn(latest, planned: action, by: signer) {
                    plan.result = .entry(latest.entry)
                } else {
                    plan.add(.takeOver(action))
                }
            }
        }

        /// Whether an earlier run of this same command has made a takeover.
        private func isOwn(_ entry: V1.Transaction, planned: ProtoTakeOver, by signer: Signer)
            throws -> Bool
        {
            guard entry.signers.map(\.publicKey) == signer.keys.map(\.publicKey),
                case .takeOver(let recorded) = entry.action, let next = recorded.takeoverKey
            else { return false }
            guard nextTakeoverKey == nil else { return Data(next.bytes) == planned.takeoverKey }
            return try NewTakeoverKey.file(of: next, beside: newKey) != nil
        }

        /// The takeover is final, so a failure here must not fail the command.
        private func withdrawRecoveries(by signer: Signer) async {
            do {
                for client in try await KeyRemoval.cancelRecoveries(by: signer, channel: .cli) {
                    Output.note("cancelled the recovery of \(client), which a removed key proposed")
                }
            } catch {
                Output.note("drec: clients' pending recoveries need drec account veto: \(error)")
            }
        }
    }
}

extension KeyRoles {
    /// Roles by their names, separated by commas.
    ///
    /// - Throws: a usage error that names the option.
    init(naming text: String, _ option: String) throws {
        var roles: KeyRoles = []
        for name in text.split(separator: ",") {
            let word = name.trimmingCharacters(in: .whitespaces).lowercased()
            guard let role = word == "all" ? .all : KeyRoles(word: word) else {
                throw ValidationError(
                    """
                    \(option): \(name) must be one of \(KeyRoles.all.names.joined(separator: ", "))
                    """
                        + ", all")
            }
            roles.formUnion(role)
        }
        guard !roles.isEmpty else { throw ValidationError("\(option) names no role") }
        self = roles
    }
}
