import ArgumentParser
import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire
import Workflows

/// Request files, with which no private key leaves its machine.
extension AccountCommand {
    struct Request: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "request",
            abstract: "Write a request file for a new account, or for access to one.",
            discussion: """
                With --kind it asks a sponsor for a new account; without, it asks an account to \
                add the key. The file holds no secret, and is valid for 30 days.

                Example: drec account request --to A1 --kind authority --name "North Ltd" \
                --country DEU --new-key north.key --out north.request.json
                """)
        @OptionGroup var node: NodeOptions
        @Option(help: "The sponsor, or the account that is to add the key.") var to: AccountID
        @Option(help: "Key file that stays here; created if missing.") var newKey: String
        @Option(help: "The request file to write.") var out: String
        @Option(help: "developer, aggregator, buyer, authority, auditor, …") var kind: String?
        @Option(help: "Legal name of the organisation; none for an individual.") var name: String =
            ""
        @Option(help: "The new account's country.") var country: String?
        @Option(help: "Public key, or its key file, for a takeover; a new file if omitted.")
        var takeoverKey: PublicKeyArgument?
        @Flag(help: "Let the sponsor and the initiative recover the new account.")
        var allowRecovery: Bool = false
        @Option(help: "Roles of an added key; all by default.") var roles: String?

        func run() async throws {
            try KeyFile.refusePublicKey(newKey, option: "--new-key")
            try NewFile.requireFree(out)
            var registration: ProtoRegisterAccount? = try registration()
            let granted: KeyRoles = try roles.map { try KeyRoles(naming: $0, "--roles") } ?? .all
            let network: Digest = try await node.client.network()
            let recipient: V1.Account = try await node.client.get(.account(to))
            let key: any AccountKey = try AccountKeys.loadOrCreate(newKey, option: "--new-key")
            let grants: [ProtoKeyGrant] = [ProtoKeyGrant(key.publicKey, granted)]
            registration?.keys = grants
            func write(_ action: ProtoTransactionBody.OneOf_Action) throws -> RequestFile {
                let file: RequestFile = try RequestFile(
                    action, signedBy: key, for: to, network: network, at: node.client.clock.now)
                try NewFile.write(Array(file.text.utf8), to: out)
                return file
            }
            let file: RequestFile
            if var action = registration {
                let named: Data? = takeoverKey == nil ? nil : action.takeoverKey
                file = try await NewTakeoverKey.provide(
                    named, option: "--takeover-key", beside: newKey
                ) { takeover in
                    action.takeoverKey = takeover
                    return try write(.registerAccount(action))
                }
            } else {
                file = try write(.changeKeys(.with { $0.add = grants }))
            }
            node.answer(
                ["file": .string(out), "fingerprint": .string(file.fingerprint)],
                or: "Send \(out) to \(recipient.name), and confirm its fingerprint by phone: "
                    + file.fingerprint)
        }

        private func registration() throws -> ProtoRegisterAccount? {
            guard let kind else {
                guard name.isEmpty, country == nil, takeoverKey == nil, !allowRecovery else {
                    throw ValidationError("--kind is missing: these options describe a new account")
                }
                return nil
            }
            guard let country else { throw ValidationError("--country is missing") }
            var action: ProtoRegisterAccount = ProtoRegisterAccount()
            action.kind = try Choice.named(kind, "--kind", leavingOut: ["initiative"])
            guard action.kind.mayBeIndividual || !name.isEmpty && !allowRecovery else {
                throw ValidationError("this kind needs --name, and cannot have --allow-recovery")
            }
            (action.legalName, action.allowsRecovery) = (name, allowRecovery)
            action.country = try Country.argument(country, "--country").description
            action.takeoverKey = try takeoverKey?.bytes("--takeover-key") ?? Data()
            return action
        }
    }

    struct Admit: OperationCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "admit", abstract: "Show a request file, and register its account or key.",
            discussion:
                "Example: drec account admit north.request.json --key admin.key --account A1")
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var question: Question
        @Argument(help: "The request file.") var file: String

        func run() async throws {
            let bytes: [UInt8] = try KeyFile.readStart(of: file, count: RequestFile.byteLimit + 1)
            let request: RequestFile = try RequestFile(parsing: bytes)
            let signer: Signer = try signing.signer()
            let done: FinishedOperation<Void> = try await carryOut(
                .admin, files: [.sha256(bytes)], by: signer, confirm: confirm
            ) { plan in
                try await request.check(for: signer)
                var lines: [String] = request.facts.map { "\($0): \($1)" } + request.warnings
                lines += try await signer.client.namesakes(
                    of: request.registration?.legalName ?? ""
                )
                .map { "\($0)" }
                plan.consequences = Phrase(verbatim: lines.joined(separator: "\n"))
                plan.add(request.action)
            }
            await signing.report(
                done,
                saying: { receipt in
                    let new: V1.AccountRegistered? = receipt.events.first(V1.AccountRegistered.self)
                    return new.map { "\($0.account)  \($0.status)" } ?? "key added"
                })
        }

        private func confirm(_ facts: Phrase) throws {
            Output.note("\(facts)")
            try question.ask(
                "Confirm the fingerprint with the sender by phone.", mustBeAnswered: true)
        }
    }
}

extension RequestFile {
    fileprivate var warnings: [String] {
        guard registration?.takeoverKey.isEmpty == true else { return [] }
        return ["unsafe: the new account has no takeover key: ask for a new request file"]
    }
}
