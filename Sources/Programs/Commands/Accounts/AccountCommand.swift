import ArgumentParser
import Client
import Foundation
import Ledger
import LedgerSchema
import Primitives
import Wire

struct AccountCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Register and show accounts; change their keys, delegates and profiles.",
        subcommands: [
            Register.self, Show.self, List.self, Keys.self, Delegation.self, TakeOver.self,
            ProfileCommand.self, Approve.self, Suspend.self, Request.self, Admit.self,
        ] + Procedures.account)

    struct ProfileCommand: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "profile",
            abstract: "Commit to, upload, show and erase an account's off-chain profile.",
            subcommands: ProfileCommands<AccountSubject>.all)
    }

    struct Register: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "register",
            abstract: "Register an account; the sponsor signs, and so does the new key.",
            discussion: """
                The sponsor's key and account are --key and --account.

                Example: drec account register --kind developer --name "Solar Ltd" --country KEN \
                --new-key solar.key --delegate A2 --delegate-roles devices,metering \
                --takeover-key vault.key --key aggregator.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Option(help: "developer, aggregator, buyer, intermediary, on-site-generator, auditor, …")
        var kind: String
        @Option(help: "Legal name of the organisation; none for an individual.") var name = ""
        @Option(help: "Country code or name, such as KEN or Kenya.") var country: String
        @Option(help: "Key file of the account; created if missing.") var newKey: String
        @Option(help: "Account that may act for the new one.") var delegate: AccountID?
        @Option(help: "Roles of the delegate: devices,metering,trading,attesting,admin.")
        var delegateRoles = ""
        @Option(
            help: """
                Public key, or its key file, that can end every delegation and key later; a new \
                file if omitted.
                """)
        var takeoverKey: PublicKeyArgument?
        @Option(help: "Off-chain profile field, name=value; may be repeated.")
        var profile: [String] = []

        func run() async throws {
            try KeyFile.refusePublicKey(newKey, option: "--new-key")
            var action = ProtoRegisterAccount()
            action.kind = try Choice.named(kind, "--kind", leavingOut: ["initiative"])
            action.legalName = name
            action.country = OptionValue.standard(country, of: "country")
            if let delegate {
                action.delegate = delegate.rawValue
                action.delegateRoles =
                    try KeyRoles(naming: delegateRoles, "--delegate-roles").rawValue
            }
            let named: Data? = try takeoverKey?.bytes("--takeover-key")
            let document = try Profile(arguments: profile, "--profile")
            if let document { action.profileRoot = Data(document.root.bytes) }
            // Made last: wrong usage leaves no file behind.
            let signer = try signing.signer()
            try await KeptProfiles.deliverEarlier(signer)
            let key = try AccountKeys.loadOrCreate(newKey, option: "--new-key")
            action.keys = [ProtoKeyGrant(key.publicKey, .all)]
            try await KeptProfiles.keeping([document].compactMap { $0 }, signer) { kept in
                let done: FinishedOperation<Plan.Step> = try await NewTakeoverKey.provide(
                    named, option: "--takeover-key", beside: newKey
                ) { takeover in
                    action.takeoverKey = takeover
                    return try await carryOut(.admin, by: signing.signer(and: [key])) {
                        $0.add(.registerAccount(action))
                    }
                } recorded: {
                    Self.registration(in: $0)?.takeoverKey
                }
                if let document {
                    try await KeptProfiles.deliver(
                        document, keptIn: kept?.path,
                        recorded: Self.registration(in: done)?.profileRoot, by: signer)
                }
                await signing.report(done, event: line)
            }
        }

        private static func registration(in done: FinishedOperation<Plan.Step>) -> V1
            .RegisterAccount?
        {
            if case .registerAccount(let action) = done.receipts.last?.action {
                action
            } else {
                nil
            }
        }

        private func line(_ event: V1.AccountRegistered) -> String {
            let pending = event.status == .pending ? "  waits for approval" : ""
            return "\(event.account)  \(name.isEmpty ? "(individual)" : name)\(pending)"
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show an account and what it holds.",
            discussion: "Example: drec account show A2")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The account.") var id: AccountID

        func run() async throws {
            try await ShowCommand.show("\(id)", node)
            guard !node.json else { return }
            let holdings = try await Holdings(of: id, node.client)
            let balance = holdings.balance
            let sum = balance.reduce(0) { $0 + $1.kilowattHours }
            let years = balance.map { "\($0.kilowattHours) of \($0.vintage)" }
            let faults = holdings.withheld.amounts.map { "; \($1) kWh more are \($0.rawValue)" }
            var others: [String] = []
            for (kind, words) in [(HoldingKind.offered, "offered"), (.official, "with a registry")]
            {
                let count = try await node.client.parts(of: id, kind).reduce(0) {
                    $0 + $1.range.count
                }
                if count > 0 { others.append("; \(count) kWh more are \(words)") }
            }
            Output.line(
                "holds \(sum) kWh" + (years.isEmpty ? "" : ": \(years.joined(separator: ", "))")
                    + (faults + others).joined()
            )
            let account: V1.Account = try await node.client.get(.account(id))
            guard account.takeoverKey == nil, account.recovery?.pendingKey == nil else { return }
            Output.note("\(id) has no takeover key: drec account recover --takeover-key names one")
        }
    }

    struct List: ListCommand {
        typealias Item = AccountRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List accounts.",
            discussion: """
                Example: drec account list --kind aggregator --country KEN --status pending
                """)
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Account) -> String {
            "\(item.id)  \(item.status)  \(item.kind)  \(item.country)  \(item.legalName ?? "")"
        }
    }

    struct Approve: ActionCommand {
        static let action = AccountActions.approve
        static let roles: KeyRoles = .admin
        static let configuration = CommandConfiguration(
            commandName: "approve",
            abstract: "Approve or reinstate an account, as the initiative.",
            discussion: "Example: drec account approve A7 --key initiative.key --account A1")
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>

        func sentence(_ action: ProtoApproveAccount, _ receipt: FinalReceipt) -> String {
            "\(AccountID(action.account)) active"
        }
    }

    struct Suspend: ActionCommand {
        static let action = AccountActions.suspend
        static let roles: KeyRoles = .admin
        static let configuration = CommandConfiguration(
            commandName: "suspend",
            abstract: "Suspend an account immediately, as the initiative.",
            discussion: """
                The reasons are those of drec device suspend; the default is other.

                Example: drec account suspend A7 --reason duplicate --key initiative.key \
                --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>

        func sentence(_ action: ProtoSuspendAccount, _ receipt: FinalReceipt) -> String {
            "\(AccountID(action.account)) suspended"
        }
    }
}
